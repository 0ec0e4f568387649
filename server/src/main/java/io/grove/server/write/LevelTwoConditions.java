package io.grove.server.write;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates on the leader the three conditions that the state machine evaluates from feature level 3 on. A command
 * whose condition is false is replaced by one that changes nothing, and the others are logged without their conditions.
 */
final class LevelTwoConditions {
    private LevelTwoConditions() {}

    /** A session and a lock queue. */
    private record Place(SessionId owner, String queue) {
        static Place of(Command.Create create) {
            String path = create.path();
            return new Place(create.owner(), path.substring(0, Math.max(1, path.lastIndexOf('/'))));
        }
    }

    static Batch evaluated(Batch requested, EntriesInFlight.Outlook outlook) {
        Batch batch = contains(requested, LevelTwoConditions::isConditional)
                ? withContendersEvaluated(requested, outlook)
                : requested;
        return contains(batch, command -> isEviction(command) || mayMeetForeignEphemeral(command))
                ? tried(batch, outlook.expectedState())
                : batch;
    }

    private static boolean contains(Batch batch, Predicate<Command> test) {
        return batch.envelopes().stream().anyMatch(envelope -> test.test(envelope.command()));
    }

    private static boolean isConditional(Command command) {
        return command instanceof Command.Create create && create.seenZxid().isPresent();
    }

    private static boolean isEviction(Command command) {
        return command instanceof Command.CloseSession close && close.reason() == Command.CloseReason.EVICTED;
    }

    /** A trial run would not do here, because it omits the entries whose fate is uncertain. */
    private static Batch withContendersEvaluated(Batch batch, EntriesInFlight.Outlook outlook) {
        Set<Place> pending = outlook.unaryContenders().map(Place::of).collect(Collectors.toCollection(HashSet::new));
        return batch.map(envelope -> {
            if (!(envelope.command() instanceof Command.Create create && isConditional(create))) {
                return envelope;
            }
            Place place = Place.of(create);
            long changedZxid =
                    outlook.state().sessions().latestContenderChange(place.owner(), new ZnodePath(place.queue()));
            boolean holds = changedZxid <= create.seenZxid().getAsLong() && pending.add(place);
            return envelope.with(holds ? create.withSeenZxid(OptionalLong.empty()) : new Command.Barrier());
        });
    }

    private static Batch tried(Batch batch, MachineState before) {
        List<CommandEnvelope> evaluated = new ArrayList<>(batch.envelopes().size());
        MachineState state = before;
        for (CommandEnvelope requested : batch.envelopes()) {
            Applied trial = CoordinationMachine.apply(state, batch.timeMs(), requested);
            Command replacement = replacement(requested.command(), trial.result());
            CommandEnvelope envelope = replacement == null ? requested : requested.with(replacement);
            evaluated.add(envelope);
            state = replacement == null
                    ? trial.next()
                    : CoordinationMachine.apply(state, batch.timeMs(), envelope).next();
        }
        return new Batch(batch.timeMs(), evaluated);
    }

    /** The command to log instead of one that had this result in its trial; null if it may be logged. */
    private static @Nullable Command replacement(Command command, Result result) {
        if (isEviction(command)) {
            return result instanceof Result.Failure ? new Command.Barrier() : null;
        }
        if (command instanceof Command.Create create) {
            return hasMetForeignEphemeral(create, result) ? create.withIfExists(Command.IfExists.FAIL) : null;
        }
        // For a repeated write number, the trial returns the stored result, which may belong to another command.
        if (command instanceof Command.Multi(List<Command.Operation> operations)
                && result instanceof Result.Committed(List<Result> results)
                && results.size() == operations.size()) {
            for (int i = 0; i < operations.size(); i++) {
                if (replacement(operations.get(i), results.get(i)) instanceof Command.Operation failing) {
                    List<Command.Operation> changed = new ArrayList<>(operations);
                    changed.set(i, failing);
                    return new Command.Multi(changed);
                }
            }
        }
        return null;
    }

    private static boolean mayMeetForeignEphemeral(Command command) {
        if (command instanceof Command.Multi multi) {
            return multi.operations().stream().anyMatch(LevelTwoConditions::mayMeetForeignEphemeral);
        }
        return command instanceof Command.Create create
                && create.mode().isEphemeral()
                && create.ifExists() != Command.IfExists.FAIL;
    }

    private static boolean hasMetForeignEphemeral(Command.Create create, Result result) {
        return mayMeetForeignEphemeral(create)
                && result instanceof Result.Created created
                && !created.stat().ephemeralOwner().isNone()
                && !created.stat().ephemeralOwner().equals(create.owner());
    }
}
