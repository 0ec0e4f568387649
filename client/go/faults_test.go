package grove_test

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	grove "grove/client/go"
)

func TestWritesAreAppliedOnceAndInOrder(t *testing.T) {
	t.Run("cut", func(t *testing.T) { loadUnder(t, "cut", ensemble) })
	t.Run("paused", func(t *testing.T) { loadUnder(t, "paused", ensemble) })
	t.Run("killed", func(t *testing.T) { loadUnder(t, "killed", start(t, 3)) })
}

// The fault hits the client's member, which is the leader, after it has applied writes whose responses have not
// arrived.
func loadUnder(t *testing.T, fault string, ensemble members) {
	const part = 300
	ctx, root := begin(t), "/load-"+fault
	leader := ensemble.leader(ctx)
	used := lineTo(t, leader.Address)
	config := grove.Config{Servers: used.address, SessionTimeout: sessionTimeout, IgnoreMemberList: true}
	if fault == "paused" {
		config.SessionTimeout = 10 * time.Second // The client leaves a silent member after 1/3 + 1/5 of this timeout.
	}
	var others []*line
	for server := range strings.SplitSeq(ensemble.Servers, ",") {
		if server != leader.Address {
			other := lineTo(t, server)
			other.cut()
			others = append(others, other)
			config.Servers += "," + other.address
		}
	}
	client := openWith(ctx, t, config)
	for _, other := range others {
		other.mend()
	}
	witness := open(ctx, t, others[0].target)
	pending := must(witness.Watch(ctx, fmt.Sprintf("%s/%d", root, part)))(t)
	changes := must(client.Watch(ctx, root, grove.Recursive()))(t)
	history := newHistory(t, client, root)
	writes := func(first int) {
		for i := range part {
			history.start(ctx, first+i)
		}
	}

	writes(0)
	history.wait()
	used.dropsResponses.Store(true)
	writes(part)
	<-pending.Changes()
	switch fault {
	case "cut":
		used.cut()
	case "paused":
		check(syscall.Kill(leader.PID, syscall.SIGSTOP))
		defer func() { check(syscall.Kill(leader.PID, syscall.SIGCONT)) }()
	case "killed":
		check(syscall.Kill(leader.PID, syscall.SIGKILL))
	}
	writes(2 * part)
	history.wait()
	history.finish(ctx, changes, witness)

	want := fmt.Sprintf("%d writes acknowledged, %d events, 0 violations\n", 3*part, 3*part)
	if verdict := history.verdict(); !strings.Contains(verdict, want) {
		t.Fatal(verdict)
	}
}
