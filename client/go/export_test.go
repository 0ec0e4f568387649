package grove

// Requests returns how many requests the client has made.
func (c *Client) Requests() int64 {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	return c.session.window.lastXid
}

// Watches returns how many watches the client has, without those of turns.
func (c *Client) Watches() int {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	return len(c.session.watches.all)
}

// Tasks are goroutines that can be waited for.
type Tasks = tasks
