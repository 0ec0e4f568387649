package grove

import (
	"bytes"
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
	"sync"

	"grove/client/go/grovev1"
)

// Cache keeps an up-to-date copy of a subtree; create it with [Client.Cache]. Safe for concurrent use.
//
// Its content is always a state that the subtree has had, so the parts of a commit appear together. While the client is
// not connected, the cache keeps its last state. The [Stat] of a znode is that of the last write to its data, or later:
// its fields that describe children may be outdated.
type Cache struct {
	path    string
	mu      sync.RWMutex
	nodes   map[string]Node
	err     error
	changed chan struct{} // Closed and replaced with each change, and when the cache ends.
}

// Cache reads a znode, which need not exist, with all descendants, and returns a cache of them. The cache ends with the
// context or the client; with [Config.Continue] it survives an expiry.
func (c *Client) Cache(ctx context.Context, path string) (*Cache, error) {
	if err := checkCall(ctx, path); err != nil {
		return nil, err
	}
	limit, cancelLimit := c.withRequestTimeout(ctx)
	defer cancelLimit()
	cache := &Cache{path: path, changed: make(chan struct{})}
	loaded := cache.changed
	ctx, cancel := context.WithCancel(ctx)
	f := &cacheFeed{client: c, cache: cache, path: path, watch: newWatch(path, []WatchOption{Recursive(), WithData()})}
	c.session.addWatch(f.watch)
	isRunning := c.spawn(func() {
		defer cancel()
		err := f.run(ctx)
		c.session.removeWatch(f.watch, err)
		cache.change(func() { cache.nodes, cache.err = nil, err })
	})
	if !isRunning {
		cancel()
		return nil, f.watch.Err()
	}
	select {
	case <-loaded:
	case <-limit.Done():
	}
	if limit.Err() != nil {
		cancel()
		return nil, c.session.timedOut(limit, "the cache of %s was not loaded in time", path)
	}
	if err := cache.Err(); err != nil {
		return nil, err
	}
	return cache, nil
}

// Err returns why the cache has ended, and nil until then.
func (c *Cache) Err() error {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.err
}

// Get returns a znode by its path, without a request. Errors: [ErrNoNode], [ErrBadArguments] for a path outside the
// cached subtree, and the error of [Cache.Err].
func (c *Cache) Get(path string) (Node, error) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if c.err != nil {
		return Node{}, c.err
	}
	node, exists := c.nodes[path]
	if !exists {
		isBelow := strings.HasPrefix(path, strings.TrimSuffix(c.path, "/")+"/") && !strings.HasSuffix(path, "/")
		if path != c.path && !isBelow {
			return Node{}, rejectedPath(path, "path '%s' is not a path in the cached subtree %s", path, c.path)
		}
		return Node{}, failure(ErrNoNode, "the cache has no znode %s", path)
	}
	node.Data = bytes.Clone(node.Data)
	return node, nil
}

// Nodes returns all znodes, sorted by path. Errors: the error of [Cache.Err].
func (c *Cache) Nodes() ([]Node, error) {
	nodes, _, err := c.content()
	return nodes, err
}

// Changes yields all znodes now, and again after every change; changes in quick succession may be coalesced. The
// sequence ends with the error of the context or of the cache.
func (c *Cache) Changes(ctx context.Context) iter.Seq2[[]Node, error] {
	return func(yield func([]Node, error) bool) {
		if err := checkContext(ctx); err != nil {
			yield(nil, err)
			return
		}
		for ctx.Err() == nil {
			nodes, changed, err := c.content()
			if !yield(nodes, err) || err != nil {
				return
			}
			select {
			case <-changed:
			case <-ctx.Done():
			}
		}
		yield(nil, context.Cause(ctx))
	}
}

func (c *Cache) content() (nodes []Node, changed <-chan struct{}, err error) {
	c.mu.RLock()
	for _, node := range c.nodes {
		nodes = append(nodes, node)
	}
	changed, err = c.changed, c.err
	c.mu.RUnlock()
	for i := range nodes {
		nodes[i].Data = bytes.Clone(nodes[i].Data)
	}
	slices.SortFunc(nodes, func(a, b Node) int { return strings.Compare(a.Path, b.Path) })
	return nodes, changed, err
}

func (c *Cache) change(apply func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	apply()
	close(c.changed)
	c.changed = make(chan struct{})
}

// cacheFeed applies the changes of a watch to a cache.
//
// After a change it sends an Exists request. A response follows all events up to its zxid, so it shows up to which zxid
// all changes have arrived. When changes or their data are missing, it reads the subtree again. It also does that in
// each new session, because a rollback of all members is undetectable.
type cacheFeed struct {
	client      *Client
	cache       *Cache
	path        string
	watch       *Watch
	incarnation *incarnation // The session in which the subtree was read.
	zxid        int64        // The zxid of the cache's state.
	waiting     []Change     // Changes not applied yet, because more changes of the same write may follow.
}

// run keeps the cache up to date until it ends, and returns the reason.
func (f *cacheFeed) run(ctx context.Context) error {
	err := f.await(ctx, f.watch.registered, nil)
	for isIntact := false; err == nil; {
		if isIntact {
			isIntact, err = f.advance(ctx)
		} else {
			err = f.load(ctx)
			isIntact = err == nil
		}
		if !isSignaled(f.watch.ended) && (errors.Is(err, ErrCompacted) || f.client.awaitRetry(ctx, err)) {
			err = nil
		}
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if isSignaled(f.watch.ended) {
		return f.watch.err
	}
	return err
}

func (f *cacheFeed) await(ctx context.Context, event, other <-chan struct{}) error {
	select {
	case <-event:
		return nil
	case <-other:
		return nil
	case <-f.watch.ended:
		return f.watch.err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// load replaces the content by the current state.
func (f *cacheFeed) load(ctx context.Context) error {
	f.client.session.takeChanges(f.watch)
	f.incarnation, f.waiting = f.client.session.incarnation.Load(), nil
	nodes, zxid := map[string]Node{}, int64(0)
	request := func(ctx context.Context, request *grovev1.Request) (*grovev1.Response, error) {
		response, err := f.client.requestWithRetry(ctx, request)
		if request.GetScan().PageToken == "" {
			zxid = response.GetZxid()
		}
		return response, err
	}
	for node, err := range scan(ctx, request, &grovev1.ScanRequest{Path: f.path, WithData: true}) {
		if err == nil {
			nodes[node.Path] = node
		} else if !errors.Is(err, ErrNoNode) {
			return err
		}
	}
	f.zxid = zxid
	f.cache.change(func() { f.cache.nodes = nodes })
	return nil
}

// advance waits for changes and applies them. It returns false when the subtree has to be read again.
func (f *cacheFeed) advance(ctx context.Context) (isIntact bool, err error) {
	if len(f.waiting) == 0 {
		if err := f.await(ctx, f.watch.hasChanges, f.incarnation.ctx.Done()); err != nil {
			return false, err
		}
	}
	response, err := f.client.requestWithRetry(ctx, OpExists(f.path).request)
	if err != nil || f.incarnation.ctx.Err() != nil {
		return false, err
	}
	changes := append(f.waiting, f.client.session.takeChanges(f.watch)...)
	f.waiting = nil
	last := map[string]Change{}
	for _, change := range changes {
		switch {
		case change.Type == Resync:
			return false, nil
		case change.Zxid > response.Zxid:
			f.waiting = append(f.waiting, change)
		case change.Zxid > f.zxid:
			last[change.Path] = change
		}
	}
	for _, change := range last {
		if change.Type != NodeDeleted && change.Node == nil {
			return false, nil
		}
	}
	if len(last) > 0 {
		f.zxid = response.Zxid
		f.cache.change(func() { f.apply(last) })
	}
	return true, nil
}

func (f *cacheFeed) apply(changes map[string]Change) {
	for path, change := range changes {
		if change.Type == NodeDeleted {
			delete(f.cache.nodes, path)
		} else {
			f.cache.nodes[path] = *change.Node
		}
	}
}
