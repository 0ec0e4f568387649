package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.tools.GroveMain;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/**
 * Runs commands in this process.
 *
 * @param options appended to each command's arguments
 */
record Commands(List<String> options) {
    /** A command's exit code and output. */
    record Outcome(int exitCode, String out, String err) {}

    /** Commands for the member with this address. */
    static Commands at(String address) {
        return new Commands(List.of("--timeout=1m", "--servers=" + address));
    }

    Commands with(String option) {
        List<String> all = new ArrayList<>(options);
        all.add(option);
        return new Commands(all);
    }

    Outcome run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(options);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine line =
                GroveMain.commandLineFor(all).setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        return new Outcome(line.execute(all.toArray(String[]::new)), out.toString(), err.toString());
    }

    /** The output of a command that has to succeed. */
    String ok(String... arguments) {
        Outcome outcome = run(arguments);
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        return outcome.out();
    }
}
