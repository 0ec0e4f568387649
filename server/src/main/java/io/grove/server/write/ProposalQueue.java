package io.grove.server.write;

import io.grove.command.CommandEnvelope;
import io.grove.tree.SessionId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The commands of all members that wait at the leader, served round-robin among tenants and sessions. The number of
 * commands is limited, and so is the total size of large commands, so that small commands get through a flood of large
 * ones. A tenant may not have more commands queued than there are free slots. Not thread-safe.
 */
final class ProposalQueue {
    private static final long SMALL_COMMAND_BYTES = 2 << 10;

    private final FairSessionQueue<Queued> queue;
    /** The commands of the paused sessions, in order. They count toward the limits, but are not served. */
    private final Map<SessionId, ArrayDeque<Queued>> paused = new LinkedHashMap<>();

    private int pausedCommands;
    private final int commandsMax;
    private final long largeBytesMax;
    private long bytes;
    private long largeBytes;

    /** A command, and a callback for when it is dropped. */
    record Queued(CommandEnvelope envelope, Runnable onLost, long bytes) {
        private long largeBytes() {
            return bytes > SMALL_COMMAND_BYTES ? bytes : 0;
        }
    }

    /** {@code tenants} gives the tenant of a session, empty for none. */
    ProposalQueue(int commandsMax, long largeBytesMax, Function<SessionId, String> tenants) {
        this.queue = new FairSessionQueue<>(tenants, queued -> queued.envelope().sessionId());
        this.commandsMax = commandsMax;
        this.largeBytesMax = largeBytesMax;
    }

    boolean hasCapacityFor(List<CommandEnvelope> commands) {
        int free = commandsMax - queue.size() - pausedCommands - commands.size();
        return free >= 0
                && (free >= queue.size()
                        || commands.stream().allMatch(command -> queue.sizeOfTenant(command.sessionId()) <= free))
                && (largeBytes < largeBytesMax
                        || commands.stream().allMatch(command -> command.encodedBytesMax() <= SMALL_COMMAND_BYTES));
    }

    void add(CommandEnvelope command, Runnable onLost) {
        if (largeBytes > 0 && !command.sessionId().isNone()) {
            dropCopiesFrom(command);
        }
        Queued queued = new Queued(command, onLost, command.encodedBytesMax());
        count(queued, 1);
        ArrayDeque<Queued> held = paused.isEmpty() ? null : paused.get(command.sessionId());
        if (held == null) {
            queue.add(queued);
        } else {
            held.addLast(queued);
            pausedCommands++;
        }
    }

    /** Stops serving a session; returns false if it is already paused. */
    boolean pause(SessionId session) {
        if (paused.containsKey(session)) {
            return false;
        }
        ArrayDeque<Queued> held = new ArrayDeque<>();
        for (Queued last = queue.last(session); last != null; last = queue.last(session)) {
            queue.removeLast(session);
            held.addFirst(last);
        }
        paused.put(session, held);
        pausedCommands += held.size();
        return true;
    }

    /** Serves a session again, if it is paused. */
    void resume(SessionId session) {
        ArrayDeque<Queued> held = paused.remove(session);
        if (held != null) {
            held.forEach(queue::add);
            pausedCommands -= held.size();
        }
    }

    /**
     * Drops the queued copies of resent writes. After a long wait a member resends a write and all later writes of its
     * session. The earlier copies would only take memory, and make a slow log slower.
     */
    private void dropCopiesFrom(CommandEnvelope command) {
        SessionId session = command.sessionId();
        for (Queued last = queue.last(session); last != null; last = queue.last(session)) {
            CommandEnvelope waiting = last.envelope();
            if (waiting.attachEpoch() != command.attachEpoch() || waiting.writeNumber() < command.writeNumber()) {
                return;
            }
            queue.removeLast(session);
            count(last, -1);
        }
    }

    private void count(Queued queued, int sign) {
        bytes += sign * queued.bytes();
        largeBytes += sign * queued.largeBytes();
    }

    /**
     * Removes the commands of the next log entry: at least one, and as many as fit the limits, counting their
     * {@link ImpliedPaths}.
     */
    List<Queued> take(int countMax, long bytesMax) {
        List<Queued> group = new ArrayList<>(Math.min(countMax, size()));
        long taken = 0;
        for (Queued next = queue.peek(); next != null; next = queue.peek()) {
            taken += next.bytes() + ImpliedPaths.bytesMax(next.envelope().command());
            boolean isFull = group.size() >= countMax || taken > bytesMax;
            if (isFull && !group.isEmpty()) {
                break;
            }
            queue.poll();
            count(next, -1);
            group.add(next);
        }
        return group;
    }

    List<Queued> drain() {
        List.copyOf(paused.keySet()).forEach(this::resume);
        bytes = 0;
        largeBytes = 0;
        List<Queued> all = new ArrayList<>(queue.size());
        for (Queued next = queue.poll(); next != null; next = queue.poll()) {
            all.add(next);
        }
        return all;
    }

    int size() {
        return queue.size();
    }

    boolean isEmpty() {
        return queue.size() == 0;
    }

    long bytes() {
        return bytes;
    }
}
