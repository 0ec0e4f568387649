package grove

import (
	"bytes"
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
	lockPrefix      = "lock-"
	candidatePrefix = "candidate-"
	latchPrefix     = "latch-"
	kazooPrefix     = "grove__lock__"
)

// markers are what the names of contenders have before their number, in the recipes of Grove, Curator and kazoo.
var markers = []string{lockPrefix, candidatePrefix, latchPrefix, "__lock__", "__rlock__", "__READ__", "__WRIT__"}

// kind is a recipe of Grove, as messages name it. Different kinds must not share a path.
type kind string

const (
	lockKind      kind = "a lock"
	electionKind  kind = "an election"
	semaphoreKind kind = "a semaphore"
)

// contender is an ephemeral child of the path of a lock or an election. All of them form one queue, by their numbers.
type contender struct {
	name   string
	prefix string // The name without the number.
	number int64
}

func contenderOf(name string) (contender, bool) {
	prefix := strings.TrimRight(name, "0123456789")
	number, err := strconv.ParseInt(name[len(prefix):], 10, 64)
	isMarked := slices.ContainsFunc(markers, func(marker string) bool { return strings.HasSuffix(prefix, marker) })
	return contender{name, prefix, number}, err == nil && isMarked && len(name)-len(prefix) >= numberDigits
}

func byNumber(a, b contender) int {
	return cmp.Compare(a.number, b.number)
}

// requester makes a request: [Client.request] or [Client.patient].
type requester func(context.Context, *grovev1.Request) (*grovev1.Response, error)

// listing selects children of a path by their names.
type listing struct {
	after, before string
	order         grovev1.ChildOrder
	wantsOne      bool
}

// contenders returns those of the listing, in its order. The path has no slash at its end.
func contenders(ctx context.Context, request requester, path string, of listing) ([]contender, error) {
	var found []contender
	for token := ""; ; {
		list := &grovev1.ListChildrenRequest{
			Path: cmp.Or(path, "/"), Filter: grovev1.ChildFilter_CHILD_FILTER_EPHEMERAL,
			After: of.after, Before: of.before, Order: of.order, PageToken: token,
		}
		if of.wantsOne {
			list.PageSize = 1
		}
		response, err := request(ctx, &grovev1.Request{Operation: &grovev1.Request_ListChildren{ListChildren: list}})
		if token != "" && errors.Is(err, errCompacted) {
			found, token = nil, ""
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, name := range response.GetListChildren().GetNames() {
			if one, is := contenderOf(name); is {
				found = append(found, one)
			}
		}
		if token = response.GetListChildren().GetNextPageToken(); token == "" || (of.wantsOne && found != nil) {
			return found, nil
		}
	}
}

// earlier returns contenders before the own one, by number: all with other prefixes, and of those with the same prefix
// at least the first and the last. So a long queue costs few names, as long as its numbers are sorted like text.
func (c *Client) earlier(ctx context.Context, path string, own contender) ([]contender, error) {
	listings := []listing{{}}
	if len(own.name) == len(own.prefix)+numberDigits {
		lowest := own.prefix + strings.Repeat("0", numberDigits)
		below := lowest[:len(lowest)-1]
		listings = []listing{
			{before: lowest},
			{after: own.name[:len(own.prefix)+1] + ":"}, // The colon follows the digits.
			{after: below, before: own.name, wantsOne: true},
			{after: below, before: own.name, wantsOne: true, order: grovev1.ChildOrder_CHILD_ORDER_DESCENDING},
		}
	}
	var all []contender
	for _, one := range listings {
		found, err := contenders(ctx, c.patient, path, one)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	all = slices.DeleteFunc(all, func(other contender) bool { return other.number >= own.number })
	slices.SortFunc(all, byNumber)
	return slices.Compact(all), nil
}

// requireKind fails if one of these contenders belongs to another recipe of Grove. Only its data tells a semaphore from
// a lock; that of the first and the last one is read.
func (c *Client) requireKind(ctx context.Context, path string, own kind, others []contender) error {
	mixed := func(other kind) error {
		err := failure(ErrBadArguments, "%s is in use as %s, and cannot be used as %s too", cmp.Or(path, "/"), other, own)
		err.Metadata = map[string]string{"path": cmp.Or(path, "/")}
		return err
	}
	var locks []contender
	for _, other := range others {
		if other.prefix == candidatePrefix && own != electionKind {
			return mixed(electionKind)
		}
		if other.prefix == lockPrefix {
			locks = append(locks[:min(1, len(locks))], other)
		}
	}
	for _, other := range locks {
		response, err := c.patient(ctx, OpGet(path+"/"+other.name).request)
		switch {
		case errors.Is(err, ErrNoNode):
		case err != nil && !errors.Is(err, ErrNoAuth):
			return err
		case bytes.HasPrefix(response.GetGet().GetData(), []byte("slots=")):
			return mixed(semaphoreKind)
		case own != lockKind:
			return mixed(lockKind)
		}
	}
	return nil
}
