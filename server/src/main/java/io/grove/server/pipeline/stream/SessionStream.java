package io.grove.server.pipeline.stream;

import io.grove.command.Command;
import io.grove.command.FeatureLevel;
import io.grove.command.MoveProgress;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.pipeline.checks.AdmissionController;
import io.grove.server.pipeline.checks.PasswordRejections;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.pipeline.checks.RequestRules;
import io.grove.server.pipeline.sessions.ClientSessions;
import io.grove.server.pipeline.sessions.Heartbeats;
import io.grove.server.pipeline.sessions.PasswordOffer;
import io.grove.server.read.ContactMonitor;
import io.grove.server.read.Viewer;
import io.grove.server.request.CheckedRequest;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.session.MovedPassword;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.SecretHash;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionOutbox;
import io.grove.server.shares.Owner;
import io.grove.server.state.LocalState;
import io.grove.server.write.WriteCompletion;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One session stream of one client. Its outbox contains all responses, and also the end of the stream. One thread at a
 * time calls its methods, in the order of the client's frames; they do not block.
 */
public final class SessionStream {
    private static final Reply.Rejection KILL_PENDING =
            Reply.Rejection.of(RejectionReason.NO_LEADER, "the session was killed, and waits for the end of its lease");
    /** The rejection during a migration from ZooKeeper. The client retries after this error, and keeps its session. */
    private static final Reply.Rejection MOVING = Reply.Rejection.of(RejectionReason.NO_LEADER, MoveProgress.RUNNING);

    private final LocalState state;
    private final ClientSessions sessions;
    private final Heartbeats heartbeats;
    private final RequestRules rules;
    private final Client client;
    private final Handshake handshake;
    private final HeldRequests held;
    private final Attacher attacher;

    // The state lock guards the following fields; the volatile ones are also read without it.
    private boolean isBegun;
    private boolean isEnded;
    private Proof initial = Proof.NONE;
    private volatile @Nullable StreamRequests requests;
    private volatile @Nullable PasswordOffer offer;

    /** A stream's client: its initial identities, its outbox and its admission share. */
    record Client(ClientKind kind, Caller caller, Owner owner, SessionOutbox outbox, AdmissionController.Share share) {}

    /** Creates the stream's request handler when its session is attached. */
    @FunctionalInterface
    interface Attacher {
        StreamRequests attach(SessionConnection connection, long lastWriteNumber, Consumer<Reply.Rejection> end);
    }

    SessionStream(
            LocalState state,
            ClientSessions sessions,
            Heartbeats heartbeats,
            RequestRules rules,
            Client client,
            Handshake handshake,
            HeldRequests held,
            Attacher attacher) {
        this.state = state;
        this.sessions = sessions;
        this.heartbeats = heartbeats;
        this.rules = rules;
        this.client = client;
        this.handshake = handshake;
        this.held = held;
        this.attacher = attacher;
    }

    /** The frames to send to the client. */
    public SessionOutbox outbox() {
        return client.outbox();
    }

    /** Makes the stream's initial identities expire with this proof. Must be called before the first frame. */
    public void expireWith(Proof proof) {
        state.locked(() -> initial = proof);
    }

    /** The first frame: opens a session. */
    public void open(OpenSessionParams params) {
        Reply.Rejection rejection = sessions.admit(params, this, client.owner(), client.caller());
        if (rejection != null) {
            state.locked(() -> end(rejection));
            return;
        }
        byte[] secret = sessions.secret(params);
        begin(sessions.opening(params, secret), applied -> attached(applied, secret, 0));
    }

    /**
     * The first frame: attaches to a session.
     *
     * @param lastZxidSeen the client has seen this zxid, and gets a response only when this member has applied it
     */
    public void attach(Credential credential, long lastZxidSeen) {
        Reply.Rejection rejection =
                sessions.failedRestores().rejectionOfAttach(credential.sessionId(), state.current());
        if (rejection != null) {
            state.locked(() -> end(rejection));
            return;
        }
        heartbeats.received(credential);
        Command.AttachSession attaching =
                new Command.AttachSession(credential.sessionId(), SecretHash.of(credential.secret()));
        WriteCompletion completion = applied -> {
            if (!isEnded && PasswordOffer.isTakenUp(applied.next(), credential)) {
                end(ContactMonitor.BEHIND); // The member was too far behind to recognize the new password in time.
            } else if (!isEnded && mustWaitForClose(applied.next(), credential)) {
                end(KILL_PENDING);
            } else {
                attached(applied, null, lastZxidSeen);
            }
        };
        if (PasswordOffer.isTakenUp(state.current(), credential)) {
            begin(MovedPassword.replacing(credential.sessionId(), credential.secret()), _ -> {
                if (!isEnded) {
                    propose(attaching, completion);
                }
            });
        } else {
            begin(attaching, completion);
        }
    }

    private boolean mustWaitForClose(MachineState root, Credential credential) {
        Session session = root.sessions().find(credential.sessionId());
        return client.kind().takesExpiryForDeletion() && session != null && session.isRevoked();
    }

    private void begin(Command command, WriteCompletion completion) {
        state.locked(() -> {
            if (isEnded) {
                sessions.slots().release(this);
                return;
            }
            if (isBegun) {
                end(Reply.Rejection.badArguments("open and attach are only allowed as the first frame"));
                return;
            }
            isBegun = true;
            propose(command, completion);
        });
    }

    /** Guarded by the state lock. */
    private void propose(Command command, WriteCompletion completion) {
        Reply.Rejection rejection = heartbeats.unready(!(command instanceof Command.OpenSession));
        if (state.current().move().isRunning()) {
            end(MOVING);
        } else if (rejection == null) {
            handshake.begin(client.owner(), client.caller(), command, completion, this::end);
        } else if (heartbeats.expectsContact()) {
            handshake.postpone(() -> propose(command, completion));
        } else {
            end(rejection);
        }
    }

    /** The session was opened or attached: from now on its events go to this stream. */
    private void attached(Applied applied, byte @Nullable [] secret, long lastZxidSeen) {
        if (isEnded) {
            return;
        }
        if (applied.next().move().isRunning()) {
            end(MOVING);
            return;
        }
        if (!(applied.result() instanceof Result.SessionAttached attached)) {
            end(
                    applied.result() instanceof Result.Failure failure
                            ? Reply.Rejection.of(failure, applied.explanation(), 0)
                            : Reply.Rejection.of(
                                    RejectionReason.INTERNAL, "the session request got an unexpected result"));
            return;
        }
        MachineState root = applied.next();
        Session session = root.sessions().findUsable(attached.sessionId());
        if (session == null || session.attachEpoch() != attached.attachEpoch()) {
            // The session is already closed or attached elsewhere. This happens only if the command was resent, and was
            // first applied long ago.
            end(Reply.Rejection.of(
                    session == null ? RejectionReason.SESSION_EXPIRED : RejectionReason.SESSION_MOVED,
                    "the session has since been closed or attached elsewhere"));
            return;
        }
        if (root.accessOf(client.caller()).isRevoked()) {
            end(Revocations.REMOVED);
            return;
        }
        sessions.slots().release(this);
        sessions.slots().own(attached.sessionId(), client.owner());
        if (lastZxidSeen > root.zxid()) {
            end(Reply.Rejection.of(
                    RejectionReason.STALE_READ_REFUSED,
                    "the client has seen zxid " + lastZxidSeen + ", but the ensemble is at " + root.zxid()));
            return;
        }
        SessionOutbox outbox = client.outbox();
        SessionConnection connection = new SessionConnection(
                attached, () -> state.current().zxid(), client.caller(), outbox, client.kind(), this::release);
        StreamRequests begun = attacher.attach(connection, session.lastWriteNumber(), this::end);
        requests = begun;
        sessions.registry().attach(connection);
        if (secret == null) {
            sessions.reattached();
        }
        begun.identity().expireWith(initial);
        PasswordOffer offered = client.kind().takesNewSecrets() ? sessions.passwordOffer(root, session) : null;
        offer = offered;
        byte[] issued = offered == null ? secret : offered.password();
        outbox.offer(new OutboundFrame.Opened(
                attached.sessionId(), issued, attached.timeoutMs(), session.ephemeralsMax(), root.zxid()));
        heartbeats.contact().applied(handshake.begunNanos());
        held.run(begun);
    }

    /** Validates a request and estimates its size. Any thread may call it. */
    public CheckedRequest check(Request request) {
        return new CheckedRequest(request, rules.check(request), rules.weight(request));
    }

    /** Checks a request that has just arrived, and submits it. */
    public Reply.@Nullable Rejection submit(long xid, long writeNumber, Request request) {
        alive();
        return submit(xid, writeNumber, check(request));
    }

    /**
     * Submits a request. It may have waited, so it does not count as a heartbeat: call {@link #alive} when its frame
     * arrives.
     *
     * @param xid returned in its response
     * @param writeNumber for a write its number in the session, 0 for all others; if the member numbers requests, any
     *     other value marks a write
     * @return if the client does not repeat requests: the reason why there is no capacity now. Then nothing was done,
     *     and the caller must submit the request again later, before all others. Null if it was accepted
     */
    public Reply.@Nullable Rejection submit(long xid, long writeNumber, CheckedRequest request) {
        if (held.open() == null && !client.kind().repeatsRequests() && state.computeLocked(held::isPasswordWaiting)) {
            return PasswordRejections.BUSY;
        }
        PasswordOffer offered = offer;
        if (offered != null) {
            offered.requested();
        }
        Request proof = request.request();
        if ((proof instanceof Request.Authenticate || proof instanceof Request.Identified) && writeNumber == 0) {
            whenAttached(to -> held.authenticate(to, xid, proof), request.weight());
            return null;
        }
        StreamRequests attached = held.open();
        if (attached == null) {
            whenAttached(to -> to.submit(xid, writeNumber, request), request.weight());
        } else if (heartbeats.contact().isInContact() || !needsCurrentState(request, attached.connection())) {
            return attached.submit(xid, writeNumber, request);
        } else {
            state.locked(() -> end(ContactMonitor.BEHIND));
        }
        return null;
    }

    /**
     * Whether an outdated state could make a write fail permanently: its feature level may be too low, or its policy
     * may not name one of the caller's groups, which the log would then omit.
     */
    private boolean needsCurrentState(CheckedRequest request, SessionConnection connection) {
        MachineState root = state.current();
        Caller caller = connection.caller();
        return request.request() instanceof Request.Write
                && (request.rejection() == null
                        ? !root.access().withoutUnnamedGroups(caller).equals(caller)
                        : root.featureLevel() < FeatureLevel.KNOWN);
    }

    /**
     * Begins a group of requests that arrived together: their writes wait for {@link #flush}, and are sent to the
     * leader together.
     */
    public void hold() {
        StreamRequests attached = held.open();
        if (attached != null) {
            attached.hold();
        }
    }

    /** Ends the group that {@link #hold} began, and sends its writes. */
    public void flush() {
        StreamRequests attached = held.open();
        if (attached != null) {
            attached.flush();
        }
    }

    /** The client has received every response up to this write number. */
    public void acknowledged(long writeNumber) {
        whenAttached(to -> to.acknowledged(writeNumber), 0);
    }

    /** Records client activity, which renews the session without a response. */
    public void alive() {
        StreamRequests attached = requests;
        if (attached != null) {
            attached.connection().touch();
        }
    }

    /**
     * Renews the session while the member is not reading from the client, whose heartbeats may be unread. Stops once
     * the client counts as silent.
     */
    public void throttled() {
        StreamRequests attached = requests;
        if (attached != null && !attached.connection().isSilent()) {
            sessions.registry().touch(attached.connection().sessionId());
        }
    }

    /** The endpoint is receiving a large request that restores watches, and will submit it once it is decoded. */
    public void expectRestore() {
        StreamRequests attached = requests;
        if (attached != null) {
            attached.restore().expectRequest();
        }
    }

    /** Whether the client may read the member list, according to the config znode's ACL. Needs no lock. */
    public boolean mayReadMembers() {
        StreamRequests attached = requests;
        Caller now = attached == null || attached.connection().isReleased()
                ? client.caller()
                : attached.connection().caller();
        return new Viewer(SessionId.NONE, now).mayReadMembers(state.current());
    }

    /** Handles a heartbeat, which is acknowledged with a progress frame once a leader has confirmed it. */
    public void heartbeat() {
        PasswordOffer offered = offer;
        if (offered != null) {
            offered.pinged();
        }
        StreamRequests attached = requests;
        if (attached != null
                && !attached.connection().isReleased()
                && attached.connection().isHeldBack()) {
            // Handle the heartbeat now. Queued behind the pending credential check, it would wait until the client
            // considers the member dead and reconnects.
            heartbeats.keepAlive(attached.connection());
        } else {
            whenAttached(to -> heartbeats.keepAlive(to.connection()), 0);
        }
    }

    /**
     * Closes the session after all earlier requests, or keeps it for another client.
     *
     * @param lingerMs how long to keep the session for the next client that attaches, within the configured limit; 0
     *     closes it
     */
    public void close(long lingerMs) {
        alive();
        whenAttached(to -> to.close(() -> sessions.close(to.connection(), lingerMs)), 0);
    }

    /** Runs a step now, or when the session is attached; {@code bytes} is its size until then, 0 for heartbeats. */
    private void whenAttached(Consumer<StreamRequests> step, long bytes) {
        StreamRequests attached = held.open();
        if (attached != null) {
            step.accept(attached);
            return;
        }
        state.locked(() -> {
            StreamRequests now = held.open();
            if (now != null) {
                step.accept(now);
            } else if (!isBegun) {
                end(Reply.Rejection.badArguments("the first frame has to open or attach a session"));
            } else if (!isEnded) {
                Reply.Rejection rejection = held.add(step, bytes);
                if (rejection != null) {
                    end(rejection);
                }
            }
        });
    }

    /** The transport is gone. The session continues until its timeout. May be called repeatedly. */
    public void disconnected() {
        state.locked(() -> {
            client.outbox().discard();
            StreamRequests attached = requests;
            if (attached == null || !attached.isClosingByMember()) {
                release();
            }
        });
    }

    /** Ends the stream. Guarded by the state lock. */
    private void end(Reply.Rejection rejection) {
        client.outbox().offer(new OutboundFrame.Ended(rejection));
        release();
    }

    /** Releases all resources of this stream. Guarded by the state lock. */
    private void release() {
        isEnded = true;
        offer = null;
        held.clear();
        sessions.slots().release(this);
        client.share().releaseAll();
        handshake.withdraw();
        StreamRequests attached = requests;
        if (attached != null && !attached.connection().isReleased()) {
            sessions.registry().detach(attached.connection());
            sessions.watchCleaner().removeAll(attached.connection());
            attached.release();
        }
    }
}
