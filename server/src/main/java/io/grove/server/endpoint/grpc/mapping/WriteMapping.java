package io.grove.server.endpoint.grpc.mapping;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grove.api.v1.AddRequest;
import io.grove.api.v1.AddResponse;
import io.grove.api.v1.CheckRequest;
import io.grove.api.v1.CheckResponse;
import io.grove.api.v1.CommitOperation;
import io.grove.api.v1.CommitRequest;
import io.grove.api.v1.CommitResponse;
import io.grove.api.v1.CommitResult;
import io.grove.api.v1.CreateOutcome;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.CreateResponse;
import io.grove.api.v1.DeleteRequest;
import io.grove.api.v1.DeleteResponse;
import io.grove.api.v1.DeleteTreeRequest;
import io.grove.api.v1.DeleteTreeResponse;
import io.grove.api.v1.ExistsResponse;
import io.grove.api.v1.GetResponse;
import io.grove.api.v1.ListChildrenResponse;
import io.grove.api.v1.SetAclRequest;
import io.grove.api.v1.SetAclResponse;
import io.grove.api.v1.SetQuotaRequest;
import io.grove.api.v1.SetQuotaResponse;
import io.grove.api.v1.SetRequest;
import io.grove.api.v1.SetResponse;
import io.grove.api.v1.TurnWatch;
import io.grove.command.Command;
import io.grove.command.Command.CreateParents;
import io.grove.command.Command.IfExists;
import io.grove.command.Result;
import io.grove.server.pipeline.checks.RequestRules;
import io.grove.server.request.Credential;
import io.grove.server.request.Request;
import io.grove.server.watch.QueueHead;
import io.grove.tree.Acl;
import io.grove.tree.CreateMode;
import io.grove.tree.FirstNumbers;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.Ttl;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Converts writes from the public protocol, and their results to it. Throws {@link RejectedException} for invalid
 * writes.
 */
final class WriteMapping {
    private static final int PERMITS_MAX = 1_000;

    private WriteMapping() {}

    /** A create request on a session stream, whose session is the owner. */
    static Request.Write create(CreateRequest request) {
        Command.Create command = creation(request);
        return new Request.Write(command, null, request.hasTurn() ? turn(command, request.getTurn()) : null);
    }

    private static Request.TurnWatch turn(Command.Create command, TurnWatch asked) {
        if (!command.mode().isSequential()) {
            throw RejectedException.badArguments("turn is allowed only for a sequential znode");
        }
        if (asked.getPlaces() < 0 || asked.getPlaces() > PERMITS_MAX) {
            throw RejectedException.badArguments(
                    "places is " + asked.getPlaces() + ", but must be 0 to " + PERMITS_MAX);
        }
        int slash = command.path().lastIndexOf('/');
        ZnodePath queue = new ZnodePath(slash == 0 ? "/" : command.path().substring(0, slash));
        String prefix = command.path().substring(slash + 1);
        return new Request.TurnWatch(
                WatchMapping.watchId(asked.getWatchId()), new QueueHead(queue, prefix, Math.max(1, asked.getPlaces())));
    }

    /** A create request of a unary call, which names the owner. */
    static Request.Write createUnary(CreateRequest request) {
        Command.Create command = plainCreation(request);
        return new Request.Write(command, command.mode().isEphemeral() ? owner(request) : null);
    }

    static Request.Write delete(DeleteRequest request) {
        return new Request.Write(deletion(request), null);
    }

    static Request.Write deleteTree(DeleteTreeRequest request) {
        return new Request.Write(treeDeletion(request), null);
    }

    static Request.Write setAcl(SetAclRequest request) {
        OptionalLong expectedAversion = request.hasExpectedAversion()
                ? OptionalLong.of(FieldMapping.notNegative("expected_aversion", request.getExpectedAversion()))
                : OptionalLong.empty();
        return new Request.Write(
                new Command.SetAcl(
                        FieldMapping.path(request.getPath()), AclMapping.acl(request.getAcl()), expectedAversion),
                null);
    }

    static Request.Write setQuota(SetQuotaRequest request) {
        return new Request.Write(
                new Command.SetQuota(FieldMapping.path(request.getPath()), QuotaMapping.quota(request.getQuota())),
                null);
    }

    static Request.Write set(SetRequest request) {
        return new Request.Write(setting(request), null);
    }

    static Request.Write add(AddRequest request) {
        return new Request.Write(addition(request), null);
    }

    static Request.Write commit(CommitRequest request) {
        return new Request.Write(multi(request), null);
    }

    /** A commit of a unary call; all its ephemerals must have the same owner. */
    static Request.Write commitUnary(CommitRequest request) {
        Command.Multi command = multi(request);
        List<@Nullable Credential> owners = new ArrayList<>();
        for (int i = 0; i < request.getOperationsCount(); i++) {
            if (command.operations().get(i) instanceof Command.Create create
                    && create.mode().isEphemeral()) {
                owners.add(owner(request.getOperations(i).getCreate()));
            }
        }
        if (owners.stream().anyMatch(owner -> !isSame(owner, owners.getFirst()))) {
            throw RejectedException.badArguments("the ephemerals of one commit have different owners");
        }
        return new Request.Write(command, owners.isEmpty() ? null : owners.getFirst());
    }

    private static boolean isSame(@Nullable Credential one, @Nullable Credential other) {
        if (one == null || other == null) {
            return one == null && other == null;
        }
        return one.sessionId().equals(other.sessionId()) && Arrays.equals(one.secret(), other.secret());
    }

    private static @Nullable Credential owner(CreateRequest request) {
        return request.hasOwner() ? FieldMapping.credential(true, request.getOwner()) : null;
    }

    private static Command.Multi multi(CommitRequest request) {
        return new Command.Multi(request.getOperationsList().stream()
                .map(WriteMapping::operation)
                .toList());
    }

    private static Command.Operation operation(CommitOperation operation) {
        return switch (operation.getOperationCase()) {
            case CHECK -> check(operation.getCheck());
            case CHECK_NOT_EXISTS ->
                new Command.CheckNotExists(
                        FieldMapping.path(operation.getCheckNotExists().getPath()));
            case CREATE -> plainCreation(operation.getCreate());
            case DELETE -> deletion(operation.getDelete());
            case DELETE_TREE -> treeDeletion(operation.getDeleteTree());
            case SET -> setting(operation.getSet());
            case ADD -> addition(operation.getAdd());
            case EXISTS -> CommitReads.exists(operation.getExists());
            case GET -> CommitReads.get(operation.getGet());
            case LIST_CHILDREN -> CommitReads.listChildren(operation.getListChildren());
            case OPERATION_NOT_SET -> throw RejectedException.badArguments("an operation of the commit is empty");
        };
    }

    private static Command.Check check(CheckRequest request) {
        return new Command.Check(
                FieldMapping.path(request.getPath()),
                FieldMapping.expected(
                        request.hasExpectedVersion(),
                        request.getExpectedVersion(),
                        request.hasExpectedMzxid(),
                        request.getExpectedMzxid()));
    }

    private static Command.Create plainCreation(CreateRequest request) {
        if (request.hasTurn()) {
            throw RejectedException.badArguments("turn is only for a create request on a session stream");
        }
        return creation(request);
    }

    private static Command.Create creation(CreateRequest request) {
        CreateMode mode = mode(request.getMode());
        String path = mode.isSequential()
                ? FieldMapping.sequentialPath(request.getPath())
                : FieldMapping.path(request.getPath()).value();
        if (mode.hasTtl() ? !Ttl.isValid(request.getTtlMs()) : request.getTtlMs() != 0) {
            throw RejectedException.badArguments("ttl_ms is " + request.getTtlMs() + "; it must be 1 to " + Ttl.MAX_MS
                    + " with the TTL modes, and 0 with the others");
        }
        IfExists ifExists = ifExists(request.getIfExists());
        if (mode.isSequential() && ifExists != IfExists.FAIL) {
            throw RejectedException.badArguments(
                    "if_exists has no meaning for a sequential znode, which is always new");
        }
        return new Command.Create(
                path,
                data(request.hasData(), request.getData()),
                mode,
                SessionId.NONE,
                request.getTtlMs(),
                request.hasAcl() ? AclMapping.acl(request.getAcl()) : Acl.OPEN,
                ifExists,
                parents(request.getCreateParents()),
                first(request));
    }

    private static FirstNumbers first(CreateRequest request) {
        try {
            return new FirstNumbers(request.getFirstVersion(), request.getFirstSequence());
        } catch (IllegalArgumentException e) {
            throw RejectedException.badArguments(String.valueOf(e.getMessage()));
        }
    }

    private static Command.Delete deletion(DeleteRequest request) {
        return new Command.Delete(
                FieldMapping.path(request.getPath()),
                FieldMapping.expected(
                        request.hasExpectedVersion(),
                        request.getExpectedVersion(),
                        request.hasExpectedMzxid(),
                        request.getExpectedMzxid()));
    }

    private static Command.DeleteTree treeDeletion(DeleteTreeRequest request) {
        int limit = request.getLimit();
        if (limit < 0 || limit > RequestRules.DELETE_TREE_MAX) {
            throw RejectedException.badArguments(
                    "limit is " + limit + ", but must be 0 to " + RequestRules.DELETE_TREE_MAX);
        }
        return new Command.DeleteTree(
                FieldMapping.path(request.getPath()),
                FieldMapping.expected(
                        request.hasExpectedVersion(),
                        request.getExpectedVersion(),
                        request.hasExpectedMzxid(),
                        request.getExpectedMzxid()),
                limit == 0 ? RequestRules.DELETE_TREE_MAX : limit);
    }

    private static Command.Add addition(AddRequest request) {
        return new Command.Add(FieldMapping.path(request.getPath()), request.getDelta());
    }

    private static Command.SetData setting(SetRequest request) {
        return new Command.SetData(
                FieldMapping.path(request.getPath()),
                data(request.hasData(), request.getData()),
                FieldMapping.expected(
                        request.hasExpectedVersion(),
                        request.getExpectedVersion(),
                        request.hasExpectedMzxid(),
                        request.getExpectedMzxid()));
    }

    private static byte @Nullable [] data(boolean isPresent, ByteString data) {
        return isPresent ? data.toByteArray() : null;
    }

    private static CreateMode mode(io.grove.api.v1.CreateMode mode) {
        return switch (mode) {
            case CREATE_MODE_UNSPECIFIED, CREATE_MODE_PERSISTENT -> CreateMode.PERSISTENT;
            case CREATE_MODE_EPHEMERAL -> CreateMode.EPHEMERAL;
            case CREATE_MODE_PERSISTENT_SEQUENTIAL -> CreateMode.PERSISTENT_SEQUENTIAL;
            case CREATE_MODE_EPHEMERAL_SEQUENTIAL -> CreateMode.EPHEMERAL_SEQUENTIAL;
            case CREATE_MODE_CONTAINER -> CreateMode.CONTAINER;
            case CREATE_MODE_TTL -> CreateMode.TTL;
            case CREATE_MODE_TTL_SEQUENTIAL -> CreateMode.TTL_SEQUENTIAL;
            case UNRECOGNIZED -> throw RejectedException.badArguments("mode is unknown to this member");
        };
    }

    private static IfExists ifExists(io.grove.api.v1.IfExists ifExists) {
        return switch (ifExists) {
            case IF_EXISTS_UNSPECIFIED, IF_EXISTS_FAIL -> IfExists.FAIL;
            case IF_EXISTS_KEEP -> IfExists.KEEP;
            case IF_EXISTS_SET_DATA -> IfExists.SET_DATA;
            case UNRECOGNIZED -> throw RejectedException.badArguments("if_exists is unknown to this member");
        };
    }

    private static CreateParents parents(io.grove.api.v1.CreateParents parents) {
        return switch (parents) {
            case CREATE_PARENTS_UNSPECIFIED, CREATE_PARENTS_NO -> CreateParents.NO;
            case CREATE_PARENTS_PERSISTENT -> CreateParents.PERSISTENT;
            case CREATE_PARENTS_CONTAINER -> CreateParents.CONTAINER;
            case UNRECOGNIZED -> throw RejectedException.badArguments("create_parents is unknown to this member");
        };
    }

    // ---- Results ----

    static CreateResponse.Builder created(Result.Created created) {
        return CreateResponse.newBuilder()
                .setPath(created.path())
                .setStat(StatMapping.toProto(created.stat()))
                .setOutcome(outcome(created.outcome()));
    }

    private static CreateOutcome outcome(Result.CreateOutcome outcome) {
        return switch (outcome) {
            case CREATED -> CreateOutcome.CREATE_OUTCOME_CREATED;
            case KEPT -> CreateOutcome.CREATE_OUTCOME_KEPT;
            case DATA_SET -> CreateOutcome.CREATE_OUTCOME_DATA_SET;
        };
    }

    static DeleteResponse.Builder deleted(Result.Deleted deleted) {
        return DeleteResponse.newBuilder();
    }

    static SetQuotaResponse.Builder quotaSet(Result.Accepted quotaSet) {
        return SetQuotaResponse.newBuilder();
    }

    static DeleteTreeResponse.Builder treeDeleted(Result.TreeDeleted deleted) {
        return DeleteTreeResponse.newBuilder().setDeleted(deleted.count());
    }

    static SetResponse.Builder dataSet(Result.DataSet dataSet) {
        return SetResponse.newBuilder().setStat(StatMapping.toProto(dataSet.stat()));
    }

    static AddResponse.Builder added(Result.Added added) {
        return AddResponse.newBuilder().setValue(added.value()).setStat(StatMapping.toProto(added.stat()));
    }

    static SetAclResponse.Builder aclSet(Result.AclSet aclSet) {
        return SetAclResponse.newBuilder().setStat(StatMapping.toProto(aclSet.stat()));
    }

    static CommitResponse.Builder committed(Result.Committed committed) {
        CommitResponse.Builder response = CommitResponse.newBuilder();
        committed.results().forEach(result -> response.addResults(commitResult(result)));
        return response;
    }

    private static CommitResult commitResult(Result result) {
        CommitResult.Builder builder = CommitResult.newBuilder();
        switch (result) {
            case Result.Checked _ -> builder.setCheck(CheckResponse.getDefaultInstance());
            case Result.Created created -> builder.setCreate(created(created));
            case Result.Deleted _ -> builder.setDelete(DeleteResponse.getDefaultInstance());
            case Result.TreeDeleted deleted -> builder.setDeleteTree(treeDeleted(deleted));
            case Result.DataSet dataSet -> builder.setSet(dataSet(dataSet));
            case Result.Added added -> builder.setAdd(added(added));
            case Result.StatRead read -> {
                Stat stat = read.stat();
                ExistsResponse.Builder exists = ExistsResponse.newBuilder();
                builder.setExists(stat == null ? exists : exists.setStat(StatMapping.toProto(stat)));
            }
            case Result.DataRead read -> {
                byte[] data = read.data();
                GetResponse.Builder get = GetResponse.newBuilder().setStat(StatMapping.toProto(read.stat()));
                builder.setGet(data == null ? get : get.setData(UnsafeByteOperations.unsafeWrap(data)));
            }
            case Result.ChildrenRead read ->
                builder.setListChildren(ListChildrenResponse.newBuilder()
                        .addAllNames(read.names())
                        .setStat(StatMapping.toProto(read.stat())));
            case Result.AclSet _,
                    Result.Accepted _,
                    Result.Committed _,
                    Result.SessionAttached _,
                    Result.Done _,
                    Result.Failure _ -> throw new IllegalStateException("not a result within a commit: " + result);
        }
        return builder.build();
    }
}
