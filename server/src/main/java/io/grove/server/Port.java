package io.grove.server;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ports of a member. */
enum Port {
    CLIENT(config -> config.ensemble().selfAddress().clientPort()),
    PEER(config -> config.ensemble().selfAddress().peerPort()),
    RAFT(config -> config.ensemble().selfAddress().raftPort()),
    ADMIN(config -> config.get(Settings.ADMIN_PORT)),
    ZOOKEEPER(config -> config.get(ZooKeeperSettings.PORT)),
    SECURE_ZOOKEEPER(config -> config.get(ZooKeeperSettings.SECURE_PORT)),
    CONSOLE(config -> config.get(Settings.CONSOLE_PORT));

    /** Starts the server of a port. */
    interface Binding {
        void bind() throws IOException;
    }

    @SuppressWarnings("ImmutableEnumChecker") // The function in this field has no state.
    private final ToIntFunction<GroveConfig> number;

    Port(ToIntFunction<GroveConfig> number) {
        this.number = number;
    }

    /** Checks that all ports can be bound, before the member uses its data or joins the ensemble. */
    static void requireFree(GroveConfig config, Predicate<Port> isHeld) throws ServerStartException {
        for (Port port : values()) {
            if (!isHeld.test(port) && !port.awaitsMove(config)) {
                port.bind(config, () -> listen(port.address(config)).close());
            }
        }
    }

    /**
     * Checks that the next start of a running member could bind its ports. Skips the ports of its current
     * configuration.
     */
    static void requireFreeAfter(GroveConfig running, GroveConfig next) throws ServerStartException {
        Set<Integer> held =
                Stream.of(values()).map(port -> port.number.applyAsInt(running)).collect(Collectors.toSet());
        requireFree(next, port -> held.contains(port.number.applyAsInt(next)));
        // Binds a free port to check listen.host itself, which may have changed or may no longer be an address of this
        // machine.
        RAFT.bind(
                next, () -> listen(new InetSocketAddress(next.listenHost(), 0)).close());
    }

    /** Whether a ZooKeeper may hold this port until its data has moved. */
    boolean awaitsMove(GroveConfig config) {
        return (this == ZOOKEEPER || this == SECURE_ZOOKEEPER) && config.get(ZooKeeperSettings.AFTER_MOVE);
    }

    static ServerSocket listen(InetSocketAddress address) throws IOException {
        ServerSocket socket = new ServerSocket();
        try {
            // Set as the member's real servers do, so that connections in TIME_WAIT do not block the port.
            socket.setReuseAddress(true);
            socket.bind(address);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    InetSocketAddress address(GroveConfig config) {
        return new InetSocketAddress(config.listenHost(), number.applyAsInt(config));
    }

    /** Runs the binding, and explains its failure. */
    void bind(GroveConfig config, Binding binding) throws ServerStartException {
        try {
            binding.bind();
        } catch (IOException e) {
            throw new ServerStartException(
                    "the " + name().toLowerCase(Locale.ROOT).replace('_', ' ') + " port " + number.applyAsInt(config)
                            + " on " + config.listenHost() + " can't be bound (" + e.getMessage()
                            + "): is another process using it? The settings members, admin.port, zookeeper.port and"
                            + " console.port set the ports, and listen.host sets the address",
                    e);
        }
    }
}
