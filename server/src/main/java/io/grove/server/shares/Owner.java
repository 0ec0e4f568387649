package io.grove.server.shares;

import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.util.List;

/**
 * The client that holds a part of a pool, from the widest group to the narrowest. The address comes before the user,
 * because a client can invent any number of {@code digest} users.
 *
 * @param address the client's address, empty when unknown
 * @param user the client's first proven identity, empty when it has none
 * @param connection identifies the connection or the stream, by {@code equals}
 */
public record Owner(String address, String user, Object connection) {
    /** The connection of requests that are not told apart by their connections. */
    public static final Object ANY_CONNECTION = "";

    /** Number of groups that an owner belongs to. */
    static final int LEVELS = 3;

    /** The owner of what a caller requests on a connection. */
    public static Owner of(Caller caller, Object connection) {
        String address = "";
        String user = "";
        for (Identity identity : caller.identities()) {
            if (address.isEmpty() && identity.scheme().equals(Identity.IP)) {
                address = identity.id();
            } else if (user.isEmpty() && identity.isProven()) {
                user = identity.id();
            }
        }
        return new Owner(address, user, connection);
    }

    /** Identifies the group at a level: 0 is the address, 1 the user at that address, 2 the connection. */
    Object group(int level) {
        return switch (level) {
            case 0 -> address;
            case 1 -> List.of(address, user);
            default -> this;
        };
    }
}
