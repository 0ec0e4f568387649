package grove

import (
	"context"
	"log/slog"
	"time"
)

// Requests returns how many requests the client has made.
func (c *Client) Requests() int64 {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	return c.session.window.lastXid
}

// Watches returns the client's watch count, excluding lock queue watches.
func (c *Client) Watches() int {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	return len(c.session.watches.all)
}

// Unread returns how many changes wait in the queues of the client's watches.
func (c *Client) Unread() (sum int) {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	for _, w := range c.session.watches.all {
		sum += len(w.unread)
	}
	return sum
}

// Cluster returns the name of the client's ensemble.
func (c *Client) Cluster() string {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	return c.session.cluster
}

// SetRequestTimeout replaces the request timeout while no call is in progress.
func (c *Client) SetRequestTimeout(timeout time.Duration) {
	c.requestTimeout = timeout
}

// Backoffs returns how often streams without progress have doubled the client's reconnect backoff.
func (c *Client) Backoffs() int {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	return c.session.members.stalledStreams
}

// StateChanges returns how many states the client has reported.
func (c *Client) StateChanges() int {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	return c.session.states.dropped + len(c.session.states.recent)
}

// ReportOutages runs another outage reporter for the client, with these times, until the context ends.
func (c *Client) ReportOutages(ctx context.Context, logger *slog.Logger, delay, interval time.Duration) {
	c.session.reportOutages(ctx, logger, delay, interval)
}
