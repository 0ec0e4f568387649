package io.grove.deploy.chaos.environment;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.ensemble.EnsembleException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Delays the packets between members, with one process of {@code delay.c} in each network namespace. */
public final class Delays implements AutoCloseable {
    private static final String SOURCE = "delay.c";

    private final Map<String, Process> relays = new ConcurrentHashMap<>();

    /** Gives each pair of members this round-trip time, and up to as much again as jitter. */
    public void start(Network network, int roundTripMs, Path directory) throws EnsembleException {
        String process = directory.resolve("delay").toString();
        try {
            Tool.feed(relaySource(), "cc", "-O2", "-o", process, "-x", "c", "-");
            for (String id : network.ids()) {
                Process relay = network.around(id, new ProcessBuilder(process))
                        .redirectErrorStream(true)
                        .start();
                relays.put(id, relay);
                String line = relay.inputReader(UTF_8).readLine();
                if (!"ready".equals(line)) {
                    throw new IOException(line);
                }
                configure(relay, roundTripMs * 500L, roundTripMs * 500L);
                network.routeToMembers(id, "delay");
            }
        } catch (IOException e) {
            throw new EnsembleException("packets cannot be delayed: " + e.getMessage());
        }
    }

    /** After {@link #start}, delays the packets that this member sends to other members, without jitter. */
    public void set(String id, Duration oneWay) throws EnsembleException {
        try {
            configure(Objects.requireNonNull(relays.get(id), id), oneWay.toNanos() / 1_000, 0);
        } catch (IOException e) {
            throw new EnsembleException("packets cannot be delayed: " + e.getMessage());
        }
    }

    private static void configure(Process relay, long delayMicros, long jitterMicros) throws IOException {
        relay.outputWriter(UTF_8)
                .append(delayMicros + " " + jitterMicros + "\n")
                .flush();
    }

    /** Returns the relay's C source code. */
    static String relaySource() throws IOException {
        try (InputStream source = Objects.requireNonNull(Delays.class.getResourceAsStream(SOURCE), SOURCE)) {
            return new String(source.readAllBytes(), UTF_8);
        }
    }

    @Override
    public void close() {
        relays.values().forEach(Process::destroy);
    }
}
