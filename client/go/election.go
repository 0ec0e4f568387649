package grove

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"

	"grove/client/go/grovev1"
)

// Campaign waits until this client leads the election at this path; otherwise like [Client.Lock]. The name is what
// [Client.Leader] returns. Release the result to resign.
func (c *Client) Campaign(ctx context.Context, path string, name []byte) (*Held, error) {
	return c.CampaignAs(ctx, path, name, GroveNaming)
}

// CampaignAs is [Client.Campaign] for a path that is shared with Curator or kazoo clients.
func (c *Client) CampaignAs(ctx context.Context, path string, name []byte, naming Naming) (*Held, error) {
	return c.contend(ctx, path, claim{kind: electionKind, naming: naming, data: name})
}

// Leader returns the name of the current leader of an election: the data of its first contender, whichever library
// created it. Errors: [ErrNoNode] when there is no candidate.
func (c *Client) Leader(ctx context.Context, path string) ([]byte, error) {
	if err := checkCall(ctx, path); err != nil {
		return nil, err
	}
	ctx, cancel := c.withRequestTimeout(ctx)
	defer cancel()
	first, err := readLeader(ctx, c.request, strings.TrimRight(path, "/"))
	return first.GetData(), err
}

// Leader describes the leader of an election. The zero value means that there is no candidate.
type Leader struct {
	// Name is the name that the leader passed to [Client.Campaign].
	Name []byte
	// FencingToken is the fencing token of the leadership; never 0.
	FencingToken int64
}

// FollowLeader yields the leader of an election now, and again after each change of the leader; changes in quick
// succession may be coalesced. The caller does not become a candidate. The sequence ends with the error of the context
// or of the client; with [Config.Continue] it survives an expiry.
func (c *Client) FollowLeader(ctx context.Context, path string) iter.Seq2[Leader, error] {
	read := func(ctx context.Context) (Leader, string, error) {
		first, err := readLeader(ctx, c.requestWithRetry, strings.TrimRight(path, "/"))
		if errors.Is(err, ErrNoNode) {
			return Leader{}, "", nil
		}
		// The version identifies a leadership. It includes the creation time, because zxids repeat after an ensemble
		// was wiped.
		version := fmt.Sprint(first.GetStat().GetCzxid(), first.GetStat().GetCtimeMs())
		return Leader{Name: first.GetData(), FencingToken: first.GetStat().GetCzxid()}, version, err
	}
	return follow(ctx, c, withoutTrailingSlash(path), read)
}

func readLeader(ctx context.Context, request requester, path string) (*grovev1.GetResponse, error) {
	for {
		all, err := contenders(ctx, request, path, listing{})
		if err != nil {
			return nil, err
		}
		if len(all) == 0 {
			return nil, failure(ErrNoNode, "the election at %s has no candidate", path)
		}
		response, err := request(ctx, OpGet(path+"/"+slices.MinFunc(all, byNumber).name).request)
		if !errors.Is(err, ErrNoNode) {
			return response.GetGet(), err
		}
	}
}
