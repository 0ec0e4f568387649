package grove

import (
	"math/rand/v2"
	"slices"
	"time"

	"grove/client/go/grovev1"
)

const (
	firstDelay = 50 * time.Millisecond
	delayMax   = time.Second
	limitMin   = 200 * time.Millisecond
	// The minimum time base for the timeouts of opening a session, because the requested session timeout may be far
	// below the one that the ensemble grants.
	openingTimeoutMin = 6 * time.Second
)

// ring holds addresses in a random but fixed order, so that the clients of a failed member do not all move to the same
// member.
type ring struct {
	addresses []*address
	index     int
}

func newRing(names []string, isLearned bool) ring {
	addresses := make([]*address, len(names))
	for i, from := range rand.Perm(len(names)) {
		addresses[i] = newAddress(names[from], isLearned)
	}
	return ring{addresses: addresses}
}

func (r *ring) next() *address {
	r.index = (r.index + 1) % len(r.addresses)
	return r.addresses[r.index]
}

// advance makes this address the current one, if the ring has it.
func (r *ring) advance(a *address) {
	if i := slices.Index(r.addresses, a); i >= 0 {
		r.next()
		r.addresses[i], r.addresses[r.index] = r.addresses[r.index], a
	}
}

func (r *ring) hosts() (sum int) {
	for _, a := range r.addresses {
		sum += a.hosts
	}
	return sum
}

// members decides which address to try next, and for how long. Addresses learned from a member list may be unreachable
// for the client, so they alternate with the configured addresses. If the last member advised members in the client's
// zone, one of those is tried first.
type members struct {
	configured, learned ring
	isLearning          bool
	current             *address
	isCurrentLocal      bool // The current connection leads to a loopback address.
	isServing           bool
	inZone              []*address
	zone                zoneReturn
	failures            int // Failed attempts since the last stream.
	stalledStreams      int // Streams that made no progress; each doubles the backoff.
}

func newMembers(names []string, isLearning bool) members {
	m := members{configured: newRing(names, false), isLearning: isLearning}
	m.current = m.configured.next()
	return m
}

// attached notes that the current address serves the session.
func (m *members) attached(isLocal bool) {
	m.isCurrentLocal, m.isServing, m.failures = isLocal, true, 0
	for _, a := range m.all() {
		a.hasDenied, a.problem = false, ""
	}
}

// all returns a new slice with the configured and the learned addresses.
func (m *members) all() []*address {
	return slices.Concat(m.configured.addresses, m.learned.addresses)
}

// learn replaces the learned addresses with the current member's list. It ignores an empty list, which a client gets if
// it may not read the configuration.
func (m *members) learn(names []string) {
	if !m.isLearning || len(names) == 0 {
		return
	}
	names = slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(names))), func(name string) bool {
		return !isAddress(name) || (isLocal(name) && !m.isCurrentLocal) ||
			slices.ContainsFunc(m.configured.addresses, func(a *address) bool { return a.name == name })
	})
	m.learned = newRing(names, true)
}

// advise records which members the current member recommends in the client's zone, and reports whether the client
// should move to one of them now. Call it after learn.
func (m *members) advise(advice *grovev1.ZoneAdvice, timeout time.Duration, now time.Time) bool {
	m.inZone = slices.DeleteFunc(m.all(), func(a *address) bool {
		return !slices.Contains(advice.GetMembers(), a.name)
	})
	return m.zone.isDue(advice.GetInside(), len(m.inZone) > 0, timeout, now)
}

// timeouts returns the timeouts for connecting, and then for opening or attaching the session. They shrink with the
// remaining lease, because a load balancer may route to an unresponsive member repeatedly. They grow with each pass
// through all addresses, but only after the lease has run out. Opening a session may always take long, because nothing
// can expire yet.
func (m *members) timeouts(timeout time.Duration, hasSession bool, lease time.Duration) (connect, open time.Duration) {
	if lease > 0 {
		return max(limitMin, timeout/12, min(timeout/6, lease/3)), max(limitMin, timeout/6, min(timeout/3, lease/2))
	}
	if !hasSession {
		timeout = max(timeout, openingTimeoutMin)
	}
	longest := timeout * 2 / 3
	connect = min(longest, timeout/6<<min(m.rounds(), 3))
	if !hasSession {
		return connect, longest
	}
	return connect, min(longest, 2*connect)
}

// failed moves to the next address, and returns the backoff delay, which is short while a lease remains.
func (m *members) failed(timeout, lease time.Duration) time.Duration {
	most := min(delayMax, firstDelay<<(m.rounds()+m.stalledStreams))
	if lease > 0 {
		most = min(most, timeout/24)
	}
	switch {
	case len(m.inZone) > 0:
		m.current, m.inZone = m.inZone[rand.N(len(m.inZone))], nil
		m.configured.advance(m.current)
		m.learned.advance(m.current)
	case m.current.isLearned || len(m.learned.addresses) == 0:
		m.current = m.configured.next()
	default:
		m.current = m.learned.next()
	}
	if !m.isServing {
		m.failures++
	}
	m.isServing = false
	return rand.N(most + 1)
}

// round returns the number of attempts needed to try every address.
func (m *members) round() int {
	if len(m.learned.addresses) == 0 {
		return m.configured.hosts()
	}
	return 2 * max(m.configured.hosts(), m.learned.hosts())
}

func (m *members) rounds() int {
	return min(m.failures/m.round(), 10)
}

// denied records that the current address, which came from a member list, does not know the session, and reports
// whether that is conclusive. The address may belong to another ensemble by now, so all addresses must have been tried,
// and half of the learned addresses must agree.
func (m *members) denied() bool {
	m.current.hasDenied = true
	denials := 0
	for _, a := range m.learned.addresses {
		if a.hasDenied {
			denials++
		}
	}
	return m.rounds() > 0 && 2*denials >= len(m.learned.addresses)
}
