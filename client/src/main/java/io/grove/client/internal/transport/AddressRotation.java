package io.grove.client.internal.transport;

import io.grove.client.MemberAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Rotates which address of a host name is tried first. gRPC tries the addresses in order and stops at the first that
 * accepts the connection or never responds, which may be the member that the client has just left. Thread-safe.
 */
final class AddressRotation {
    /** For each name, the addresses that have been tried first, least recent first. */
    private final Map<MemberAddress, List<InetAddress>> tried = new HashMap<>();

    /** The address order for the next connection; {@code found} is not empty. */
    synchronized List<InetAddress> next(MemberAddress name, List<InetAddress> found) {
        List<InetAddress> earlier = tried.computeIfAbsent(name, _ -> new ArrayList<>());
        earlier.retainAll(found);
        List<InetAddress> order =
                found.stream().sorted(Comparator.comparingInt(earlier::indexOf)).toList();
        earlier.remove(order.getFirst());
        earlier.add(order.getFirst());
        return order;
    }
}
