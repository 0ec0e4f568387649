package io.grove.cli.subtree;

import io.grove.client.Acl;
import io.grove.client.BlockingReader;
import io.grove.client.CreateMode;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.IfExists;
import io.grove.client.NodeKind;
import io.grove.client.Operation;
import io.grove.client.Read;
import io.grove.client.ReadOptions;
import io.grove.client.ReadResult;
import io.grove.client.ScannedZnode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Copies a subtree with its access control lists, so that the copy of a secret is as secret. */
public final class TreeCopy {
    private static final int READS_AT_ONCE = 100;

    private final Subtree from;
    private final List<Acl> lists = new ArrayList<>();

    /**
     * Reads the access control lists of a subtree.
     *
     * @throws GroveException also when the caller may not read everything, or the subtree has changed
     */
    public TreeCopy(Subtree from, BlockingReader reader) throws InterruptedException {
        this.from = from;
        from.gaps().refuse(reader, "nothing was changed");
        List<ScannedZnode> znodes = List.copyOf(from.znodes().values());
        for (int begin = 0; begin < znodes.size(); begin += READS_AT_ONCE) {
            List<ScannedZnode> some = znodes.subList(begin, Math.min(znodes.size(), begin + READS_AT_ONCE));
            List<ReadResult> results = reader.batchRead(
                            some.stream().map(znode -> Read.acl(znode.path())).toList(), ReadOptions.linearizable())
                    .results();
            for (int i = 0; i < some.size(); i++) {
                lists.add(list(some.get(i), results.get(i)));
            }
        }
    }

    private static Acl list(ScannedZnode znode, ReadResult result) {
        if (result instanceof ReadResult.Failed failed) {
            throw failed.why();
        }
        if (!(result instanceof ReadResult.GotAcl got)) {
            throw new IllegalStateException("the answer to a read of a list is " + result);
        }
        if (got.acl().stat().aversion() != znode.stat().aversion()
                || got.acl().stat().czxid() != znode.stat().czxid()) {
            throw refused(Reason.BAD_VERSION, znode, " has changed meanwhile: try again");
        }
        Acl acl = got.acl().acl();
        // The ensemble shows these hashes to administrators of a znode only.
        boolean isHidden = acl.entries().stream()
                .map(entry -> entry.identity())
                .anyMatch(identity ->
                        identity.scheme().equals("digest") && identity.id().endsWith(":x"));
        if (isHidden) {
            throw refused(Reason.NO_AUTH, znode, ": its access control list can only be copied with ADMIN on it");
        }
        return acl;
    }

    private static GroveException refused(Reason reason, ScannedZnode znode, String why) {
        return new GroveException(reason, znode.path() + why, Facts.ofPath(znode.path()));
    }

    /** The number of ephemerals, which no other session can own. */
    public long ephemerals() {
        return from.znodes().values().stream().filter(TreeCopy::isEphemeral).count();
    }

    private static boolean isEphemeral(ScannedZnode znode) {
        return znode.stat().kind() == NodeKind.EPHEMERAL;
    }

    /** Creates everything but the ephemerals below another path, which must not exist. */
    public List<Operation> creationAt(String to, CreateParents parents) {
        List<Operation> operations = new ArrayList<>();
        int i = 0;
        for (Map.Entry<String, ScannedZnode> entry : from.znodes().entrySet()) {
            Acl acl = lists.get(i++);
            ScannedZnode znode = entry.getValue();
            if (!isEphemeral(znode)) {
                CreateOptions options = new CreateOptions(
                        mode(znode),
                        Optional.of(acl),
                        znode.stat().ttlMs() == 0
                                ? Optional.empty()
                                : Optional.of(Duration.ofMillis(znode.stat().ttlMs())),
                        IfExists.FAIL,
                        operations.isEmpty() ? parents : CreateParents.NO);
                operations.add(Operation.create(Subtree.join(to, entry.getKey()), znode.data(), options));
            }
        }
        return operations;
    }

    private static CreateMode mode(ScannedZnode znode) {
        return switch (znode.stat().kind()) {
            case CONTAINER -> CreateMode.CONTAINER;
            case TTL -> CreateMode.TTL;
            default -> CreateMode.PERSISTENT;
        };
    }

    /** Deletes everything if it is still as it was copied. */
    public List<Operation> deletion() {
        List<Operation> operations = new ArrayList<>();
        from.znodes().values().forEach(znode -> operations.add(Plan.deletion(znode)));
        Collections.reverse(operations);
        return operations;
    }
}
