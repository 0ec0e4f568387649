package grove_test

import (
	"strings"
	"testing"

	grove "grove/client/go"
)

func upgradeStep(address string) string {
	return "member " + address +
		" is older than Grove 0.3.0; upgrade it to 0.3.0 first: docs/operate/upgrade.md, From a release before 0.3"
}

func startOldMember(t *testing.T) *fakeMember {
	t.Helper()
	return (&fakeMember{timeout: sessionTimeout, omitsLimit: true}).start(t)
}

func TestOpenFailsWithTheUpgradeStepWhenAllMembersAreTooOld(t *testing.T) {
	ctx := begin(t)
	one, two := startOldMember(t), startOldMember(t)
	_, err := grove.Open(ctx, grove.Config{Servers: one.address + "," + two.address})
	message := fails(t, err, grove.ErrUnimplemented).Message
	for _, member := range []*fakeMember{one, two} {
		equal(t, strings.Contains(message, upgradeStep(member.address)), true)
		equal(t, member.streams.Load(), 1)
	}
}

func TestASessionSkipsAMemberThatIsTooOld(t *testing.T) {
	ctx := begin(t)
	old := startOldMember(t)
	own := (&fakeMember{timeout: shortTimeout, members: []string{old.address}}).start(t)
	line := lineTo(t, own.address)
	client := openAtFake(ctx, t, line.address)
	line.cut()
	write := client.Start(ctx, grove.OpDelete("/a"))
	until(t, "the lease ends", func() bool { return client.LeaseRemaining() == 0 })
	asked := old.streams.Load() + 2
	until(t, "the old member is asked again", func() bool { return old.streams.Load() >= asked })
	equal(t, client.LeaseRemaining(), 0)
	line.mend()
	must(write.Wait(ctx))(t)
	equal(t, len(own.deletions), 1)
	equal(t, len(old.deletions), 0)
}

func TestAReportOfLeaderContactEndsTheStreamWithTheUpgradeStep(t *testing.T) {
	ctx := begin(t)
	member := (&fakeMember{timeout: sessionTimeout, reportsContact: true}).start(t)
	for change := range openAtFake(ctx, t, member.address).States(ctx) {
		if change.State == grove.StateSuspended {
			equal(t, fails(t, change.Err, grove.ErrUnimplemented).Message, upgradeStep(member.address))
			return
		}
	}
	t.Fatal("the client stays connected")
}
