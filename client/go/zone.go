package grove

import (
	"math/rand/v2"
	"time"
)

const (
	zoneDoublingsMax = 8
	zoneLasting      = time.Minute
)

// zoneReturn decides when a client leaves a member outside of its zone for one inside. A new client does so at once.
// Later it waits, so that not all clients move together, and twice as long after each move that has not lasted. The
// libraries of all languages have this rule.
type zoneReturn struct {
	hasBegun   bool
	due, moved time.Time // due is zero while the client has no reason to move.
	moves      int
}

// isDue takes whether the present member is in the zone, and whether it has named usable members there.
func (z *zoneReturn) isDue(isInside, hasOthers bool, timeout time.Duration, now time.Time) bool {
	longest := timeout << z.moves
	if !z.hasBegun {
		z.hasBegun, longest = true, 0
	}
	if isInside && now.Sub(z.moved) > zoneLasting {
		z.moves = 0
	}
	if isInside || !hasOthers {
		z.due = time.Time{}
		return false
	}
	if z.due.IsZero() {
		z.due = now.Add(longest - rand.N(longest/2+1))
	}
	if now.Before(z.due) {
		return false
	}
	z.due, z.moved, z.moves = time.Time{}, now, min(z.moves+1, zoneDoublingsMax)
	return true
}
