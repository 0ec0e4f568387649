package grove

import (
	"time"

	"grove/client/go/grovev1"
)

// pulse has the heartbeats of one stream, and decides when its member is silent. The lock of the session protects it.
type pulse struct {
	timeout           time.Duration
	confirmationLimit time.Duration // 0 at a member of an earlier version, which answers heartbeats by itself.
	isOutOfContact    bool          // Such a member has said that it has no leader.
	due               time.Time     // When the next heartbeat is to be sent.
	unanswered        []time.Time   // When the heartbeats without an answer were sent.
	heard             time.Time     // When bytes last arrived.
}

func newPulse(answer *grovev1.Opened, asked, now time.Time) pulse {
	timeout := answer.Timeout.AsDuration()
	return pulse{
		timeout: timeout, confirmationLimit: answer.ConfirmationLimit.AsDuration(),
		due: asked.Add(timeout / 3), heard: now,
	}
}

func (p *pulse) isConfirming() bool {
	return p.confirmationLimit > 0
}

// beat says whether a heartbeat is due, and then notes that it is sent. One is also due before a large request, unless
// one was just sent, so that the transfer has a whole session timeout.
func (p *pulse) beat(now time.Time, isLargeNext bool) bool {
	if left := p.due.Sub(now); left > 0 && (!isLargeNext || left > p.timeout/3-p.timeout/100) {
		return false
	}
	p.unanswered = append(p.unanswered, now)
	p.due = now.Add(p.timeout / 3)
	return true
}

// answered returns when the heartbeat was sent that the member has answered, and whether the answer extends the lease.
func (p *pulse) answered() (sent time.Time, counts bool) {
	if len(p.unanswered) == 0 {
		return sent, false
	}
	sent, p.unanswered = p.unanswered[0], p.unanswered[1:]
	return sent, !p.isOutOfContact
}

// silence returns from when the member owes a frame, and how long the client waits for it. A heartbeat waits from the
// time when it is due, because a member that does not read blocks its sending.
func (p *pulse) silence() (since time.Time, limit time.Duration) {
	if !p.isConfirming() {
		return p.heard, p.timeout * 2 / 3
	}
	since = p.due
	if len(p.unanswered) > 0 {
		since = p.unanswered[0]
	}
	if p.heard.After(since) {
		since = p.heard
	}
	return since, p.confirmationLimit
}
