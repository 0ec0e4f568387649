package io.grove.server.endpoint.zookeeper;

import static io.grove.server.endpoint.zookeeper.Records.read;

import io.grove.command.Command;
import io.grove.command.Command.CreateParents;
import io.grove.command.Command.IfExists;
import io.grove.command.Expected;
import io.grove.server.pipeline.checks.RequestRules;
import io.grove.server.request.Reply.Rejection;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.Ttl;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.txn.DeleteTxn;
import org.jspecify.annotations.Nullable;

/** Converts ZooKeeper write requests to commands. */
final class WriteMapping {
    /** Indexed by ZooKeeper's create flags. */
    private static final List<CreateMode> MODES = List.of(
            CreateMode.PERSISTENT,
            CreateMode.EPHEMERAL,
            CreateMode.PERSISTENT_SEQUENTIAL,
            CreateMode.EPHEMERAL_SEQUENTIAL,
            CreateMode.CONTAINER,
            CreateMode.TTL,
            CreateMode.TTL_SEQUENTIAL);

    /** The value that ZooKeeper's client sends for no TTL. */
    private static final long NO_TTL = -1;

    private static final int ANY_VERSION = -1;

    private final Versions versions;

    WriteMapping(Versions versions) {
        this.versions = versions;
    }

    /** For each operation the path whose data it writes, empty where it writes none. */
    static List<String> dataPaths(Command command) {
        if (command instanceof Command.Multi multi) {
            return multi.operations().stream().map(WriteMapping::dataPath).toList();
        }
        return List.of(dataPath(command));
    }

    private static String dataPath(Command command) {
        return switch (command) {
            case Command.Create _, Command.SetData _ -> command.target();
            case Command.Delete _, Command.DeleteTree _, Command.Add _, Command.SetAcl _, Command.SetQuota _ -> "";
            case Command.Multi _, Command.Check _, Command.CheckNotExists _, Command.ReadStat _ -> "";
            case Command.ReadData _, Command.ReadChildren _, Command.OpenSession _, Command.AttachSession _ -> "";
            case Command.CloseSession _, Command.Linger _, Command.JoinTenant _, Command.Reap _ -> "";
            case Command.ReplaceSessionSecret _, Command.Rejected _ -> "";
            case Command.PublishConfig _, Command.RaiseFeatureLevel _, Command.ChangeAccess _, Command.Move _ -> "";
            case Command.MoveTenant _, Command.Barrier _ -> "";
        };
    }

    Command.Operation operation(OpCode opCode, InputArchive in) throws IOException, RejectedException {
        return switch (opCode) {
            case CREATE, CREATE_2, CREATE_CONTAINER, CREATE_IF_NOT_EXISTS -> {
                CreateRequest body = read(in, new CreateRequest());
                yield create(opCode, body.getPath(), body.getData(), body.getAcl(), body.getFlags(), NO_TTL);
            }
            case CREATE_TTL -> {
                CreateTTLRequest body = read(in, new CreateTTLRequest());
                yield create(opCode, body.getPath(), body.getData(), body.getAcl(), body.getFlags(), body.getTtl());
            }
            case DELETE -> {
                DeleteRequest body = read(in, new DeleteRequest());
                ZnodePath path = Texts.path(body.getPath());
                yield new Command.Delete(path, Expected.version(versions.expected(path, body.getVersion())));
            }
            case DELETE_CONTAINER ->
                new Command.Delete(Texts.path(read(in, new DeleteTxn()).getPath()), Expected.ANY);
            case SET_DATA -> {
                SetDataRequest body = read(in, new SetDataRequest());
                ZnodePath path = Texts.path(body.getPath());
                yield new Command.SetData(
                        path, body.getData(), Expected.version(versions.expected(path, body.getVersion())));
            }
            case CHECK -> {
                CheckVersionRequest body = read(in, new CheckVersionRequest());
                ZnodePath path = Texts.path(body.getPath());
                yield new Command.Check(path, Expected.version(versions.expected(path, body.getVersion())));
            }
            case CHECK_NOT_EXISTS -> {
                CheckVersionRequest body = read(in, new CheckVersionRequest());
                if (body.getVersion() != ANY_VERSION) {
                    throw new RejectedException(
                            Rejection.badArguments("the check that a znode is absent takes no version"));
                }
                yield new Command.CheckNotExists(Texts.path(body.getPath()));
            }
            case REMOVE_RECURSIVE -> {
                String path = in.readString("path");
                long limit = Integer.toUnsignedLong(in.readInt("limit"));
                if (limit == 0) {
                    throw new RejectedException(Rejection.badArguments("the limit of znodes to delete is 0"));
                }
                yield new Command.DeleteTree(
                        Texts.path(path), Expected.ANY, (int) Math.min(limit, RequestRules.DELETE_TREE_MAX));
            }
            default -> throw new MalformedException(opCode + " is not an operation of a multi");
        };
    }

    Command setAcl(InputArchive in) throws IOException, RejectedException {
        SetACLRequest body = read(in, new SetACLRequest());
        ZnodePath path = Texts.path(body.getPath());
        return new Command.SetAcl(path, AclMapping.acl(body.getAcl()), versions.expectedOfAcl(path, body.getVersion()));
    }

    /**
     * Decodes a multi.
     * @param opCodes receives the operations' types, even if the multi is rejected, because the response must name each
     */
    Command.Multi multi(InputArchive in, List<OpCode> opCodes) throws IOException, RejectedException {
        List<Command.Operation> operations = new ArrayList<>();
        Rejection rejection = null;
        int rejected = 0;
        for (MultiHeader next = read(in, new MultiHeader()); !next.getDone(); next = read(in, new MultiHeader())) {
            OpCode opCode = OpCode.of(next.getType());
            if (opCode == null) {
                throw new MalformedException("a multi with an operation " + next.getType());
            }
            opCodes.add(opCode);
            try {
                operations.add(operation(opCode, in));
            } catch (RejectedException e) {
                rejected = rejection == null ? opCodes.size() - 1 : rejected;
                rejection = rejection == null ? e.rejection() : rejection;
            }
        }
        if (rejection != null) {
            throw new RejectedException(new Rejection(
                    rejection.reason(), rejection.message(), rejection.metadata(), rejected, opCodes.size()));
        }
        return new Command.Multi(operations);
    }

    private static Command.Create create(
            OpCode opCode,
            @Nullable String path,
            byte @Nullable [] data,
            @Nullable List<ACL> acl,
            int flags,
            long ttlMs)
            throws RejectedException {
        if (flags < 0 || flags >= MODES.size()) {
            throw new RejectedException(Rejection.badArguments("flags " + flags + " are not a valid create mode"));
        }
        CreateMode mode = MODES.get(flags);
        if (mode.hasTtl() ? !Ttl.isValid(ttlMs) : ttlMs > NO_TTL) {
            throw new RejectedException(
                    Rejection.badArguments("the TTL is " + ttlMs + " ms; it must be 1 to " + Ttl.MAX_MS));
        }
        return new Command.Create(
                Texts.orEmpty(path),
                data,
                mode,
                SessionId.NONE,
                Math.max(0, ttlMs),
                AclMapping.acl(acl),
                opCode == OpCode.CREATE_IF_NOT_EXISTS && !mode.isSequential() ? IfExists.KEEP : IfExists.FAIL,
                CreateParents.NO);
    }
}
