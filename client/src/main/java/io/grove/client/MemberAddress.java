package io.grove.client;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A member's client address.
 *
 * @param host name or address; an IPv6 address without its brackets
 * @param port 1 to 65535
 */
public record MemberAddress(String host, int port) {
    /** Characters that occur in no host name or IP address, even with an IPv6 zone. */
    private static final Pattern NO_HOST = Pattern.compile("[^\\p{L}\\p{M}\\p{N}._:%-]");

    private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");

    /** Throws {@link IllegalArgumentException} for an empty host and for a port out of range. */
    public MemberAddress {
        if (host.isEmpty()) {
            throw new IllegalArgumentException("the host is empty");
        }
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("port " + port + " is not within 1 to 65535");
        }
    }

    /**
     * Parses {@code host:port} or {@code [ipv6]:port}; throws {@link IllegalArgumentException} for any other text. The
     * message does not quote the text, which may contain a password.
     */
    public static MemberAddress parse(String text) {
        return parse(text, "the address");
    }

    private static MemberAddress parse(String text, String which) {
        MisplacedSecrets.rejectInAddress(text);
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            throw malformed(which, "it has no port");
        }
        String host = text.substring(0, colon);
        if (host.indexOf('/') >= 0) {
            throw malformed(which, "URLs are not accepted");
        }
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        } else if (host.indexOf(':') >= 0) {
            throw malformed(which, "put an IPv6 address in brackets, and separate addresses with commas");
        }
        Matcher foreign = NO_HOST.matcher(host);
        if (foreign.find()) {
            throw malformed(
                    which,
                    "a host cannot contain '%s' (U+%04X); separate addresses with commas"
                            .formatted(foreign.group(), foreign.group().codePointAt(0)));
        }
        String port = text.substring(colon + 1);
        if (!PORT.matcher(port).matches()) {
            throw malformed(which, "the port is not a number from 1 to 65535");
        }
        return new MemberAddress(host, Integer.parseInt(port));
    }

    private static IllegalArgumentException malformed(String which, String why) {
        return new IllegalArgumentException(which + " is not host:port: " + why);
    }

    /**
     * Parses a comma-separated list of addresses, with optional spaces; throws {@link IllegalArgumentException} for an
     * empty list, and with its position for a malformed address.
     */
    public static List<MemberAddress> parseList(String text) {
        List<MemberAddress> addresses = new ArrayList<>();
        for (String part : text.strip().replaceFirst(",+$", "").split(",", -1)) {
            addresses.add(parse(part.strip(), "the address at position " + (addresses.size() + 1)));
        }
        return List.copyOf(addresses);
    }

    /** Handwritten, because linking a record's generated methods takes a tenth of a short CLI command's run time. */
    @Override
    public boolean equals(Object other) {
        return other instanceof MemberAddress address && host.equals(address.host) && port == address.port;
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + port;
    }

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
