package io.grove.cli.program;

/** What this process is connected to. */
public final class Terminals {
    private Terminals() {}

    /** Whether the standard input is a terminal. Java can say that only of input and output together. */
    public static boolean isInput() {
        return isTerminal("0");
    }

    /** Asked once, and only if needed, because the question starts a process. */
    private static final class StandardOutput {
        static final boolean IS_TERMINAL = isTerminal("1");
    }

    /** Whether the standard output is a terminal. */
    public static boolean isOutput() {
        return StandardOutput.IS_TERMINAL;
    }

    private static boolean isTerminal(String descriptor) {
        return Processes.succeeds(new ProcessBuilder("test", "-t", descriptor).inheritIO());
    }
}
