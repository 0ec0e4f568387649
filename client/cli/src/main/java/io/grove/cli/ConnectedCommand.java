package io.grove.cli;

import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberStatus;
import io.grove.client.internal.EnsembleSurvey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;

/** A command that talks to an ensemble. picocli sets the fields. */
public abstract class ConnectedCommand extends BaseCommand {
    private static final Duration SURVEY_LIMIT = Duration.ofSeconds(1);

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final OutputOptions output = new OutputOptions();

    public final ClientSource source() {
        return (ClientSource) spec().root().userObject();
    }

    /** The connection options that were given to this command itself. */
    public final ConnectionOptions ownConnection() {
        return connection;
    }

    /** The connection options that apply: this command's own or, inside {@code grove shell}, the shell's. */
    public final ConnectionOptions connection() {
        return source().effective(connection);
    }

    public final Output output() {
        return new Output(spec().commandLine().getOut(), spec().commandLine().getErr(), source().effective(output));
    }

    /** Returns the failure, with the ensemble's state added to the message if that state may be the cause. */
    final GroveException explained(GroveException failure) {
        String message = String.valueOf(failure.getMessage());
        // If the session failed before the command made its request, report that failure's reason, so that the exit
        // code does not depend on timing.
        String cause = failure.metadata().get("ended_by");
        if (cause != null) {
            return explained(new GroveException(Reason.valueOf(cause), message));
        }
        return switch (failure.reason()) {
            case REQUEST_TIMEOUT, NO_LEADER, OUTCOME_UNKNOWN -> {
                EnsembleSurvey survey = quickSurvey();
                Reason reason = failure.reason() == Reason.REQUEST_TIMEOUT
                                && !survey.responses().isEmpty()
                        ? Reason.NO_LEADER
                        : failure.reason();
                yield survey.outage()
                        .map(outage -> new GroveException(reason, outage + "; " + failure.getMessage()))
                        .orElse(failure);
            }
            default -> failure;
        };
    }

    /** Queries the status of all members, with a short timeout. */
    public final EnsembleSurvey quickSurvey() {
        return EnsembleSurvey.of(
                connection().clientConfig().withRequestTimeout(SURVEY_LIMIT),
                connection().hasServers());
    }

    /** Queries the status of all members with a short timeout and, if none responds, again with the full timeout. */
    public final EnsembleSurvey surveyWithRetry() {
        EnsembleSurvey quick = quickSurvey();
        return quick.responses().isEmpty() ? fullSurvey() : quick;
    }

    private EnsembleSurvey fullSurvey() {
        return EnsembleSurvey.of(connection().clientConfig(), connection().hasServers());
    }

    /**
     * The statuses of the members that respond. If none responds, fails with "nothing was changed", so call it before
     * the command writes.
     */
    public final List<MemberStatus> statuses() {
        EnsembleSurvey survey = surveyWithRetry();
        if (survey.responses().isEmpty()) {
            String causes = String.join("; ", causes(survey));
            throw new GroveException(
                    Reason.REQUEST_TIMEOUT, "no member reports its status; nothing was changed: " + causes);
        }
        return survey.responses();
    }

    /** Each address with its problem, for a survey that no member has answered. */
    protected static List<String> causes(EnsembleSurvey survey) {
        return survey.members().stream()
                .map(member -> member.name() + ": " + member.obstacle())
                .toList();
    }

    /** Converts a path relative to the client root into the absolute path that {@code GroveAdmin} calls need. */
    public final String whole(String relative) {
        try {
            return connection().root().whole(relative);
        } catch (IllegalArgumentException e) {
            throw new GroveException(Reason.BAD_ARGUMENTS, String.valueOf(e.getMessage()), Facts.ofPath(relative));
        }
    }

    /** Waits for a result, and throws the operation's failure unwrapped. */
    public static <T> T await(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof GroveException failure ? failure.rethrown() : e;
        }
    }

    /** Creates a value from the arguments, and turns an {@code IllegalArgumentException} into a usage error. */
    public final <T> T fromArguments(Supplier<T> factory) {
        try {
            return factory.get();
        } catch (IllegalArgumentException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
    }
}
