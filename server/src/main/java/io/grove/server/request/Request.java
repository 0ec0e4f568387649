package io.grove.server.request;

import io.grove.command.Command;
import io.grove.server.watch.QueueHead;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchSelection;
import io.grove.tree.Caller;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A client's request, independent of the wire protocol. The endpoints create it. */
public sealed interface Request {
    /** Longest path, in UTF-16 units. */
    int PATH_CHARS_MAX = 4096;

    /**
     * The maximum number of components in a path: as many as fit in the longest path. Tree operations descend level by
     * level.
     */
    int PATH_NAMES_MAX = PATH_CHARS_MAX / 2;

    /**
     * The maximum product of a new path's component count and length. Each tree walk, as for a snapshot, holds the
     * paths of all ancestors of a znode.
     */
    int ANCESTOR_CHARS_MAX = 16 << 20;

    /** The request's path, as it was sent; empty if there is none. */
    default String target() {
        return "";
    }

    /** The session that a unary call names; null if there is none. */
    default @Nullable Credential owner() {
        return null;
    }

    /**
     * A request that is served from the state, without changing it.
     *
     * @param query the query
     * @param options how fresh the result must be; for a later page, the first page's state
     * @param watchId on a session stream the id of the one-shot watch to register, 0 for none; if the member numbers
     *     watches, any other value requests one
     * @param owner for unary calls about their own session, that session; null otherwise
     */
    record Read(
            Query query,
            ReadOptions options,
            long watchId,
            @Nullable Credential owner) implements Request {
        /** A read without a watch and a session. */
        public Read(Query query, ReadOptions options) {
            this(query, options, 0, null);
        }

        /** A read without a session. */
        public Read(Query query, ReadOptions options, long watchId) {
            this(query, options, watchId, null);
        }

        @Override
        public String target() {
            return query instanceof Query.OfPath one ? one.path().value() : "";
        }
    }

    /**
     * A write: {@link Command.Create}, {@link Command.Delete}, {@link Command.SetData} or {@link Command.Multi}. Owners
     * of ephemerals in it are filled in by the pipeline.
     *
     * @param command the command
     * @param owner the session that a unary call names, which owns its new ephemerals; null if there is none
     * @param turnWatch on a session stream the lock queue watch for the new znode, or null
     * @param number for an exactly-once unary write its number in the owner's session, otherwise 0
     */
    record Write(
            Command command,
            @Nullable Credential owner,
            @Nullable TurnWatch turnWatch,
            long number) implements Request {
        /** A write without a number. */
        public Write(Command command, @Nullable Credential owner, @Nullable TurnWatch turnWatch) {
            this(command, owner, turnWatch, 0);
        }

        /** A write without a watch. */
        public Write(Command command, @Nullable Credential owner) {
            this(command, owner, null);
        }

        @Override
        public String target() {
            return command.target();
        }
    }

    /**
     * A watch that fires when a znode that is to be created reaches the head of its lock queue.
     * @param id not 0 and unique on the stream
     * @param head the queue positions that count as the head
     */
    record TurnWatch(long id, QueueHead head) {}

    /** Waits until the member has applied everything that was acknowledged to any client before. */
    record Sync() implements Request {}

    /**
     * Registers a watch, on a session stream.
     *
     * @param watch the watch; its id is not 0 and unique on the stream
     * @param fromZxid when present, the events after this zxid are delivered first
     */
    record AddWatch(Watch watch, OptionalLong fromZxid) implements Request {
        @Override
        public String target() {
            return watch.path().value();
        }
    }

    /**
     * Removes watches, on a session stream.
     *
     * @param which the watches to remove; it is an error if there are none, unless all are selected
     */
    record RemoveWatch(WatchSelection which) implements Request {}

    /**
     * Re-registers the previous stream's watches, on a stream where the member numbers watches. One-shot watches that
     * have missed an event, as their znodes show, fire immediately, with zxid -1; the others get one event for each
     * znode that has changed.
     *
     * @param seenZxid the client has seen all events up to this zxid
     * @param watches the watches; their ids are ignored
     */
    record RearmWatches(long seenZxid, List<Watch> watches) implements Request {
        /** Copies the list. */
        public RearmWatches {
            watches = List.copyOf(watches);
        }
    }

    /**
     * Checks whether any of the selected watches exists, on a session stream.
     *
     * @param which the selected watches
     */
    record FindWatch(WatchSelection which) implements Request {}

    /**
     * A session stream's request that the state machine does not serve, such as a reconfig. It starts immediately, on
     * the submitting thread; its response comes in order, and later writes wait for it.
     *
     * @param start starts the operation for the caller; never completes exceptionally
     */
    record Elsewhere(Function<Caller, CompletableFuture<Reply>> start) implements Request {}

    /** Returns the identities of the caller. */
    record WhoAmI() implements Request {}

    /**
     * Proves an identity, on a session stream, for the requests after it. If it is rejected, the stream ends.
     *
     * @param scheme the scheme of the proof
     * @param credential the proof; must not be changed
     */
    record Authenticate(String scheme, byte[] credential) implements Request {}

    /**
     * Adds identities that the endpoint has verified itself, by SASL. The response is the same as for
     * {@link Authenticate}.
     *
     * @param proven the identities
     */
    record Identified(Caller proven) implements Request {}

    /**
     * A request that the endpoint could not translate. With a write number it still has its position in the session's
     * order.
     *
     * @param rejection the response
     */
    record Malformed(Reply.Rejection rejection) implements Request {}
}
