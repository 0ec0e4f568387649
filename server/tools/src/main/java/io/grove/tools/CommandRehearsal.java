package io.grove.tools;

import io.grove.cli.StandardOutput;
import io.grove.tools.rehearsal.RehearsalMember;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Runs client commands once as a training run. The launcher does so in a JVM that records the loaded classes, so that
 * the JVMs of later commands start faster. A class that is missing from the record is costly: the JVM then opens every
 * jar that precedes the one with that class.
 */
public final class CommandRehearsal {
    /** Commands of each kind: reads without a session, and writes in a session. */
    private static final List<List<String>> COMMANDS = List.of(
            List.of("get", "/a"),
            List.of("get", "/a", "--json"),
            List.of("ls", "/"),
            List.of("stat", "/a"),
            List.of("set", "/a", "a"),
            List.of("create", "/a", "a"),
            List.of("rm", "/a"));

    private CommandRehearsal() {}

    /** Runs the commands and exits. The argument names a new directory for certificates. */
    public static void main(String[] arguments) throws IOException {
        Locale.setDefault(Locale.ROOT);
        SystemProperties.applyDefaults("");
        StandardOutput.install();
        run(arguments[0]);
        System.exit(0);
    }

    /** Runs the commands; returns their exit codes. */
    static List<Integer> run(String certs) throws IOException {
        List<Integer> exitCodes = new ArrayList<>();
        exitCodes.add(execute(List.of("certs", "init"), "--members=m1=localhost", "--folder=" + certs));
        Path certificate = Path.of(certs, "m1.crt");
        Path key = Path.of(certs, "m1.key");
        try (RehearsalMember plain = RehearsalMember.plaintext();
                RehearsalMember secure = RehearsalMember.withTls(certificate, key)) {
            for (List<String> command : COMMANDS) {
                exitCodes.add(execute(command, "--servers=" + plain.address()));
            }
            for (List<String> command : List.of(List.of("set", "/a", "a"), List.of("get", "/a"))) {
                exitCodes.add(execute(
                        command,
                        "--servers=" + secure.address(),
                        "--tls-ca=" + Path.of(certs, "ca.crt"),
                        "--tls-cert=" + certificate,
                        "--tls-key=" + key));
            }
        }
        return exitCodes;
    }

    private static int execute(List<String> command, String... options) {
        List<String> call = new ArrayList<>(command);
        call.addAll(List.of(options));
        return GroveMain.commandLineFor(call).execute(call.toArray(String[]::new));
    }
}
