package io.grove.server.peer;

import io.grove.command.CommandEnvelope;
import io.grove.peer.v1.Hello;
import io.grove.replication.LinkFailures;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.MemberStream;
import io.grove.replication.MemberStreams;
import io.grove.replication.StalledException;
import io.grove.replication.Succession;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.session.ActivityReport;
import io.grove.server.session.Confirmation;
import io.grove.server.time.Backoff;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.server.write.PeerInbox;
import io.grove.server.write.PeerLink;
import io.grove.server.write.ReadIndexRequest;
import io.grove.server.write.ReadIndexResponse;
import io.grove.server.write.UnverifiedHeartbeat;
import io.grove.server.write.WritePause;
import io.grove.thread.Daemons;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The follower's end of the stream to the leader: keeps one stream to the current leader's Raft port, reopens it when
 * it breaks, and reports when commands may have been lost. Backs off while the stream keeps breaking, or a leader that
 * is not ready yet keeps rejecting commands. Thread-safe; sending never blocks.
 */
public final class PeerForwarder implements PeerLink, PeerStream.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerForwarder.class);

    private final GroveConfig config;
    private final LinkFailures stalls;
    private final Scheduler scheduler;
    private final Ticker ticker;
    private final Hello hello;
    private final PeerChannels channels;
    private final Backoff backoff;
    private volatile @Nullable PeerInbox inbox;
    private volatile @Nullable LeaderLoss leaderLoss;
    private volatile @Nullable MemberStreams sockets;
    private volatile Runnable rejected = () -> {};
    private @Nullable PeerStream stream;
    private @Nullable MemberId lastLeader;
    private boolean isLossPending;
    private boolean isBackingOff;
    private boolean isClosed;

    /**
     * Creates a forwarder without a stream.
     *
     * @param directory finds members; throws an exception for one that is not part of the ensemble
     */
    public PeerForwarder(
            GroveConfig config,
            Function<MemberId, Member> directory,
            PeerDialer dialer,
            Scheduler scheduler,
            Ticker ticker) {
        this.config = config;
        this.scheduler = scheduler;
        this.ticker = ticker;
        this.hello = Hello.newBuilder()
                .setCluster(config.ensemble().cluster())
                .setMember(config.ensemble().self().value())
                // Members of 0.3.0 reject a stream without this flag.
                .setGreets(true)
                .build();
        this.channels = new PeerChannels(config.get(Settings.KEEP_ALIVE), directory, dialer);
        long silenceMaxMs = config.get(Settings.ELECTION_TIMEOUT_MAX);
        this.stalls = new LinkFailures(ticker::nanos, () -> silenceMaxMs);
        this.backoff = new Backoff(ticker);
    }

    /** Sets the listener for lost commands and for responses. Must be called once, before anything is sent. */
    public void onLoss(PeerInbox listener) {
        inbox = listener;
    }

    /**
     * Sets the listener for rejections by the leader, which may not know this member. It must not block. Must be called
     * once, before anything is sent.
     */
    public void onRejection(Runnable listener) {
        rejected = listener;
    }

    /** Sets what opens the streams. Must be called once, before anything is sent. */
    public void openWith(MemberStreams streams) {
        sockets = streams;
    }

    /** Lets this member take over from a leader that is gone. Must be called once, before anything is sent. */
    public void onLeaderLoss(Succession succession) {
        leaderLoss = new LeaderLoss(config.ensemble(), succession, channels);
    }

    @Override
    public boolean sendCommands(MemberId leader, List<CommandEnvelope> commands) {
        return send(leader, current -> current.offerCommands(commands));
    }

    @Override
    public boolean sendReadIndexRequest(MemberId leader, ReadIndexRequest request) {
        return send(leader, current -> current.offerRequest(request));
    }

    /**
     * Sends an activity report to the leader, unless successive streams have stalled. Each new stream would deliver a
     * small report before it stalls on the same large write, and the confirmations would keep clients on a member that
     * cannot write.
     */
    @Override
    public boolean sendReport(MemberId leader, ActivityReport report) {
        return send(leader, current -> !stalls.isBroken() && current.offerReport(report));
    }

    @Override
    public boolean sendUnverified(MemberId leader, UnverifiedHeartbeat heartbeat) {
        return send(leader, current -> current.offerUnverified(heartbeat));
    }

    @Override
    public boolean sendPause(MemberId leader, WritePause pause) {
        return send(leader, current -> current.offerPause(pause));
    }

    private boolean send(MemberId leader, Predicate<PeerStream> offer) {
        PeerStream current = streamTo(leader);
        return current != null && offer.test(current);
    }

    private synchronized @Nullable PeerStream streamTo(MemberId leader) {
        PeerStream current = stream;
        if (current != null && current.leader().equals(leader)) {
            return current;
        }
        if (current != null) {
            stream = null;
            current.cancel();
        }
        if (!leader.equals(lastLeader)) {
            // Reset the backoff, because the new leader may work even if the former one did not.
            lastLeader = leader;
            isBackingOff = false;
            backoff.reset();
            stalls.reset();
        }
        if (isClosed || isBackingOff) {
            return null;
        }
        PeerStream fresh = new PeerStream(leader, this);
        stream = fresh;
        try {
            Daemons.create("grove-peer-out", () -> carry(fresh)).start();
        } catch (OutOfMemoryError noThread) {
            fresh.broken(noThread);
        }
        return fresh;
    }

    private void carry(PeerStream fresh) {
        MemberStream socket;
        try {
            Hello addressed =
                    hello.toBuilder().setReceiver(fresh.leader().value()).build();
            socket = Objects.requireNonNull(sockets).open(fresh.leader(), addressed.toByteArray());
        } catch (IOException | RuntimeException e) {
            if (!isNetworkFault(e)) {
                rejected.run();
            }
            fresh.broken(e);
            return;
        }
        stalls.opened();
        new SocketCarrier(fresh, socket, ticker).run();
    }

    /** Whether a connection has failed, as opposed to being rejected by a running member. */
    private static boolean isNetworkFault(@Nullable Throwable failure) {
        return failure != null
                && (failure instanceof SocketTimeoutException
                        || failure instanceof EOFException
                        || failure instanceof SocketException
                        || failure instanceof StalledException
                        || isNetworkFault(failure.getCause()));
    }

    @Override
    public void responseReceived(Confirmation response) {
        PeerInbox listener = inbox;
        if (listener != null) {
            listener.confirmationReceived(response);
        }
    }

    @Override
    public void responseReceived(ReadIndexResponse response) {
        PeerInbox listener = inbox;
        if (listener != null) {
            listener.readIndexResponseReceived(response);
        }
    }

    @Override
    public synchronized void lost(PeerStream from) {
        if (from == stream) {
            notifyLossIn(backoff.nextMs());
        }
    }

    @Override
    public synchronized void broken(PeerStream from, Throwable cause) {
        if (from != stream) {
            return;
        }
        stream = null;
        if (cause instanceof StalledException) {
            stalls.failed();
        }
        if (!isClosed) {
            long backoffMs = backoff.nextMs();
            LOG.info(
                    "event=peer_stream_broken leader={} cause=\"{}\" retry_ms={}",
                    from.leader(),
                    Objects.requireNonNullElse(cause.getMessage(), cause.toString()),
                    backoffMs);
            isBackingOff = true;
            notifyLossIn(backoffMs);
            LeaderLoss loss = leaderLoss;
            if (loss != null) {
                loss.suspect(from.leader());
            }
        }
    }

    /**
     * Notifies the listener after a delay that commands may have been lost. Several losses within the delay are
     * reported once.
     */
    private void notifyLossIn(long delayMs) {
        if (!isLossPending) {
            isLossPending = true;
            scheduler.schedule(this::notifyLoss, delayMs);
        }
    }

    private void notifyLoss() {
        synchronized (this) {
            isLossPending = false;
            isBackingOff = false;
        }
        PeerInbox listener = inbox;
        if (listener != null) {
            listener.commandsLost();
        }
    }

    @Override
    public void close() {
        PeerStream current;
        synchronized (this) {
            isClosed = true;
            current = stream;
            stream = null;
        }
        if (current != null) {
            current.cancel();
        }
        LeaderLoss loss = leaderLoss;
        if (loss != null) {
            loss.close();
        }
        channels.close();
    }
}
