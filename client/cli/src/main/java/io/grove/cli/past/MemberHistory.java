package io.grove.cli.past;

import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberAddress;
import io.grove.client.internal.MemberRoutes;
import io.grove.codec.FormatException;
import io.grove.history.History;
import io.grove.history.HistoryException;
import io.grove.history.HistoryReader;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.server.history.replay.SubtreeReader;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The history that an ensemble's members keep. Each member has its own history, with its own gaps. When a member fails,
 * the next continues after the last verified entry, because entries have the same index on all members. A replay that
 * has a verified log position continues from there, whatever the requested moment. Not thread-safe.
 */
public final class MemberHistory implements History, AutoCloseable {
    private static final Set<Reason> SAME_AT_ALL_MEMBERS = Set.of(Reason.NO_AUTH, Reason.AUTH_FAILED);

    private final ClientConfig config;
    private final Freshness freshness;
    private final Consumer<String> remarks;
    private final Map<MemberAddress, HistoryCalls> calls = new HashMap<>();

    /** The members, beginning with the one that responded last. Empty when they have to be rediscovered. */
    private final List<MemberAddress> members = new ArrayList<>();

    /**
     * Unresponsive members. They are skipped, because otherwise every gap in the history would cost a timeout at each
     * of them.
     */
    private List<MemberAddress> silent = List.of();

    private Optional<UUID> ensemble = Optional.empty();
    private LogTime logTime = LogTime.endingAt(0);
    private boolean isExpected;
    private HistoryCalls.Interest interest = new HistoryCalls.Interest(List.of(), false);

    /** Which members may serve a read. */
    public enum Freshness {
        /** A member that has all acknowledged writes. To be sure of that, it writes to the log. */
        LINEARIZABLE,
        /** A member that has heard from a leader recently. */
        IN_CONTACT,
        /** Any member. */
        STALE
    }

    /** Creates the history, which connects on the first read. */
    public MemberHistory(ClientConfig config, Freshness freshness, Consumer<String> remarks) {
        this.config = config;
        this.freshness = freshness;
        this.remarks = remarks;
    }

    @Override
    public Optional<UUID> ensemble() {
        return ensemble;
    }

    @Override
    public LogTime logTime() {
        return logTime;
    }

    /** Sets the subtrees of interest for later reads. */
    @Override
    public History about(List<ZnodePath> tops, boolean isOnlyState) {
        interest = new HistoryCalls.Interest(tops, isOnlyState);
        return this;
    }

    /** Rejects members of other ensembles from now on, also for a snapshot. */
    void expect(UUID id) {
        ensemble = Optional.of(id);
        isExpected = true;
    }

    @Override
    public void read(Moment from, Replay replay) throws IOException {
        read(from, replay, freshness);
    }

    /** Reads with this freshness instead of the default. */
    void read(Moment from, Replay replay, Freshness wanted) throws IOException {
        if (members.isEmpty()) {
            MemberRoutes routes = MemberRoutes.of(config.withLearnMembers(false));
            routes.problems().forEach(problem -> remarks.accept("grove: " + problem));
            members.addAll(routes.addresses().isEmpty() ? config.members() : routes.addresses());
            silent = routes.silent().size() < routes.addresses().size() ? routes.silent() : List.of();
            members.subList(members.size() - silent.size(), members.size()).clear();
        }
        Map<MemberAddress, Exception> failures = new LinkedHashMap<>();
        while (failures.size() < members.size()) {
            MemberAddress member = members.getFirst();
            Optional<Mark> before = replay.proven();
            try {
                readAt(member, from, replay, wanted);
                return;
            } catch (HistoryException | FormatException | GroveException e) {
                if (e instanceof GroveException rejected && SAME_AT_ALL_MEMBERS.contains(rejected.reason())) {
                    throw rejected;
                }
                replay.rewind();
                if (!replay.proven().equals(before)) {
                    // The replay has advanced, so all members get another chance, including this one, which may only
                    // have disconnected.
                    failures.clear();
                } else {
                    failures.put(member, e);
                }
                Collections.rotate(members, -1);
            }
        }
        for (MemberAddress member : silent) {
            failures.putIfAbsent(member, new GroveException(Reason.REQUEST_TIMEOUT, "the member does not answer"));
        }
        members.clear();
        close();
        fail(failures);
    }

    private void readAt(MemberAddress member, Moment from, Replay replay, Freshness wanted) throws IOException {
        long presentMs = wanted == Freshness.LINEARIZABLE ? System.currentTimeMillis() : 0;
        HistoryCalls call = calls.computeIfAbsent(member, address -> new HistoryCalls(config, address));
        try (HistoryCalls.HistoryStream stream =
                call.read(from, replay.proven(), wanted != Freshness.LINEARIZABLE, interest)) {
            if (wanted == Freshness.IN_CONTACT && !stream.isInContact()) {
                throw new GroveException(Reason.NO_LEADER, member + " has no contact with a leader");
            }
            if ((isExpected || replay.proven().isPresent())
                    && ensemble.isPresent()
                    && !ensemble.equals(stream.ensemble())) {
                throw new HistoryException("the member belongs to a different ensemble than " + ensemble.get(), null);
            }
            ensemble = stream.ensemble();
            logTime = stream.logTime(presentMs);
            if (stream.hasOnlySubtrees()) {
                SubtreeReader.read(stream, replay);
            } else {
                HistoryReader.read(stream, replay);
            }
        }
    }

    /** Throws the most informative failure, with each member's error message. */
    private static void fail(Map<MemberAddress, Exception> failures) throws IOException {
        List<Exception> all = List.copyOf(failures.values());
        String message = all.stream().map(MemberHistory::text).distinct().count() == 1
                ? text(all.getFirst())
                : failures.entrySet().stream()
                        .map(failure -> "at " + failure.getKey() + ", " + text(failure.getValue()))
                        .collect(Collectors.joining(". "));
        if (all.stream().anyMatch(HistoryException.class::isInstance)) {
            Optional<Mark> first = all.stream()
                    .flatMap(one -> one instanceof HistoryException gap ? gap.resumesAt().stream() : Stream.empty())
                    .min(Comparator.comparingLong(Mark::index));
            throw new HistoryException(message, first.orElse(null));
        }
        if (all.getFirst() instanceof GroveException failure
                && all.stream().allMatch(GroveException.class::isInstance)) {
            throw new GroveException(failure.reason(), message);
        }
        throw new FormatException(message);
    }

    private static String text(Exception failure) {
        return failure instanceof GroveException rejected && rejected.reason() == Reason.UNIMPLEMENTED
                ? "this is not the client port of a member that keeps a history"
                : String.valueOf(failure.getMessage());
    }

    /** Closes the connections; the next read opens them again. */
    @Override
    public void close() {
        calls.values().forEach(HistoryCalls::close);
        calls.clear();
    }
}
