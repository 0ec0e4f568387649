package io.grove.client.recipe;

import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls application code: listeners and functions. Whatever such code throws must not end the recipe that calls it, nor
 * keep the next listener from its call. This includes errors, and checked exceptions, which other JVM languages may
 * throw anywhere.
 */
final class ApplicationCode {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationCode.class);

    private ApplicationCode() {}

    /** Runs the code, and logs what it throws. */
    static void run(Runnable code) {
        var _ = get(
                () -> {
                    code.run();
                    return true;
                },
                false);
    }

    /** Returns the code's result. If the code throws, logs the exception and returns {@code instead}. */
    static <T> T get(Supplier<T> code, T instead) {
        try {
            return code.get();
        } catch (Throwable thrown) {
            LOG.warn("event=listener_failed", thrown);
            return instead;
        }
    }

    /** Wraps a checked exception or an error, for an interface that accepts only runtime exceptions. */
    static RuntimeException unchecked(Throwable thrown) {
        return thrown instanceof RuntimeException exception ? exception : new IllegalArgumentException(thrown);
    }
}
