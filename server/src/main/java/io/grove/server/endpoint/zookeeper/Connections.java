package io.grove.server.endpoint.zookeeper;

import io.grove.api.internal.text.Escapes;
import io.grove.server.endpoint.AddressLimit;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.security.RejectionLog;
import io.grove.server.time.Ticker;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open connections, and the traffic totals of all connections so far. Thread-safe. */
final class Connections {
    private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

    /** Quota rejections are counted for at most this many namespaces. */
    private static final int NAMESPACES_MAX = 1_000;

    private final Traffic traffic = new Traffic();
    private final Set<ZooKeeperConnection> open = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> countByAddress = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> quotaRejections = new ConcurrentHashMap<>();
    private final LongAdder rejected = new LongAdder();
    private final ReadOnlyAdmission readOnlyAdmission = new ReadOnlyAdmission();
    private final RejectionLog rejections;
    private final AddressLimit addressLimit;

    Connections(Ticker ticker, AddressLimit addressLimit) {
        rejections = new RejectionLog(ticker);
        this.addressLimit = addressLimit;
    }

    /** Logs why a connection is closed, with decreasing frequency for each address and reason. */
    void logRejection(Channel channel, String reason) {
        SocketAddress client = channel.remoteAddress();
        int before = rejections.suppressedCount(RejectionLog.host(client) + reason);
        if (before >= 0) {
            LOG.info("event=zookeeper_client_refused client={} reason={} not_logged_before={}", client, reason, before);
        }
    }

    /**
     * Logs the limit that a request or its response has exceeded, because ZooKeeper's errors have no text. The
     * frequency decreases for each address and operation.
     */
    void logIfTooLarge(SocketAddress client, OpCode opCode, Reply reply) {
        Reply last =
                reply instanceof Reply.Batch(List<Reply> replies) && !replies.isEmpty() ? replies.getLast() : reply;
        if (!(last instanceof Reply.Rejection rejection) || rejection.reason() != RejectionReason.TOO_LARGE) {
            return;
        }
        int before = rejections.suppressedCount(RejectionLog.host(client) + opCode.name());
        if (before >= 0) {
            LOG.warn(
                    "event=zookeeper_request_too_large client={} operation={} reason={} not_logged_before={}",
                    client,
                    opCode.operation().label(),
                    Escapes.LOG.quoted(rejection.message()),
                    before);
        }
    }

    /**
     * Whether a connection that has {@linkplain #enter entered} is within its address's connection limit. Counts and
     * logs a rejection.
     */
    boolean admits(Channel channel, boolean mayBeReconnect) {
        int others = countByAddress.getOrDefault(Callers.address(channel), 0) - 1;
        if (!addressLimit.isReached(others, mayBeReconnect)) {
            return true;
        }
        rejected.increment();
        logRejection(
                channel,
                "\"its address has " + addressLimit.max() + " connections already, see connections.per.address.max\"");
        return false;
    }

    long rejectedCount() {
        return rejected.sum();
    }

    ReadOnlyAdmission readOnlyAdmission() {
        return readOnlyAdmission;
    }

    /** Counts a new connection from this address. */
    void enter(String address) {
        countByAddress.merge(address, 1, Integer::sum);
    }

    /** Stops counting a connection from this address. */
    void leave(String address) {
        countByAddress.computeIfPresent(address, (name, count) -> count == 1 ? null : count - 1);
    }

    void opened(ZooKeeperConnection connection) {
        open.add(connection);
    }

    void closed(ZooKeeperConnection connection) {
        open.remove(connection);
    }

    List<ConnectionRow> rows() {
        return open.stream().map(ZooKeeperConnection::row).toList();
    }

    /** Counts a write that was rejected for its quota. The namespace is the name of the top-level znode. */
    void quotaRejected(String namespace) {
        if (quotaRejections.size() < NAMESPACES_MAX || quotaRejections.containsKey(namespace)) {
            quotaRejections.computeIfAbsent(namespace, name -> new LongAdder()).increment();
        }
    }

    /** The number of quota rejections by top-level znode. */
    Map<String, LongAdder> quotaRejections() {
        return new TreeMap<>(quotaRejections);
    }

    /** The total traffic of all connections. */
    Traffic traffic() {
        return traffic;
    }
}
