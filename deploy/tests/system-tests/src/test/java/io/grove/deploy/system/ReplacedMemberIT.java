package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ChangeOptions;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.MemberDescription;
import io.grove.client.NewMember;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests member replacement with real processes. */
@Tag("long")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class ReplacedMemberIT {
    private static final int REMOVED = 6;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private LocalEnsemble start(EnsembleLayout members) throws Exception {
        LocalEnsemble ensemble = LocalEnsemble.at(members, Distribution.launcher(), List.of());
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
        return ensemble;
    }

    private static ClientConfig config(LocalEnsemble ensemble) {
        return ClientConfig.of(ensemble.layout().clientAddresses()).withRequestTimeout(Duration.ofSeconds(60));
    }

    private static void write(LocalEnsemble ensemble, String path) throws Exception {
        try (GroveClient client = Grove.connect(config(ensemble))) {
            client.blocking().create(path, null, CreateOptions.persistent());
        }
    }

    /**
     * If the old data directory could vote, it would form a majority with the member that was down, and neither has the
     * acknowledged write.
     */
    @Test
    void restoredOldDataDirectoryCannotVoteAsReplacementMember() throws Exception {
        EnsembleLayout all = EnsembleLayout.atFreePorts(directory, 3);
        Path old = directory.resolve("old");
        try (LocalEnsemble ensemble = start(all);
                GroveAdmin admin = Grove.admin(config(ensemble))) {
            String leader = ensemble.awaitLeader(Distribution.longDeadline());
            List<String> followers =
                    all.ids().stream().filter(id -> !id.equals(leader)).toList();
            String replaced = followers.get(0);
            String away = followers.get(1);
            Path data = directory.resolve(replaced).resolve("data");
            ensemble.process(replaced).kill();
            Files.move(data, old);
            admin.removeMember(replaced, ChangeOptions.DEFAULT).get();
            ensemble.forget(replaced);
            ensemble.join(all.member(replaced), Distribution.longDeadline());
            admin.addMember(NewMember.at(all.member(replaced).peerAddress()), true, ChangeOptions.DEFAULT)
                    .get();
            ensemble.awaitReady(Distribution.longDeadline());
            ensemble.kill(away);
            write(ensemble, "/acknowledged");
            ensemble.kill(leader);
            ensemble.kill(replaced);
            Files.move(data, directory.resolve("new"));
            Files.move(old, data);

            // Starts the member with the old data first. If the other member were already running, the startup check
            // could detect the old data, and the member would wait instead of exiting.
            ensemble.start(replaced);
            Distribution.longDeadline()
                    .await("the old copy running", () -> ensemble.statuses().containsKey(replaced));
            ensemble.start(away);

            assertThat(ensemble.process(replaced).awaitExit(Distribution.longDeadline()))
                    .isTrue();
            assertThat(ensemble.process(replaced).exitCode()).isEqualTo(REMOVED);
            Files.move(data, old);
            Files.move(directory.resolve("new"), data);
            ensemble.start(leader);
            ensemble.start(replaced);
            ensemble.awaitReady(Distribution.longDeadline());
            try (GroveClient client = Grove.connect(config(ensemble))) {
                assertThat(client.blocking().exists("/acknowledged")).isTrue();
            }
        }
    }

    /** The new member becomes the leader before the old one is removed, and completes the change. */
    @Test
    void leaderIsReplacedInEnsembleOfOneOrTwoVoters() throws Exception {
        EnsembleLayout all = EnsembleLayout.atFreePorts(directory, 4);
        try (LocalEnsemble ensemble = start(all.first(1))) {
            write(ensemble, "/kept");
            replaceLeader(ensemble, all, "m2");
            ensemble.join(all.member("m3"), Distribution.longDeadline());
            try (GroveAdmin admin = Grove.admin(config(ensemble))) {
                admin.addMember(NewMember.at(all.member("m3").peerAddress()), true, ChangeOptions.DEFAULT)
                        .get();
            }
            replaceLeader(ensemble, all, "m4");

            assertThat(ensemble.layout().ids()).hasSize(2).contains("m4");
            try (GroveClient client = Grove.connect(config(ensemble))) {
                assertThat(client.blocking().exists("/kept")).isTrue();
            }
        }
    }

    private static void replaceLeader(LocalEnsemble ensemble, EnsembleLayout all, String fresh) throws Exception {
        String leader = ensemble.awaitLeader(Distribution.longDeadline());
        ensemble.join(all.member(fresh), Distribution.longDeadline());
        try (GroveAdmin admin = Grove.admin(config(ensemble))) {
            assertThat(admin.replaceMember(
                                    leader, NewMember.at(all.member(fresh).peerAddress()), ChangeOptions.DEFAULT)
                            .get())
                    .extracting(MemberDescription::id)
                    .contains(fresh)
                    .doesNotContain(leader);
        }
        assertThat(ensemble.process(leader).awaitExit(Distribution.longDeadline()))
                .isTrue();
        ensemble.forget(leader);
        ensemble.awaitReady(Distribution.longDeadline());
    }
}
