package io.grove.client.internal;

import io.grove.api.internal.health.CallerRules;
import io.grove.api.internal.health.Finding;
import io.grove.api.internal.pem.Password;
import io.grove.api.internal.pem.PemException;
import io.grove.api.internal.pem.PemFiles;
import io.grove.api.internal.pem.TrustedCas;
import io.grove.client.ClientTls;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks when the certificates in a client's own TLS files expire. */
final class CallerCertificates {
    private CallerCertificates() {}

    /** The warnings for these files; none for plaintext. */
    static List<Finding> findings(@Nullable ClientTls tls, Instant now) {
        if (tls == null) {
            return List.of();
        }
        try {
            List<Finding> findings = new ArrayList<>();
            List<X509Certificate> chain = List.of();
            Path certificate = tls.certificate();
            Path key = tls.key();
            if (certificate != null && key != null) {
                chain = PemFiles.identity(certificate, key, Password.read(tls.keyPasswordFile(), ""))
                        .chain();
                CallerRules.chain(certificate, chain, now).forEach(findings::add);
            }
            List<X509Certificate> trusted =
                    PemFiles.certificates(tls.trust(), Password.read(tls.trustPasswordFile(), ""));
            CallerRules.trust(tls.trust(), TrustedCas.needed(trusted, chain), now)
                    .forEach(findings::add);
            return Collections.unmodifiableList(findings);
        } catch (PemException e) {
            // Connecting reads the same files, and already reports an unusable one as TLS_FAILED.
            return List.of();
        }
    }
}
