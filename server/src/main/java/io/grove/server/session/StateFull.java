package io.grove.server.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Result;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The command that the leader logs instead of a write that does not fit into the state. It creates a znode whose path
 * is no path, but names the limit. So it fails in the same way on members of every version, and the session remembers
 * the refusal like any result. Its data describes the refused write, for the audit records.
 */
public final class StateFull {
    private static final String SETTING = "state.bytes.max";
    private static final String SETTING_FACT = "setting";
    private static final Pattern MARK = Pattern.compile(Pattern.quote(SETTING) + "=(\\d{1,18})");
    private static final int TARGET_CHARS_MAX = 4096;

    private StateFull() {}

    /**
     * A refused write.
     *
     * @param kind simple name of the class of its command
     * @param target its path, empty if it has none
     */
    public record Refused(String kind, String target) {}

    /** The substitute for a write. */
    public static CommandEnvelope insteadOf(CommandEnvelope write, long bytesMax) {
        String target = write.command().target();
        String refused = write.command().getClass().getSimpleName() + " "
                + target.substring(0, Math.min(target.length(), TARGET_CHARS_MAX));
        Command substitute = new Command.Create(
                SETTING + "=" + bytesMax, refused.getBytes(UTF_8), CreateMode.PERSISTENT, SessionId.NONE);
        return new CommandEnvelope(
                write.sessionId(),
                write.attachEpoch(),
                write.writeNumber(),
                write.acknowledged(),
                write.caller(),
                substitute);
    }

    /** The write that a command replaces; null if the command is no substitute. */
    public static @Nullable Refused refusedBy(Command command) {
        if (!(command instanceof Command.Create create)
                || !MARK.matcher(create.path()).matches()) {
            return null;
        }
        byte[] data = create.data();
        String[] parts = data == null ? new String[0] : new String(data, UTF_8).split(" ", 2);
        return parts.length == 2 && parts[1].length() <= TARGET_CHARS_MAX ? new Refused(parts[0], parts[1]) : null;
    }

    /** Whether a refusal is about the whole state, and not about the quota of a path. */
    public static boolean isReasonOf(Reply.Refusal refusal) {
        return SETTING.equals(refusal.metadata().get(SETTING_FACT));
    }

    /**
     * The refusal for the client; null if the failure is not that of a substitute.
     *
     * @param target the path of the refused write, empty if it has none
     */
    public static Reply.@Nullable Refusal refusal(Result.Failure failure, String target) {
        if (failure.code() != ErrorCode.BAD_ARGUMENTS) {
            return null;
        }
        Matcher mark = MARK.matcher(failure.path());
        if (!mark.matches()) {
            return null;
        }
        Map<String, String> facts = new HashMap<>(Map.of(SETTING_FACT, SETTING, "limit", mark.group(1)));
        if (!target.isEmpty()) {
            facts.put("path", target);
        }
        return new Reply.Refusal(
                RefusalReason.QUOTA_EXCEEDED,
                "the ensemble is full: this request would grow its state beyond " + SETTING + ", which is "
                        + mark.group(1) + " bytes. Delete znodes, or give every member more memory",
                facts,
                -1);
    }
}
