package io.grove.replication;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/**
 * A host and a port on it. The host is whatever the system resolves, which is more than a URI may name: Docker Compose,
 * for example, names containers {@code stack_grove_1}.
 *
 * @param host a name or an address; an IPv6 address may have brackets or not
 * @param port 0 to 65535
 */
public record HostPort(String host, int port) {
    /** Reads {@code host:port}; rejects anything else with {@link IllegalArgumentException}. */
    public static HostPort parse(String text) {
        if (!text.matches("\\S+:\\d{1,5}")) {
            throw new IllegalArgumentException("'" + text + "' is not host:port");
        }
        int colon = text.lastIndexOf(':');
        return new HostPort(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    /** Checks the port. */
    public HostPort {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException(port + " is not a valid port");
        }
    }

    /**
     * Whether a host is literally a loopback name or address. Other names are not resolved: many systems map their own
     * name to a loopback address, although other machines reach them by that name.
     */
    public static boolean isLoopback(String host) {
        return host.matches("(?i)localhost(\\.localdomain)?\\.?|ip6-localhost|127(\\.\\d+){3}|\\[?[0:]+:0*1]?");
    }

    /** Looks the host up, which may take long. */
    public InetAddress[] addresses() throws UnknownHostException {
        return InetAddress.getAllByName(host);
    }

    /** The first resolved address. */
    public InetSocketAddress firstAddress() throws UnknownHostException {
        return new InetSocketAddress(addresses()[0], port);
    }
}
