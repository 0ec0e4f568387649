package io.grove.differential;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.jspecify.annotations.Nullable;

/** Encodes operations as requests in ZooKeeper's protocol. */
final class WireRequests {
    private WireRequests() {}

    /** Sends an operation that maps to a single request. */
    static void send(WireConnection connection, Op op) {
        connection.send(opcode(op), records(op).toArray(new Record[0]));
    }

    private static int opcode(Op op) {
        return switch (op) {
            case Op.Create create ->
                create.mode().isContainer()
                        ? OpCode.createContainer
                        : create.mode().isTTL() ? OpCode.createTTL : OpCode.create2;
            case Op.Delete _ -> OpCode.delete;
            case Op.SetData _ -> OpCode.setData;
            case Op.SetAcl _ -> OpCode.setACL;
            case Op.Check _ -> OpCode.check;
            case Op.Multi _ -> OpCode.multi;
            case Op.MultiRead _ -> OpCode.multiRead;
            case Op.Close _ -> OpCode.closeSession;
            case Op.Authenticate _ -> OpCode.auth;
            default -> readOpcode(op);
        };
    }

    private static int readOpcode(Op op) {
        return switch (op) {
            case Op.Get _ -> OpCode.getData;
            case Op.Exists _ -> OpCode.exists;
            case Op.Children _ -> OpCode.getChildren2;
            case Op.GetAcl _ -> OpCode.getACL;
            case Op.Count _ -> OpCode.getAllChildrenNumber;
            case Op.Ephemerals _ -> OpCode.getEphemerals;
            case Op.Unwatch _ -> OpCode.removeWatches;
            case Op.Watch watch ->
                switch (watch.kind()) {
                    case DATA -> OpCode.getData;
                    case EXISTS -> OpCode.exists;
                    case CHILDREN -> OpCode.getChildren2;
                    case PERSISTENT, RECURSIVE -> OpCode.addWatch;
                };
            default -> throw new IllegalArgumentException("no request for " + op);
        };
    }

    private static List<Record> records(Op op) {
        return switch (op) {
            case Op.Multi multi -> several(multi.operations());
            case Op.MultiRead multiRead -> several(multiRead.operations());
            case Op.Close _ -> List.of();
            case Op.Authenticate auth ->
                List.of(new AuthPacket(0, auth.scheme(), auth.credential().getBytes(UTF_8)));
            default -> List.of(op.isWrite() ? write(op) : read(op));
        };
    }

    private static List<Record> several(List<Op> operations) {
        List<Record> records = new ArrayList<>();
        for (Op operation : operations) {
            // A multi-read returns only the names of the children.
            boolean isChildren = operation instanceof Op.Children;
            records.add(new MultiHeader(isChildren ? OpCode.getChildren : opcode(operation), false, -1));
            records.add(
                    operation instanceof Op.Children children
                            ? new GetChildrenRequest(children.path(), false)
                            : records(operation).get(0));
        }
        records.add(new MultiHeader(-1, true, -1));
        return records;
    }

    private static Record write(Op op) {
        return switch (op) {
            case Op.Create create -> {
                int flags = create.mode().toFlag();
                yield create.mode().isTTL()
                        ? new CreateTTLRequest(create.path(), create.data(), acl(create.acl()), flags, create.ttlMs())
                        : new CreateRequest(create.path(), create.data(), acl(create.acl()), flags);
            }
            case Op.Delete delete -> new DeleteRequest(delete.path(), delete.version());
            case Op.SetData set -> new SetDataRequest(set.path(), set.data(), set.version());
            case Op.SetAcl set -> new SetACLRequest(set.path(), acl(set.acl()), set.version());
            case Op.Check check -> new CheckVersionRequest(check.path(), check.version());
            default -> throw new IllegalArgumentException("no request for " + op);
        };
    }

    private static Record read(Op op) {
        return switch (op) {
            case Op.Get get -> new GetDataRequest(get.path(), false);
            case Op.Exists exists -> new ExistsRequest(exists.path(), false);
            case Op.Children children -> new GetChildren2Request(children.path(), false);
            case Op.GetAcl getAcl -> new GetACLRequest(getAcl.path());
            case Op.Count count -> new GetAllChildrenNumberRequest(count.path());
            case Op.Ephemerals ephemerals -> new GetEphemeralsRequest(ephemerals.prefix());
            case Op.Unwatch unwatch ->
                new RemoveWatchesRequest(unwatch.path(), type(unwatch.kind()).getIntValue());
            case Op.Watch watch -> watch(watch);
            default -> throw new IllegalArgumentException("no request for " + op);
        };
    }

    private static Record watch(Op.Watch watch) {
        return switch (watch.kind()) {
            case DATA -> new GetDataRequest(watch.path(), true);
            case EXISTS -> new ExistsRequest(watch.path(), true);
            case CHILDREN -> new GetChildren2Request(watch.path(), true);
            case PERSISTENT -> new AddWatchRequest(watch.path(), AddWatchMode.PERSISTENT.getMode());
            case RECURSIVE -> new AddWatchRequest(watch.path(), AddWatchMode.PERSISTENT_RECURSIVE.getMode());
        };
    }

    private static WatcherType type(Op.@Nullable WatchKind kind) {
        if (kind == null) {
            return WatcherType.Any;
        }
        return switch (kind) {
            case DATA, EXISTS -> WatcherType.Data;
            case CHILDREN -> WatcherType.Children;
            case PERSISTENT -> WatcherType.Persistent;
            case RECURSIVE -> WatcherType.PersistentRecursive;
        };
    }

    private static @Nullable List<ACL> acl(@Nullable List<Op.Grant> grants) {
        return grants == null
                ? null
                : grants.stream()
                        .map(grant -> new ACL(grant.bits(), new Id(grant.scheme(), grant.id())))
                        .toList();
    }
}
