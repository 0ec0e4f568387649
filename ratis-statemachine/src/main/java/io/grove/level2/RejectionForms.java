package io.grove.level2;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.command.Command;
import io.grove.command.Command.Rejected;
import io.grove.command.Command.Rejected.Cause;
import io.grove.command.ErrorCode;
import io.grove.command.Explanation;
import io.grove.command.Result;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The level 2 forms of a rejection. Two are creates of a path without a slash, which fail in every state and release.
 * The session records that path with the failure, so the error can be recovered from it.
 *
 * <ul>
 *   <li>A denial has the path {@code rejected,KIND,CODE,OPERATION,PATH,TEXT}, in which the characters 1 and 2 stand for
 *       a slash and a comma.
 *   <li>A full state has the path {@code state.bytes.max=LIMIT}, and the data {@code KIND PATH}.
 *   <li>Any other rejection is a barrier, and its error is lost.
 * </ul>
 */
final class RejectionForms {
    private static final Pattern DENIAL =
            Pattern.compile("rejected,([^,]*),([A-Z_]+),(-1|\\d{1,9}),([^,]*),(.*)", Pattern.DOTALL);
    private static final String LIMIT = "state.bytes.max=";
    private static final Pattern STATE_FULL = Pattern.compile(Pattern.quote(LIMIT) + "(\\d{1,18})");

    private RejectionForms() {}

    static Command write(Rejected rejected) {
        return switch (rejected.cause()) {
            case REQUEST -> new Command.Barrier();
            case DENIAL -> {
                String path = String.join(
                        ",",
                        "rejected",
                        rejected.kind(),
                        rejected.code().name(),
                        Integer.toString(rejected.failedOperation()),
                        escaped(rejected.path()),
                        escaped(rejected.explanation().text()));
                yield new Command.Create(path, null, CreateMode.PERSISTENT, rejected.owner());
            }
            case STATE_SIZE -> {
                String limit = rejected.explanation().facts().stream()
                        .filter(fact -> fact.name().equals("limit"))
                        .findAny()
                        .orElseThrow()
                        .value();
                byte[] data = (rejected.kind() + " " + rejected.path()).getBytes(UTF_8);
                yield new Command.Create(LIMIT + limit, data, CreateMode.PERSISTENT, SessionId.NONE);
            }
        };
    }

    /** The UTF-8 round trip replaces an unpaired surrogate, which the leader would apply but could not log. */
    private static String escaped(String text) {
        return new String(text.getBytes(UTF_8), UTF_8).replace('/', '\1').replace(',', '\2');
    }

    private static String unescaped(String text) {
        return text.replace('\1', '/').replace('\2', ',');
    }

    /** The rejection for which a create stands; null if it is an ordinary one. */
    static @Nullable Rejected read(Command.Create create) {
        if (create.path().startsWith("/")) {
            return null;
        }
        byte[] data = create.data();
        if (data == null) {
            return denial(create.path(), create.owner());
        }
        String[] write = new String(data, UTF_8).split(" ", 2);
        return write.length == 2 ? stateFull(create.path(), write[0], write[1]) : null;
    }

    /** The rejection that has caused a failure, as far as the failure shows it; null for an ordinary failure. */
    static @Nullable Rejected read(Result.Failure failure) {
        if (failure.code() != ErrorCode.BAD_ARGUMENTS || failure.failedOperation() >= 0) {
            return null;
        }
        Rejected denial = denial(failure.path(), SessionId.NONE);
        return denial == null ? stateFull(failure.path(), "", "") : denial;
    }

    private static @Nullable Rejected denial(String form, SessionId owner) {
        Matcher parts = DENIAL.matcher(form);
        if (!parts.matches()) {
            return null;
        }
        return Arrays.stream(ErrorCode.values())
                .filter(code -> code.name().equals(parts.group(2)))
                .findAny()
                .map(code -> new Rejected(
                        Cause.DENIAL,
                        parts.group(1),
                        unescaped(parts.group(4)),
                        owner,
                        code,
                        Integer.parseInt(parts.group(3)),
                        Explanation.of(unescaped(parts.group(5)))))
                .orElse(null);
    }

    private static @Nullable Rejected stateFull(String form, String kind, String path) {
        Matcher limit = STATE_FULL.matcher(form);
        if (!limit.matches()) {
            return null;
        }
        Explanation explanation = Rejected.explanationOfFullState(Long.parseLong(limit.group(1)));
        return new Rejected(Cause.STATE_SIZE, kind, path, SessionId.NONE, ErrorCode.QUOTA_EXCEEDED, -1, explanation);
    }
}
