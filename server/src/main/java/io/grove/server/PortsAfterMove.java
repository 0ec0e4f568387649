package io.grove.server;

import io.grove.server.endpoint.EndpointServices;
import io.grove.server.time.ScheduledTask;
import java.util.EnumMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens ports that a ZooKeeper on the same host uses, once its data has moved and it has freed them. Thread-safe. */
final class PortsAfterMove implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroveServer.class);
    private static final long TRY_EVERY_MS = 50;
    private static final int TRIES_BETWEEN_WARNINGS = 200;

    private final EndpointServices services;
    private final Map<Port, Port.Binding> waiting = new EnumMap<>(Port.class);
    private ScheduledTask tries = () -> {};
    private long failures;

    PortsAfterMove(EndpointServices services) {
        this.services = services;
    }

    /** Opens a port: now, unless the settings make it wait for a move. */
    synchronized void open(Port port, Port.Binding binding) throws ServerStartException {
        if (!port.awaitsMove(services.config())) {
            port.bind(services.config(), binding);
            return;
        }
        if (waiting.isEmpty()) {
            LOG.info("event=ports_wait_for_move setting=zookeeper.ports.after.move");
            tries = services.scheduler().repeat(this::tryAll, TRY_EVERY_MS);
        }
        waiting.put(port, binding);
    }

    private synchronized void tryAll() {
        if (!waiting.isEmpty() && services.core().state().move().isFinished()) {
            waiting.entrySet().removeIf(port -> isOpened(port.getKey(), port.getValue()));
            if (waiting.isEmpty()) {
                LOG.info("event=ports_opened_after_move");
                tries.cancel();
            }
        }
    }

    private boolean isOpened(Port port, Port.Binding binding) {
        try {
            port.bind(services.config(), binding);
            return true;
        } catch (ServerStartException e) {
            if (failures++ % TRIES_BETWEEN_WARNINGS == 0) {
                LOG.warn("event=port_not_free_after_move reason=\"{}\"", e.getMessage());
            }
            return false;
        }
    }

    /** Opens no more ports. */
    @Override
    public synchronized void close() {
        tries.cancel();
        waiting.clear();
    }
}
