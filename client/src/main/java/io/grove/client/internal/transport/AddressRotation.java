package io.grove.client.internal.transport;

import io.grove.client.MemberAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets the addresses of a name take turns at being tried first. gRPC tries them in order and stops at the first that
 * accepts the connection or never answers, which may be the member that the client has just left. Thread-safe.
 */
final class AddressRotation {
    /** For each name, the addresses that have been first, from the earliest to the latest. */
    private final Map<MemberAddress, List<InetAddress>> tried = new HashMap<>();

    /** The order for one more connection; {@code found} is not empty. */
    synchronized List<InetAddress> next(MemberAddress name, List<InetAddress> found) {
        List<InetAddress> earlier = tried.computeIfAbsent(name, unused -> new ArrayList<>());
        earlier.retainAll(found);
        List<InetAddress> order =
                found.stream().sorted(Comparator.comparingInt(earlier::indexOf)).toList();
        earlier.remove(order.get(0));
        earlier.add(order.get(0));
        return order;
    }
}
