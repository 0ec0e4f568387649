package io.grove.client.internal.transport;

import io.grove.api.internal.net.PeerPortAdvice;
import io.grpc.Metadata;
import io.grpc.Status;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Puts the common failures of a connection into plain words. gRPC and Netty distinguish most only by message. */
final class NetworkFailure {
    /** A member that stops, or that is too old for a call, cannot be told apart from another kind of server. */
    private static final String NO_VALID_ANSWER =
            "gave no valid answer: is it a running, up-to-date member, at its client port?";

    private NetworkFailure() {}

    /** Describes the status UNIMPLEMENTED as the rest of a sentence about the member. */
    static String explainUnimplemented(@Nullable Metadata trailers) {
        String clientAddress = trailers == null ? null : trailers.get(PeerPortAdvice.CLIENT_ADDRESS);
        return clientAddress == null ? NO_VALID_ANSWER : "gave no valid answer: " + PeerPortAdvice.text(clientAddress);
    }

    /** Describes the failure as the rest of a sentence about the member; null if it is not a common failure. */
    static @Nullable String explain(Status status) {
        String description = Objects.requireNonNullElse(status.getDescription(), "");
        Throwable cause = status.getCause();
        String message = cause == null ? "" : String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "has not answered in time";
        }
        if (message.contains("connection refused")) {
            return "cannot be reached: connection refused";
        }
        if (cause instanceof UnknownHostException || description.contains("no usable address")) {
            return "cannot be reached: its host name cannot be resolved";
        }
        boolean hasHungUp = description.startsWith("Network closed")
                || cause instanceof ClosedChannelException
                || message.contains("connection reset")
                || message.contains("broken pipe");
        return hasHungUp || description.startsWith("http2 exception") ? NO_VALID_ANSWER : null;
    }
}
