package io.grove.api.internal.net;

import io.grpc.Metadata;

/** How a member's peer port directs a client that has mistaken the port. */
public final class PeerPortAdvice {
    /** The trailer with the address of the member's client port. */
    public static final Metadata.Key<String> CLIENT_ADDRESS =
            Metadata.Key.of("grove-client-address", Metadata.ASCII_STRING_MARSHALLER);

    private PeerPortAdvice() {}

    /** The advice as a sentence. */
    public static String text(String clientAddress) {
        return "this is a peer port, which serves only members; the client port is " + clientAddress;
    }
}
