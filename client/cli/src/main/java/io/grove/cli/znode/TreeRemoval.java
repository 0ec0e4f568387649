package io.grove.cli.znode;

import io.grove.cli.subtree.CheckedScan;
import io.grove.client.BlockingGrove;
import io.grove.client.Committed;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.Operation;
import io.grove.client.OperationResult.TreeDeleted;
import io.grove.client.ReadOptions;
import io.grove.client.ScanOptions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Deletes a subtree that is too large to delete atomically: in several commits, children before their parents. Other
 * clients see a shrinking tree meanwhile.
 */
final class TreeRemoval {
    /** The most znodes that one commit deletes, so that other writes hardly wait. */
    private static final int ZNODES_MAX = 1_000;

    private static final int PATHS_LENGTH_MAX = 512 << 10;

    private final BlockingGrove grove;
    private final Operation.Check condition;
    private int deleted;
    private long zxid;

    /** Prepares to delete the subtree at the condition's path. Each commit checks the condition again. */
    TreeRemoval(BlockingGrove grove, Operation.Check condition) {
        this.grove = grove;
        this.condition = condition;
    }

    /** Deletes the whole subtree, or throws an exception that reports how many znodes were already deleted. */
    TreeDeleted run() throws InterruptedException {
        try {
            boolean isDone = false;
            while (!isDone) {
                List<String> part = nextPart();
                isDone = hasDeleted(part) && part.getLast().equals(condition.path());
            }
            return new TreeDeleted(deleted, zxid);
        } catch (GroveException e) {
            if (deleted == 0) {
                throw e;
            }
            throw new GroveException(
                    e.reason(),
                    e.getMessage() + "; " + deleted + " znodes had already been deleted",
                    Facts.of(e.metadata()));
        }
    }

    /** The next paths in the order in which they can be deleted; the last of all is the top. */
    private List<String> nextPart() throws InterruptedException {
        List<String> part = new ArrayList<>();
        Deque<String> open = new ArrayDeque<>();
        int length = 0;
        ScanOptions pages = ScanOptions.all().withPageSize(ZNODES_MAX);
        try (CheckedScan scan = new CheckedScan(grove, condition.path(), pages, ReadOptions.session())) {
            while (!isFull(part, length) && scan.hasNext()) {
                String path = scan.next().path();
                while (!isFull(part, length) && !open.isEmpty() && !path.startsWith(open.element() + "/")) {
                    length += open.element().length();
                    part.add(open.remove());
                }
                open.push(path);
            }
            scan.gaps().reject(grove, "--in-parts deletes only what it can read");
        }
        if (!isFull(part, length)) {
            part.addAll(open);
        }
        return part;
    }

    private static boolean isFull(List<String> part, int length) {
        return part.size() >= ZNODES_MAX || length >= PATHS_LENGTH_MAX;
    }

    /**
     * Deletes these znodes in one commit. Returns false if another client has deleted any of them; the caller must then
     * rescan.
     */
    private boolean hasDeleted(List<String> part) throws InterruptedException {
        List<Operation> operations = new ArrayList<>(List.of(condition));
        part.forEach(path -> operations.add(Operation.delete(path, DeleteOptions.any())));
        try {
            Committed committed = grove.commit(operations);
            deleted += part.size();
            zxid = committed.zxid();
            return true;
        } catch (GroveException e) {
            if (e.reason() == Reason.NO_NODE && !e.path().equals(Optional.of(condition.path()))) {
                return false;
            }
            throw e;
        }
    }
}
