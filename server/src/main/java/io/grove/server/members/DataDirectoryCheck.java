package io.grove.server.members;

import io.grove.ratis.RatisNode;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.ratis.directory.StartRejectedException.Reason;
import io.grove.replication.HostPort;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.PeerRoute;
import io.grove.thread.Daemons;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Checks the data directory with the other members at startup: how much of the log this member once had, because the
 * directory may be an old copy; whether the original is running elsewhere; and whether the directory belongs to their
 * ensemble at all. Startup must not wait for members that cannot respond, because most directories are fine, and an
 * ensemble may have to start with few of its members. A connection attempt shows immediately whether a member is
 * running, even on a busy machine, and a running member's response is worth waiting some seconds for.
 */
public final class DataDirectoryCheck {
    private static final int CONNECT_MS = 500;
    /** The connect timeout plus the time to resolve the host name. */
    private static final long PROBE_MS = 1_000;

    private final Member self;
    private final List<Member> named;
    private final RatisNode log;
    private final MemberCalls calls;
    private final PeerRoute route;

    /** {@code named} lists the other members in the settings. */
    public DataDirectoryCheck(Member self, List<Member> named, RatisNode log, MemberCalls calls, PeerRoute route) {
        this.self = self;
        this.named = List.copyOf(named);
        this.log = log;
        this.calls = calls;
        this.route = route;
    }

    /**
     * Queries all members concurrently.
     * @return a supplier that waits for the responses, and returns the last log index that this member is known to have
     *     had; -1 if no member remembers one. If this member is already running, or the directory belongs to another
     *     ensemble, it throws an exception with a {@link StartRejectedException} as its cause
     */
    public LongSupplier queryMembers() {
        Map<MemberId, Member> asked = new LinkedHashMap<>();
        List<Member> last = log.directory().lastMembers();
        noted().forEach(member -> asked.put(member.id(), member));
        last.forEach(member -> asked.put(member.id(), member));
        named.forEach(member -> asked.put(member.id(), member));
        asked.remove(self.id());
        List<CompletableFuture<Optional<Description>>> requests =
                asked.values().stream().map(this::describe).toList();
        return () -> {
            requireOurs(last, responses(requests));
            List<Description> responses = fellows(requests);
            requireAlone(last, responses);
            return responses.stream()
                    .mapToLong(description -> description.committed().getOrDefault(self.id(), -1L))
                    .max()
                    .orElse(-1);
        };
    }

    /**
     * The members that this member has recorded in a file because the settings do not name them. An old copy of the
     * data directory may predate their addition.
     */
    private List<Member> noted() {
        try {
            return log.directory().note().read();
        } catch (StartRejectedException damaged) {
            // Ignore the damaged file: the member rewrites it once it runs.
            return List.of();
        }
    }

    private void requireOurs(List<Member> last, List<Description> responses) {
        Description own = new Description(
                log.identity(),
                true,
                Optional.empty(),
                new Membership(-1, false, last, List.of()),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                log.knownFeatureLevel(),
                false);
        AffiliationRules.rejection(own, responses).ifPresent(reason -> {
            throw new CompletionException(new StartRejectedException(Reason.OTHER_CLUSTER, reason));
        });
    }

    /**
     * Two processes with copies of one directory could vote twice in an election, and so elect two leaders. Looks for
     * the other process at this member's addresses in the directory and in the other members' lists, if they differ
     * from the current settings.
     */
    private void requireAlone(List<Member> last, List<Description> others) {
        List<CompletableFuture<Optional<Description>>> requests = Stream.concat(
                        last.stream().filter(member -> member.id().equals(self.id())),
                        others.stream().flatMap(other -> other.membership().find(self.id()).stream()))
                .filter(known -> !known.peerAddress().equals(self.peerAddress()))
                .distinct()
                .map(this::describe)
                .toList();
        fellows(requests).stream()
                // Require a member list to exclude this process itself, which may also be reachable at its old address
                // but has no list yet.
                .filter(other -> other.self().id().equals(self.id())
                        && !other.membership().voters().isEmpty())
                .findFirst()
                .ifPresent(other -> {
                    throw new CompletionException(new StartRejectedException(
                            Reason.FOLDER_IN_USE,
                            "member '" + self.id() + "' is already running at "
                                    + other.self().peerAddress()
                                    + ", with another copy of this data directory: stop it first"));
                });
    }

    private List<Description> fellows(List<CompletableFuture<Optional<Description>>> requests) {
        return responses(requests).stream().filter(other -> other.isWith(log)).toList();
    }

    private static List<Description> responses(List<CompletableFuture<Optional<Description>>> requests) {
        return requests.stream()
                .map(CompletableFuture::join)
                .flatMap(Optional::stream)
                .toList();
    }

    private CompletableFuture<Optional<Description>> describe(Member member) {
        return running(member)
                .thenCompose(isRunning -> isRunning
                        ? calls.describe(member.peerAddress()).thenApply(Optional::of)
                        : CompletableFuture.completedFuture(Optional.<Description>empty()))
                .exceptionally(noResponse -> Optional.empty());
    }

    /** Whether a member accepts connections. */
    private CompletableFuture<Boolean> running(Member member) {
        CompletableFuture<Boolean> response = new CompletableFuture<>();
        Daemons.create("grove-remembrance", () -> response.complete(accepts(member.raftAddress())))
                .start();
        return response.completeOnTimeout(false, PROBE_MS, TimeUnit.MILLISECONDS);
    }

    private boolean accepts(String address) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(route.addresses(HostPort.parse(address)).getFirst(), CONNECT_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
