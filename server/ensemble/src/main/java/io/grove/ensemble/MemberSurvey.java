package io.grove.ensemble;

import io.grove.Grove;
import io.grove.client.MemberClient;
import io.grove.client.MemberRole;
import io.grove.client.MemberStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Queries the members' status. Thread-safe. */
final class MemberSurvey implements AutoCloseable {
    /** The description of a member that does not respond. */
    static final String NO_RESPONSE = "does not answer yet";

    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    /** The timeout for querying a member that is starting. A cold JVM on a busy machine responds slowly. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

    private final Supplier<EnsembleLayout> layout;
    private final Duration timeout;
    private final Map<String, MemberClient> clients = new ConcurrentHashMap<>();

    /** Queries the members in the layout that is current at each call. */
    MemberSurvey(Supplier<EnsembleLayout> layout) {
        this(layout, TIMEOUT);
    }

    private MemberSurvey(Supplier<EnsembleLayout> layout, Duration timeout) {
        this.layout = layout;
        this.timeout = timeout;
    }

    /** A survey with a longer timeout, for members that are starting. */
    static MemberSurvey ofStart(Supplier<EnsembleLayout> layout) {
        return new MemberSurvey(layout, START_TIMEOUT);
    }

    /** Queries these members concurrently; those that do not respond in time are left out. */
    Map<String, MemberStatus> statuses(List<String> ids) {
        Map<String, CompletableFuture<@Nullable MemberStatus>> requests = new TreeMap<>();
        ids.forEach(id -> requests.put(id, client(id).status().handle((status, failure) -> status)));
        Map<String, MemberStatus> responses = new TreeMap<>();
        requests.forEach((String id, CompletableFuture<@Nullable MemberStatus> request) -> {
            MemberStatus status = responseTo(request);
            if (status != null) {
                responses.put(id, status);
            }
        });
        return responses;
    }

    private static @Nullable MemberStatus responseTo(CompletableFuture<@Nullable MemberStatus> request) {
        try {
            return request.join();
        } catch (CompletionException e) {
            return null;
        }
    }

    private MemberClient client(String id) {
        return clients.computeIfAbsent(
                id,
                key -> Grove.member(
                        layout.get().clientAddress(key), timeout, layout.get().tls()));
    }

    /**
     * The member that reports being the leader, if a majority of its voters, including itself, report following it in
     * its term.
     */
    Optional<String> leader(List<String> ids) {
        Collection<MemberStatus> statuses = statuses(ids).values();
        return statuses.stream()
                .filter(status -> status.raft().role() == MemberRole.LEADER)
                .filter(status ->
                        followersOf(status, statuses) > status.raft().voters().size() / 2)
                .map(MemberStatus::id)
                .findFirst();
    }

    private static long followersOf(MemberStatus leader, Collection<MemberStatus> statuses) {
        return statuses.stream()
                .filter(status -> leader.raft().voters().contains(status.id()))
                .filter(status -> status.raft().term() == leader.raft().term()
                        && status.raft().leader().equals(leader.id()))
                .count();
    }

    /** Whether all members respond, know the same leader, and are ready for clients. */
    boolean isReady() {
        return missing().isEmpty();
    }

    /** What is missing before each member is ready for clients; members that are ready are left out. */
    Map<String, String> missing() {
        List<String> ids = layout.get().ids();
        return missing(ids, statuses(ids));
    }

    static Map<String, String> missing(List<String> ids, Map<String, MemberStatus> statuses) {
        boolean agree = leaders(statuses.values()).size() <= 1;
        Map<String, String> missing = new TreeMap<>();
        for (String id : ids) {
            MemberStatus status = statuses.get(id);
            if (status == null) {
                missing.put(id, NO_RESPONSE);
            } else if (!status.notReady().isEmpty()) {
                missing.put(id, status.notReady());
            } else if (status.raft().leader().isEmpty()) {
                missing.put(id, "has no leader yet");
            } else if (!agree) {
                missing.put(id, "follows " + status.raft().leader() + ", others do not");
            }
        }
        return missing;
    }

    private static List<String> leaders(Collection<MemberStatus> statuses) {
        return statuses.stream()
                .map(status -> status.raft().leader())
                .distinct()
                .toList();
    }

    /**
     * Closes the connection to a member that is restarted, because the old client might wait long before it reconnects.
     */
    void forget(String id) {
        MemberClient client = clients.remove(id);
        if (client != null) {
            client.close();
        }
    }

    @Override
    public void close() {
        clients.values().forEach(MemberClient::close);
    }
}
