package io.grove.level2;

import io.grove.command.Command;
import io.grove.command.Command.CloseReason;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.command.WriteOrigin;
import io.grove.session.RecordedWrite;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.Identity;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Translates envelopes to the forms that release 0.3.0 can read, and back.
 *
 * <table>
 *   <caption>The forms</caption>
 *   <tr><th>fact<th>at level 2
 *   <tr><td>a rejection<td>see {@link RejectionForms}
 *   <tr><td>the origin of a {@code Write} call<td>the caller's last identity, {@code world:via/MEMBER/CHECKSUM}
 *   <tr><td>a write of a ZooKeeper client<td>the caller's last identity, {@code world:zookeeper}
 *   <tr><td>the origin of another write<td>none
 *   <tr><td>an eviction<td>a kill with a nonzero epoch
 *   <tr><td>a conditional create<td>the zxid plus 1 as the ephemeral's TTL, only on the way to the leader
 * </table>
 *
 * <p>No ACL or role can name these identities. The state machine executes a command in its logged form, so that old
 * logs replay to the same digests, and then reports what the command meant.
 */
public final class LevelTwo {
    private static final Identity ZOOKEEPER = new Identity(Identity.WORLD, "zookeeper");
    private static final String VIA = "via/";
    private static final Pattern WRITE_CALL = Pattern.compile(VIA + "(.*)/([0-9a-f]{1,8})");

    private LevelTwo() {}

    /** Whether members must write these forms at this feature level. */
    public static boolean appliesAt(int featureLevel) {
        return featureLevel < FeatureLevel.PLAIN_LOG;
    }

    /** The form of an envelope that release 0.3.0 can read. */
    public static CommandEnvelope write(CommandEnvelope envelope) {
        WriteOrigin origin = envelope.origin();
        Caller caller = switch (origin.route()) {
            case MEMBER, STREAM -> envelope.caller();
            case ZOOKEEPER -> envelope.caller().with(ZOOKEEPER);
            case WRITE_CALL -> {
                String id = VIA + origin.member() + "/" + Integer.toHexString(origin.checksum());
                yield envelope.caller().with(new Identity(Identity.WORLD, id));
            }
        };
        return envelope.from(caller, WriteOrigin.NONE).with(write(envelope.command()));
    }

    private static Command write(Command command) {
        return switch (command) {
            case Command.Rejected rejected -> RejectionForms.write(rejected);
            case Command.CloseSession close
            when close.reason() == CloseReason.EVICTED ->
                new Command.CloseSession(close.sessionId(), CloseReason.KILLED, 1);
            case Command.Create create
            when create.seenZxid().isPresent() ->
                create.withSeenZxid(OptionalLong.empty())
                        .withTtlMs(create.seenZxid().getAsLong() + 1);
            default -> command;
        };
    }

    /** What an envelope means; the same object if it has none of these forms. */
    public static CommandEnvelope read(CommandEnvelope envelope) {
        Command meant = meaningOf(envelope.command());
        return readOrigin(meant == null ? envelope : envelope.with(meant));
    }

    /** The envelope with the origin that its caller names, if any. That does not change a result at level 2. */
    public static CommandEnvelope readOrigin(CommandEnvelope envelope) {
        List<Identity> identities = envelope.caller().identities();
        WriteOrigin origin = identities.isEmpty() ? null : originIn(identities.getLast());
        return origin == null
                ? envelope
                : envelope.from(new Caller(identities.subList(0, identities.size() - 1)), origin);
    }

    private static @Nullable WriteOrigin originIn(Identity identity) {
        if (!identity.scheme().equals(Identity.WORLD)) {
            return null;
        }
        if (identity.equals(ZOOKEEPER)) {
            return new WriteOrigin(WriteOrigin.Route.ZOOKEEPER, "", 0);
        }
        Matcher call = WRITE_CALL.matcher(identity.id());
        return call.matches()
                ? new WriteOrigin(
                        WriteOrigin.Route.WRITE_CALL, call.group(1), Integer.parseUnsignedInt(call.group(2), 16))
                : null;
    }

    /** The command for which a logged one stands; null if it stands for itself. */
    public static @Nullable Command meaningOf(Command logged) {
        return switch (logged) {
            case Command.CloseSession close
            when close.reason() == CloseReason.KILLED && close.expectedEpoch() != 0 ->
                new Command.CloseSession(close.sessionId(), CloseReason.EVICTED, 0);
            case Command.Create create
            when create.mode() == CreateMode.EPHEMERAL_SEQUENTIAL && create.ttlMs() != 0 ->
                create.withTtlMs(0).withSeenZxid(OptionalLong.of(create.ttlMs() - 1));
            case Command.Create create -> RejectionForms.read(create);
            default -> null;
        };
    }

    /** The part of a recorded write that a snapshot of level 2 can store. */
    public static RecordedWrite write(RecordedWrite recorded) {
        return new RecordedWrite(recorded.zxid(), recorded.result());
    }

    /** What a recorded result means. The result of a rejection in its level 2 form encodes the real error. */
    public static RecordedWrite read(RecordedWrite recorded) {
        Command.Rejected rejected =
                recorded.result() instanceof Result.Failure failure ? RejectionForms.read(failure) : null;
        return rejected == null
                ? recorded
                : new RecordedWrite(
                        recorded.zxid(), rejected.failure(), rejected.explanationWithPath(), recorded.checksum());
    }

    /** Whether a logged command is executed during a move from ZooKeeper, although it has the form of a create. */
    public static boolean passesMove(Command logged) {
        return meaningOf(logged) instanceof Command.Rejected rejected
                && rejected.cause() == Command.Rejected.Cause.STATE_SIZE;
    }
}
