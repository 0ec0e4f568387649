package io.grove.differential;

import io.grove.command.ErrorCode;
import io.grove.differential.ResponseText.StatFields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.jute.InputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.Create2Response;
import org.apache.zookeeper.proto.ExistsResponse;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.GetAllChildrenNumberResponse;
import org.apache.zookeeper.proto.GetChildren2Response;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.GetEphemeralsResponse;
import org.apache.zookeeper.proto.SetACLResponse;
import org.apache.zookeeper.proto.SetDataResponse;

/** Converts ZooKeeper's replies to the text format that both systems share. */
final class WireReplies {
    private final ResponseText text;

    WireReplies(ResponseText text) {
        this.text = text;
    }

    List<String> lines(Op op, WireConnection.Reply reply) {
        if (reply.header().getErr() != 0) {
            return List.of(error(reply.header().getErr()));
        } else if (op instanceof Op.Multi || op instanceof Op.MultiRead) {
            return several(read(reply.body(), new MultiResponse()).getResultList());
        }
        return List.of(op.isWrite() ? write(op, reply.body()) : read(op, reply.body()));
    }

    static String error(int code) {
        if (code == KeeperException.Code.NOWATCHER.intValue()) {
            return "NO_WATCH";
        }
        String name = KeeperException.Code.get(code).name();
        return Arrays.stream(ErrorCode.values())
                .map(ErrorCode::name)
                .filter(each -> each.replace("_", "").equals(name))
                .findFirst()
                .orElse(name);
    }

    private String write(Op op, InputArchive body) {
        return switch (op) {
            case Op.Create _ -> {
                Create2Response created = read(body, new Create2Response());
                yield created(created.getPath(), created.getStat());
            }
            case Op.Delete _ -> "deleted";
            case Op.SetData _ ->
                "set: " + stat(read(body, new SetDataResponse()).getStat());
            case Op.SetAcl _ -> "set: " + stat(read(body, new SetACLResponse()).getStat());
            case Op.Close _ -> "closed";
            default -> "holds";
        };
    }

    private String read(Op op, InputArchive body) {
        return switch (op) {
            case Op.Get _ -> {
                GetDataResponse got = read(body, new GetDataResponse());
                yield ResponseText.data(got.getData()) + " " + stat(got.getStat());
            }
            case Op.Exists _ -> stat(read(body, new ExistsResponse()).getStat());
            case Op.Children _ -> {
                GetChildren2Response got = read(body, new GetChildren2Response());
                yield ResponseText.names(got.getChildren()) + " " + stat(got.getStat());
            }
            case Op.GetAcl _ -> {
                GetACLResponse got = read(body, new GetACLResponse());
                yield got.getAcl().stream().map(WireReplies::grant).toList() + " " + stat(got.getStat());
            }
            case Op.Count _ ->
                Integer.toString(read(body, new GetAllChildrenNumberResponse()).getTotalNumber());
            case Op.Ephemerals _ ->
                ResponseText.names(read(body, new GetEphemeralsResponse()).getEphemerals());
            case Op.Watch watch -> watched(watch, body);
            default -> "done";
        };
    }

    /** For a watch that is registered by a read, the reply is the read's result. */
    private String watched(Op.Watch watch, InputArchive body) {
        return switch (watch.kind()) {
            case DATA -> read(new Op.Get(watch.path()), body);
            case EXISTS -> read(new Op.Exists(watch.path()), body);
            case CHILDREN -> read(new Op.Children(watch.path()), body);
            case PERSISTENT, RECURSIVE -> "done";
        };
    }

    private static Op.Grant grant(ACL acl) {
        return new Op.Grant(acl.getId().getScheme(), acl.getId().getId(), Op.Grant.letters(acl.getPerms()));
    }

    private List<String> several(List<OpResult> results) {
        List<String> lines = new ArrayList<>();
        lines.add("results " + results.size());
        results.forEach(result -> lines.add("- " + one(result)));
        return lines;
    }

    private String one(OpResult result) {
        return switch (result) {
            case OpResult.ErrorResult error -> error.getErr() == 0 ? "undone" : error(error.getErr());
            case OpResult.CreateResult created -> created(created.getPath(), created.getStat());
            case OpResult.SetDataResult set -> "set: " + stat(set.getStat());
            case OpResult.DeleteResult _ -> "deleted";
            case OpResult.GetDataResult got -> ResponseText.data(got.getData()) + " " + stat(got.getStat());
            case OpResult.GetChildrenResult got -> ResponseText.names(got.getChildren());
            default -> "holds";
        };
    }

    private String created(String path, Stat stat) {
        return "created " + ResponseText.path(path) + ": " + stat(stat);
    }

    String stat(Stat stat) {
        return text.stat(new StatFields(
                stat.getCzxid(),
                stat.getMzxid(),
                stat.getPzxid(),
                stat.getCtime(),
                stat.getMtime(),
                stat.getVersion(),
                stat.getCversion(),
                stat.getAversion(),
                stat.getEphemeralOwner(),
                stat.getDataLength(),
                stat.getNumChildren()));
    }

    static <T extends Record> T read(InputArchive body, T record) {
        try {
            record.deserialize(body, "record");
            return record;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
