package io.grove.cli.context;

import io.grove.cli.thread.DaemonThreads;
import io.grove.client.MemberAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Checks that a member accepts connections before a command begins, so that a wrong address is reported immediately.
 * The client itself would retry until its timeout, because members come and go while an application runs.
 */
public final class Reachability {
    private static final Duration PROBE_LIMIT = Duration.ofSeconds(1);
    private static final long PAUSE_MS = 100;
    private static final Executor THREADS = DaemonThreads.named("grove-probe");

    private Reachability() {}

    /** No process listens at the address. */
    public static final class ConnectionRefused extends RuntimeException {
        public ConnectionRefused(String message) {
            super(message);
        }
    }

    /**
     * Returns as soon as a member accepts a connection, or a connection attempt times out.
     * @param wait how long to retry while all members refuse connections
     * @throws ConnectionRefused if all members still refuse connections after that time
     */
    public static void require(List<MemberAddress> members, Duration wait) {
        require(members, wait, problem -> {});
    }

    /** The same, and reports the errors before each retry, and an empty value at the end of the wait. */
    public static void require(List<MemberAddress> members, Duration wait, Consumer<Optional<String>> progress) {
        Executor later = CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS, THREADS);
        long begin = System.nanoTime();
        String rejections = rejections(members);
        while (!rejections.isEmpty()) {
            if (System.nanoTime() - begin >= wait.toNanos()) {
                throw new ConnectionRefused(rejections
                        + ": is the ensemble running? '--wait 30s' waits for one member, and --servers or"
                        + " GROVE_SERVERS selects other members");
            }
            progress.accept(Optional.of(rejections));
            rejections = CompletableFuture.supplyAsync(() -> rejections(members), later)
                    .join();
        }
        progress.accept(Optional.empty());
    }

    /** The connection errors of all members; empty if any member does not refuse the connection. */
    private static String rejections(List<MemberAddress> members) {
        CompletableFuture<String> accepted = new CompletableFuture<>();
        List<CompletableFuture<Void>> probes = members.stream()
                .map(member -> CompletableFuture.runAsync(() -> probe(member), THREADS)
                        .whenComplete((done, rejection) -> {
                            if (rejection == null) {
                                accepted.complete("");
                            }
                        }))
                .toList();
        CompletableFuture<String> rejected = CompletableFuture.allOf(probes.toArray(new CompletableFuture<?>[0]))
                .handle((done, any) -> probes.stream()
                        .map(probe -> probe.handle((yes, no) -> no == null ? "" : messageOf(no))
                                .join())
                        .distinct()
                        .collect(Collectors.joining(", ")));
        return (String) CompletableFuture.anyOf(accepted, rejected).join();
    }

    private static String messageOf(Throwable rejection) {
        Throwable cause = rejection instanceof CompletionException && rejection.getCause() != null
                ? rejection.getCause()
                : rejection;
        return String.valueOf(cause.getMessage());
    }

    private static void probe(MemberAddress member) {
        try {
            probe(member, InetAddress.getAllByName(member.host()));
        } catch (UnknownHostException e) {
            throw new ConnectionRefused("the host name of " + member + " cannot be resolved");
        }
    }

    private static void probe(MemberAddress member, InetAddress[] addresses) {
        for (InetAddress address : addresses) {
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                socket.connect(new InetSocketAddress(address, member.port()), (int) PROBE_LIMIT.toMillis());
                return;
            } catch (SocketTimeoutException e) {
                return; // Not refused: the member may be far away or firewalled. The client will find out.
            } catch (IOException e) {
                // Try the next address.
            }
        }
        throw new ConnectionRefused("connection refused: " + member);
    }
}
