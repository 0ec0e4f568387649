package grove

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"
	"time"

	"grove/client/go/grovev1"
)

const lastAnswerLimit = 2 * time.Second

// Group is a set of named members, each of which lasts as long as its session; create it with [Client.Group]. Safe for
// concurrent use.
type Group struct {
	client *Client
	path   string
}

// Group returns the group at this path.
func (c *Client) Group(path string) *Group {
	return &Group{client: c, path: withoutTrailingSlash(path)}
}

// memberPath checks the arguments of a call for one member, and returns the path of that member's znode.
func (g *Group) memberPath(ctx context.Context, name string) (string, error) {
	if name == "" || strings.Contains(name, "/") {
		return "", failure(ErrBadArguments, "the name of a group member must be nonempty and without '/', not %q", name)
	}
	return strings.TrimSuffix(g.path, "/") + "/" + name, checkCall(ctx, g.path)
}

// join is a call of [Group.Join] in progress.
type join struct {
	path string
	stop func() // Cancels the Join call, and waits until it has returned.
}

// Join adds a member until [Group.Leave] or the end of the session; with [Config.Continue] the member rejoins in the
// next session, see [Client.Keep]. If another session has the name, as after a quick restart, Join waits for that
// session to expire, for up to twice the session timeout plus 2 s. Errors: [ErrNodeExists] when the name stays taken.
func (g *Group) Join(ctx context.Context, name string, data []byte) error {
	path, err := g.memberPath(ctx, name)
	if err != nil {
		return err
	}
	c, done := g.client, make(chan struct{})
	defer close(done)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	self := &join{path, func() { cancel(); <-done }}
	c.joins.Store(self, nil)
	defer c.joins.Delete(self)
	c.session.mu.Lock()
	waiting, stop := context.WithTimeout(ctx, 2*c.session.heartbeats.timeout+2*time.Second)
	c.session.mu.Unlock()
	defer stop()
	for {
		_, taken := c.Keep(ctx, path, data)
		if !errors.Is(taken, ErrNodeExists) {
			return taken
		}
		stat, exists, err := c.Exists(waiting, path)
		if exists && (stat.EphemeralOwner == 0 || stat.EphemeralOwner == c.SessionID()) {
			return taken
		} else if exists {
			err = c.awaitDeletion(waiting, path, stat.Czxid)
		}
		if ctx.Err() != nil {
			return c.session.timedOut(ctx, "stopped waiting for the name %s", name)
		} else if waiting.Err() != nil {
			if isTaken, err := c.isStillTaken(ctx, path); err != nil {
				return err
			} else if isTaken {
				return taken
			}
		} else if errors.Is(err, ErrNoAuth) {
			return taken
		} else if err != nil {
			return err
		}
	}
}

// isStillTaken asks once more after the wait for a name, during which the client may have lost its connection.
func (c *Client) isStillTaken(ctx context.Context, path string) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, min(lastAnswerLimit, c.requestTimeout))
	defer cancel()
	_, exists, err := c.Exists(ctx, path)
	return exists, err
}

// Leave removes a member that belongs to this client's session, and cancels a waiting [Group.Join] of that name. It
// never removes the member of another session. The client finishes leaving even if the context ends first.
func (g *Group) Leave(ctx context.Context, name string) error {
	path, err := g.memberPath(ctx, name)
	if err != nil {
		return err
	}
	c := g.client
	for other := range c.joins.Range {
		if other.(*join).path == path {
			other.(*join).stop()
		}
	}
	c.session.mu.Lock()
	delete(c.session.kept, path)
	c.session.mu.Unlock()
	limit, cancel := c.withRequestTimeout(ctx)
	defer cancel()
	outcome := make(chan error, 1)
	if !c.spawn(func() { outcome <- c.deleteOwn(context.WithoutCancel(ctx), path) }) {
		return c.session.end
	}
	select {
	case err := <-outcome:
		return err
	case <-limit.Done():
		err := c.session.timedOut(limit, "the client is still removing %s", path)
		err.Reason, err.MayBeApplied = string(ErrOutcomeUnknown), true
		return err
	}
}

// deleteOwn deletes a znode if the current session owns it.
func (c *Client) deleteOwn(ctx context.Context, path string) error {
	for {
		response, err := c.requestWithRetry(ctx, OpExists(path).request)
		if stat := response.GetExists().GetStat(); stat.GetEphemeralOwner() != 0 && stat.EphemeralOwner == c.SessionID() {
			_, err = c.requestWithRetry(ctx, OpDelete(path, IfMzxid(stat.Mzxid)).request)
		}
		if errors.Is(err, ErrNoNode) || (errors.Is(err, ErrSessionExpired) && c.session.config.Continue) {
			return nil
		} else if !errors.Is(err, ErrBadVersion) {
			return err
		}
	}
}

// Members returns the names of the members, sorted.
func (g *Group) Members(ctx context.Context) ([]string, error) {
	names, err := g.client.Children(ctx, g.path)
	if errors.Is(err, ErrNoNode) {
		return nil, nil
	}
	return names, err
}

// Changes yields the members now, and again after every change; changes in quick succession may be coalesced. A member
// that restarts under the same name is a change, so a list can equal the previous one. The sequence ends with the error
// of the context or of the client; with [Config.Continue] it survives an expiry.
func (g *Group) Changes(ctx context.Context) iter.Seq2[[]string, error] {
	read := func(ctx context.Context) ([]string, string, error) {
		names, _, version, err := g.read(ctx, false)
		return names, version, err
	}
	return follow(ctx, g.client, g.path, read)
}

// ChangesWithData is like [Group.Changes], but yields the data of each member by its name. It needs the permission to
// read each member. Setting a member's data is not a change; a [Cache] reports that, too.
func (g *Group) ChangesWithData(ctx context.Context) iter.Seq2[map[string][]byte, error] {
	read := func(ctx context.Context) (map[string][]byte, string, error) {
		_, data, version, err := g.read(ctx, true)
		return data, version, err
	}
	return follow(ctx, g.client, g.path, read)
}

// read returns the members, and a version that changes whenever a member joins or leaves. The parent's pzxid reveals a
// restarted member without reading the members' znodes, which may be unreadable. Zxids repeat in an ensemble that was
// wiped or restored, so the version also has the creation time and the names.
func (g *Group) read(
	ctx context.Context, withData bool,
) (names []string, data map[string][]byte, version string, err error) {
	var parent *grovev1.Stat
	data = map[string][]byte{}
	names, err = collect(paged(func(token string) ([]string, string, error) {
		list := ListOptions{WithData: withData}.request(g.path, token)
		operation := &grovev1.Request_ListChildren{ListChildren: list}
		response, err := g.client.request(ctx, &grovev1.Request{Operation: operation})
		page := response.GetListChildren()
		parent = page.GetStat()
		for _, child := range page.GetChildren() {
			data[child.Name] = child.Data
		}
		return page.GetNames(), page.GetNextPageToken(), err
	}))
	if err != nil && !errors.Is(err, ErrNoNode) {
		return nil, nil, "", err
	}
	if len(names) > 0 {
		version = fmt.Sprintf("%d/%d/%s", parent.GetPzxid(), parent.GetCtimeMs(), strings.Join(names, "/"))
	}
	return names, data, version, nil
}
