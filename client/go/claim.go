package grove

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
)

const (
	permitsMax = 1_000
	sharedWord = "shared"
)

// Patterns for the first word of a lock contender's data: "shared" marks a reader, and "slots=N" a semaphore with N
// permits. Any other data means an exclusive lock.
var (
	sharedPattern  = regexp.MustCompile(`^` + sharedWord + `( |$)`)
	permitsPattern = regexp.MustCompile(`^slots=([1-9][0-9]{0,3})( |$)`)
)

// kind names a recipe (lock, election or semaphore) as error messages do. Different kinds must not share a path.
type kind string

const (
	lockKind      kind = "a lock"
	electionKind  kind = "an election"
	semaphoreKind kind = "a semaphore"
)

// claim describes what a contender requests, which determines the contenders that it waits for.
type claim struct {
	kind     kind
	naming   Naming
	data     []byte
	permits  int  // A semaphore's permits, at least 2; otherwise 0.
	isShared bool // The contender is a reader.
	isTry    bool // The contender fails instead of waiting for other contenders.
}

func readerClaim() claim {
	return claim{kind: lockKind, data: []byte(sharedWord), isShared: true}
}

func permitClaim(permits int) claim {
	if permits == 1 {
		return claim{kind: lockKind}
	}
	return claim{kind: semaphoreKind, data: fmt.Appendf(nil, "slots=%d", permits), permits: permits}
}

// claimOf returns what a contender named lock-N requests, as encoded in its znode's data.
func claimOf(data []byte) claim {
	if sharedPattern.Match(data) {
		return readerClaim()
	}
	permits := 1
	if parts := permitsPattern.FindSubmatch(data); parts != nil {
		permits, _ = strconv.Atoi(string(parts[1]))
	}
	return permitClaim(permits)
}

func (c claim) asTry() claim {
	c.isTry = true
	return c
}

// prefix returns the name of the contender's znode without the sequence number, or an error if the claim is invalid.
func (c claim) prefix() (string, error) {
	if c.kind == semaphoreKind && (c.permits < 1 || c.permits > permitsMax) {
		return "", failure(ErrBadArguments, "a semaphore must have 1 to %d permits, not %d", permitsMax, c.permits)
	}
	prefix, isKnown := prefixes[c.kind][c.naming]
	if !isKnown {
		return "", failure(ErrBadArguments, "%d is not a valid naming", c.naming)
	}
	return prefix, nil
}

// parents returns how a missing path is created. A kazoo lock creates its path only once, and fails if it is deleted.
func (c claim) parents() Parents {
	if c.naming == KazooNaming {
		return PersistentParents
	}
	return ContainerParents
}

// blockers returns the earlier contenders that this contender must wait for.
func (c claim) blockers(earlier []contender) []contender {
	hasFreePermit := len(earlier) < c.permits
	return slices.DeleteFunc(slices.Clone(earlier), func(other contender) bool {
		return (c.isShared && other.isReader) || (hasFreePermit && other.prefix == lockPrefix)
	})
}

// conflict returns an error if the other claim belongs to another recipe.
func (c claim) conflict(other claim, path string) error {
	theirs, own := string(other.kind), string(c.kind)
	if other.kind == c.kind {
		if other.permits == c.permits {
			return nil
		}
		theirs, own = fmt.Sprintf("%s with %d permits", theirs, other.permits), fmt.Sprintf("one with %d", c.permits)
	}
	return rejectedPath(path, "%s is in use as %s, and cannot also be %s", path, theirs, own)
}
