package io.grove.cli.lock;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** The name of this machine. */
final class Hosts {
    private Hosts() {}

    /** For people; not necessarily a name that others can resolve. */
    static String own() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }
}
