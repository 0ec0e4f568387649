package io.grove.deploy.chaos.environment;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.ensemble.EnsembleException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Delays the packets between members, with one process of {@code delay.c} in each network namespace. */
final class Delays implements AutoCloseable {
    private static final String SOURCE = "delay.c";

    private final List<Process> relays = new ArrayList<>();

    /** Gives each pair of members this round-trip time, and up to as much again as jitter. */
    void start(Network network, int roundTripMs, Path directory) throws EnsembleException {
        String process = directory.resolve("delay").toString();
        try {
            Tool.feed(relaySource(), "cc", "-O2", "-o", process, "-x", "c", "-");
            for (String id : network.ids()) {
                Process relay = network.around(id, new ProcessBuilder(process))
                        .redirectErrorStream(true)
                        .start();
                relays.add(relay);
                String line = relay.inputReader(UTF_8).readLine();
                if (!"ready".equals(line)) {
                    throw new IOException(line);
                }
                relay.outputWriter(UTF_8)
                        .append("%d %1$d\n".formatted(roundTripMs * 500L))
                        .flush();
                network.routeToMembers(id, "delay");
            }
        } catch (IOException e) {
            throw new EnsembleException("packets cannot be delayed: " + e.getMessage());
        }
    }

    /** Returns the relay's C source code. */
    static String relaySource() throws IOException {
        try (InputStream source = Objects.requireNonNull(Delays.class.getResourceAsStream(SOURCE), SOURCE)) {
            return new String(source.readAllBytes(), UTF_8);
        }
    }

    @Override
    public void close() {
        relays.forEach(Process::destroy);
    }
}
