package io.grove.server.request;

import io.grove.access.Duty;
import io.grove.access.Grantees;
import io.grove.tree.Caller;
import io.grove.tree.ChildFilter;
import io.grove.tree.ChildOrder;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A query on one state. The request specifies how fresh that state must be. */
public sealed interface Query {

    /** A query about a znode, or about the znodes at and below it. */
    sealed interface OfPath extends Query {
        /** The path of the znode. */
        ZnodePath path();
    }

    /** A query whose result comes in pages, all from the first page's state. */
    sealed interface Paged extends OfPath {
        /** The requested page. */
        Page page();

        /** The same query for another page. */
        Paged at(Page page);
    }

    /** Returns whether a znode exists. */
    record Exists(ZnodePath path) implements OfPath {}

    /** Reads data and metadata of a znode. */
    record Get(ZnodePath path) implements OfPath {}

    /**
     * Lists children.
     *
     * @param path the parent
     * @param selection selects the children
     * @param detail what to return for each
     * @param page the requested page
     */
    record ListChildren(ZnodePath path, ChildSelection selection, Detail detail, Page page) implements Paged {
        @Override
        public ListChildren at(Page other) {
            return new ListChildren(path, selection, detail, other);
        }
    }

    /**
     * Reads a znode and its descendants.
     *
     * @param path the root of the scan
     * @param depth number of levels below it; absent means all
     * @param withData whether to return their data
     * @param page the requested page
     */
    record Scan(ZnodePath path, OptionalInt depth, boolean withData, Page page) implements Paged {
        @Override
        public Scan at(Page other) {
            return new Scan(path, depth, withData, other);
        }
    }

    /** Returns the number of descendants, and the bytes of their data. */
    record CountDescendants(ZnodePath path) implements OfPath {}

    /** Returns the names of all children that match a filter in one response, for clients without paging. */
    record ChildNames(ZnodePath path, ChildFilter filter) implements OfPath {}

    /**
     * Returns the paths of all ephemerals of the caller's session in one response, for clients without paging.
     *
     * @param prefix prefix of their paths, as text
     */
    record EphemeralPaths(String prefix) implements Query {}

    /** The holders of the lock at a path. */
    record LockHolders(ZnodePath path) implements OfPath {}

    /** Reads the ACL of a znode. */
    record GetAcl(ZnodePath path) implements OfPath {}

    /** Reads the quota of a path, and its current use. */
    record GetQuota(ZnodePath path) implements OfPath {}

    /**
     * Lists quotas.
     *
     * @param path only quotas at or below this path
     * @param page the requested page
     */
    record ListQuotas(ZnodePath path, Page page) implements Paged {
        @Override
        public ListQuotas at(Page other) {
            return new ListQuotas(path, other);
        }
    }

    /**
     * Lists the ephemerals of a session.
     *
     * @param session the session; {@link SessionId#NONE} means the caller's own
     * @param path only ephemerals at or below this path
     * @param page the requested page
     */
    record ListEphemerals(SessionId session, ZnodePath path, Page page) implements Paged {
        @Override
        public ListEphemerals at(Page other) {
            return new ListEphemerals(session, path, other);
        }
    }

    /**
     * Lists the sessions of clients, for a caller with the duty OBSERVE.
     *
     * @param page the requested page
     * @param tenant only those of this tenant; empty for all
     */
    record ListSessions(Page page, String tenant) implements Paged {
        /** Page tokens depend on this text, so it must stay compatible with earlier versions. */
        @Override
        public String toString() {
            return "ListSessions[page=" + page + "]" + tenant;
        }

        /** The znode whose administrators may send this query. */
        @Override
        public ZnodePath path() {
            return SystemPaths.ZOOKEEPER;
        }

        @Override
        public ListSessions at(Page other) {
            return new ListSessions(other, tenant);
        }
    }

    /** Reads the access policy. */
    record GetAccess() implements Query {}

    /**
     * Asks whether an operation on a znode would be allowed.
     *
     * @param other the client to check; null for the caller
     * @param grantees the clients to check instead; null for a single client
     */
    record CheckPermission(
            Permission permission,
            ZnodePath path,
            @Nullable Caller other,
            @Nullable Grantees grantees) implements OfPath {}

    /**
     * Asks whether a client has a duty.
     *
     * @param other the client to check; null for the caller
     */
    record CheckDuty(Duty duty, @Nullable Caller other) implements Query {}

    /**
     * Several queries on the same state; each succeeds or is rejected separately.
     * @param queries the queries
     * @param isOneMessage whether the results must fit in one message of Grove's own protocol; results that do not fit
     *     are omitted
     * @param bytesAllowed raises the reader's limit on the total result size, unless the results are one message
     */
    record Batch(List<Query> queries, boolean isOneMessage, long bytesAllowed) implements Query {
        /** Largest number of queries in a batch whose results are one message. */
        public static final int QUERIES_MAX = 10_000;

        /** Queries whose results must fit in one message. */
        public Batch(List<Query> queries) {
            this(queries, true, 0);
        }

        /** Copies the list. */
        public Batch {
            queries = List.copyOf(queries);
        }
    }

    /** What to return for each child. */
    enum Detail {
        /** The name only. */
        NAME,
        /** The name and metadata. */
        STAT,
        /** The name, metadata and data. */
        DATA
    }

    /**
     * Selects children, and their order.
     *
     * @param filter the kinds of children
     * @param order the order
     * @param after only names that sort after this one; empty means all
     * @param before only names that sort before this one; empty means all
     */
    record ChildSelection(ChildFilter filter, ChildOrder order, String after, String before) {
        /** All children, by name. */
        public static final ChildSelection ALL = new ChildSelection(ChildFilter.ALL, ChildOrder.ASCENDING, "", "");

        /** The listing begins after this name; empty if it begins with the first of all. */
        public String start() {
            return order == ChildOrder.ASCENDING ? after : before;
        }

        /** The listing ends before this name; empty if it ends with the last of all. */
        public String end() {
            return order == ChildOrder.ASCENDING ? before : after;
        }
    }
}
