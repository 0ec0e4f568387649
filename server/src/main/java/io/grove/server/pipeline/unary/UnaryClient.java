package io.grove.server.pipeline.unary;

import io.grove.server.request.Departure;
import io.grove.server.shares.Owner;
import io.grove.tree.Caller;

/** The sender of a unary request: its identities, the owner of the memory that it takes, and its departure. */
record UnaryClient(Caller caller, Owner owner, Departure departure) {
    UnaryClient(Caller caller, Object connection, Departure departure) {
        this(caller, Owner.of(caller, connection), departure);
    }

    UnaryClient(Caller caller) {
        this(caller, Owner.ANY_CONNECTION, Departure.NEVER);
    }

    /** The same sender, with its memory charged to a tenant. */
    UnaryClient in(String tenant) {
        return new UnaryClient(caller, owner.in(tenant), departure);
    }
}
