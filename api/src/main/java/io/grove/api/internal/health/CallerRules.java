package io.grove.api.internal.health;

import com.google.protobuf.Duration;
import io.grove.api.internal.health.Finding.Next;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives warnings from the caller's own TLS files, which no member monitors. */
public final class CallerRules {
    private static final Next RENEW =
            new Next("grove certs renew    # or renew it where it was issued; then replace this file", false);
    private static final Next RENEW_CA =
            new Next("grove certs authority renew    # or renew it where it was issued; then replace this file", false);

    private CallerRules() {}

    /** Warns of certificates that expire soon in the chain that the caller sends, which begins with its own. */
    public static Stream<Finding> chain(Path file, List<X509Certificate> chain, Instant now) {
        return IntStream.range(0, chain.size())
                .mapToObj(i -> i == 0
                        ? expiry(file, "your client certificate", chain.get(i), now, RENEW)
                        : expiry(file, "a CA certificate of your chain", chain.get(i), now, RENEW_CA))
                .flatMap(Optional::stream);
    }

    /** Warns of those of these CAs in the caller's trust file that expire soon. */
    public static Stream<Finding> trust(Path file, List<X509Certificate> authorities, Instant now) {
        return authorities.stream()
                .flatMap(ca -> expiry(file, "a CA certificate that you trust", ca, now, RENEW_CA).stream());
    }

    private static Optional<Finding> expiry(
            Path file, String role, X509Certificate certificate, Instant now, Next next) {
        long seconds = certificate.getNotAfter().toInstant().getEpochSecond() - now.getEpochSecond();
        String what = role + ", " + certificate.getSubjectX500Principal().getName() + " in " + file + ",";
        return MemberRules.expiry(
                what, Duration.newBuilder().setSeconds(seconds).build(), next);
    }
}
