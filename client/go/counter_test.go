package grove_test

import (
	"math"
	"testing"

	grove "grove/client/go"
)

func TestACounterCountsEachChangeOnce(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	countConcurrently(t, client, "/counted/up")
	before := client.Requests()
	must(client.Counter("/counted/up").Add(ctx, 1))(t)
	equal(t, client.Requests(), before+1)
	results := must(client.Commit(ctx, grove.OpAdd("/counted/up", -1), grove.OpAdd("/counted", 5)))(t)
	equal(t, [2]int64{results[0].Value, results[1].Value}, [2]int64{20, 5})
}

func TestACounterAddsToANumberThatMembersCannotParse(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	must(client.Create(ctx, "/spaced", []byte("\u20030")))(t) // An em space precedes the number.
	_, err := client.Add(ctx, "/spaced", 1)
	fails(t, err, grove.ErrBadArguments)
	countConcurrently(t, client, "/spaced")
	counter := client.Counter("/spaced")
	_, err = counter.Add(ctx, math.MaxInt64)
	fails(t, err, grove.ErrBadArguments)
	equal(t, must(counter.Add(ctx, 0))(t), 20)
	equal(t, must(counter.Add(ctx, math.MinInt64))(t), math.MinInt64+20)
	_, err = counter.Add(ctx, -21)
	fails(t, err, grove.ErrBadArguments)
}

// countConcurrently raises a missing counter to 20.
func countConcurrently(t *testing.T, client *grove.Client, path string) {
	t.Helper()
	var additions []func() (int64, error)
	add := func() (int64, error) { return client.Counter(path).Add(t.Context(), 1) }
	for range 20 {
		additions = append(additions, inBackground(add))
	}
	sums := map[int64]bool{}
	for _, addition := range additions {
		sums[must(addition())(t)] = true
	}
	equal(t, len(sums), 20)
	equal(t, must(client.Counter(path).Get(t.Context()))(t), 20)
}
