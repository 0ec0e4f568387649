package io.grove.server.peer;

import io.grove.machine.StateDigest;
import io.grove.peer.v1.CompareDigestsRequest;
import io.grove.peer.v1.CompareDigestsResponse;
import io.grove.peer.v1.DigestMark;
import io.grove.peer.v1.DigestServiceGrpc;
import io.grove.peer.v1.ListenerReports;
import io.grove.peer.v1.ResourceLoad;
import io.grove.replication.MemberId;
import io.grove.server.digest.DigestMarks;
import io.grove.server.digest.MemberFacts;
import io.grove.server.time.Ticker;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Returns this member's state digests (checksums) to other members, which compare them with their own. */
public final class DigestGrpcService extends DigestServiceGrpc.DigestServiceImplBase {
    private final Supplier<String> group;
    private final DigestMarks marks;
    private final Supplier<MemberFacts> own;
    private final Supplier<Optional<Map<MemberId, MemberFacts>>> listeners;
    private final Runnable otherLoadChanged;
    private final Ticker ticker;

    /**
     * Creates the service. Each call reads the Raft group id, because it is known only once the log runs.
     *
     * @param listeners the reports of the non-voting members, if this member leads
     * @param otherLoadChanged runs when the caller announces that its load has changed
     */
    public DigestGrpcService(
            Supplier<String> group,
            DigestMarks marks,
            Supplier<MemberFacts> own,
            Supplier<Optional<Map<MemberId, MemberFacts>>> listeners,
            Runnable otherLoadChanged,
            Ticker ticker) {
        this.group = group;
        this.marks = marks;
        this.own = own;
        this.listeners = listeners;
        this.otherLoadChanged = otherLoadChanged;
        this.ticker = ticker;
    }

    private static CompareDigestsResponse.Builder message(MemberFacts facts) {
        CompareDigestsResponse.Builder message = CompareDigestsResponse.newBuilder()
                .setKnownFeatureLevel(facts.knownFeatureLevel())
                .setStateBytesMax(facts.stateBytesMax())
                .setRequestBytesMax(facts.requestBytesMax())
                .setZone(facts.zone())
                .setReady(facts.isReady())
                .setPlainLockValues(true);
        facts.loads()
                .forEach((resource, load) -> message.putLoads(
                        resource,
                        ResourceLoad.newBuilder()
                                .setUsed(load.used())
                                .setLimit(load.limit())
                                .setShareable(load.shareable().bytes())
                                .addAllSketch(load.shareable().counters())
                                .build()));
        return message;
    }

    @Override
    public void compareDigests(CompareDigestsRequest request, StreamObserver<CompareDigestsResponse> observer) {
        if (request.getNewLoad()) {
            otherLoadChanged.run();
        }
        CompareDigestsResponse.Builder response = message(own.get())
                .setGroup(group.get())
                .setDigestVersion(StateDigest.VERSION)
                .setWallTimeMs(ticker.wallMillis());
        listeners.get().ifPresent(all -> {
            ListenerReports.Builder reports = response.getListenersBuilder();
            all.forEach((member, facts) ->
                    reports.putAnswers(member.value(), message(facts).build()));
        });
        if (request.getGroup().equals(response.getGroup())
                && request.getDigestVersion() == response.getDigestVersion()) {
            marks.at(request.getZxidsList())
                    .forEach((zxid, digest) -> response.addMarks(
                            DigestMark.newBuilder().setZxid(zxid).setDigest(digest)));
        }
        observer.onNext(response.build());
        observer.onCompleted();
    }
}
