package io.grove.cli.certs;

import io.grove.cli.certs.CertsException.Reason;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * The holder of a certificate.
 *
 * @param subject the name in the certificate
 * @param hosts where clients and other members reach this member; empty for a client
 */
public record Holder(X500Principal subject, List<Host> hosts) {
    private static final Pattern NAME = Pattern.compile("\\w[\\w.@-]{0,62}");

    private static final String USE_AS_SERVER = "1.3.6.1.5.5.7.3.1";

    /** The subject alternative name types for DNS names and IP addresses. */
    private static final Set<Object> HOST_KINDS = Set.of(2, 7);

    /** The loopback hosts at which commands on a member's machine reach the member, whatever its host name is. */
    private static final List<String> OWN_MACHINE = List.of("localhost", "127.0.0.1", "::1");

    /** Copies the list. */
    public Holder {
        hosts = List.copyOf(hosts);
    }

    /** A client with this name. */
    public static Holder client(String name) throws CertsException {
        return new Holder(subject(name), List.of());
    }

    /** A member with this name, at these hosts and the loopback hosts. */
    public static Holder member(String name, List<String> hosts) throws CertsException {
        return new Holder(subject(name), withOwnMachine(hosts));
    }

    /** The same member at other hosts. */
    Holder at(List<String> otherHosts) throws CertsException {
        if (!isMember()) {
            throw new CertsException(Reason.WRONG_NAME, subject.getName() + " is a client, and has no hosts");
        }
        return new Holder(subject, withOwnMachine(otherHosts));
    }

    private static List<Host> withOwnMachine(List<String> hosts) throws CertsException {
        Set<Host> all = new LinkedHashSet<>();
        for (String host : Stream.concat(hosts.stream(), OWN_MACHINE.stream()).toList()) {
            all.add(Host.parse(host));
        }
        return new ArrayList<>(all);
    }

    /** The holder of an existing certificate. */
    static Holder of(X509Certificate certificate) throws CertsException {
        X500Principal subject = certificate.getSubjectX500Principal();
        List<Host> hosts = new ArrayList<>();
        try {
            List<String> uses = certificate.getExtendedKeyUsage();
            boolean isClient = uses != null && !uses.contains(USE_AS_SERVER);
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            for (List<?> name : names == null ? List.<List<?>>of() : names) {
                if (isClient || !HOST_KINDS.contains(name.getFirst())) {
                    throw new CertsException(
                            Reason.UNUSABLE,
                            "the certificate of " + subject.getName() + " has names that only the tool that made it"
                                    + " can renew: " + name.get(1));
                }
                hosts.add(Host.parse(String.valueOf(name.get(1))));
            }
        } catch (CertificateParsingException e) {
            throw new CertsException(
                    Reason.UNUSABLE, "the certificate of " + subject.getName() + " is damaged: " + e.getMessage());
        }
        return new Holder(subject, hosts);
    }

    boolean isMember() {
        return !hosts.isEmpty();
    }

    /** Whether a certificate and its files can have this name. */
    static boolean canBeNamed(String name) {
        return NAME.matcher(name).matches() && !name.equalsIgnoreCase(CertificateFolder.AUTHORITY);
    }

    private static X500Principal subject(String name) throws CertsException {
        if (!canBeNamed(name)) {
            throw new CertsException(
                    Reason.WRONG_NAME,
                    "'" + name + "' can't name a certificate: 1 to 63 letters, digits and . _ - @, and not '"
                            + CertificateFolder.AUTHORITY + "'");
        }
        return new X500Principal("CN=" + name);
    }
}
