package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.ratis.transport.SocketRpcType;
import io.grove.replication.ProposalException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RatisLogTest {
    /** RB-16: Ratis 3.3.1 forgets the entry that it is applying while it steps down. */
    @Test
    void proposalToWhichRatisNeverRepliesIsRejected(@TempDir Path directory) throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory, new SocketRpcType())) {
            RatisLog log = new RatisLog(
                    peers.division,
                    request -> new CompletableFuture<>(),
                    peers.division.getGroup().getGroupId(),
                    1 << 20);
            CompletableFuture<Void> outcome = log.propose(TestMember.batch(0, "/a"));
            assertThat(outcome).isNotDone();
            assertThat(log.pendingCount()).isOne();

            log.rejectPending();

            assertThatThrownBy(outcome::get)
                    .cause()
                    .isInstanceOfSatisfying(
                            ProposalException.class,
                            rejection -> assertThat(rejection.reason()).isEqualTo(ProposalException.Reason.NOT_LEADER));
            assertThat(log.pendingCount()).isZero();
        }
    }
}
