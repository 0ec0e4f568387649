package io.grove.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A client of an ensemble, with one session. All methods are asynchronous and thread-safe; {@link #blocking()} is a
 * blocking view of the same operations.
 *
 * <p><b>Order.</b> Operations take effect in the order of their calls (within a thread; calls from different threads
 * are ordered arbitrarily), even if many are in flight. Each write is applied at most once, even if the connection
 * breaks: the client moves its session to another member and resends all pending requests. A read that was pending when
 * the connection broke may then also see later writes of this client.
 *
 * <p><b>Failure.</b> A future fails with a {@link GroveException}. While the session lives there is no "connection
 * lost, outcome unknown": operations wait until the client has found another member. Only the request timeout of
 * {@link ClientConfig} and the end of the session can end this wait; {@link #patient()} has no such timeout.
 *
 * <p><b>Backpressure.</b> Operations wait in the client until the ensemble can accept them. Beyond {@link ClientLimits}
 * they fail immediately with OVERLOADED.
 *
 * <p><b>Callbacks.</b> The client's callback thread completes futures and calls listeners, one at a time, in the order
 * in which the member sent responses and events: an event comes before every response that reflects its change.
 * Callbacks must not wait for another operation of the same client; the blocking view throws an exception there. A slow
 * callback delays all others; meanwhile the client keeps the session alive but reads no more data from the network.
 */
public interface GroveClient extends GroveReader {

    /**
     * Creates a znode. Needs CREATE on its parent. Errors: BAD_ARGUMENTS, TOO_LARGE, INVALID_ACL, NO_NODE, NO_AUTH,
     * NODE_EXISTS, NO_CHILDREN_FOR_EPHEMERALS, QUOTA_EXCEEDED.
     *
     * @param path path of the znode; with a sequential mode, the sequence number is appended, and only then may the
     *     path end in {@code /}
     * @param data its data; null and empty are different
     */
    CompletableFuture<OperationResult.Created> create(String path, byte @Nullable [] data, CreateOptions options);

    /** Creates a persistent znode; see {@link #create(String, byte[], CreateOptions)}. */
    default CompletableFuture<OperationResult.Created> create(String path, byte @Nullable [] data) {
        return create(path, data, CreateOptions.persistent());
    }

    /**
     * Deletes a znode without children. Needs DELETE on its parent. Errors: BAD_ARGUMENTS, NO_NODE, NO_AUTH,
     * BAD_VERSION, NOT_EMPTY.
     */
    CompletableFuture<OperationResult.Deleted> delete(String path, DeleteOptions options);

    /** Deletes a znode without children, whatever its version. */
    default CompletableFuture<OperationResult.Deleted> delete(String path) {
        return delete(path, DeleteOptions.any());
    }

    /**
     * Deletes a znode and all its descendants, at one zxid. Needs DELETE on its parent and on every deleted znode.
     * Errors: BAD_ARGUMENTS, NO_NODE, NO_AUTH, BAD_VERSION, NOT_EMPTY when there are more than the limit.
     */
    CompletableFuture<OperationResult.TreeDeleted> deleteTree(String path, DeleteTreeOptions options);

    /**
     * Sets the data of a znode; null and empty are different. Needs WRITE. Errors: BAD_ARGUMENTS, TOO_LARGE, NO_NODE,
     * NO_AUTH, QUOTA_EXCEEDED, BAD_VERSION.
     */
    CompletableFuture<OperationResult.Updated> set(String path, byte @Nullable [] data, SetOptions options);

    /** Sets the data of a znode, whatever its version. */
    default CompletableFuture<OperationResult.Updated> set(String path, byte @Nullable [] data) {
        return set(path, data, SetOptions.any());
    }

    /**
     * Atomically adds to the number that a znode stores as decimal text; a znode without data is treated as 0. Needs
     * READ and WRITE. Errors: UNIMPLEMENTED before feature level 2, NO_NODE, NO_AUTH, BAD_ARGUMENTS when the data is
     * not a number or the sum is out of the range of {@code long}, QUOTA_EXCEEDED.
     */
    CompletableFuture<OperationResult.Added> add(String path, long delta);

    /**
     * Sets a znode's ACL. Needs ADMIN. Changes only {@code aversion} and causes no event. Errors: BAD_ARGUMENTS,
     * INVALID_ACL, NO_NODE, NO_AUTH, BAD_VERSION.
     */
    CompletableFuture<OperationResult.Updated> setAcl(String path, Acl acl, AclOptions options);

    /**
     * Sets the quota of a path, which need not exist, or removes it ({@link Quota#none()}); returns the zxid. Needs
     * ADMIN on {@code /zookeeper/quota}. Errors: BAD_ARGUMENTS, NO_AUTH.
     */
    CompletableFuture<Long> setQuota(String path, Quota quota);

    /**
     * Applies several writes, checks and reads atomically, at one zxid. Each operation sees the effects of the
     * preceding operations. Errors: those of the operations, with {@link GroveException#failedOperation()}.
     */
    CompletableFuture<Committed> commit(List<Operation> operations);

    /**
     * Authenticates with a credential for all later operations, and returns all authenticated identities. The client
     * reauthenticates on every new connection. Errors: AUTH_FAILED, which changes nothing; BAD_ARGUMENTS for a token,
     * see {@link ClientConfig#withToken}.
     */
    CompletableFuture<List<Identity>> authenticate(Credential credential);

    /**
     * Registers a watch. The client re-registers the watch after each reconnect until it has fired (if one-shot), is
     * removed, or the session ends. The listener receives every change after the completion of the future. Errors:
     * BAD_ARGUMENTS.
     */
    CompletableFuture<Watch> addWatch(String path, WatchMode mode, WatchOptions options, WatchListener listener);

    /** Registers a watch for all events from now on, whose events carry no data or metadata. */
    default CompletableFuture<Watch> addWatch(String path, WatchMode mode, WatchListener listener) {
        return addWatch(path, mode, WatchOptions.all(), listener);
    }

    /**
     * Removes all watches of this listener on this path, including those that reads have registered. After this method
     * has returned, the listener is not called for them. Does nothing if there are no such watches.
     */
    CompletableFuture<Void> removeWatches(String path, WatchListener listener);

    /** Removes all watches on this path, of any listener and mode. */
    CompletableFuture<Void> removeWatches(String path);

    /**
     * Removes all watches, except those that recipes (see {@link #patient()}) and the library itself have registered.
     */
    CompletableFuture<Void> removeAllWatches();

    /**
     * Completes when the session is open for the first time. Fails if the client is closed first, or the ensemble
     * rejects the session. Operations need not wait for it.
     */
    CompletableFuture<SessionInfo> connected();

    /**
     * Like {@link #connected()}, but fails with REQUEST_TIMEOUT if no session is open within the request timeout. The
     * message lists the members that were tried, and the outcomes. The client keeps trying.
     */
    default CompletableFuture<SessionInfo> connectedInTime() {
        return connected();
    }

    /** The session, once it is open. */
    Optional<SessionInfo> session();

    /**
     * The ID of the session's ensemble, which changes when an ensemble is recreated or restored. A watch may
     * {@linkplain WatchOptions#resumingFrom resume} from an earlier session's zxid only if both sessions have the same
     * ID. Empty until the session is open, and if the member does not report an ID.
     *
     * <p>A class that wraps a client should override this; by default it is empty.
     */
    default Optional<String> ensembleId() {
        return Optional.empty();
    }

    /** The current state of the session. */
    SessionState state();

    /**
     * Why no member serves the session, for messages: each address that was tried with its last problem, such as a
     * refused connection, or why the client has ended. Empty while the state is CONNECTED.
     *
     * <p>A class that wraps a client should override this; by default it names only the state.
     */
    default Optional<String> connectionProblem() {
        SessionState now = state();
        return now == SessionState.CONNECTED ? Optional.empty() : Optional.of("the session's state is " + now);
    }

    /**
     * The remaining lease: how long the session is certain to stay alive, unless an administrator kills it. The lease
     * is the session timeout minus 2%, counted from when the client sent the last heartbeat that a leader confirmed.
     * Zero or negative if that is unknown, for example after the machine was suspended, or while a slow callback keeps
     * the client from reading. Check it before an action that relies on an ephemeral znode. A process can be paused
     * after the check; only a fencing token protects against that.
     */
    Duration leaseRemaining();

    /** Adds a listener for session state changes. */
    void addSessionListener(SessionListener listener);

    /** Removes a listener. */
    void removeSessionListener(SessionListener listener);

    /**
     * A view of this client and session, for operations whose outcome must be known, such as the creation and deletion
     * of the znode behind a lock. The request timeout does not apply to them: they wait for their response until the
     * session ends, and then fail with SESSION_EXPIRED or CLOSED, so there is no OUTCOME_UNKNOWN. They have their own
     * {@link ClientLimits}, so that other operations never cause their rejection. As always, they take effect in the
     * order of the calls. Watches that were registered through this view can be removed only through this view or their
     * handle, so {@link #removeAllWatches()} does not affect locks, elections and groups.
     *
     * <p>The recipes use this view. A class that wraps a client should also wrap this view; the default implementation
     * returns the client itself, with its timeout and limits.
     */
    default GroveClient patient() {
        return this;
    }

    /** A blocking view of the same operations. */
    @Override
    default BlockingGrove blocking() {
        return new BlockingGrove(this);
    }

    /**
     * Closes the session, which deletes its ephemeral znodes, once all earlier operations have completed, even if the
     * session is not open yet or is currently disconnected. If no member can be reached, the remaining operations fail
     * with CLOSED, and {@link GroveException#mayBeApplied()} reports whether each may have been applied; the session
     * then expires. Closing a client whose session was killed confirms that the application has stopped, so that its
     * locks pass on before its lease ends. The future never fails.
     */
    CompletableFuture<Void> closeAsync();

    /**
     * For a planned restart: closes this client once all earlier operations have completed, but keeps its session and
     * ephemeral znodes for a successor. The ensemble keeps the session for the given time, at most
     * {@code session.linger.max}. The future fails, and the session expires, if no member confirms this.
     */
    CompletableFuture<SessionHandover> leave(Duration linger);

    /**
     * Calls {@link #closeAsync()} and waits for it, except on the callback thread. Waits no longer than the request
     * timeout.
     */
    @Override
    void close();
}
