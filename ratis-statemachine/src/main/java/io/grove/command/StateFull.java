package io.grove.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The command that the leader logs instead of a write that would exceed the state size limit. It creates a znode whose
 * path is invalid and encodes the state size limit. So it fails in the same way on members of every version, and the
 * session remembers the rejection like any result. Its data describes the rejected write, for the audit records.
 */
public final class StateFull {
    private static final String SETTING = "state.bytes.max";
    private static final String SETTING_FACT = "setting";
    private static final String PREFIX = SETTING + "=";
    private static final int DIGITS_MAX = 18;
    private static final int TARGET_CHARS_MAX = 4096;

    private StateFull() {}

    /**
     * A rejected write.
     *
     * @param kind simple name of the class of its command
     * @param target its path, empty if it has none
     */
    public record Rejected(String kind, String target) {}

    /** The command to log instead of a write that would exceed the state size limit {@code bytesMax}. */
    public static CommandEnvelope insteadOf(CommandEnvelope write, long bytesMax) {
        String target = write.command().target();
        String rejected =
                write.command().recordName() + " " + target.substring(0, Math.min(target.length(), TARGET_CHARS_MAX));
        return write.with(
                new Command.Create(PREFIX + bytesMax, rejected.getBytes(UTF_8), CreateMode.PERSISTENT, SessionId.NONE));
    }

    /** The rejected write for which {@link #insteadOf} made this command; null for any other command. */
    public static @Nullable Rejected rejectedBy(Command command) {
        if (!(command instanceof Command.Create create) || !namesLimit(create.path())) {
            return null;
        }
        byte[] data = create.data();
        String[] parts = data == null ? new String[0] : new String(data, UTF_8).split(" ", 2);
        return parts.length == 2 && parts[1].length() <= TARGET_CHARS_MAX ? new Rejected(parts[0], parts[1]) : null;
    }

    /**
     * The "ensemble is full" explanation for the failure of a command from {@link #insteadOf}; null for every other
     * failure.
     */
    public static @Nullable Explanation explanationOf(Result.Failure failure) {
        if (failure.code() != ErrorCode.BAD_ARGUMENTS || !namesLimit(failure.path())) {
            return null;
        }
        String limit = failure.path().substring(PREFIX.length());
        return Explanation.of(
                        "the ensemble is full: this request would grow the state beyond " + SETTING + ", which is "
                                + limit
                                + " bytes, or its tenant beyond its share of that limit. Delete znodes, close sessions"
                                + " whose commits have read much data, or give every member more memory")
                .with(SETTING_FACT, SETTING)
                .with("limit", limit);
    }

    private static boolean namesLimit(String path) {
        int digits = path.length() - PREFIX.length();
        return path.startsWith(PREFIX)
                && digits > 0
                && digits <= DIGITS_MAX
                && path.chars().skip(PREFIX.length()).allMatch(next -> next >= '0' && next <= '9');
    }

    /** Whether a rejection's error metadata refers to the state size limit, rather than to a path quota. */
    public static boolean isNamedBy(Map<String, String> facts) {
        return SETTING.equals(facts.get(SETTING_FACT));
    }
}
