package io.grove.migration.remote;

import java.io.IOException;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * Verifies a certificate's host by ZooKeeper's rule: the certificate may have either the address or the name. Java's
 * own check accepts only the form with which the connection was opened.
 */
final class HostNames {
    private static final Integer DNS = 2;
    private static final Integer IP = 7;

    private HostNames() {}

    /** With {@code asksReverseDns}, a host that is given as an address also matches that address's reverse DNS name. */
    static boolean fit(X509Certificate certificate, String host, InetAddress address, boolean asksReverseDns)
            throws IOException {
        List<String> names = new ArrayList<>();
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            for (List<?> alternative : alternatives == null ? List.<List<?>>of() : alternatives) {
                String value = String.valueOf(alternative.get(1));
                if (DNS.equals(alternative.getFirst())) {
                    names.add(value);
                } else if (IP.equals(alternative.getFirst()) && value.equals(address.getHostAddress())) {
                    return true;
                }
            }
            if (alternatives == null) {
                names.addAll(commonName(certificate));
                if (names.contains(address.getHostAddress())) {
                    return true;
                }
            }
        } catch (CertificateParsingException | InvalidNameException e) {
            throw new IOException("the names in its certificate can't be read", e);
        }
        String name = asksReverseDns ? address.getHostName() : host;
        return !name.equals(address.getHostAddress()) && names.stream().anyMatch(pattern -> matches(pattern, name));
    }

    /** The most specific common name, if there is any. */
    private static List<String> commonName(X509Certificate certificate) throws InvalidNameException {
        List<String> found = List.of();
        for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
            if (part.getType().equalsIgnoreCase("CN")) {
                found = List.of(String.valueOf(part.getValue()));
            }
        }
        return found;
    }

    /** A wildcard matches only within the first label. */
    static boolean matches(String pattern, String name) {
        String wanted = pattern.toLowerCase(Locale.ROOT);
        String host = name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        int star = wanted.indexOf('*');
        if (star < 0 || star > wanted.indexOf('.')) {
            return wanted.equals(host);
        }
        String end = wanted.substring(star + 1);
        return host.length() >= wanted.length() - 1
                && host.startsWith(wanted.substring(0, star))
                && host.endsWith(end)
                && host.lastIndexOf('.', host.length() - end.length() - 1) < 0;
    }
}
