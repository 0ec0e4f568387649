package grove

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
)

// Campaign waits until this client leads the election at this path; otherwise like [Client.Lock]. The name is what
// [Client.Leader] returns. Release the result to resign.
func (c *Client) Campaign(ctx context.Context, path string, name []byte) (*Held, error) {
	return c.CampaignAs(ctx, path, name, GroveNaming)
}

// CampaignAs is [Client.Campaign] for a path that programs with Curator or kazoo use, too.
func (c *Client) CampaignAs(ctx context.Context, path string, name []byte, naming Naming) (*Held, error) {
	return c.contend(ctx, path, claim{kind: electionKind, naming: naming, data: name})
}

// Leader returns the name of the present leader of an election: the data of its first contender, whichever library has
// made it. Errors: [ErrNoNode] when there is no candidate.
func (c *Client) Leader(ctx context.Context, path string) ([]byte, error) {
	ctx, cancel := c.limited(ctx)
	defer cancel()
	leader, err := readLeader(ctx, c.request, strings.TrimRight(path, "/"))
	return leader.Name, err
}

// Leader is that of an election. The zero value means that there is no candidate.
type Leader struct {
	// Name is what the leader has given to [Client.Campaign].
	Name []byte
	// FencingToken is that of its leadership, and never 0.
	FencingToken int64
}

// FollowLeader yields the leader of an election now, and again after each change of the leader; several quick changes
// may lead to one value. The caller does not become a candidate. The sequence ends with an error, that of the context
// or of the client; with [Config.Continue] it survives an expiry.
func (c *Client) FollowLeader(ctx context.Context, path string) iter.Seq2[Leader, error] {
	path = strings.TrimRight(path, "/")
	read := func(ctx context.Context) (Leader, error) {
		leader, err := readLeader(ctx, c.patient, path)
		if errors.Is(err, ErrNoNode) {
			return Leader{}, nil
		}
		return leader, err
	}
	return follow(ctx, c, cmp.Or(path, "/"), read, func(a, b Leader) bool { return a.FencingToken == b.FencingToken })
}

func readLeader(ctx context.Context, request requester, path string) (Leader, error) {
	for {
		all, err := contenders(ctx, request, path, listing{})
		if err != nil {
			return Leader{}, err
		}
		if len(all) == 0 {
			return Leader{}, failure(ErrNoNode, "the election at %s has no candidate", path)
		}
		response, err := request(ctx, OpGet(path+"/"+slices.MinFunc(all, byNumber).name).request)
		if !errors.Is(err, ErrNoNode) {
			first := response.GetGet()
			return Leader{Name: first.GetData(), FencingToken: first.GetStat().GetCzxid()}, err
		}
	}
}
