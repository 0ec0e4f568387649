package io.grove.cli.program;

/** A program could not be started. The exit codes are those of a shell. */
public final class CannotStartException extends Exception {
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;

    private final int exitCode;

    private CannotStartException(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    static CannotStartException notFound(String program) {
        return new CannotStartException("there is no program " + program, NOT_FOUND);
    }

    static CannotStartException notExecutable(String program) {
        return new CannotStartException(program + " cannot be executed", NOT_EXECUTABLE);
    }

    /** The exit code for the command: 127 if there is no such program, otherwise 126. */
    public int exitCode() {
        return exitCode;
    }
}
