package io.grove.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.internal.net.FreePorts;
import io.grove.replication.FixedSelf;
import io.grove.replication.Leadership;
import io.grove.replication.LogEnd;
import io.grove.replication.MemberId;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.server.config.ConfigLoader;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.testing.SilentLog;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests who takes over from the lost leader m2: m1, whose decision is checked, or m3, which is queried over a real
 * connection.
 */
class LeaderLossTest {
    private static final MemberId LEADER = new MemberId("m2");

    private final String members = IntStream.rangeClosed(1, 3)
            .mapToObj(i -> "m" + i + "=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + ":" + FreePorts.next())
            .collect(Collectors.joining(","));
    private final KnownSuccession own = new KnownSuccession();
    private final KnownSuccession other = new KnownSuccession();
    private PeerServer otherServer;
    private PeerChannels channels;
    private LeaderLoss loss;

    @BeforeEach
    void start() throws Exception {
        GroveConfig otherConfig = config("m3", "test");
        otherServer = new PeerServer(
                otherConfig,
                PeerTls.OFF,
                FixedSelf.anyOf("m3"),
                new PeerGrpcService(
                        otherConfig.ensemble(),
                        new PeerStreamTest.Inbox(),
                        new SilentLog(Leadership.UNKNOWN),
                        other,
                        PeerStreamTest.knowing(
                                config("m1", "test").ensemble().selfAddress().member())));
        otherServer.start();
        use("test");
        own.seesGone = true;
        other.seesGone = true;
    }

    private void use(String cluster) throws Exception {
        GroveConfig config = config("m1", cluster);
        channels = new PeerChannels(
                config.get(Settings.KEEP_ALIVE),
                id -> config.ensemble().address(id).member(),
                new PeerDialer(PeerTls.OFF, PeerRoute.NONE, () -> FixedSelf.anyOf("m1")));
        loss = new LeaderLoss(config.ensemble(), own, channels);
    }

    private GroveConfig config(String member, String cluster) throws Exception {
        return ConfigLoader.load(List.of(
                        "--cluster=" + cluster,
                        "--member=" + member,
                        "--members=" + members,
                        "--data=unused",
                        "--listen.host=127.0.0.1"))
                .config();
    }

    @AfterEach
    void stop() {
        loss.close();
        channels.close();
        otherServer.close();
    }

    @Test
    void lowerIdStartsTheElectionWhenLogsAreEqual() {
        assertThat(loss.takeOver(LEADER)).isTrue();
        assertThat(own.stood).isTrue();
    }

    @Test
    void memberWithTheNewerLogStartsTheElection() {
        other.end = new LogEnd(1, 11, false);
        assertThat(loss.takeOver(LEADER)).isFalse();
        own.end = new LogEnd(2, 3, false);
        assertThat(loss.takeOver(LEADER)).isTrue();
    }

    /** A member that is behind has just started, and would have to apply its log before it could lead. */
    @Test
    void laggingMemberYieldsToACaughtUpMember() {
        own.end = new LogEnd(1, 10, true);
        assertThat(loss.takeOver(LEADER)).isFalse();
        other.end = new LogEnd(1, 10, true);
        assertThat(loss.takeOver(LEADER)).isTrue();
    }

    @Test
    void respondingLeaderIsNotChallenged() {
        own.seesGone = false;
        assertThat(loss.takeOver(LEADER)).isFalse();
        assertThat(own.stood).isFalse();
    }

    @Test
    void aLeaderThatAnotherMemberReachesIsLeftAlone() {
        other.seesGone = false;
        assertThat(loss.takeOver(LEADER)).isFalse();
        assertThat(own.stood).isFalse();
    }

    @Test
    void noElectionStartsWithoutAResponseFromAMajority() {
        otherServer.close();
        assertThat(loss.takeOver(LEADER)).isFalse();
        assertThat(own.stood).isFalse();
    }

    @Test
    void memberOfAnotherEnsembleGetsNoResponse() throws Exception {
        loss.close();
        channels.close();
        use("other");
        assertThat(loss.takeOver(LEADER)).isFalse();
    }
}
