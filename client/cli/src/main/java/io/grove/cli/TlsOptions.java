package io.grove.cli;

import io.grove.client.ClientTls;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The part of {@link ConnectionOptions} that names the files for TLS. */
final class TlsOptions {
    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description = "Connect with TLS to members whose certificate comes from an authority in this file: PEM,"
                    + " DER, PKCS #12 or JKS. Default: $GROVE_TLS_CA, or plain text")
    private @Nullable Path tlsAuthority;

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description = "Certificate to show to members, or a key store. Default: $GROVE_TLS_CERT, or none")
    private @Nullable Path tlsCertificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "Its private key. Default: $GROVE_TLS_KEY")
    private @Nullable Path tlsKey;

    @Option(
            names = "--tls-ca-password-file",
            paramLabel = "FILE",
            description = "Has the password of a trust store. Default: $GROVE_TLS_CA_PASSWORD_FILE")
    private @Nullable Path tlsAuthorityPassword;

    @Option(
            names = "--tls-key-password-file",
            paramLabel = "FILE",
            description = "Has the password of an encrypted key, or of a key store, which then needs no --tls-key."
                    + " Default: $GROVE_TLS_KEY_PASSWORD_FILE")
    private @Nullable Path tlsKeyPassword;

    /** Where the files come from that no flag names. */
    interface Variables {
        @Nullable Path orVariable(@Nullable Path given, String variable);
    }

    /** Null for plain text. Throws {@link IllegalArgumentException} for files that are of no use together. */
    @Nullable ClientTls tls(Variables variables) {
        Path authority = variables.orVariable(tlsAuthority, "GROVE_TLS_CA");
        Path certificate = variables.orVariable(tlsCertificate, "GROVE_TLS_CERT");
        Path key = variables.orVariable(tlsKey, "GROVE_TLS_KEY");
        Path ofAuthority = variables.orVariable(tlsAuthorityPassword, "GROVE_TLS_CA_PASSWORD_FILE");
        Path ofKey = variables.orVariable(tlsKeyPassword, "GROVE_TLS_KEY_PASSWORD_FILE");
        key = key == null && ofKey != null ? certificate : key;
        if (ofKey != null && key == null) {
            throw new IllegalArgumentException("--tls-key-password-file is of no use without --tls-cert");
        }
        if (ofAuthority != null && authority == null) {
            throw new IllegalArgumentException("--tls-ca-password-file is of no use without --tls-ca");
        }
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("--tls-cert and --tls-key are given together");
        }
        if (authority == null && certificate != null) {
            throw new IllegalArgumentException("--tls-cert is of no use without --tls-ca");
        }
        return authority == null ? null : new ClientTls(authority, certificate, key, ofAuthority, ofKey);
    }
}
