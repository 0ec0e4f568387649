package grove

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"grove/client/go/grovev1"
)

const (
	numberDigits    = 10
	readersPage     = 100
	lockPrefix      = "lock-"
	candidatePrefix = "candidate-"
	latchPrefix     = "latch-"
	kazooPrefix     = "grove__lock__"
)

// markers are the strings that precede the sequence number in contender names, in the recipes of Grove, Curator and
// kazoo.
var markers = []string{lockPrefix, candidatePrefix, latchPrefix, "__lock__", "__rlock__", "__READ__", "__WRIT__"}

// contender is an ephemeral child of the path of a lock or an election. All contenders form one queue, ordered by
// sequence number.
type contender struct {
	name     string
	prefix   string // The name without the sequence number.
	number   int64
	isReader bool // It wants a read lock. For a name lock-N, known only if the znode's data was read.
}

func contenderOf(name string) (contender, bool) {
	prefix := strings.TrimRight(name, "0123456789")
	number, err := strconv.ParseInt(name[len(prefix):], 10, 64)
	isMarked := slices.ContainsFunc(markers, func(marker string) bool { return strings.HasSuffix(prefix, marker) })
	isReader := strings.HasSuffix(prefix, "__rlock__") || strings.HasSuffix(prefix, "__READ__")
	return contender{name, prefix, number, isReader}, err == nil && isMarked && len(name)-len(prefix) >= numberDigits
}

func byNumber(a, b contender) int {
	return cmp.Compare(a.number, b.number)
}

// listing selects contenders by their names.
type listing struct {
	ListOptions
	isEnough func(found []contender) bool // Optional; reports that no further page is needed.
}

// contenders returns the contenders that the listing selects, in its order. The path has no trailing slash.
func contenders(ctx context.Context, request requester, path string, of listing) ([]contender, error) {
	of.Filter = EphemeralChildren
	var found []contender
	for token := ""; ; {
		list := of.request(cmp.Or(path, "/"), token)
		response, err := request(ctx, &grovev1.Request{Operation: &grovev1.Request_ListChildren{ListChildren: list}})
		isDenied := of.WithData && errors.Is(err, ErrNoAuth) // An unreadable contender is treated as a writer.
		if isDenied || (token != "" && errors.Is(err, ErrCompacted)) {
			found, token, of.WithData = nil, "", of.WithData && !isDenied
			continue
		}
		if err != nil {
			return nil, err
		}
		page := response.GetListChildren()
		for i, name := range page.GetNames() {
			if one, is := contenderOf(name); is {
				if of.WithData && one.prefix == lockPrefix {
					one.isReader = claimOf(page.Children[i].Data).isShared
				}
				found = append(found, one)
			}
		}
		if token = page.GetNextPageToken(); token == "" || (of.isEnough != nil && of.isEnough(found)) {
			return found, nil
		}
	}
}

// listings returns the child listings with which a contender finds those that it must wait for. They cover all
// contenders with other name prefixes but, of the earlier ones with its own prefix, only the first and last few. A long
// queue is thus cheap to read, as long as its sequence numbers sort as text.
func (own contender) listings(claim claim) []listing {
	if len(own.name) != len(own.prefix)+numberDigits {
		return []listing{{WithData: claim.isShared}}
	}
	lowest := own.prefix + strings.Repeat("0", numberDigits)
	permits := max(1, claim.permits)
	count := func(found []contender, skipsReaders bool) (sum int) {
		for _, other := range found {
			if other.prefix == own.prefix && (!skipsReaders || !other.isReader) {
				sum++
			}
		}
		return sum
	}
	first := listing{
		ListOptions{After: lowest[:len(lowest)-1], Before: own.name, PageSize: permits, WithData: claim.isShared},
		func(found []contender) bool { return count(found, false) >= permits },
	}
	last := listing{first.ListOptions, func(found []contender) bool { return count(found, claim.isShared) > 0 }}
	last.Descending, last.PageSize = true, 1
	if claim.isShared {
		last.PageSize = readersPage
	}
	return []listing{
		{Before: lowest},
		{After: own.name[:len(own.prefix)+1] + ":"}, // ":" sorts after all digits.
		first, last,
	}
}

// earlier returns the listed contenders that precede own, sorted by sequence number.
func (c *Client) earlier(ctx context.Context, path string, own contender, claim claim) ([]contender, error) {
	var all []contender
	for _, one := range own.listings(claim) {
		found, err := contenders(ctx, c.requestWithRetry, path, one)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	all = slices.DeleteFunc(all, func(other contender) bool { return other.number >= own.number })
	slices.SortFunc(all, byNumber)
	return slices.Compact(all), nil
}

// requireKind fails if one of these contenders belongs to another recipe of Grove. Only the data distinguishes a
// semaphore from a lock, so it reads the data of the first and the last lock contender.
func (c *Client) requireKind(ctx context.Context, path string, own claim, others []contender) error {
	var locks []contender
	for _, other := range others {
		if other.prefix == candidatePrefix && own.kind != electionKind {
			return own.conflict(claim{kind: electionKind}, cmp.Or(path, "/"))
		}
		if other.prefix == lockPrefix {
			locks = append(locks[:min(1, len(locks))], other)
		}
	}
	for _, other := range locks {
		response, err := c.requestWithRetry(ctx, OpGet(path+"/"+other.name).request)
		isDenied := errors.Is(err, ErrNoAuth)
		switch {
		case errors.Is(err, ErrNoNode), isDenied && own.kind != electionKind:
		case err != nil && !isDenied:
			return err
		default:
			if err := own.conflict(claimOf(response.GetGet().GetData()), cmp.Or(path, "/")); err != nil {
				return err
			}
		}
	}
	return nil
}
