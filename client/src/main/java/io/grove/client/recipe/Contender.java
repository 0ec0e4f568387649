package io.grove.client.recipe;

import io.grove.api.internal.lock.LockQueues;
import io.grove.client.ScannedZnode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A holder of or waiter for a lock or a leadership, as read from its znode. Each contender is evaluated by the rules of
 * the library that named its znode, so a queue can have several holders where libraries ignore each other.
 *
 * @param queue path of the lock or election
 * @param znode path of the contender's znode
 * @param name its name, may be empty
 * @param isHolder whether it holds the lock, or leads
 * @param fencingToken its fencing token
 * @param session id of its session
 * @param since when it asked for the lock, by the ensemble's clock
 */
public record Contender(
        String queue, String znode, String name, boolean isHolder, long fencingToken, long session, Instant since) {

    /**
     * The contenders among znodes of a scan, ordered by queue and then by queue position. Znodes of other kinds are
     * ignored.
     *
     * @param znodes must include their data, which holds the contenders' names and shows which contenders share a lock
     */
    public static List<Contender> in(Iterable<ScannedZnode> znodes) {
        LockQueues<ScannedZnode> queues = new LockQueues<>();
        znodes.forEach(znode -> queues.add(znode, znode.path(), znode.stat().ephemeralOwner(), znode.data()));
        List<Contender> all = new ArrayList<>();
        queues.forEach((queue, contenders) -> contenders.forEach(contender -> all.add(of(queue, contender))));
        return List.copyOf(all);
    }

    private static Contender of(String queue, LockQueues.Judged<ScannedZnode> contender) {
        ScannedZnode znode = contender.znode();
        return new Contender(
                queue,
                znode.path(),
                contender.note().name(),
                contender.standing() == LockQueues.Standing.HOLDS,
                znode.stat().czxid(),
                znode.stat().ephemeralOwner(),
                Instant.ofEpochMilli(znode.stat().ctimeMs()));
    }
}
