package io.grove.client.internal.transport;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A hosts file whose resolver is case-sensitive, so that {@link HostLookup} has to read the file directly. There are
 * two: the JVM's own, {@code jdk.net.hosts.file}, and {@code /etc/hosts} under musl, the C library of Alpine.
 *
 * @param file the file; null if this process has none of that kind
 */
record HostsFile(@Nullable Path file) {

    static HostsFile ofProcess() {
        String named = System.getProperty("jdk.net.hosts.file");
        if (named != null) {
            return new HostsFile(Path.of(named));
        }
        boolean isMusl = text(Path.of("/proc/self/maps")).contains("/ld-musl-");
        return new HostsFile(isMusl ? Path.of("/etc/hosts") : null);
    }

    /** The addresses that the file has for this name now. */
    List<InetAddress> find(String host) {
        return (file == null ? "" : text(file))
                .lines()
                .map(line -> List.of(line.replaceFirst("#.*", "").strip().split("\\s+")))
                .filter(words -> words.stream().skip(1).anyMatch(host::equals))
                .map(words -> words.getFirst())
                .filter(address -> address.indexOf('%') < 0 && InetAddresses.isInetAddress(address))
                .map(InetAddresses::forString)
                .toList();
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException absent) {
            return "";
        }
    }
}
