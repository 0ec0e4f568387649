package io.grove.cli.certs;

import io.grove.cli.certs.CertsException.Reason;
import java.net.IDN;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.GeneralName;
import org.jspecify.annotations.Nullable;

/**
 * A member's host: a DNS name, a wildcard name that begins with {@code *}, or an IP address.
 * @param text the normalized form; IPv6 addresses have no brackets
 */
public record Host(String text) {
    private static final Pattern IPV4 =
            Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)");

    /** Matches a DNS name. Allows underscores, as resolvers do. The last label must not be numeric. */
    private static final Pattern NAME = Pattern.compile("(\\*\\.)?([\\w-]{1,63}\\.)*(?!\\d+$)[\\w-]{1,63}");

    private static final int NAME_LENGTH_MAX = 253;

    /** Parses a host as users write it. */
    public static Host parse(String text) throws CertsException {
        String bare = text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
        InetAddress address = address(bare);
        if (address != null) {
            return new Host(shortened(address.getHostAddress()));
        }
        String name = ascii(bare.endsWith(".") ? bare.substring(0, bare.length() - 1) : bare);
        if (!NAME.matcher(name).matches() || name.length() > NAME_LENGTH_MAX) {
            throw new CertsException(Reason.WRONG_NAME, "'" + text + "' is no host name and no address");
        }
        return new Host(name);
    }

    /** An IPv6 address in its usual form; Java writes all of its zeros. */
    static String shortened(String address) {
        return address.replaceFirst("(^|:)(0(:|$)){2,}", "::");
    }

    /** Converts an internationalized name to Punycode, {@code xn--...}, as certificates store it. */
    private static String ascii(String name) {
        try {
            return IDN.toASCII(name);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Parses an IP address; null for a host name. Never queries DNS. */
    private static @Nullable InetAddress address(String text) {
        try {
            if (text.indexOf(':') >= 0) {
                return InetAddress.getByName("[" + text + "]");
            }
            return IPV4.matcher(text).matches() ? InetAddress.getByName(text) : null;
        } catch (UnknownHostException e) {
            return null;
        }
    }

    /** The host as a subject alternative name. */
    GeneralName alternativeName() {
        InetAddress address = address(text);
        return address == null
                ? new GeneralName(GeneralName.dNSName, text)
                : new GeneralName(GeneralName.iPAddress, new DEROctetString(address.getAddress()));
    }
}
