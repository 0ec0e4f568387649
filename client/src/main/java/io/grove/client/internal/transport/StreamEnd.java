package io.grove.client.internal.transport;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberAddress;
import io.grove.client.Root;
import io.grove.client.internal.request.ErrorMapping;
import io.grove.client.internal.request.RootMapping;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Why a stream or call ended.
 *
 * @param error the reason and its details
 * @param cluster the name of the ensemble that {@linkplain #deniesSession denies the session}; empty if not known
 * @param isBreak whether the stream broke, rather than being ended with a Grove error or left on purpose
 */
public record StreamEnd(GroveException error, String cluster, boolean isBreak) {
    private static final String DOMAIN = "grove";

    public StreamEnd(GroveException error) {
        this(error, "", false);
    }

    /** The end of a stream whose address leads to another ensemble, which has this name. */
    public static StreamEnd ofForeign(String cluster) {
        return ofNetwork("belongs to another ensemble, '" + cluster + "'");
    }

    /** The end of a stream whose member runs a release that this library does not support. */
    public static StreamEnd ofOldMember(MemberAddress member) {
        return new StreamEnd(new GroveException(
                Reason.UNIMPLEMENTED,
                "member " + member + " is older than Grove 0.3.0; upgrade it to 0.3.0 first: docs/operate/upgrade.md,"
                        + " From a release before 0.3"));
    }

    /** The end of a stream without a Grove error: a normal end, or one that the network or gRPC caused. */
    public static StreamEnd ofNetwork(String message) {
        return new StreamEnd(new GroveException(Reason.REQUEST_TIMEOUT, message), "", true);
    }

    /** Returns a copy whose paths are relative to this client root. */
    public StreamEnd relativeTo(Root root) {
        return new StreamEnd(RootMapping.relative(root, error), cluster, isBreak);
    }

    /** Converts a failed gRPC call. */
    public static StreamEnd of(Throwable failure) {
        com.google.rpc.@Nullable Status details = StatusProto.fromThrowable(failure);
        if (details != null) {
            for (Any any : details.getDetailsList()) {
                ErrorInfo info = errorInfo(any);
                if (info != null && info.getDomain().equals(DOMAIN)) {
                    return new StreamEnd(new GroveException(
                            ErrorMapping.reason(info.getReason()),
                            details.getMessage(),
                            GroveException.Facts.of(info.getMetadataMap())));
                }
            }
        }
        String tls = TlsFailure.explain(failure);
        if (tls != null) {
            return new StreamEnd(new GroveException(Reason.TLS_FAILED, tls));
        }
        Status status = Status.fromThrowable(failure);
        String network = NetworkFailure.explain(status);
        if (network != null) {
            return ofNetwork(network);
        }
        if (status.getCode() == Status.Code.UNIMPLEMENTED) {
            String message = NetworkFailure.explainUnimplemented(Status.trailersFromThrowable(failure));
            GroveException.Facts facts = GroveException.Facts.of(
                    Map.of("grpc_status", status.getCode().name()));
            return new StreamEnd(new GroveException(Reason.UNIMPLEMENTED, message, facts), "", true);
        }
        Reason reason = switch (status.getCode()) {
            case UNAVAILABLE, CANCELLED -> Reason.REQUEST_TIMEOUT;
            case RESOURCE_EXHAUSTED -> Reason.OVERLOADED;
            default -> Reason.INTERNAL;
        };
        String description = status.getDescription();
        Throwable cause = status.getCause();
        String message = status.getCode()
                + (description == null ? "" : ": " + description)
                + (cause == null || cause.getMessage() == null ? "" : " (" + cause.getMessage() + ")");
        return new StreamEnd(new GroveException(reason, message), "", true);
    }

    private static @Nullable ErrorInfo errorInfo(Any any) {
        try {
            return any.is(ErrorInfo.class) ? any.unpack(ErrorInfo.class) : null;
        } catch (InvalidProtocolBufferException e) {
            return null; // These error details cannot be parsed, so they are not from Grove.
        }
    }

    /** Returns a copy whose message names the member. */
    public StreamEnd at(MemberAddress member) {
        // The client's own messages are sentence fragments ("is not responding"); members send whole sentences.
        boolean isPredicate = error.reason() == Reason.REQUEST_TIMEOUT
                || error.reason() == Reason.TLS_FAILED
                || (error.reason() == Reason.UNIMPLEMENTED && isBreak);
        String message = "member " + member + (isPredicate ? " " : ": ") + error.getMessage();
        GroveException named = new GroveException(error.reason(), message, GroveException.Facts.of(error.metadata()));
        return new StreamEnd(named, "", isBreak);
    }

    /** Whether the member reports that the session, with the client's secret, does not exist. */
    public boolean deniesSession() {
        return error.reason() == Reason.SESSION_EXPIRED || error.reason() == Reason.WRONG_SECRET;
    }

    /**
     * Whether the member's TLS settings or release rule out a session, so that another attempt would fail too. A stream
     * that broke with UNIMPLEMENTED does not show that, because a proxy that is starting gives the same response.
     */
    public boolean isIncompatible() {
        return error.reason() == Reason.TLS_FAILED || (error.reason() == Reason.UNIMPLEMENTED && !isBreak);
    }

    /** How long the member asks to wait before the next attempt; 0 when it does not. */
    public long retryAfterMs() {
        try {
            return Long.parseLong(error.metadata().getOrDefault("retry_after_ms", "0"));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
