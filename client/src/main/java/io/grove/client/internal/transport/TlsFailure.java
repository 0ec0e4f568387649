package io.grove.client.internal.transport;

import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Distinguishes failures of TLS, which would occur again, from those of the network. */
final class TlsFailure {
    /** Prefix of the JDK's message about an alert from the other side. */
    private static final String ALERT = "Received fatal alert: ";

    private static final String EXPIRED = "certificate_expired";

    /** The name in HTTP/2, and so in gRPC, of the error when a member refuses plain text. */
    private static final String PLAIN_TEXT_REFUSED = "INADEQUATE_SECURITY";

    private TlsFailure() {}

    /** The problem between the two sides, as the rest of a sentence about the member; null when it is not TLS. */
    static @Nullable String explain(Throwable failure) {
        String description = Status.fromThrowable(failure).getDescription();
        if (description != null && description.contains(PLAIN_TEXT_REFUSED)) {
            return "speaks TLS on this port, and this client was not told to";
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException) {
                // Java says "NotAfter: " and the time.
                return "shows a certificate that has expired: " + cause.getMessage();
            }
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = String.valueOf(cause.getMessage());
            if (cause instanceof NotSslRecordException) {
                return "speaks plain text on this port, and this client was told to use TLS";
            }
            if (cause instanceof CertificateException) {
                return "shows a certificate that this client does not accept: " + message;
            }
            if (cause instanceof SSLException && message.equals(ALERT + EXPIRED)) {
                return "refuses the certificate that this client shows, as it has expired";
            }
            if (cause instanceof SSLException && message.startsWith(ALERT)) {
                return "ends the TLS handshake, as it wants another certificate of this client, or another version of"
                        + " TLS: " + message.substring(ALERT.length());
            }
        }
        return null;
    }
}
