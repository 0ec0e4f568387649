package io.grove.client.spring;

import java.util.function.Supplier;

/** A mistake in an application's settings or annotations, which stops its startup. The message says what to change. */
final class SetupException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    SetupException(String message) {
        super(message);
    }

    SetupException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the result of a step. If the step rejects an argument, the exception names where that came from. */
    static <T> T check(String source, Supplier<T> step) {
        try {
            return step.get();
        } catch (IllegalArgumentException e) {
            throw new SetupException(source + " is invalid: " + e.getMessage(), e);
        }
    }
}
