package io.grove.server.endpoint.zookeeper;

import io.grove.command.Result;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.tree.Identity;
import io.grove.tree.Stat;
import io.grove.tree.ZnodePath;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.proto.Create2Response;
import org.apache.zookeeper.proto.CreateResponse;
import org.apache.zookeeper.proto.ErrorResponse;
import org.apache.zookeeper.proto.ExistsResponse;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.GetAllChildrenNumberResponse;
import org.apache.zookeeper.proto.GetChildren2Response;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.GetEphemeralsResponse;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.SetACLResponse;
import org.apache.zookeeper.proto.SetDataResponse;
import org.apache.zookeeper.proto.SyncResponse;
import org.apache.zookeeper.proto.WhoAmIResponse;

/** Converts replies to ZooKeeper responses: a header, followed by the body's records. */
final class ReplyMapping {
    private static final MultiHeader END = new MultiHeader(OpCode.ERROR, true, OpCode.ERROR);

    private ReplyMapping() {}

    /** Sends the response. */
    static void write(RecordWriter writer, RequestInProgress request, long zxid, Reply reply) {
        Reply seen = DataView.seen(request, reply);
        writer.write(new ReplyHeader(request.xid(), zxid, error(request, seen)), body(request.opCode(), request, seen));
    }

    /** Encodes the response as a frame, to send later. May be called from any thread. */
    static ByteBuf encode(RequestInProgress request, long zxid, Reply reply) {
        Reply seen = DataView.seen(request, reply);
        return RecordWriter.encode(
                new ReplyHeader(request.xid(), zxid, error(request, seen)), body(request.opCode(), request, seen));
    }

    /** The header's error code. A failed multi has none there, because each operation reports its own error. */
    private static int error(RequestInProgress request, Reply reply) {
        if (request.opCode() == OpCode.UNREADABLE) {
            return ErrorCodes.MARSHALLING_ERROR;
        }
        if (reply instanceof Reply.Rejection rejection) {
            // In ClickHouse Keeper, deleting a tree that does not exist succeeds.
            boolean isGone =
                    request.opCode() == OpCode.REMOVE_RECURSIVE && rejection.reason() == RejectionReason.NO_NODE;
            return isGone || isOfOperations(request, rejection) ? ErrorCodes.OK : ErrorCodes.of(rejection.reason());
        }
        return reply instanceof Reply.Existence existence && existence.stat() == null
                ? ErrorCodes.NO_NODE
                : ErrorCodes.OK;
    }

    private static boolean isOfOperations(RequestInProgress request, Reply.Rejection rejection) {
        return request.opCode() == OpCode.MULTI && rejection.failedOperation() >= 0;
    }

    /** The records that follow the header of a request, or of one of its reads, whose code is {@code opCode}. */
    private static List<Record> body(OpCode opCode, RequestInProgress request, Reply reply) {
        return switch (reply) {
            case Reply.Rejection rejection ->
                isOfOperations(request, rejection) ? undone(request, rejection) : List.of();
            case Reply.Written written -> written(request, written.result());
            case Reply.Batch batch -> request.operations().isEmpty() ? batch(batch) : batchOfKeeper(request, batch);
            case Reply.Existence existence -> {
                Stat stat = existence.stat();
                yield stat == null ? List.of() : List.of(new ExistsResponse(stat(stat)));
            }
            case Reply.Node node -> List.of(new GetDataResponse(node.data(), stat(node.stat())));
            case Reply.Children children ->
                List.of(
                        opCode == OpCode.GET_CHILDREN
                                ? new GetChildrenResponse(children.names())
                                : new GetChildren2Response(children.names(), stat(children.stat())));
            case Reply.AccessList list -> List.of(new GetACLResponse(AclMapping.toJute(list.acl()), stat(list.stat())));
            case Reply.Descendants count ->
                List.of(new GetAllChildrenNumberResponse((int) Math.min(Integer.MAX_VALUE, count.descendants())));
            case Reply.Ephemerals ephemerals ->
                List.of(new GetEphemeralsResponse(
                        ephemerals.paths().stream().map(ZnodePath::value).toList()));
            // An AUTH with the ip scheme was submitted as WhoAmI, since it needs no proof. It gets the same empty
            // response as any other AUTH.
            case Reply.CallerKnown _ when opCode == OpCode.AUTH -> List.of();
            case Reply.CallerKnown known ->
                List.of(new WhoAmIResponse(
                        known.identities().stream().map(ReplyMapping::client).toList()));
            case Reply.Synced _ -> List.of(new SyncResponse(request.path()));
            case Reply.WatchAdded _ ->
                opCode == OpCode.ADD_WATCH ? List.of(new ErrorResponse(ErrorCodes.OK)) : List.of();
            case Reply.Authenticated _, Reply.WatchFound _, Reply.WatchesRemoved _ -> List.of();
            case Reply.Scanned _, Reply.QuotaUsage _, Reply.Quotas _, Reply.Sessions _ -> throw unexpected(reply);
            case Reply.Policy _, Reply.Decided _, Reply.SessionOpened _, Reply.KeptAlive _ -> throw unexpected(reply);
            case Reply.Contender _, Reply.Unlocked _, Reply.Holders _, Reply.Polled _ -> throw unexpected(reply);
            case Reply.SessionClosed _ -> throw unexpected(reply);
        };
    }

    private static IllegalStateException unexpected(Reply reply) {
        return new IllegalStateException("not a reply to this ZooKeeper request: " + reply.getClass());
    }

    /** Converts an identity, omitting a digest user's password hash. */
    private static ClientInfo client(Identity identity) {
        String id = identity.id();
        int colon = id.indexOf(':');
        return new ClientInfo(
                identity.scheme(),
                identity.scheme().equals(Identity.DIGEST) && colon >= 0 ? id.substring(0, colon) : id);
    }

    private static List<Record> written(RequestInProgress request, Result result) {
        if (result instanceof Result.Committed committed) {
            List<Record> records = new ArrayList<>();
            for (int i = 0; i < committed.results().size(); i++) {
                OpCode opCode = request.operations().get(i);
                records.add(new MultiHeader(responseCode(opCode).number(), false, ErrorCodes.OK));
                records.addAll(one(opCode, committed.results().get(i)));
            }
            records.add(END);
            return records;
        }
        return one(request.opCode(), result);
    }

    /** In a multi response, all creates that return a Stat have the same code. */
    private static OpCode responseCode(OpCode opCode) {
        return switch (opCode) {
            case CREATE_CONTAINER, CREATE_TTL -> OpCode.CREATE_2;
            case DELETE_CONTAINER -> OpCode.DELETE;
            default -> opCode;
        };
    }

    private static List<Record> one(OpCode opCode, Result result) {
        return switch (result) {
            case Result.Created created ->
                List.of(
                        opCode == OpCode.CREATE || opCode == OpCode.CREATE_IF_NOT_EXISTS
                                ? new CreateResponse(created.path())
                                : new Create2Response(created.path(), stat(created.stat())));
            case Result.DataSet(Stat stat) -> List.of(new SetDataResponse(stat(stat)));
            case Result.AclSet(Stat stat) -> List.of(new SetACLResponse(stat(stat)));
            case Result.Deleted _, Result.Added _, Result.TreeDeleted _, Result.Accepted _ -> List.of();
            case Result.StatRead _, Result.DataRead _, Result.ChildrenRead _, Result.Checked _ -> List.of();
            case Result.Committed _, Result.SessionAttached _, Result.Done _, Result.Failure _ -> List.of();
        };
    }

    private static List<Record> undone(RequestInProgress request, Reply.Rejection rejection) {
        List<Record> records = new ArrayList<>();
        for (int i = 0; i < request.operations().size(); i++) {
            int error = ErrorCodes.OK;
            if (i >= rejection.failedOperation()) {
                error = i == rejection.failedOperation()
                        ? ErrorCodes.of(rejection.reason())
                        : ErrorCodes.RUNTIME_INCONSISTENCY;
            }
            addError(records, error);
        }
        records.add(END);
        return records;
    }

    private static void addError(List<Record> records, int error) {
        records.add(new MultiHeader(OpCode.ERROR, false, error));
        records.add(new ErrorResponse(error));
    }

    private static List<Record> batch(Reply.Batch batch) {
        List<Record> records = new ArrayList<>();
        for (Reply reply : batch.replies()) {
            switch (reply) {
                case Reply.Node node -> {
                    records.add(new MultiHeader(OpCode.GET_DATA.number(), false, ErrorCodes.OK));
                    records.add(new GetDataResponse(node.data(), stat(node.stat())));
                }
                case Reply.Children children -> {
                    records.add(new MultiHeader(OpCode.GET_CHILDREN.number(), false, ErrorCodes.OK));
                    records.add(new GetChildrenResponse(children.names()));
                }
                case Reply.Rejection rejection -> addError(records, ErrorCodes.of(rejection.reason()));
                case Reply.Written _, Reply.Existence _, Reply.Scanned _ -> throw unexpected(reply);
                case Reply.Descendants _, Reply.AccessList _, Reply.QuotaUsage _ -> throw unexpected(reply);
                case Reply.Quotas _, Reply.Ephemerals _, Reply.Sessions _, Reply.Batch _ -> throw unexpected(reply);
                case Reply.CallerKnown _, Reply.Authenticated _, Reply.Policy _ -> throw unexpected(reply);
                case Reply.Decided _, Reply.Synced _, Reply.WatchAdded _, Reply.WatchFound _ -> throw unexpected(reply);
                case Reply.WatchesRemoved _, Reply.SessionOpened _, Reply.KeptAlive _ -> throw unexpected(reply);
                case Reply.Contender _, Reply.Unlocked _, Reply.Holders _, Reply.Polled _ -> throw unexpected(reply);
                case Reply.SessionClosed _ -> throw unexpected(reply);
            }
        }
        records.add(END);
        return records;
    }

    /** In Keeper's format, a failed read keeps its type and has no body. ClickHouse accepts no other format. */
    private static List<Record> batchOfKeeper(RequestInProgress request, Reply.Batch batch) {
        List<Record> records = new ArrayList<>();
        for (int i = 0; i < batch.replies().size(); i++) {
            OpCode opCode = request.operations().get(i);
            Reply reply = batch.replies().get(i);
            int error = error(request, reply);
            records.add(new MultiHeader(opCode.number(), false, error));
            records.addAll(error == ErrorCodes.OK ? body(opCode, request, reply) : List.of());
        }
        records.add(END);
        return records;
    }

    private static org.apache.zookeeper.data.Stat stat(Stat stat) {
        return new org.apache.zookeeper.data.Stat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctimeMs(),
                stat.mtimeMs(),
                Versions.folded(stat.version()),
                Versions.folded(stat.cversion()),
                Versions.folded(stat.aversion()),
                stat.ephemeralOwner().value(),
                stat.dataLength(),
                stat.numChildren(),
                stat.pzxid());
    }
}
