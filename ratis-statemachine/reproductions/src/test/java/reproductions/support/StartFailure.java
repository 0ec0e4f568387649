package reproductions.support;

import java.io.IOException;
import java.util.Optional;

/** Tells the failed start that a test expects from a start that fails for another reason. */
public final class StartFailure {
    private StartFailure() {}

    /** Starts a server, and returns the root cause if that fails. A cause without this text breaks the scenario. */
    public static Optional<Throwable> of(Cluster cluster, String id, String expectedText) {
        try {
            cluster.start(id);
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            if (!cause.toString().contains(expectedText)) {
                throw new BrokenScenarioException("The start failed for an unexpected reason", e);
            }
            return Optional.of(cause);
        }
    }
}
