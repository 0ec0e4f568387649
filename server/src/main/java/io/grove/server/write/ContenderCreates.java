package io.grove.server.write;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.state.AppliedObserver;
import io.grove.session.Session;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the creation of a lock contender conditional, so that a repeated, concurrent or delayed {@code Lock} call never
 * adds a second one. The condition is that no unary call has created a contender for the same session and queue since
 * the zxid at which the member last checked.
 *
 * <p>The leader evaluates the condition before the log, and logs either an ordinary create or a barrier. So the log has
 * no new command, and no feature level is needed. The zxid is carried in the TTL of the create command, which an
 * ephemeral does not otherwise have. Thread-safe.
 */
public final class ContenderCreates implements AppliedObserver {
    /** How many creations are remembered. A condition that is older than all of them is treated as false. */
    private static final int REMEMBERED_MAX = 10_000;

    // The zxid of the latest contender creation, by session and queue. Guarded by this object.
    private final Map<Key, Long> createdAt = new LinkedHashMap<>();
    private long forgottenZxid;

    /** The last state whose creations are all in {@link #createdAt}. */
    private volatile MachineState observed = MachineState.EMPTY;

    /**
     * Identifies a session and a lock queue. Hashing the queue's path limits the memory; a collision only causes a
     * retry.
     */
    private record Key(SessionId owner, int queueHash) {
        static Key of(Command.Create create) {
            String path = create.path();
            return new Key(
                    create.owner(), path.substring(0, path.lastIndexOf('/') + 1).hashCode());
        }
    }

    /** The conditional form of an ephemeral sequential create. */
    public static Command.Create conditional(Command.Create create, long seenZxid) {
        return create.withTtlMs(seenZxid + 1);
    }

    /** The command without its condition, if it has one. */
    public static Command unconditional(Command command) {
        return isConditional(command) ? ((Command.Create) command).withTtlMs(0) : command;
    }

    private static boolean isConditional(Command command) {
        return isContender(command) && ((Command.Create) command).ttlMs() != 0;
    }

    private static boolean isContender(Command command) {
        return command instanceof Command.Create create && create.mode() == CreateMode.EPHEMERAL_SEQUENTIAL;
    }

    /**
     * Whether the command creates a contender for a unary call. Such a command is sent in a member's internal session,
     * not in the session that owns the znode.
     */
    static boolean isUnaryContender(CommandEnvelope envelope) {
        return isContender(envelope.command())
                && !((Command.Create) envelope.command()).owner().equals(envelope.sessionId());
    }

    /**
     * Replaces each conditional create by an ordinary one, or by a barrier.
     *
     * @param proposed the earlier commands that may not be applied yet
     */
    Batch evaluated(Batch batch, Stream<CommandEnvelope> proposed) {
        if (batch.envelopes().stream().noneMatch(envelope -> isConditional(envelope.command()))) {
            return batch;
        }
        MachineState state = observed;
        Set<Key> pending = proposed.filter(envelope -> isUnaryContender(envelope) && !isApplied(envelope, state))
                .map(envelope -> Key.of((Command.Create) envelope.command()))
                .collect(Collectors.toCollection(HashSet::new));
        List<CommandEnvelope> evaluated = new ArrayList<>(batch.envelopes().size());
        for (CommandEnvelope envelope : batch.envelopes()) {
            evaluated.add(
                    isConditional(envelope.command())
                            ? envelope.with(evaluated((Command.Create) envelope.command(), pending))
                            : envelope);
        }
        return new Batch(batch.timeMs(), evaluated);
    }

    private synchronized Command evaluated(Command.Create create, Set<Key> pending) {
        Key key = Key.of(create);
        long seenZxid = create.ttlMs() - 1;
        boolean holds = createdAt.getOrDefault(key, forgottenZxid) <= seenZxid && pending.add(key);
        return holds ? unconditional(create) : new Command.Barrier();
    }

    private static boolean isApplied(CommandEnvelope envelope, MachineState state) {
        Session sender = state.sessions().find(envelope.sessionId());
        return sender != null && envelope.writeNumber() <= sender.lastWriteNumber();
    }

    @Override
    public void applied(Applied applied) {
        if (!applied.changes().isEmpty() && isUnaryContender(applied.envelope())) {
            remember(Key.of((Command.Create) applied.envelope().command()), applied.writeZxid());
        }
        observed = applied.next();
    }

    private synchronized void remember(Key key, long zxid) {
        createdAt.remove(key);
        createdAt.put(key, zxid);
        if (createdAt.size() > REMEMBERED_MAX) {
            Iterator<Long> oldest = createdAt.values().iterator();
            forgottenZxid = oldest.next();
            oldest.remove();
        }
    }

    @Override
    public synchronized void restored(MachineState state) {
        createdAt.clear();
        forgottenZxid = state.zxid();
        observed = state;
    }
}
