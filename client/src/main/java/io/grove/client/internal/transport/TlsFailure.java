package io.grove.client.internal.transport;

import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Distinguishes failures of TLS, which would occur again, from those of the network. */
final class TlsFailure {
    /** Precedes the name of a received alert in the JDK's message. */
    private static final String ALERT = "Received fatal alert: ";

    private static final String EXPIRED = "certificate_expired";

    /** The name in HTTP/2, and so in gRPC, of the error when a member rejects plain text. */
    private static final String PLAIN_TEXT_REJECTED = "INADEQUATE_SECURITY";

    private TlsFailure() {}

    /**
     * Describes the TLS problem as the rest of a sentence about the member; null if the failure is not caused by TLS.
     */
    static @Nullable String explain(Throwable failure) {
        String description = Status.fromThrowable(failure).getDescription();
        if (description != null && description.contains(PLAIN_TEXT_REJECTED)) {
            return "uses TLS on this port, but this client is not configured for TLS";
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException) {
                // The JDK's message is "NotAfter: " and the time.
                return "presents an expired certificate: " + cause.getMessage();
            }
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = String.valueOf(cause.getMessage());
            if (cause instanceof NotSslRecordException) {
                return "uses plaintext on this port, but this client is configured for TLS";
            }
            if (cause instanceof CertificateException) {
                boolean isUntrusted = message.matches("(?s)PKIX path building.*|.*signature check failed");
                String why = isUntrusted ? "no trusted CA has signed it" : message.replaceFirst("^PKIX.*tion: ", "");
                return "presents a certificate that this client does not accept: " + why;
            }
            if (cause instanceof SSLException && message.endsWith(ALERT + EXPIRED)) {
                return "rejects this client's certificate, which has expired";
            }
            if (cause instanceof SSLException && message.contains(ALERT)) {
                return "aborted the TLS handshake, because it requires a different client certificate or TLS version: "
                        + message.substring(message.indexOf(ALERT) + ALERT.length());
            }
        }
        return null;
    }
}
