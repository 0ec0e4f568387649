package grove

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
)

// Group has named members, each there as long as its session; made by [Client.Group]. Safe for several goroutines.
type Group struct {
	client *Client
	path   string
}

// Group returns the group at this path.
func (c *Client) Group(path string) *Group {
	return &Group{client: c, path: strings.TrimRight(path, "/")}
}

// Join adds a member until [Group.Leave] or the end of the session; with [Config.Continue] the member returns in the
// next one, see [Client.Keep]. Errors: [ErrNodeExists] when the name is taken.
func (g *Group) Join(ctx context.Context, name string, data []byte) error {
	_, err := g.client.Keep(ctx, g.path+"/"+name, data)
	return err
}

// Leave removes a member; harmless when there is none of this name.
func (g *Group) Leave(ctx context.Context, name string) error {
	err := g.client.Delete(ctx, g.path+"/"+name)
	if errors.Is(err, ErrNoNode) {
		return nil
	}
	return err
}

// Members returns the names of the members, sorted.
func (g *Group) Members(ctx context.Context) ([]string, error) {
	names, err := g.client.Children(ctx, cmp.Or(g.path, "/"))
	if errors.Is(err, ErrNoNode) {
		return nil, nil
	}
	return names, err
}

// Changes yields the members now, and again after every change; several quick ones may lead to one list. It ends with
// an error, that of the context or of the client; with [Config.Continue] it survives an expiry.
func (g *Group) Changes(ctx context.Context) iter.Seq2[[]string, error] {
	return func(yield func([]string, error) bool) {
		for names, err := range follow(ctx, g.client, cmp.Or(g.path, "/"), g.Members, slices.Equal) {
			if !yield(slices.Clone(names), err) { // The program may change its list.
				return
			}
		}
	}
}
