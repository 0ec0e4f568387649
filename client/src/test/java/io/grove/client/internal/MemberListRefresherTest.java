package io.grove.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.MemberAddress;
import io.grove.client.NodeKind;
import io.grove.client.Stat;
import io.grove.client.Znode;
import io.grove.client.internal.transport.TestLoop;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** How a client without a session reads the member list. */
class MemberListRefresherTest {
    private static final Stat NO_STAT = new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, NodeKind.PERSISTENT, 0);

    @Test
    void clientAddressesAreRead() {
        String config = """
                server.m1=h1:3:2:participant;1
                server.m2=[::1]:6:5:observer;4
                something else
                version=1f
                """;

        assertThat(MemberListRefresher.addresses(config))
                .containsExactly(new MemberAddress("h1", 1), new MemberAddress("::1", 4));
    }

    @Test
    void rereadsTheMemberListAfterAResponseOrAFailure() {
        TestLoop loop = new TestLoop();
        Deque<CompletableFuture<Znode>> reads = new ArrayDeque<>();
        List<List<MemberAddress>> learned = new ArrayList<>();
        Supplier<CompletableFuture<Znode>> read = () -> {
            reads.add(new CompletableFuture<>());
            return reads.getLast();
        };
        new MemberListRefresher(loop, read, learned::add).start();
        loop.advance(5_000);
        assertThat(reads).hasSize(1);

        reads.getLast().complete(config("server.m1=h1:3:2:participant;1"));
        loop.advance(4_000);
        assertThat(learned).containsExactly(List.of(new MemberAddress("h1", 1)));
        assertThat(reads).hasSize(1);

        loop.advance(1_000);
        assertThat(reads).hasSize(2);
        reads.getLast().completeExceptionally(new IllegalStateException("no answer"));
        loop.advance(5_000);
        assertThat(reads).hasSize(3);
        reads.getLast().complete(config("server.m2=h2:3:2:participant;1"));
        loop.runReady();
        assertThat(learned).last().isEqualTo(List.of(new MemberAddress("h2", 1)));
    }

    private static Znode config(String text) {
        return new Znode(text.getBytes(StandardCharsets.UTF_8), NO_STAT, 1);
    }
}
