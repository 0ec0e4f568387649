package grove

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/durationpb"

	"grove/client/go/grovev1"
)

func same(t *testing.T, got any, want string) {
	t.Helper()
	if fmt.Sprint(got) != want {
		t.Fatalf("got %v, want %v", got, want)
	}
}

// attempts returns the addresses of the next attempts, which all fail.
func attempts(m *members, count int) (names []string) {
	for range count {
		m.failed(time.Minute, 0)
		names = append(names, m.current.name)
	}
	return names
}

func TestConfiguredAndLearnedAddressesAlternate(t *testing.T) {
	m := newMembers([]string{"balancer:1"}, true)
	m.learn([]string{"gone:1"})
	m.learn([]string{"a:1", "b:1", "b:1", "balancer:1", "no port", "127.0.0.1:1", "localhost:1", "[::]:1"})
	names := attempts(&m, 4)
	same(t, []string{names[1], names[3]}, "[balancer:1 balancer:1]")
	same(t, slices.Sorted(slices.Values(names)), "[a:1 b:1 balancer:1 balancer:1]")
	same(t, m.rounds(), "1")

	m.attached(true)
	m.learn([]string{"127.0.0.1:1"})
	m.learn(nil) // A client that may not read the configuration gets no list.
	same(t, attempts(&m, 2), "[127.0.0.1:1 balancer:1]")

	m = newMembers([]string{"balancer:1"}, false)
	m.learn([]string{"a:1"})
	same(t, attempts(&m, 2), "[balancer:1 balancer:1]")
}

func TestAnAttemptCostsASixthOfTheTimeoutInTheFirstRound(t *testing.T) {
	m := newMembers([]string{"a:1", "b:1"}, true)
	m.attached(false)
	var limits []time.Duration
	for range 8 {
		m.failed(time.Minute, 0) // The first failure is the end of the stream, not a connection attempt.
		connect, _ := m.timeouts(6*time.Second, true, 0)
		limits = append(limits, connect)
	}
	same(t, limits, "[1s 1s 2s 2s 4s 4s 4s 4s]")
	m.attached(false)
	same(t, fmt.Sprint(m.timeouts(6*time.Second, true, 0)), "1s 2s")
}

func TestSeveralAttemptsFitIntoTheLease(t *testing.T) {
	m := newMembers([]string{"balancer:1"}, true)
	for range 100 {
		same(t, m.failed(6*time.Second, time.Second) <= 250*time.Millisecond, "true")
	}
	for lease, want := range map[time.Duration]string{5000: "1s 2s", 2400: "800ms 1.2s", 1000: "500ms 1s"} {
		same(t, fmt.Sprint(m.timeouts(6*time.Second, true, lease*time.Millisecond)), want)
	}
}

func TestStreamsWithoutProgressLengthenTheBackoff(t *testing.T) {
	m := newMembers([]string{"balancer:1"}, true)
	m.stalledStreams = 3
	var longest time.Duration
	for range 100 {
		m.attached(false)
		longest = max(longest, m.failed(time.Minute, time.Minute))
	}
	same(t, longest > 4*firstDelay && longest <= 8*firstDelay, "true")
}

func TestDialRotatesThroughTheAddressesOfAHostName(t *testing.T) {
	var ips []netip.Addr
	port := "0"
	for _, host := range []string{"127.0.0.1", "127.0.0.2"} {
		listener, err := net.Listen("tcp", net.JoinHostPort(host, port))
		if err != nil {
			t.Skip("this machine has no second loopback address: ", err)
		}
		defer listener.Close()
		_, port, _ = net.SplitHostPort(listener.Addr().String())
		ips = append(ips, netip.MustParseAddr(host))
	}
	resolve := func(context.Context, string, string) ([]netip.Addr, error) { return slices.Clone(ips), nil }
	member := newAddress("members:"+port, false)
	reached := func() (hosts []string) {
		for range 2 {
			socket, err := member.dial(t.Context(), resolve)
			same(t, err, "<nil>")
			hosts = append(hosts, socket.RemoteAddr().(*net.TCPAddr).IP.String())
			same(t, socket.Close(), "<nil>")
		}
		return slices.Sorted(slices.Values(hosts))
	}
	same(t, reached(), "[127.0.0.1 127.0.0.2]")
	ips = ips[1:]
	same(t, reached(), "[127.0.0.2 127.0.0.2]")
}

func TestAMemberIsSilentWhenNothingArrivesWhileAHeartbeatWaits(t *testing.T) {
	start := time.Now()
	at := func(ms time.Duration) time.Time { return start.Add(ms * time.Millisecond) }
	opened := &grovev1.Opened{Timeout: durationpb.New(6 * time.Second), ConfirmationLimit: durationpb.New(time.Second)}
	p := newHeartbeats(opened, start, at(300))
	deadline := func() time.Duration {
		since, limit := p.silence()
		return since.Add(limit).Sub(start)
	}
	same(t, p.beat(at(1999), false), "false")
	same(t, deadline(), "3s")
	same(t, p.beat(at(2100), false), "true")
	same(t, deadline(), "3.1s")
	p.lastReceived = at(2500)
	same(t, deadline(), "3.5s")
	sent, ok := p.acknowledge()
	same(t, []any{sent.Sub(start), ok, deadline()}, "[2.1s true 5.1s]")
}

func TestMembersInTheClientsZoneAreTriedFirstOnce(t *testing.T) {
	m := newMembers([]string{"balancer:1"}, true)
	m.learn([]string{"a:1", "b:1"})
	advice := &grovev1.ZoneAdvice{Inside: true, Members: []string{"b:1", "unknown:1"}}
	same(t, m.advise(advice, time.Second, time.Now()), "false")
	same(t, attempts(&m, 3), "[b:1 balancer:1 a:1]")
}

func TestUnsuccessfulMovesToTheZoneBackOff(t *testing.T) {
	var z zoneReturn
	start, moves := time.Now(), 0
	isDue := func(isInside bool, second int) bool {
		return z.isDue(isInside, true, 10*time.Second, start.Add(time.Duration(second)*time.Second))
	}
	for second := range 1000 {
		if isDue(false, second) {
			moves++
		}
	}
	same(t, moves == 6 || moves == 7, "true")
	later := []bool{isDue(true, 1100), isDue(false, 1101), isDue(false, 1105), isDue(false, 1111)}
	same(t, later, "[false false false true]")
}
