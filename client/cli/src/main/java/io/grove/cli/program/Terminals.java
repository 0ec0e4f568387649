package io.grove.cli.program;

import io.grove.api.internal.platform.Platform;

/** Detects whether the standard streams are terminals. */
public final class Terminals {
    private Terminals() {}

    /** Whether standard input is a terminal. Java can report that only for input and output together. */
    public static boolean isInput() {
        return isTerminal("0");
    }

    /**
     * Holds whether standard output is a terminal. Checked lazily and only once, because the check starts a process.
     */
    private static final class StandardOutput {
        static final boolean IS_TERMINAL = isTerminal("1");
    }

    /** Whether the standard output is a terminal. */
    public static boolean isOutput() {
        return StandardOutput.IS_TERMINAL;
    }

    private static boolean isTerminal(String descriptor) {
        if (Platform.isWindows()) {
            return hasConsole();
        }
        return Processes.succeeds(new ProcessBuilder("test", "-t", descriptor).inheritIO());
    }

    /** Whether both input and output are a terminal. */
    @SuppressWarnings("SystemConsoleNull")
    private static boolean hasConsole() {
        return System.console() != null;
    }
}
