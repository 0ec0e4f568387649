package io.grove.client.fake;

import com.google.protobuf.ByteString;
import io.grove.api.v1.AuthenticateRequest;
import io.grove.api.v1.Capacity;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.Error;
import io.grove.api.v1.ErrorReason;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Member;
import io.grove.api.v1.MemberChecks;
import io.grove.api.v1.OpenPort;
import io.grove.api.v1.Opened;
import io.grove.api.v1.Request;
import io.grove.api.v1.Response;
import io.grove.api.v1.ResponseHeader;
import io.grove.api.v1.Role;
import io.grove.api.v1.SessionCredential;
import io.grove.client.fake.FakeTree.Change;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;

/**
 * An ensemble without replication, time or network, which speaks the stream protocol: any number of members over one
 * tree, always at the same zxid. It has sessions, exactly-once write numbers, and watches that resume from a zxid.
 * Thread-safe: one lock guards all state.
 */
public final class FakeEnsemble {
    /** Longer session timeouts are lowered to this limit, as a member lowers them to {@code session.timeout.max}. */
    private static final com.google.protobuf.Duration TIMEOUT_MAX =
            com.google.protobuf.Duration.newBuilder().setSeconds(3600).build();

    private final FakeTree tree = new FakeTree();
    private final Map<Long, Session> sessions = new HashMap<>();
    private final List<Change> history = new ArrayList<>();
    private final Set<FakeStream> streams = new LinkedHashSet<>();
    private final List<Request> appliedWrites = new ArrayList<>();
    private final Queue<Runnable> held = new ArrayDeque<>();
    private boolean isHolding;
    private Function<Request, ErrorReason> rejections = request -> null;
    private boolean rejectsCredentials;
    private String cluster = "fake";
    private String id = "";
    private long zxid;
    private long historyFrom;
    private int writesInFlightMax = 100;
    private int dataBytesMax = 1 << 20;

    static final class Session {
        final long id;
        final ByteString secret;
        final com.google.protobuf.Duration timeout;
        final Map<Long, Response> results = new HashMap<>();
        long lastWriteNumber;

        Session(long id, com.google.protobuf.Duration timeout) {
            this.id = id;
            this.secret = ByteString.copyFromUtf8("secret of session " + id + "-".repeat(10));
            this.timeout = timeout;
        }
    }

    /** Gives the ensemble another name. */
    public synchronized void rename(String name) {
        cluster = name;
    }

    /** Gives the ensemble an ID. */
    public synchronized void identify(String ensembleId) {
        id = ensembleId;
    }

    /** Sets the limits that members announce: writes in flight, and data size in bytes. */
    public synchronized void allow(int writesMax, int dataMax) {
        writesInFlightMax = writesMax;
        dataBytesMax = dataMax;
    }

    /** From now on requests wait, as they do without a majority; sessions stay alive. */
    public synchronized void hold() {
        isHolding = true;
    }

    /** Processes the held requests in order, and all later requests immediately. */
    public synchronized void release() {
        isHolding = false;
        held.forEach(Runnable::run);
        held.clear();
    }

    /** Queues this task until {@code release()} if requests are being held, and returns whether it was queued. */
    synchronized boolean holds(Runnable frame) {
        return isHolding && held.add(frame);
    }

    /** From now on, rejects each request for which this function returns a non-null reason. */
    public synchronized void reject(Function<Request, ErrorReason> which) {
        rejections = which;
    }

    synchronized Error rejection(Request request) {
        ErrorReason reason = rejections.apply(request);
        return reason == null
                ? null
                : Error.newBuilder().setReason(reason).setMessage("refused").build();
    }

    /** From now on no credential is accepted. */
    public synchronized void rejectCredentials() {
        rejectsCredentials = true;
    }

    boolean accepts(AuthenticateRequest proof) {
        return !rejectsCredentials && !proof.getCredential().toStringUtf8().startsWith("wrong");
    }

    /** Opens a stream to an arbitrary member. */
    public synchronized FakeStream connect(FakeStream.Sink sink) {
        FakeStream stream = new FakeStream(this, sink);
        streams.add(stream);
        return stream;
    }

    /** Expires a session as the leader would. */
    public synchronized void expire(long sessionId) {
        sessions.remove(sessionId);
        publish(tree.closeSession(sessionId, ++zxid));
        for (FakeStream stream : List.copyOf(streams)) {
            stream.sessionExpired(sessionId);
        }
    }

    /** Discards the history: watches that resume from an earlier zxid get RESYNC. */
    public synchronized void forgetHistory() {
        historyFrom = zxid;
        history.clear();
    }

    /** All writes in the order in which they were applied, each once however often it was sent. */
    public synchronized List<Request> appliedWrites() {
        return List.copyOf(appliedWrites);
    }

    /** The last zxid. */
    public synchronized long zxid() {
        return zxid;
    }

    /** IDs of the live sessions. */
    public synchronized Set<Long> sessionIds() {
        return Set.copyOf(sessions.keySet());
    }

    /** Number of streams with a session. */
    public synchronized int streamCount() {
        return streams.size();
    }

    /** Returns the number of write results that are still kept for a session. */
    public synchronized int keptResults(long sessionId) {
        return sessions.get(sessionId).results.size();
    }

    /** Returns a member's status. */
    public synchronized GetStatusResponse status(String member, List<Member> members) {
        boolean leads = members.get(0).getId().equals(member);
        return GetStatusResponse.newBuilder()
                .setHeader(header(member))
                .addAllMembers(members)
                .setRole(leads ? Role.ROLE_LEADER : Role.ROLE_FOLLOWER)
                .setLeader(members.get(0).getId())
                .setDigest(String.format("%016x", zxid * 31))
                .setCommittedIndex(zxid)
                .setAppliedIndex(zxid)
                .setZnodes(tree.size())
                .setSessions(sessions.size())
                .setConnections(streams.size())
                .setProcessCpuTime(com.google.protobuf.Duration.newBuilder().setSeconds(1))
                .setVersion("fake")
                .setFeatureLevel(2)
                .setKnownFeatureLevel(2)
                .setChecks(MemberChecks.newBuilder().setDataVerified(true))
                .addOpenPorts(openPort("peer", 9091, "none"))
                .addOpenPorts(openPort("admin", 9290, "read-only"))
                .addOpenPorts(openPort("client", 9090, "loopback"))
                .addCapacities(Capacity.newBuilder()
                        .setResource("connections")
                        .setUsed(1)
                        .setLimit(10)
                        .setAdmissionLimit(6))
                .build();
    }

    private static OpenPort openPort(String name, int port, String protection) {
        return OpenPort.newBuilder()
                .setName(name)
                .setPort(port)
                .setProtection(protection)
                .build();
    }

    synchronized Opened open(com.google.protobuf.Duration timeout) {
        Session session = new Session(++zxid, timeout.getSeconds() < TIMEOUT_MAX.getSeconds() ? timeout : TIMEOUT_MAX);
        sessions.put(session.id, session);
        return opened(session).toBuilder()
                .setSession(
                        SessionCredential.newBuilder().setSessionId(session.id).setSecret(session.secret))
                .build();
    }

    /** Attaches a stream to its session. Returns null if there is no such session. */
    synchronized Opened attach(FakeStream by, SessionCredential credential) {
        Session session = sessions.get(credential.getSessionId());
        if (session == null || !session.secret.equals(credential.getSecret())) {
            return null;
        }
        zxid++;
        for (FakeStream stream : List.copyOf(streams)) {
            if (stream != by) {
                stream.sessionMoved(session.id);
            }
        }
        return opened(session);
    }

    private Opened opened(Session session) {
        return Opened.newBuilder()
                .setSession(SessionCredential.newBuilder().setSessionId(session.id))
                .setTimeout(session.timeout)
                .setConfirmationLimit(session.timeout)
                .setHeader(header("m1"))
                .setWritesInFlightMax(writesInFlightMax)
                .setDataBytesMax(dataBytesMax)
                .build();
    }

    private ResponseHeader header(String member) {
        return ResponseHeader.newBuilder()
                .setCluster(cluster)
                .setEnsemble(id)
                .setMember(member)
                .setTerm(1)
                .setZxid(zxid)
                .build();
    }

    synchronized long close(long sessionId) {
        sessions.remove(sessionId);
        publish(tree.closeSession(sessionId, ++zxid));
        return zxid;
    }

    synchronized boolean isAlive(long sessionId) {
        return sessions.containsKey(sessionId);
    }

    synchronized void acknowledge(long sessionId, long writeNumber) {
        Session session = sessions.get(sessionId);
        if (session != null) {
            session.results.keySet().removeIf(n -> n <= writeNumber);
        }
    }

    /** Applies a write exactly once. Returns null if its write number leaves a gap. */
    synchronized Response write(long sessionId, Request request) {
        Session session = sessions.get(sessionId);
        Response first = session.results.get(request.getWriteNumber());
        if (first != null) {
            return first.toBuilder().setXid(request.getXid()).setZxid(zxid).build();
        }
        if (request.getWriteNumber() != session.lastWriteNumber + 1) {
            return null;
        }
        session.lastWriteNumber++;
        zxid++;
        appliedWrites.add(request);
        Response.Builder response =
                Response.newBuilder().setXid(request.getXid()).setZxid(zxid).setWriteZxid(zxid);
        Error rejection = rejection(request);
        List<Change> changes = rejection == null ? tree.apply(request, zxid, sessionId, response) : List.of();
        if (rejection != null) {
            response.setError(rejection);
        }
        session.results.put(request.getWriteNumber(), response.build());
        publish(changes);
        return response.build();
    }

    private void publish(List<Change> changes) {
        history.addAll(changes);
        for (Change change : changes) {
            for (FakeStream stream : List.copyOf(streams)) {
                stream.publish(change);
            }
        }
    }

    /** Returns the changes after this zxid, or null if the history does not reach back that far. */
    List<Change> changesAfter(long fromZxid) {
        return fromZxid < historyFrom
                ? null
                : history.stream().filter(c -> c.zxid() > fromZxid).toList();
    }

    FakeTree tree() {
        return tree;
    }

    void ended(FakeStream stream) {
        streams.remove(stream);
    }

    static ConnectResponse frame(Opened opened) {
        return ConnectResponse.newBuilder().setOpened(opened).build();
    }
}
