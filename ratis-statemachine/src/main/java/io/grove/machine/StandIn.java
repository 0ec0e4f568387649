package io.grove.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Result;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The small command that is logged instead of a denied write: a create whose path has no slash, which fails in every
 * state and version. The path encodes the write's kind, failure and explanation, for resends and the audit log.
 */
public record StandIn(String kind, Result.Failure failure, String why) {
    private static final int CHARS_MAX = 512;

    /**
     * The command to log after a {@link Denials#failedTrial}. It keeps an ephemeral's owner, which the audit log names.
     */
    public static Command after(Applied trial) {
        Command write = trial.envelope().command();
        Result.Failure failure = (Result.Failure) trial.result();
        // Omits the explanation of an invalid ACL, because it may contain password hashes.
        String why = failure.code() == ErrorCode.INVALID_ACL
                ? ""
                : trial.explanation().text();
        String head = "rejected," + write.recordName() + "," + failure.code() + "," + failure.failedOperation();
        String path = head + "," + encoded(failure.path()) + "," + encoded(why);
        SessionId owner = write instanceof Command.Create create ? create.owner() : SessionId.NONE;
        return new Command.Create(path, null, CreateMode.PERSISTENT, owner);
    }

    /**
     * Truncates and escapes a text. The UTF-8 round trip replaces an unpaired surrogate, which the leader would apply
     * unchanged but could not log.
     */
    private static String encoded(String text) {
        byte[] start = text.substring(0, Math.min(text.length(), CHARS_MAX)).getBytes(UTF_8);
        return new String(start, UTF_8).replace('/', '\1').replace(',', '\2');
    }

    /**
     * Decodes the denied write that is encoded in a command's or a failure's path; null if the path was not made by
     * {@link #after}.
     */
    public static @Nullable StandIn at(String path) {
        String[] parts = path.replace('\1', '/').split(",", 6);
        if (parts.length < 6 || !parts[0].equals("rejected") || !parts[3].matches("-1|\\d{1,9}")) {
            return null;
        }
        return Arrays.stream(ErrorCode.values())
                .filter(code -> code.name().equals(parts[2]))
                .map(code -> new Result.Failure(code, parts[4].replace('\2', ','), Integer.parseInt(parts[3])))
                .map(failure -> new StandIn(parts[1], failure, parts[5].replace('\2', ',')))
                .findAny()
                .orElse(null);
    }
}
