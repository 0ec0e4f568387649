package io.grove.server.members;

import io.grove.replication.Membership;
import java.util.concurrent.CompletableFuture;

/** Calls to other members. Thread-safe; does not block. */
public interface MemberCalls {
    /**
     * Asks the member at an address to describe itself.
     *
     * @param peerAddress {@code host:port} of its peer port
     * @return its description, or a {@link ChangeRejectedException}: BAD_ARGUMENTS when it is part of another ensemble,
     *     MEMBER_NOT_READY when no member responds
     */
    CompletableFuture<Description> describe(String peerAddress);

    /**
     * Asks the leader to make a change.
     *
     * @param peerAddress {@code host:port} of its peer port
     * @return the membership after the change, or a {@link ChangeRejectedException}
     */
    CompletableFuture<Membership> change(String peerAddress, ChangeOrder order);
}
