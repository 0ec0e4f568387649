package io.grove.server.members;

import io.grove.replication.Membership;
import java.util.concurrent.CompletableFuture;

/** The port to other members. Thread-safe; does not block. */
public interface MemberCalls {
    /** How the message of a failure begins if TLS is its cause. */
    String TLS_FAILED = "TLS failed with peer address ";

    /**
     * Asks the member at an address to describe itself.
     *
     * @param peerAddress {@code host:port} of its peer port
     * @return its description, or a {@link ChangeRefusedException}: BAD_ARGUMENTS when it is part of another ensemble,
     *     MEMBER_NOT_READY when no member answers
     */
    CompletableFuture<Description> describe(String peerAddress);

    /**
     * Asks the leader to make a change.
     *
     * @param peerAddress {@code host:port} of its peer port
     * @return the membership after the change, or a {@link ChangeRefusedException}
     */
    CompletableFuture<Membership> change(String peerAddress, ChangeOrder order);
}
