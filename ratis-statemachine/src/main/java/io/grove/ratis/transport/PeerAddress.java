package io.grove.ratis.transport;

import io.grove.replication.HostPort;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The address of a member. A name look-up may take long, above all when the network has trouble, so callers wait only
 * for the first one, unless they ask for another. Thread-safe.
 */
final class PeerAddress {
    private static final Logger LOG = LoggerFactory.getLogger(PeerAddress.class);

    private final String name;
    private final AtomicBoolean isBeingResolved = new AtomicBoolean();
    private volatile @Nullable InetSocketAddress known;

    /** With a host and a port. */
    PeerAddress(String name) {
        this.name = name;
    }

    /** The host as the list of members gives it. */
    String host() {
        return HostPort.parse(name).host();
    }

    /** The last known address. */
    InetSocketAddress get() throws UnknownHostException {
        InetSocketAddress address = known;
        return address == null ? lookUp() : address;
    }

    /** Looks the name up now, for a caller that may wait. The last address stays if the name is not found. */
    void refresh() {
        try {
            lookUp();
        } catch (UnknownHostException e) {
            LOG.debug("event=peer_address_kept", e);
        }
    }

    private InetSocketAddress lookUp() throws UnknownHostException {
        InetSocketAddress found = HostPort.parse(name).firstAddress();
        known = found;
        return found;
    }

    /**
     * No member answered at the address: it may have moved, so its name is looked up again in the background, one
     * look-up at a time.
     */
    void failed() {
        if (!isBeingResolved.compareAndSet(false, true)) {
            return;
        }
        CompletableFuture<?> unused = CompletableFuture.runAsync(() -> {
            try {
                refresh();
            } finally {
                isBeingResolved.set(false);
            }
        });
    }
}
