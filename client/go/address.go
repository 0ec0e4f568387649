package grove

import (
	"context"
	"errors"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
)

// address is the host:port of a member, or of a load balancer. Only the goroutine that runs the session changes it.
type address struct {
	name      string
	isLearned bool // The address came from a member's list of members, not from the configuration.
	hasDenied bool // The address came from a member list, and its server does not know the session.
	hosts     int  // The number of IP addresses that the name had at the last attempt.
	cursor    int  // Round-robin counter that selects the next IP address.

	problem string // Why its last attempt in the current outage failed. The session's mutex protects this field.
}

// lookup resolves a name, as [net.Resolver.LookupNetIP] does, which keeps no cache.
type lookup func(ctx context.Context, network, host string) ([]netip.Addr, error)

func newAddress(name string, isLearned bool) *address {
	return &address{name: name, isLearned: isLearned, hosts: 1, cursor: rand.N(1 << 16)}
}

func isAddress(name string) bool {
	host, port, err := net.SplitHostPort(name)
	number, notNumber := strconv.ParseUint(port, 10, 16)
	return err == nil && notNumber == nil && number != 0 && host != "" && !strings.ContainsAny(host, "/@ \t\r\n")
}

// isLocal reports whether a host:port refers to the local machine.
func isLocal(name string) bool {
	host, _, _ := net.SplitHostPort(name)
	ip := net.ParseIP(host)
	return strings.EqualFold(host, "localhost") || ip.IsLoopback() || ip.IsUnspecified()
}

// dial resolves the name again and connects to the next of its IP addresses that accepts the connection. The standard
// dialer would always begin with the same address, and waste every attempt if that address is unresponsive.
func (a *address) dial(ctx context.Context, resolve lookup) (net.Conn, error) {
	host, port, _ := net.SplitHostPort(a.name)
	var dialer net.Dialer
	if _, err := netip.ParseAddr(host); err == nil {
		return dialer.DialContext(ctx, "tcp", a.name)
	}
	ips, err := resolve(ctx, "ip", host)
	if err != nil {
		return nil, err
	}
	slices.SortFunc(ips, netip.Addr.Compare)
	a.hosts = max(1, len(ips))
	err = errors.New("the host name resolves to no address")
	for tried := 0; tried < len(ips) && ctx.Err() == nil; tried++ {
		a.cursor++
		var socket net.Conn
		if socket, err = dialer.DialContext(ctx, "tcp", net.JoinHostPort(ips[a.cursor%len(ips)].String(), port)); err == nil {
			return socket, nil
		}
	}
	return nil, err
}
