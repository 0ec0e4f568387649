package io.grove.tools;

import io.grove.cli.StandardOutput;
import io.grove.tools.rehearsal.RehearsalMember;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Runs client commands once. The launcher does so in a Java VM that records the loaded classes, with which the VMs of
 * later commands start. One that is missing there costs more than its own time: the VM then opens all files before the
 * one that has it.
 */
public final class CommandRehearsal {
    /** Of each kind: simple reads, writes, and another read. */
    private static final List<List<String>> COMMANDS = List.of(
            List.of("get", "/a"),
            List.of("get", "/a", "--json"),
            List.of("ls", "/"),
            List.of("stat", "/a"),
            List.of("set", "/a", "a"),
            List.of("create", "/a", "a"),
            List.of("rm", "/a"),
            List.of("count", "/"));

    private CommandRehearsal() {}

    /** Runs the commands and ends the process. */
    public static void main(String[] arguments) throws IOException {
        Locale.setDefault(Locale.ROOT);
        StandardOutput.install();
        run();
        System.exit(0);
    }

    /** Runs the commands; returns their exit codes. */
    static List<Integer> run() throws IOException {
        List<Integer> exitCodes = new ArrayList<>();
        try (RehearsalMember member = new RehearsalMember()) {
            for (List<String> command : COMMANDS) {
                List<String> call = new ArrayList<>(command);
                call.add("--servers=" + member.address());
                exitCodes.add(GroveMain.commandLineFor(call).execute(call.toArray(String[]::new)));
            }
        }
        return exitCodes;
    }
}
