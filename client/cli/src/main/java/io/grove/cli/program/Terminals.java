package io.grove.cli.program;

/** What this process is connected to. */
public final class Terminals {
    private Terminals() {}

    /** Whether the standard input is a terminal. Java can say that only of input and output together. */
    static boolean isInput() {
        return isTerminal("0");
    }

    /** Whether the standard output is a terminal. */
    public static boolean isOutput() {
        return isTerminal("1");
    }

    private static boolean isTerminal(String descriptor) {
        return Processes.succeeds(new ProcessBuilder("test", "-t", descriptor).inheritIO());
    }
}
