package io.grove.server.members;

import io.grove.ratis.RatisNode;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.ratis.directory.StartRejectedException.Reason;
import io.grove.replication.Member;
import io.grove.server.members.FirstStart.Response;
import io.grove.server.request.RejectionReason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the other members for a member without usable data, and asks them to describe themselves. Not thread-safe. */
final class MemberPoll {
    private final Member self;
    private final List<Member> named;
    private final boolean restores;
    private final RatisNode log;
    private final MemberCalls calls;

    /** The other members in the last member list that this member has seen. */
    private List<Member> listed = List.of();

    private String tlsFailure = "";

    /**
     * @param named the other members in the settings
     * @param restores whether a new ensemble is intended, so that the members of an earlier one are not asked
     */
    MemberPoll(Member self, List<Member> named, boolean restores, RatisNode log, MemberCalls calls) {
        this.self = self;
        this.named = named;
        this.restores = restores;
        this.log = log;
        this.calls = calls;
    }

    /** Begins with the member list in the data directory, if that is an old copy. */
    void recall() {
        if (log.directory().isOutdated()) {
            listed = log.directory().lastMembers().stream()
                    .filter(member -> !member.id().equals(self.id()))
                    .toList();
        }
    }

    /** Whether other members of an existing ensemble are known. */
    boolean knowsEnsemble() {
        return !listed.isEmpty();
    }

    /** A clause that explains why TLS failed in the last query; empty if it did not. */
    String tlsFailure() {
        return tlsFailure;
    }

    /** The members that an earlier data directory of this member knew, and that the settings do not name. */
    List<Member> noted() throws StartRejectedException {
        return restores ? List.of() : log.directory().note().read();
    }

    private List<Member> callers() {
        return restores ? List.of() : log.recognition().callers();
    }

    /**
     * Queries all members concurrently: those in the settings, those in the ensemble's last reported member list, and
     * those that may have data from an earlier directory of this member.
     */
    List<Response> query() throws InterruptedException, StartRejectedException {
        Map<String, Member> asked = new LinkedHashMap<>();
        listed.forEach(member -> asked.put(member.id().value(), member));
        named.forEach(member -> asked.put(member.id().value(), member));
        Set<Member> expected = Set.copyOf(asked.values());
        Stream.concat(noted().stream(), callers().stream())
                .filter(member -> !member.id().equals(self.id()))
                .forEach(member -> asked.putIfAbsent(member.id().value(), member));
        Map<Member, CompletableFuture<Description>> requests = new LinkedHashMap<>();
        asked.values().forEach(member -> requests.put(member, calls.describe(member.peerAddress())));
        List<Response> responses = new ArrayList<>();
        tlsFailure = "";
        for (Map.Entry<Member, CompletableFuture<Description>> request : requests.entrySet()) {
            Description found = response(request.getValue());
            // Ignore members of another ensemble: an old copy of the data directory may be discarded only to rejoin its
            // own ensemble.
            boolean isForeign =
                    found != null && found.isAdmitted() && log.directory().isOutdated() && !found.isWith(log);
            if (found == null || found.isAdmitted() || expected.contains(request.getKey())) {
                responses.add(new Response(request.getKey(), isForeign ? null : found));
            }
        }
        return responses;
    }

    private @Nullable Description response(CompletableFuture<Description> request)
            throws InterruptedException, StartRejectedException {
        try {
            return request.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ChangeRejectedException rejected
                    && rejected.rejection().reason() == RejectionReason.BAD_ARGUMENTS) {
                throw new StartRejectedException(
                        Reason.OTHER_CLUSTER, rejected.rejection().message());
            }
            if (e.getCause() instanceof ChangeRejectedException rejected
                    && rejected.problem() == ChangeRejectedException.CallProblem.TLS) {
                tlsFailure = "; " + rejected.rejection().message();
            }
            return null;
        }
    }

    /** Remembers the members of the ensemble; returns whether some of them have not been asked yet. */
    boolean learn(List<Response> responses) {
        List<Member> found = responses.stream()
                .map(Response::description)
                .filter(description -> description != null && description.isAdmitted())
                .flatMap(description -> description.membership().all())
                .filter(member -> !member.id().equals(self.id()))
                .distinct()
                .toList();
        if (found.isEmpty()) {
            return false;
        }
        listed = found;
        return found.stream()
                .anyMatch(member -> responses.stream()
                        .noneMatch(response -> response.asked().id().equals(member.id())));
    }
}
