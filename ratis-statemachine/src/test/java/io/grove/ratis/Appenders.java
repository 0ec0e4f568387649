package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.assertj.core.util.introspection.FieldSupport;

/** Fault injection: removes or fails the log appenders of a running leader. */
final class Appenders {
    private Appenders() {}

    /** Stops a follower's appender without a replacement. */
    static void drop(RaftServer.Division leader, RaftPeerId follower) {
        LogAppender appender = find(leader, follower).orElseThrow();
        assertThat(appender.stopAsync()).succeedsWithin(TestGroup.LIMIT);
        all(leader).remove(appender);
    }

    /** Waits until a follower has an appender, and then until that has thrown an unexpected exception. */
    static void failOnce(RaftServer.Division leader, RaftPeerId follower) throws ReflectiveOperationException {
        LogAppender appender = await().atMost(TestGroup.LIMIT)
                .until(() -> find(leader, follower), Optional::isPresent)
                .orElseThrow();
        LeaderState real = appender.getLeaderState();
        AtomicBoolean hasFailed = new AtomicBoolean();
        InvocationHandler failing = (proxy, method, arguments) -> {
            if (method.getName().equals("checkHealth") && !hasFailed.getAndSet(true)) {
                throw new IllegalStateException("injected failure");
            }
            return method.invoke(real, arguments);
        };
        Field state = LogAppenderBase.class.getDeclaredField("leaderState");
        state.setAccessible(true);
        state.set(
                appender,
                Proxy.newProxyInstance(
                        LeaderState.class.getClassLoader(), new Class<?>[] {LeaderState.class}, failing));
        await().atMost(TestGroup.LIMIT).untilTrue(hasFailed);
    }

    private static Optional<LogAppender> find(RaftServer.Division leader, RaftPeerId follower) {
        return all(leader).stream()
                .map(LogAppender.class::cast)
                .filter(appender -> appender.getFollowerId().equals(follower))
                .findFirst();
    }

    private static List<?> all(RaftServer.Division leader) {
        FieldSupport fields = FieldSupport.EXTRACTION;
        Object state = fields.fieldValue("role.leaderState", AtomicReference.class, leader)
                .get();
        return fields.fieldValue("senders.senders", List.class, state);
    }
}
