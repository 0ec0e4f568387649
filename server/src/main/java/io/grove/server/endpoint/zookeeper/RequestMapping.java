package io.grove.server.endpoint.zookeeper;

import static io.grove.server.endpoint.zookeeper.Records.read;

import io.grove.server.endpoint.ElementLimit;
import io.grove.server.request.Consistency;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.Request;
import io.grove.tree.ChildFilter;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.MultiHeader;

/**
 * Converts ZooKeeper requests to pipeline requests. Throws {@link IOException} for a request that cannot be decoded,
 * and {@link RejectedException} for a decodable but invalid request.
 */
final class RequestMapping {
    /**
     * A placeholder watch id. Any nonzero value works, because the pipeline assigns the id; see {@link Request.Read}.
     */
    private static final long WATCHING = 1;

    /** Indexed by ClickHouse Keeper's filter codes. */
    private static final List<ChildFilter> FILTERS =
            List.of(ChildFilter.ALL, ChildFilter.PERSISTENT, ChildFilter.EPHEMERAL);

    private static final Set<OpCode> READS_OF_ZOOKEEPER = Set.of(OpCode.GET_DATA, OpCode.GET_CHILDREN);
    private static final Set<OpCode> READS_OF_KEEPER =
            Set.of(OpCode.GET_DATA, OpCode.GET_CHILDREN, OpCode.EXISTS, OpCode.GET_CHILDREN_2, OpCode.FILTERED_LIST);

    private final WriteMapping writes;
    private final ReadOptions options;
    private final long keeperResponseBytes;
    /**
     * Whether the client has asked for Keeper's features. Volatile, because large requests are decoded on other
     * threads.
     */
    private volatile boolean isKeeperClient;

    /** Creates a mapping whose reads have the given consistency. */
    RequestMapping(Versions versions, Consistency consistency) {
        this(versions, consistency, 0);
    }

    /** Also allows larger responses to ClickHouse's multi of reads, which that client cannot split. */
    RequestMapping(Versions versions, Consistency consistency, long keeperResponseBytes) {
        this.keeperResponseBytes = keeperResponseBytes;
        writes = new WriteMapping(versions);
        options = new ReadOptions(consistency, 0);
    }

    /** Returns the path whose data each operation reads or writes; an empty string for other operations. */
    static List<String> dataPaths(OpCode opCode, Request request) {
        return switch (request) {
            case Request.Write write -> WriteMapping.dataPaths(write.command());
            case Request.Read read -> {
                List<Query> queries = opCode == OpCode.MULTI_READ && read.query() instanceof Query.Batch batch
                        ? batch.queries()
                        : List.of(read.query());
                yield queries.stream().map(DataView::path).toList();
            }
            case Request.Sync _, Request.AddWatch _, Request.RemoveWatch _, Request.RearmWatches _ -> List.of();
            case Request.FindWatch _, Request.Elsewhere _, Request.WhoAmI _, Request.Authenticate _ -> List.of();
            case Request.Identified _, Request.Malformed _ -> List.of();
        };
    }

    /**
     * Decodes any request that goes to the pipeline.
     * @param operations receives the operations of a multi, or of ClickHouse's multi of reads, because the response
     *     names each
     */
    Request request(OpCode opCode, InputArchive in, List<OpCode> operations) throws IOException, RejectedException {
        try {
            return decoded(opCode, in, operations);
        } catch (ElementLimit.ExceededException e) {
            throw new RejectedException(e.rejection());
        }
    }

    private Request decoded(OpCode opCode, InputArchive in, List<OpCode> operations)
            throws IOException, RejectedException {
        return switch (opCode) {
            case CREATE,
                    CREATE_2,
                    CREATE_CONTAINER,
                    CREATE_TTL,
                    DELETE,
                    DELETE_CONTAINER,
                    SET_DATA,
                    CHECK,
                    CHECK_NOT_EXISTS,
                    CREATE_IF_NOT_EXISTS,
                    REMOVE_RECURSIVE -> new Request.Write(writes.operation(opCode, in), null);
            case MULTI -> new Request.Write(writes.multi(in, operations), null);
            case SET_ACL -> new Request.Write(writes.setAcl(in), null);
            case EXISTS, GET_DATA, GET_CHILDREN, GET_CHILDREN_2, FILTERED_LIST -> {
                Lookup lookup = lookup(opCode, in);
                if (DataView.path(lookup.query()).equals(KeeperZnodes.FEATURE_FLAGS)) {
                    isKeeperClient = true;
                }
                yield body(lookup.query(), lookup.isWatching());
            }
            case GET_ACL ->
                body(new Query.GetAcl(Texts.path(read(in, new GetACLRequest()).getPath())), false);
            case GET_ALL_CHILDREN_NUMBER ->
                body(
                        new Query.CountDescendants(Texts.path(
                                read(in, new GetAllChildrenNumberRequest()).getPath())),
                        false);
            case GET_EPHEMERALS -> body(new Query.EphemeralPaths(prefix(read(in, new GetEphemeralsRequest()))), false);
            case MULTI_READ ->
                body(new Query.Batch(queries(in, operations), false, isKeeperClient ? keeperResponseBytes : 0), false);
            case WHO_AM_I -> new Request.WhoAmI();
            case ADD_WATCH, SET_WATCHES, SET_WATCHES_2, CHECK_WATCHES, REMOVE_WATCHES ->
                WatchMapping.request(opCode, in);
            case SYNC, PING, AUTH, SASL, RECONFIG, CLOSE_SESSION, FOLLOW_UP, UNREADABLE ->
                throw new IllegalArgumentException(opCode + " is not a request of this kind");
        };
    }

    boolean isKeeperClient() {
        return isKeeperClient;
    }

    private Request body(Query query, boolean isWatching) {
        return new Request.Read(query, options, isWatching ? WATCHING : 0);
    }

    private static String prefix(GetEphemeralsRequest body) {
        String prefix = Texts.orEmpty(body.getPrefixPath()).strip();
        return prefix.equals("/") ? "" : prefix;
    }

    /** A read that may set a watch. */
    private record Lookup(Query query, boolean isWatching) {}

    /** All these requests begin with a path and the watch flag. */
    private static Lookup lookup(OpCode opCode, InputArchive in) throws IOException, RejectedException {
        ExistsRequest body = read(in, new ExistsRequest());
        int filter = opCode == OpCode.FILTERED_LIST ? in.readByte("filter") : 0;
        if (filter < 0 || filter >= FILTERS.size()) {
            throw new RejectedException(Rejection.badArguments("unknown child filter " + filter));
        }
        ZnodePath path = Texts.path(body.getPath());
        Query query = switch (opCode) {
            case EXISTS -> new Query.Exists(path);
            case GET_DATA -> DataView.query(path);
            default -> new Query.ChildNames(path, FILTERS.get(filter));
        };
        return new Lookup(query, body.getWatch());
    }

    /** Reads in a multi set no watches, as in ZooKeeper. */
    private List<Query> queries(InputArchive in, List<OpCode> operations) throws IOException, RejectedException {
        boolean isOfKeeper = isKeeperClient;
        List<Query> queries = new ArrayList<>();
        for (MultiHeader next = read(in, new MultiHeader()); !next.getDone(); next = read(in, new MultiHeader())) {
            OpCode opCode = OpCode.of(next.getType());
            if (opCode == null || !(isOfKeeper ? READS_OF_KEEPER : READS_OF_ZOOKEEPER).contains(opCode)) {
                throw new MalformedException("a read-only multi contains the operation " + next.getType());
            }
            queries.add(lookup(opCode, in).query());
            if (isOfKeeper) {
                operations.add(opCode);
            }
        }
        return queries;
    }
}
