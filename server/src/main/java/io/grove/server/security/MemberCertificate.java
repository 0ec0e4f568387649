package io.grove.server.security;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a certificate may belong to a member: it must name a host from the member list. Names are compared
 * literally and never resolved; otherwise control of DNS would be enough to impersonate a member.
 */
final class MemberCertificate {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final Pattern ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}|.*:.*");

    private MemberCertificate() {}

    /** A host for which a certificate was issued. The common name of its subject does not count. */
    private record Name(String text, boolean isAddress) {
        boolean isOf(String host) {
            String wanted = host.replaceAll("^\\[|]$|\\.$", "").toLowerCase(Locale.ROOT);
            if (isAddress) {
                return ADDRESS.matcher(wanted).matches()
                        && address(text).equals(address(wanted))
                        && address(text).isPresent();
            }
            String offered = text.toLowerCase(Locale.ROOT);
            int dot = wanted.indexOf('.');
            return !ADDRESS.matcher(wanted).matches()
                    && (offered.equals(wanted) || (dot > 0 && offered.equals("*" + wanted.substring(dot))));
        }
    }

    /** Why a certificate is not valid for any of these hosts; empty if it is valid for one. */
    static Optional<String> objection(X509Certificate certificate, Collection<String> hosts) {
        List<Name> names = names(certificate);
        return hosts.stream().anyMatch(host -> names.stream().anyMatch(name -> name.isOf(host)))
                ? Optional.empty()
                : Optional.of("its certificate "
                        + certificate.getSubjectX500Principal().getName() + " is for "
                        + (names.isEmpty()
                                ? "no host"
                                : names.stream().map(Name::text).collect(Collectors.joining(", ")))
                        + ", not for " + String.join(" or ", hosts));
    }

    private static List<Name> names(X509Certificate certificate) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name ->
                            name.getFirst().equals(DNS_NAME) || name.getFirst().equals(IP_ADDRESS))
                    .map(name -> new Name(
                            String.valueOf(name.get(1)), name.getFirst().equals(IP_ADDRESS)))
                    .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    /** Parses an IP address for comparison, because one address has many textual forms. */
    private static Optional<InetAddress> address(String text) {
        try {
            return Optional.of(InetAddress.getByName(text));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}
