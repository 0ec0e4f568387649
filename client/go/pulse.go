package grove

import (
	"time"

	"grove/client/go/grovev1"
)

// heartbeats tracks the heartbeats of one stream, and detects an unresponsive member. The lock of the session protects it.
type heartbeats struct {
	timeout           time.Duration
	confirmationLimit time.Duration // How long the member waits for the leader to confirm a heartbeat.
	due               time.Time     // When the next heartbeat is to be sent.
	unacknowledged    []time.Time   // When the unacknowledged heartbeats were sent.
	lastReceived      time.Time     // When bytes last arrived.
}

func newHeartbeats(response *grovev1.Opened, requestedAt, now time.Time) heartbeats {
	timeout := response.Timeout.AsDuration()
	return heartbeats{
		timeout: timeout, confirmationLimit: response.ConfirmationLimit.AsDuration(),
		due: requestedAt.Add(timeout / 3), lastReceived: now,
	}
}

// beat reports whether a heartbeat is due, and if so records it as sent. A heartbeat is also due before a large
// request, unless one was just sent, so that the transfer has a whole session timeout.
func (p *heartbeats) beat(now time.Time, isLargeNext bool) bool {
	if left := p.due.Sub(now); left > 0 && (!isLargeNext || left > p.timeout/3-p.timeout/100) {
		return false
	}
	p.unacknowledged = append(p.unacknowledged, now)
	p.due = now.Add(p.timeout / 3)
	return true
}

// acknowledge returns the send time of the heartbeat that was just acknowledged, or false if none was pending.
func (p *heartbeats) acknowledge() (sent time.Time, ok bool) {
	if len(p.unacknowledged) == 0 {
		return sent, false
	}
	sent, p.unacknowledged = p.unacknowledged[0], p.unacknowledged[1:]
	return sent, true
}

// silence returns since when the client has expected a frame, and the timeout for that frame. A heartbeat counts from
// the time when it is due, because a member that does not read blocks the send.
func (p *heartbeats) silence() (since time.Time, limit time.Duration) {
	since = p.due
	if len(p.unacknowledged) > 0 {
		since = p.unacknowledged[0]
	}
	if p.lastReceived.After(since) {
		since = p.lastReceived
	}
	return since, p.confirmationLimit
}
