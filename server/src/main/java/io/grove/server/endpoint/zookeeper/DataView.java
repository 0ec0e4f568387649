package io.grove.server.endpoint.zookeeper;

import io.grove.server.request.Query;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.tree.Stat;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;

/** Presents znode data as ZooKeeper clients expect it. The member list and quota usage are generated for each read. */
final class DataView {
    private DataView() {}

    /** A read of the data of a znode. */
    static Query query(ZnodePath path) {
        ZnodePath limited = QuotaZnodes.counted(path);
        Query.Get get = new Query.Get(path);
        return limited == null ? get : new Query.Batch(List.of(get, new Query.CountDescendants(limited)), false, 0);
    }

    /** The path whose data the query reads; empty if it reads no data. */
    static String path(Query query) {
        if (query instanceof Query.Batch batch) {
            return path(batch.queries().getFirst());
        }
        return query instanceof Query.Get get ? get.path().value() : "";
    }

    /** The reply as clients see it. */
    static Reply seen(RequestInProgress request, Reply reply) {
        if (request.opCode() == OpCode.GET_DATA || request.opCode() == OpCode.RECONFIG) {
            return seen(request.path(), reply);
        }
        if (request.opCode() != OpCode.MULTI_READ || !(reply instanceof Reply.Batch batch)) {
            return reply;
        }
        List<Reply> replies = new ArrayList<>();
        for (int i = 0; i < batch.replies().size(); i++) {
            replies.add(seen(request.paths().get(i), batch.replies().get(i)));
        }
        return new Reply.Batch(replies);
    }

    private static Reply seen(String path, Reply reply) {
        if (reply instanceof Reply.Batch batch) {
            Reply first = batch.replies().getFirst();
            Reply counted = batch.replies().get(1);
            boolean isHidden =
                    counted instanceof Reply.Rejection rejection && rejection.reason() == RejectionReason.NO_AUTH;
            return first instanceof Reply.Node node && !isHidden ? with(QuotaZnodes.stats(counted), node) : first;
        }
        return reply instanceof Reply.Node node && path.equals(ConfigData.PATH) && node.data() != null
                ? with(ConfigData.forClients(node.data(), node.stat().mzxid()), node)
                : KeeperZnodes.seen(path, reply);
    }

    private static Reply with(byte[] data, Reply.Node node) {
        Stat stat = node.stat();
        return new Reply.Node(
                data,
                new Stat(
                        stat.czxid(),
                        stat.mzxid(),
                        stat.pzxid(),
                        stat.ctimeMs(),
                        stat.mtimeMs(),
                        stat.version(),
                        stat.cversion(),
                        stat.aversion(),
                        stat.ephemeralOwner(),
                        data.length,
                        stat.numChildren(),
                        stat.kind(),
                        stat.ttlMs()));
    }
}
