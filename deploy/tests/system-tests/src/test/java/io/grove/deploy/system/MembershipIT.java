package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ChangeOptions;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.GroveReader;
import io.grove.client.MemberAddress;
import io.grove.client.MemberClient;
import io.grove.client.MemberDescription;
import io.grove.client.MemberRole;
import io.grove.client.NewMember;
import io.grove.client.ReadOptions;
import io.grove.client.SessionState;
import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import io.grove.ensemble.MemberPorts;
import io.grove.tools.load.LoadReport;
import io.grove.tools.load.WriteLoad;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Adds, removes and restarts real member processes, and transfers leadership, while clients write. */
@Tag("long")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class MembershipIT {
    private static final WriteLoad.Rate LOAD_PROFILE = new WriteLoad.Rate(3, 100, 64);
    private static final int CANNOT_GO_ON = 4;
    private static final int REMOVED = 6;
    /** Frequent snapshots, so that new members install a snapshot. */
    private static final List<String> FLAGS = List.of("--snapshot.entries=1000");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private static ClientConfig config(LocalEnsemble ensemble) {
        return ClientConfig.of(ensemble.layout().clientAddresses())
                .withSessionTimeout(Duration.ofSeconds(10))
                .withRequestTimeout(Duration.ofSeconds(90));
    }

    private LocalEnsemble start(EnsembleLayout all) throws Exception {
        LocalEnsemble ensemble = LocalEnsemble.at(all.first(3), Distribution.launcher(), FLAGS);
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
        return ensemble;
    }

    /** Replaces every member. No client notices, or needs to be given the new members' addresses. */
    @Test
    void allMembersAreRestartedAndThenReplacedUnderLoad() throws Exception {
        EnsembleLayout all = EnsembleLayout.atFreePorts(directory, 7);
        try (LocalEnsemble ensemble = start(all);
                GroveClient bystander = Grove.connect(config(ensemble));
                WriteLoad load = WriteLoad.start(config(ensemble), "/load", LOAD_PROFILE)) {
            bystander.blocking().create("/mine", null, CreateOptions.ephemeral());
            long session = bystander.session().orElseThrow().id();

            for (String id : ensemble.layout().ids()) {
                restart(ensemble, id);
                load.awaitProgress(20, Distribution.longDeadline());
            }
            for (int i = 1; i <= 3; i++) {
                replace(ensemble, "m" + i, all.member("m" + (i + 3)));
                load.awaitProgress(20, Distribution.longDeadline());
            }
            assertThat(ensemble.layout().ids()).containsExactly("m4", "m5", "m6");
            String heir = ensemble.awaitLeader(Distribution.longDeadline()).equals("m4") ? "m5" : "m4";
            assertThat(grove(ensemble, "members", "transfer", heir).out()).isEqualToIgnoringNewLines(heir);
            assertThat(ensemble.awaitLeader(Distribution.longDeadline())).isEqualTo(heir);
            load.awaitProgress(20, Distribution.longDeadline());
            listenerServesReads(ensemble, all.member("m7"));

            load.finish(Distribution.longDeadline());
            LoadReport report = load.check();
            assertThat(report.violations()).isEmpty();
            ensemble.awaitAgreement(Distribution.longDeadline());
            assertThat(bystander.state()).isEqualTo(SessionState.CONNECTED);
            assertThat(bystander.session().orElseThrow().id()).isEqualTo(session);
            assertThat(bystander
                            .blocking()
                            .get("/mine", ReadOptions.linearizable())
                            .stat()
                            .ephemeralOwner())
                    .isEqualTo(session);
            System.out.println(report.acknowledged() + " writes acknowledged");
        }
    }

    private static void restart(LocalEnsemble ensemble, String id) throws Exception {
        assertThat(ensemble.process(id).stop()).as("%s ends on SIGTERM", id).isTrue();
        ensemble.start(id);
        ensemble.awaitReady(Distribution.longDeadline());
    }

    private static void replace(LocalEnsemble ensemble, String old, MemberPorts fresh) throws Exception {
        ensemble.join(fresh, Distribution.longDeadline());
        try (GroveAdmin admin = Grove.admin(config(ensemble))) {
            List<MemberDescription> now = admin.replaceMember(
                            old, NewMember.at(fresh.peerAddress()), ChangeOptions.DEFAULT)
                    .get();
            assertThat(now)
                    .extracting(MemberDescription::id)
                    .contains(fresh.id())
                    .doesNotContain(old);
        }
        ChildProcess process = ensemble.process(old);
        assertThat(process.awaitExit(Distribution.longDeadline())).isTrue();
        assertThat(process.exitCode()).isEqualTo(REMOVED);
        ensemble.forget(old);
        ensemble.awaitReady(Distribution.longDeadline());
    }

    private static void listenerServesReads(LocalEnsemble ensemble, MemberPorts listener) throws Exception {
        ensemble.join(listener, Distribution.longDeadline());
        assertThat(grove(ensemble, "members", "add", listener.peerAddress()).exitCode())
                .isZero();
        ensemble.awaitReady(Distribution.longDeadline());
        assertThat(ensemble.statuses().get(listener.id()).raft().role()).isEqualTo(MemberRole.LISTENER);
        ClientConfig only = ClientConfig.of(List.of(ensemble.layout().clientAddress(listener.id())));
        try (GroveReader reader = Grove.reader(only)) {
            for (ReadOptions how : List.of(ReadOptions.stale(), ReadOptions.session(), ReadOptions.linearizable())) {
                assertThat(reader.blocking().get("/load/s0", how).stat().version())
                        .isPositive();
            }
        }
    }

    private static Distribution.Outcome grove(LocalEnsemble ensemble, String... arguments) throws Exception {
        String[] all = List.of(arguments).toArray(new String[arguments.length + 1]);
        all[arguments.length] = "--servers=" + ensemble.layout().clientAddresses();
        return Distribution.run(all);
    }

    /** A forced removal completes as soon as enough of the remaining members are running. */
    @Test
    void aRemovalThatLosesTheQuorumIsRejectedUnlessForced() throws Exception {
        EnsembleLayout all = EnsembleLayout.atFreePorts(directory, 3);
        try (LocalEnsemble ensemble = start(all);
                GroveAdmin admin = Grove.admin(config(ensemble))) {
            String leader = ensemble.awaitLeader(Distribution.longDeadline());
            List<String> others =
                    all.ids().stream().filter(id -> !id.equals(leader)).toList();
            String dead = others.get(0);
            String alive = others.get(1);
            ensemble.kill(dead);
            Distribution.longDeadline()
                    .await(
                            "the leader misses " + dead,
                            () -> members(admin).stream()
                                    .anyMatch(member -> member.id().equals(dead)
                                            && !member.isReachable().orElse(true)));

            Distribution.Outcome rejected = grove(ensemble, "members", "remove", alive);
            assertThat(rejected.exitCode()).as("%s", rejected).isEqualTo(1);
            assertThat(rejected.err()).contains("QUORUM_AT_RISK").contains("1 answers, which is not a majority");
            assertThat(members(admin)).hasSize(3);

            CompletableFuture<List<MemberDescription>> forced =
                    admin.removeMember(alive, new ChangeOptions(Duration.ofSeconds(60), true));
            ensemble.start(dead);
            assertThat(reason(forced)).as("done, or not committed in time").isIn(null, Reason.OUTCOME_UNKNOWN);
            assertExitsAsRemoved(ensemble, alive);
            ensemble.forget(alive);
            ensemble.awaitReady(Distribution.longDeadline());
            assertThat(members(admin)).extracting(MemberDescription::id).containsExactlyInAnyOrder(leader, dead);
        }
    }

    /** Until the removal is committed, the member may exit as unable to continue, and must then be restarted. */
    private static void assertExitsAsRemoved(LocalEnsemble ensemble, String id) throws Exception {
        Deadline deadline = Distribution.longDeadline();
        assertThat(ensemble.process(id).awaitExit(deadline)).isTrue();
        while (ensemble.process(id).exitCode() == CANNOT_GO_ON) {
            ensemble.start(id);
            assertThat(ensemble.process(id).awaitExit(deadline)).isTrue();
        }
        assertThat(ensemble.process(id).exitCode()).isEqualTo(REMOVED);
    }

    private static List<MemberDescription> members(GroveAdmin admin) {
        return admin.members().join();
    }

    private static Reason reason(CompletableFuture<?> change) throws InterruptedException {
        try {
            change.get();
            return null;
        } catch (ExecutionException e) {
            return ((GroveException) e.getCause()).reason();
        }
    }

    /**
     * Only the new member's peer port is reachable, so it never receives a Raft message. The leader neither waits for
     * it forever nor delays other changes.
     */
    @Test
    void aMemberThatNeverCatchesUpIsRejectedInTime() throws Exception {
        EnsembleLayout all = EnsembleLayout.atFreePorts(directory, 5);
        MemberPorts deaf = all.member("m4");
        String entry = "m4=127.0.0.2:%d:%d:%d".formatted(deaf.client(), deaf.peer(), deaf.raft());
        try (LocalEnsemble ensemble = start(all);
                Relay relay = Relay.fromSecondHost(deaf.peer());
                GroveAdmin admin = Grove.admin(config(ensemble));
                WriteLoad load = WriteLoad.start(config(ensemble), "/load", LOAD_PROFILE)) {
            List<String> arguments = List.of(
                    "server",
                    "--member=m4",
                    "--members=" + ensemble.layout().memberList() + "," + entry,
                    "--join=true",
                    "--data=" + directory.resolve("m4").resolve("data"),
                    "--listen.host=127.0.0.1",
                    "--admin.port=" + deaf.admin());
            ChildProcess process =
                    ChildProcess.start("m4", Distribution.launcher().command(arguments), directory.resolve("m4"));
            NewMember named = NewMember.at(relay.address());
            Distribution.longDeadline().await("m4 answers", () -> isServing(deaf));
            Deadline clock = Distribution.longDeadline();

            CompletableFuture<?> added = admin.addMember(named, true, new ChangeOptions(Duration.ofSeconds(3), false));

            assertThat(reason(added)).isEqualTo(Reason.MEMBER_NOT_READY);
            assertThat(clock.elapsed()).isBetween(Duration.ofSeconds(3), Duration.ofSeconds(15));
            load.awaitProgress(20, Distribution.longDeadline());
            assertThat(members(admin)).hasSize(3);
            ensemble.join(all.member("m5"), Distribution.longDeadline());
            assertThat(admin.addMember(NewMember.at(all.member("m5").peerAddress()), true, ChangeOptions.DEFAULT)
                            .get())
                    .as("the next change is made")
                    .hasSize(4);
            process.stop();
            load.finish(Distribution.longDeadline());
            assertThat(load.check().violations()).isEmpty();
        }
    }

    /** Whether the member is serving. Its client port is bound last. */
    private static boolean isServing(MemberPorts member) {
        MemberAddress address = MemberAddress.parse("127.0.0.1:" + member.client());
        try (MemberClient client = Grove.member(address, Duration.ofSeconds(1))) {
            return client.status().handle((status, failure) -> failure == null).join();
        }
    }
}
