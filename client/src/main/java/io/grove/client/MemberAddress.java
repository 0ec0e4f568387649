package io.grove.client;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A member's client address.
 *
 * @param host name or address; an IPv6 address without its brackets
 * @param port 1 to 65535
 */
public record MemberAddress(String host, int port) {
    /** Characters that occur in no host name or IP address, even with an IPv6 zone. */
    private static final Pattern NO_HOST = Pattern.compile("[^\\p{L}\\p{M}\\p{N}._:%-]");

    /** Throws {@link IllegalArgumentException} for an empty host and for a port out of range. */
    public MemberAddress {
        if (host.isEmpty()) {
            throw new IllegalArgumentException("the host is empty");
        }
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("port " + port + " is not within 1 to 65535");
        }
    }

    /** Parses {@code host:port} or {@code [ipv6]:port}; throws {@link IllegalArgumentException} for any other text. */
    public static MemberAddress parse(String text) {
        MisplacedSecrets.rejectInAddress(text);
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("'" + text + "' is not host:port");
        }
        String host = text.substring(0, colon);
        if (host.indexOf('/') >= 0) {
            throw new IllegalArgumentException("'" + text + "' is not host:port: URLs are not accepted");
        }
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        } else if (host.indexOf(':') >= 0) {
            throw new IllegalArgumentException("'" + text
                    + "' is not host:port: put an IPv6 address in brackets, and separate addresses with commas");
        }
        Matcher foreign = NO_HOST.matcher(host);
        if (foreign.find()) {
            throw new IllegalArgumentException(
                    "'%s' is not host:port: a host cannot contain '%s' (U+%04X); separate addresses with commas"
                            .formatted(text, foreign.group(), foreign.group().codePointAt(0)));
        }
        try {
            return new MemberAddress(host, Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' is not host:port: the port is not a number", e);
        }
    }

    /**
     * Parses a comma-separated list of addresses, with optional spaces; throws {@link IllegalArgumentException} for an
     * empty list.
     */
    public static List<MemberAddress> parseList(String text) {
        List<MemberAddress> addresses = Stream.of(text.strip().split(","))
                .map(part -> parse(part.strip()))
                .toList();
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("'" + text + "' contains no address");
        }
        return addresses;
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
