package io.grove.server.peer;

import io.grove.machine.StateDigest;
import io.grove.peer.v1.CompareDigestsRequest;
import io.grove.peer.v1.CompareDigestsResponse;
import io.grove.peer.v1.DigestServiceGrpc;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.MembershipLog;
import io.grove.server.digest.DigestExchange;
import io.grove.server.digest.MemberFacts;
import io.grove.server.shares.FailoverReserve.Load;
import io.grove.server.shares.Sketch;
import io.grove.server.time.ClockReading;
import io.grove.server.time.Ticker;
import io.grove.server.time.Workers;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks other members for their state digests (checksums), each over a connection that is replaced after a timeout.
 * Thread-safe.
 */
public final class PeerDigests implements DigestExchange.Peers, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerDigests.class);
    private static final long RESPONSE_MS = 2_000;

    private final MembershipLog log;
    private final PeerDialer dialer;
    private final Ticker ticker;
    private final Workers executor = new Workers("grove-peer-digests", 1);
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private final Set<MemberId> foreignMembers = ConcurrentHashMap.newKeySet();
    private boolean isClosed;

    /** Queries the members of the log's current membership. */
    public PeerDigests(MembershipLog log, PeerDialer dialer, Ticker ticker) {
        this.log = log;
        this.dialer = dialer;
        this.ticker = ticker;
    }

    @Override
    public CompletableFuture<DigestExchange.Response> ask(MemberId member, List<Long> zxids, boolean hasNewLoad) {
        CompletableFuture<DigestExchange.Response> result = new CompletableFuture<>();
        String group = log.groupId().toString();
        ManagedChannel channel = channelTo(member);
        if (channel == null) {
            result.completeExceptionally(new IllegalStateException("no member " + member));
            return result;
        }
        // Reconnect without backoff: a member that starts with an empty directory listens only a few seconds for this
        // call before it bootstraps a new ensemble.
        channel.resetConnectBackoff();
        long sentNanos = ticker.nanos();
        DigestServiceGrpc.newStub(channel)
                .withDeadlineAfter(RESPONSE_MS, TimeUnit.MILLISECONDS)
                .compareDigests(
                        CompareDigestsRequest.newBuilder()
                                .setGroup(group)
                                .setDigestVersion(StateDigest.VERSION)
                                .addAllZxids(zxids)
                                .setNewLoad(hasNewLoad)
                                .build(),
                        new StreamObserver<>() {
                            @Override
                            public void onNext(CompareDigestsResponse response) {
                                if (isSupported(response)) {
                                    dialer.baseline().accept(member);
                                    result.complete(result(member, group, response, sentNanos));
                                } else {
                                    result.completeExceptionally(
                                            new IOException(dialer.baseline().reject(member)));
                                }
                            }

                            @Override
                            public void onError(Throwable cause) {
                                result.completeExceptionally(cause);
                            }

                            @Override
                            public void onCompleted() {
                                result.completeExceptionally(new IllegalStateException("no answer"));
                            }
                        });
        return result;
    }

    /** Whether the member runs 0.3.0 or a later release, which are the ones that set this flag. */
    private static boolean isSupported(CompareDigestsResponse response) {
        return response.getPlainLockValues();
    }

    private DigestExchange.Response result(
            MemberId member, String group, CompareDigestsResponse response, long sentNanos) {
        if (!response.getGroup().equals(group)) {
            if (foreignMembers.add(member)) {
                LOG.error(
                        "event=peer_of_another_group member={}: it was configured with other initial members or"
                                + " another backup to restore, and does not belong to this ensemble",
                        member);
            }
            return new DigestExchange.Response(Map.of(), response.getKnownFeatureLevel());
        }
        foreignMembers.remove(member);
        Map<Long, Long> digests = new TreeMap<>();
        if (response.getDigestVersion() == StateDigest.VERSION) {
            response.getMarksList().forEach(mark -> digests.put(mark.getZxid(), mark.getDigest()));
        }
        Map<MemberId, MemberFacts> listeners = new HashMap<>();
        response.getListeners().getAnswersMap().forEach((id, its) -> {
            // A leader of 0.3.0 also relays the reports of older listeners.
            if (isSupported(its)) {
                listeners.put(new MemberId(id), facts(its));
            }
        });
        Optional<ClockReading> clock =
                Optional.of(new ClockReading(response.getWallTimeMs(), sentNanos, ticker.nanos()));
        return new DigestExchange.Response(
                digests, facts(response), response.hasListeners() ? Optional.of(listeners) : Optional.empty(), clock);
    }

    private static MemberFacts facts(CompareDigestsResponse response) {
        Map<String, Load> loads = new HashMap<>();
        response.getLoadsMap().forEach((resource, load) -> {
            Sketch shareable = new Sketch(load.getShareable(), load.getSketchList());
            loads.put(resource, new Load(load.getUsed(), load.getLimit(), shareable));
        });
        return new MemberFacts(
                response.getKnownFeatureLevel(),
                response.getStateBytesMax(),
                response.getRequestBytesMax(),
                response.getZone(),
                response.getReady(),
                Map.copyOf(loads));
    }

    private synchronized @Nullable ManagedChannel channelTo(MemberId member) {
        Map<MemberId, String> addresses =
                log.membership().all().collect(Collectors.toMap(Member::id, Member::peerAddress, (one, same) -> one));
        channels.entrySet().removeIf(open -> {
            boolean isGone = !addresses.containsValue(open.getKey());
            if (isGone) {
                open.getValue().shutdownNow();
            }
            return isGone;
        });
        String address = addresses.get(member);
        return address == null || isClosed ? null : channels.computeIfAbsent(address, this::open);
    }

    private ManagedChannel open(String address) {
        return dialer.open(address, options -> options.executor(executor));
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        channels.values().forEach(ManagedChannel::shutdownNow);
        channels.clear();
        executor.close();
    }
}
