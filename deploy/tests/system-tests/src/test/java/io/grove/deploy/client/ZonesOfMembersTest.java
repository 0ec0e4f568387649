package io.grove.deploy.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import io.grove.Grove;
import io.grove.client.ChangeOptions;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.MemberDescription;
import io.grove.client.NewMember;
import io.grove.client.WatchMode;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Zones and listeners, with the client library and real members. */
@Tag("ensemble")
@Timeout(180)
class ZonesOfMembersTest {
    private static final ChangeOptions CHANGE = new ChangeOptions(TestEnsemble.LONG, false);

    @TempDir
    Path directory;

    @Test
    void clientsMoveToListenerInTheirZoneEvenAfterItLosesItsData() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 1, "--replace.lost.members=true");
                GroveAdmin admin = Grove.admin(config(ensemble));
                GroveClient client = Grove.connect(config(ensemble))) {
            List<String> changed = new CopyOnWriteArrayList<>();
            client.blocking().create("/held", null, CreateOptions.ephemeral());
            client.blocking().addWatch("/held", WatchMode.PERSISTENT, event -> changed.add(event.path()));
            ensemble.joinMember("m2", "m1");
            admin.addMember(NewMember.parse(ensemble.peerAddress("m2")), false, CHANGE)
                    .get();
            ensemble.stopMember("m2");

            ensemble.startJoinedMember("m2", "--zone= EAST");
            awaitAt(ensemble, "m2", client);
            client.blocking().set("/held", null);
            // A client without a session also moves to the listener.
            await().atMost(TestEnsemble.LONG)
                    .until(() -> admin.load().get().member().equals("m2"));

            ensemble.stopMember("m2");
            client.blocking().set("/held", null);
            MoreFiles.deleteRecursively(ensemble.directory("m2"));
            ensemble.startJoinedMember("m2", "--zone=east");
            awaitAt(ensemble, "m2", client);
            client.blocking().set("/held", null);

            await().atMost(TestEnsemble.LONG).until(() -> changed.size() == 3);
            assertThat(admin.members().get())
                    .extracting(MemberDescription::id, MemberDescription::isVoter, MemberDescription::zone)
                    .containsExactly(tuple("m1", true, ""), tuple("m2", false, "east"));
        }
    }

    private static ClientConfig config(TestEnsemble ensemble) {
        return ClientConfig.of("127.0.0.1:" + ensemble.clientPort("m1"))
                .withSessionTimeout(Duration.ofSeconds(4))
                .withZone("East");
    }

    private static void awaitAt(TestEnsemble ensemble, String id, GroveClient client) {
        await().atMost(TestEnsemble.LONG)
                .until(() -> client.session().orElseThrow().member().port() == ensemble.clientPort(id));
    }
}
