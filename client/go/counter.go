package grove

import (
	"context"
	"errors"
	"strconv"
	"strings"
)

// Counter is a shared counter that applies each change exactly once; create it with [Client.Counter]. Its znode stores
// the value as decimal text; a missing znode, or one without data, is treated as 0. Safe for concurrent use.
type Counter struct {
	client *Client
	path   string
}

// Counter returns the counter at this path.
func (c *Client) Counter(path string) *Counter {
	return &Counter{client: c, path: path}
}

// Get returns the value, including all changes that were acknowledged to any client before the call.
func (n *Counter) Get(ctx context.Context) (int64, error) {
	node, err := n.client.Get(ctx, n.path, Linearizable)
	if errors.Is(err, ErrNoNode) {
		return 0, nil
	} else if err != nil {
		return 0, err
	}
	return n.parse(node.Data)
}

// Add adds to the number and returns the sum. The first change creates the znode with its parents. A change is one
// write. Errors: [ErrBadArguments] when the znode has no number, or the sum does not fit in 64 bits.
func (n *Counter) Add(ctx context.Context, delta int64) (int64, error) {
	if err := checkCall(ctx, n.path); err != nil {
		return 0, err
	}
	ctx, cancel := n.client.withRequestTimeout(ctx)
	defer cancel()
	for {
		sum, err := n.client.Add(ctx, n.path, delta)
		if errors.Is(err, ErrBadArguments) { // Members parse fewer number formats.
			sum, err = n.readAndSet(ctx, delta)
		}
		if !errors.Is(err, ErrNoNode) {
			return sum, err
		}
		if _, err = n.client.Create(ctx, n.path, strconv.AppendInt(nil, delta, 10), PersistentParents); err == nil {
			return delta, nil
		} else if !errors.Is(err, ErrNodeExists) {
			return 0, err
		}
	}
}

func (n *Counter) readAndSet(ctx context.Context, delta int64) (int64, error) {
	for {
		node, err := n.client.Get(ctx, n.path)
		if err != nil {
			return 0, err
		}
		number, err := n.parse(node.Data)
		if err != nil {
			return 0, err
		}
		sum := number + delta
		if (sum > number) != (delta > 0) {
			return 0, rejectedPath(n.path, "the counter %s: %d + %d does not fit in 64 bits", n.path, number, delta)
		}
		if _, err = n.client.Set(ctx, n.path, strconv.AppendInt(nil, sum, 10), IfMzxid(node.Stat.Mzxid)); err == nil {
			return sum, nil
		} else if !errors.Is(err, ErrBadVersion) {
			return 0, err
		}
	}
}

func (n *Counter) parse(data []byte) (int64, error) {
	text := strings.TrimSpace(strings.TrimPrefix(string(data), "\ufeff"))
	if text == "" {
		return 0, nil
	}
	number, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0, rejectedPath(n.path, "the counter %s: %.40q is not a 64-bit integer", n.path, text)
	}
	return number, nil
}
