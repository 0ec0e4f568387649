package io.grove.migration.stop;

import io.grove.migration.config.Voters;
import io.grove.thread.Daemons;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The operator's shell command that stops or fences one ZooKeeper server. The server is named in the environment and
 * never in the command's text, so the shell does not interpret its address.
 */
final class OperatorCommand implements AutomaticSwitch.Stopper {
    private static final boolean IS_UNIX = File.separatorChar == '/';

    /**
     * A host name or an IP address. Nothing else is passed on, because the command may hand the host to a remote shell,
     * or to a program that takes a leading hyphen for an option.
     */
    private static final Pattern HOST = Pattern.compile("\\w[\\w.-]*|[\\p{XDigit}:.]+(%\\w[\\w.-]*)?");

    /** How long to wait for the last output of a command that has exited. Its children may keep the pipe open. */
    private static final long OUTPUT_MS = 200;

    private final String name;
    private final String text;
    private final Consumer<String> output;

    /** {@code name} is what messages call the command, and {@code output} receives the lines that it prints. */
    OperatorCommand(String name, String text, Consumer<String> output) {
        this.name = name;
        this.text = text;
        this.output = output;
    }

    /** Fails if the shell cannot parse the command, or if a server's address cannot be passed to it. Runs nothing. */
    void check(Collection<Voters.Server> servers) throws IOException, InterruptedException {
        for (Voters.Server server : servers) {
            host(server);
        }
        if (IS_UNIX) {
            Process parser = new ProcessBuilder("/bin/sh", "-n", "-c", text)
                    .redirectErrorStream(true)
                    .start();
            String printed = new String(parser.getInputStream().readAllBytes(), Charset.defaultCharset());
            if (parser.waitFor() != 0) {
                throw new IOException("the shell cannot parse the " + name + ": " + printed.strip());
            }
        }
    }

    private String host(Voters.Server server) throws IOException {
        String host = server.host().replaceFirst("^\\[(.*)]$", "$1");
        if (Voters.isWildcard(server.host()) || !HOST.matcher(host).matches()) {
            throw new IOException("the " + name + " cannot be given the address of " + server
                    + ": put its host name into a copy of the configuration");
        }
        return host;
    }

    @Override
    public AutomaticSwitch.Run start(Voters.Server server, boolean isSpare) throws IOException {
        return start(server, isSpare, _ -> {});
    }

    /** Also passes each line of the command's output to {@code listener}. */
    Running start(Voters.Server server, boolean isSpare, Consumer<String> listener) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(IS_UNIX ? List.of("/bin/sh", "-c", text) : List.of("cmd", "/c", text));
        builder.environment().put("ZOOKEEPER_ID", Long.toString(server.number()));
        builder.environment().put("ZOOKEEPER_HOST", host(server));
        builder.environment().put("ZOOKEEPER_SPARE", Boolean.toString(isSpare));
        Process process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        Thread reader = Daemons.create("grove-command-" + server.number(), () -> forward(process, server, listener));
        reader.start();
        return new Running(process, reader);
    }

    private void forward(Process process, Voters.Server server, Consumer<String> listener) {
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.accept(name + " for server " + server.number() + ": " + line);
                listener.accept(line);
            }
        } catch (IOException killed) {
            // Killing a process closes its output.
        }
    }

    record Running(Process process, Thread reader) implements AutomaticSwitch.Run {
        boolean isOutputRead() {
            return !reader.isAlive();
        }

        @Override
        public OptionalInt exitCode() {
            return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
        }

        @Override
        public void close() {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            Daemons.join(reader, OUTPUT_MS);
        }
    }
}
