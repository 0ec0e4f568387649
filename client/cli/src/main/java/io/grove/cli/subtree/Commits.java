package io.grove.cli.subtree;

import io.grove.client.BlockingGrove;
import io.grove.client.CreateMode;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Commits many operations: atomically, or in parts if they are too many for one commit and the user agrees. */
public final class Commits {
    /** The most operations in one commit when a write is split into several, so that other writes hardly wait. */
    private static final int OPERATIONS_MAX = 1_000;

    private static final int BYTES_MAX = 512 << 10;

    /** The end of the message for operations that are too large for one commit. */
    static final String IN_PARTS = "; --in-parts commits it in parts";

    /** A path that no znode has, in practice. */
    private static final String ABSENT = "/" + UUID.randomUUID();

    private Commits() {}

    /** Commits all operations, and returns the zxid of the last commit. */
    public static long run(BlockingGrove grove, List<Operation> operations, boolean isInParts)
            throws InterruptedException {
        try {
            return atomically(grove, operations);
        } catch (GroveException e) {
            if (e.reason() != Reason.TOO_LARGE) {
                throw e;
            }
            requireParts(e, isInParts);
        }
        int done = 0;
        long zxid = 0;
        while (done < operations.size()) {
            List<Operation> part = part(operations.subList(done, operations.size()));
            try {
                zxid = grove.commit(part).zxid();
            } catch (GroveException e) {
                throw with(explained(e), "; " + done + " of " + operations.size() + " changes had already been made");
            }
            done += part.size();
        }
        return zxid;
    }

    /** Commits all operations, or none. */
    public static long atomically(BlockingGrove grove, List<Operation> operations) throws InterruptedException {
        try {
            return grove.commit(operations).zxid();
        } catch (GroveException e) {
            throw explained(e);
        }
    }

    /**
     * Dry run: throws what committing the operations would throw, but changes nothing, because an appended check always
     * fails.
     */
    static void dryRun(BlockingGrove grove, List<Operation> operations, boolean isInParts) throws InterruptedException {
        List<Operation> failing = new ArrayList<>(operations);
        failing.add(Operation.check(ABSENT));
        try {
            atomically(grove, failing);
        } catch (GroveException e) {
            if (e.reason() == Reason.TOO_LARGE) {
                requireParts(e, isInParts);
            } else if (!e.path().equals(Optional.of(ABSENT))) {
                throw e;
            }
        }
    }

    private static void requireParts(GroveException tooLarge, boolean isInParts) {
        if (!isInParts) {
            throw with(tooLarge, IN_PARTS);
        }
    }

    private static List<Operation> part(List<Operation> rest) {
        List<Operation> part = new ArrayList<>();
        long bytes = 0;
        for (Operation operation : rest) {
            bytes += size(operation);
            boolean isFull = part.size() >= OPERATIONS_MAX || bytes > BYTES_MAX;
            if (!part.isEmpty() && isFull && !isFirstChildOfContainer(part.getLast(), operation)) {
                break;
            }
            part.add(operation);
        }
        return part;
    }

    /**
     * Whether these operations create a container and its first child, which must stay in one commit: the ensemble
     * would delete an empty container that was created with an initial sequence number.
     */
    private static boolean isFirstChildOfContainer(Operation last, Operation next) {
        return last instanceof Operation.Create create
                && create.options().mode() == CreateMode.CONTAINER
                && create.path().equals(Subtree.parent(next.path()));
    }

    private static long size(Operation operation) {
        byte[] data = switch (operation) {
            case Operation.Create create -> create.data();
            case Operation.Set set -> set.data();
            case Operation.Delete _, Operation.DeleteTree _, Operation.Add _, Operation.Check _ -> null;
            case Operation.CheckNotExists _, Operation.Reading _ -> null;
        };
        return operation.path().length() + (data == null ? 0L : data.length);
    }

    private static GroveException explained(GroveException failure) {
        return switch (failure.reason()) {
            case BAD_VERSION, NOT_EMPTY -> with(failure, "; another client has changed it in the meantime");
            default -> failure;
        };
    }

    static GroveException with(GroveException failure, String addition) {
        return new GroveException(failure.reason(), failure.getMessage() + addition, Facts.of(failure.metadata()));
    }
}
