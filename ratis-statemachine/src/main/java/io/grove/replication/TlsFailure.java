package io.grove.replication;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.BadPaddingException;
import javax.net.ssl.SSLException;

/**
 * Explains in one line why a TLS handshake between members failed. The subject of each sentence is the other member.
 */
public final class TlsFailure {
    private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");

    private TlsFailure() {}

    /** Whether the failure is a TLS or certificate error. */
    public static boolean isTlsError(Throwable failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof SSLException || cause instanceof CertificateException);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(10);
    }

    /** The reason for a TLS or connection exception. */
    public static String reason(Throwable failure) {
        return causes(failure)
                .filter(cause -> cause instanceof CertificateException)
                .findFirst()
                .map(cause -> String.valueOf(cause.getMessage()))
                .orElseGet(() -> withoutCertificate(failure));
    }

    private static String withoutCertificate(Throwable failure) {
        List<Throwable> causes = causes(failure).toList();
        Throwable root = causes.getLast();
        for (Throwable cause : causes) {
            Matcher alert = ALERT.matcher(String.valueOf(cause.getMessage()));
            if (alert.find()) {
                return "it rejects this member's certificate or TLS parameters (" + alert.group(1) + "): see its log";
            }
        }
        String message = String.valueOf(root.getMessage());
        if (message.contains("SSL message") || message.contains("SSL/TLS record")) {
            return "it uses plaintext, see peer.tls.mode";
        }
        if (message.contains("timed out")) {
            return "the handshake timed out";
        }
        // The exact reason may be unknown, because Java cannot parse some of the TLS alerts that a Java peer sends.
        if (root instanceof SSLException) {
            return message;
        }
        return root instanceof IOException || root instanceof BadPaddingException
                ? "it closed the connection during the handshake: check its log and peer.tls.mode"
                : root.toString();
    }
}
