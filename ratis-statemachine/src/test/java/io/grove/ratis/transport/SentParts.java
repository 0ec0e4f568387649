package io.grove.ratis.transport;

import static org.awaitility.Awaitility.await;

import io.grove.ratis.TestGroup;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;

/** Inspects the snapshot chunks that a leader sends. */
public final class SentParts {
    private SentParts() {}

    /** Waits until the member leads, and returns the log index of the member list in the snapshot's first chunk. */
    public static long listIndex(RaftServer.Division leader, SnapshotInfo snapshot) {
        return await().atMost(TestGroup.LIMIT)
                .until(() -> anyAppender(leader), Optional::isPresent)
                .orElseThrow()
                .newInstallSnapshotRequests("a", snapshot)
                .iterator()
                .next()
                .getLastRaftConfigurationLogEntryProto()
                .getIndex();
    }

    private static Optional<LogAppender> anyAppender(RaftServer.Division division) throws ReflectiveOperationException {
        Optional<?> leader = (Optional<?>) call(call(division, "getRole"), "getLeaderState");
        return leader.isEmpty()
                ? Optional.empty()
                : ((Stream<?>) call(leader.get(), "getLogAppenders"))
                        .map(LogAppender.class::cast)
                        .findAny();
    }

    private static Object call(Object owner, String name) throws ReflectiveOperationException {
        Method method = owner.getClass().getDeclaredMethod(name);
        method.setAccessible(true);
        return method.invoke(owner);
    }
}
