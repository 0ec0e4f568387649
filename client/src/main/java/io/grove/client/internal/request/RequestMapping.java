package io.grove.client.internal.request;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import com.google.protobuf.UnsafeByteOperations;
import io.grove.api.v1.AclEntry;
import io.grove.api.v1.AddRequest;
import io.grove.api.v1.AddWatchRequest;
import io.grove.api.v1.AuthenticateRequest;
import io.grove.api.v1.BatchReadOperation;
import io.grove.api.v1.CheckNotExistsRequest;
import io.grove.api.v1.CheckRequest;
import io.grove.api.v1.CommitOperation;
import io.grove.api.v1.CommitRequest;
import io.grove.api.v1.CreateMode;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.DeleteRequest;
import io.grove.api.v1.DeleteTreeRequest;
import io.grove.api.v1.RemoveWatchRequest;
import io.grove.api.v1.Request;
import io.grove.api.v1.ResetAclRequest;
import io.grove.api.v1.SetAclRequest;
import io.grove.api.v1.SetQuotaRequest;
import io.grove.api.v1.SetRequest;
import io.grove.api.v1.WatchFilter;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.CreateOptions;
import io.grove.client.Credential;
import io.grove.client.DeleteOptions;
import io.grove.client.DeleteTreeOptions;
import io.grove.client.Identity;
import io.grove.client.Operation;
import io.grove.client.Quota;
import io.grove.client.Root;
import io.grove.client.SetOptions;
import io.grove.client.TurnWatch;
import io.grove.client.WatchOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts public writes and watches to requests of the protocol. Checks paths; throws
 * {@link IllegalArgumentException}.
 */
public final class RequestMapping {
    private RequestMapping() {}

    /** Whether a request has a write number. */
    static boolean isWrite(Request request) {
        return switch (request.getOperationCase()) {
            case CREATE, DELETE, DELETE_TREE, SET, ADD, SET_ACL, SET_QUOTA, COMMIT -> true;
            default -> false;
        };
    }

    /** Whether a request creates an ephemeral znode. */
    public static boolean createsEphemeral(Request request) {
        return request.hasCommit()
                ? request.getCommit().getOperationsList().stream().anyMatch(o -> isEphemeral(o.getCreate()))
                : isEphemeral(request.getCreate());
    }

    private static boolean isEphemeral(CreateRequest create) {
        CreateMode mode = create.getMode();
        return mode == CreateMode.CREATE_MODE_EPHEMERAL || mode == CreateMode.CREATE_MODE_EPHEMERAL_SEQUENTIAL;
    }

    /** The size of the largest znode data in a request. */
    static int dataBytesMax(Request request) {
        return switch (request.getOperationCase()) {
            case CREATE -> request.getCreate().getData().size();
            case SET -> request.getSet().getData().size();
            case COMMIT ->
                request.getCommit().getOperationsList().stream()
                        .mapToInt(o -> Math.max(
                                o.getCreate().getData().size(),
                                o.getSet().getData().size()))
                        .max()
                        .orElse(0);
            default -> 0;
        };
    }

    /**
     * The request to create a znode.
     *
     * @param watch the watch on the znode's lock queue; null if the options have none
     */
    public static Request create(
            String path, byte @Nullable [] data, CreateOptions options, WatchRegistry.@Nullable Entry watch) {
        CreateRequest.Builder request = createRequest(path, data, options);
        TurnWatch turn = options.turn();
        if (turn != null && watch != null) {
            request.getTurnBuilder().setWatchId(watch.id).setPlaces(turn.places());
        }
        return Request.newBuilder().setCreate(request).build();
    }

    public static Request delete(String path, DeleteOptions options) {
        return Request.newBuilder().setDelete(deleteRequest(path, options)).build();
    }

    public static Request deleteTree(String path, DeleteTreeOptions options) {
        return Request.newBuilder()
                .setDeleteTree(deleteTreeRequest(path, options))
                .build();
    }

    public static Request add(String path, long delta) {
        return Request.newBuilder().setAdd(addRequest(path, delta)).build();
    }

    public static Request set(String path, byte @Nullable [] data, SetOptions options) {
        return Request.newBuilder().setSet(setRequest(path, data, options)).build();
    }

    public static Request setAcl(String path, Acl acl, AclOptions options) {
        PathRules.check(path);
        SetAclRequest.Builder request = SetAclRequest.newBuilder().setPath(path).setAcl(acl(acl));
        options.expectedAversion().ifPresent(request::setExpectedAversion);
        return Request.newBuilder().setSetAcl(request).build();
    }

    public static ResetAclRequest resetAcl(String path, Acl acl, AclOptions options) {
        PathRules.check(path);
        ResetAclRequest.Builder request =
                ResetAclRequest.newBuilder().setPath(path).setAcl(acl(acl));
        options.expectedAversion().ifPresent(request::setExpectedAversion);
        return request.build();
    }

    public static Request setQuota(String path, Quota quota) {
        PathRules.check(path);
        io.grove.api.v1.Quota.Builder limits = io.grove.api.v1.Quota.newBuilder();
        quota.softCount().ifPresent(limits::setSoftCount);
        quota.softBytes().ifPresent(limits::setSoftBytes);
        quota.hardCount().ifPresent(limits::setHardCount);
        quota.hardBytes().ifPresent(limits::setHardBytes);
        return Request.newBuilder()
                .setSetQuota(SetQuotaRequest.newBuilder().setPath(path).setQuota(limits))
                .build();
    }

    public static Request commit(List<Operation> operations) {
        CommitRequest.Builder commit = CommitRequest.newBuilder();
        operations.forEach(operation -> commit.addOperations(commitOperation(operation)));
        return Request.newBuilder().setCommit(commit).build();
    }

    /**
     * Builds the application's authentication request. Rejects a token, which would be resent on each new stream even
     * after it has expired.
     */
    public static Request authenticateForApplication(Credential credential) {
        if (credential.scheme().equals(CredentialStore.JWT)) {
            throw new IllegalArgumentException("set a token with ClientConfig.withToken");
        }
        return authenticate(credential);
    }

    public static Request authenticate(Credential credential) {
        return Request.newBuilder()
                .setAuthenticate(AuthenticateRequest.newBuilder()
                        .setScheme(credential.scheme())
                        .setCredential(bytes(credential.proof())))
                .build();
    }

    public static Request addWatch(WatchRegistry.Entry watch) {
        AddWatchRequest.Builder request = addWatchRequest(watch);
        watch.options.fromZxid().ifPresent(request::setFromZxid);
        return Request.newBuilder().setAddWatch(request).build();
    }

    public static Request removeWatch(WatchRegistry.Entry watch) {
        return Request.newBuilder()
                .setRemoveWatch(RemoveWatchRequest.newBuilder().setWatchId(watch.id))
                .build();
    }

    /** The request that re-registers a watch on a new stream. */
    public static PendingRequest<Boolean> carryOver(WatchRegistry.CarryOver carryOver, Root root) {
        Request request = Request.newBuilder()
                .setAddWatch(addWatchRequest(carryOver.entry()).setFromZxid(carryOver.fromZxid()))
                .build();
        return new PendingRequest<>(
                RootMapping.whole(root, request), response -> true, carryOver.entry(), PendingRequest.Lifetime.STREAM);
    }

    private static AddWatchRequest.Builder addWatchRequest(WatchRegistry.Entry watch) {
        PathRules.check(watch.path);
        return AddWatchRequest.newBuilder()
                .setWatchId(watch.id)
                .setPath(watch.path)
                .setMode(EnumMapping.mode(watch.mode))
                .setFilter(filter(watch.options));
    }

    private static WatchFilter filter(WatchOptions options) {
        WatchFilter.Builder filter = WatchFilter.newBuilder()
                .setWithStat(options.detail() == WatchOptions.Detail.STAT)
                .setWithData(options.detail() == WatchOptions.Detail.DATA);
        options.types().stream().sorted().forEach(type -> filter.addTypes(EnumMapping.type(type)));
        options.depth().ifPresent(filter::setDepth);
        return filter.build();
    }

    private static CommitOperation commitOperation(Operation operation) {
        CommitOperation.Builder builder = CommitOperation.newBuilder();
        switch (operation) {
            case Operation.Check check -> builder.setCheck(checkRequest(check));
            case Operation.CheckNotExists(String path) -> {
                PathRules.check(path);
                builder.setCheckNotExists(CheckNotExistsRequest.newBuilder().setPath(path));
            }
            case Operation.Create create -> {
                if (create.options().turn() != null) {
                    throw new IllegalArgumentException("a commit can't set a watch");
                }
                builder.setCreate(createRequest(create.path(), create.data(), create.options()));
            }
            case Operation.Delete delete -> builder.setDelete(deleteRequest(delete.path(), delete.options()));
            case Operation.DeleteTree delete ->
                builder.setDeleteTree(deleteTreeRequest(delete.path(), delete.options()));
            case Operation.Set set -> builder.setSet(setRequest(set.path(), set.data(), set.options()));
            case Operation.Add add -> builder.setAdd(addRequest(add.path(), add.delta()));
            case Operation.Reading reading -> addRead(builder, ReadRequests.operation(reading.read()));
        }
        return builder.build();
    }

    private static void addRead(CommitOperation.Builder builder, BatchReadOperation read) {
        switch (read.getOperationCase()) {
            case EXISTS -> builder.setExists(read.getExists());
            case GET -> builder.setGet(read.getGet());
            case LIST_CHILDREN -> builder.setListChildren(read.getListChildren());
            default -> throw new IllegalArgumentException(read.getOperationCase() + " is not allowed in a commit");
        }
    }

    private static CheckRequest.Builder checkRequest(Operation.Check check) {
        PathRules.check(check.path());
        CheckRequest.Builder request = CheckRequest.newBuilder().setPath(check.path());
        check.expectedVersion().ifPresent(request::setExpectedVersion);
        check.expectedMzxid().ifPresent(request::setExpectedMzxid);
        return request;
    }

    private static CreateRequest.Builder createRequest(String path, byte @Nullable [] data, CreateOptions options) {
        if (options.mode().isSequential()) {
            PathRules.checkSequential(path);
        } else {
            PathRules.check(path);
        }
        CreateRequest.Builder request = CreateRequest.newBuilder()
                .setPath(path)
                .setMode(EnumMapping.mode(options.mode()))
                .setIfExists(EnumMapping.ifExists(options.ifExists()))
                .setCreateParents(EnumMapping.parents(options.createParents()))
                .setFirstVersion(options.firstVersion())
                .setFirstSequence(options.firstSequence());
        if (data != null) {
            request.setData(bytes(data));
        }
        options.acl().ifPresent(acl -> request.setAcl(acl(acl)));
        options.ttl().ifPresent(ttl -> request.setTtlMs(ttl.toMillis()));
        return request;
    }

    private static DeleteRequest.Builder deleteRequest(String path, DeleteOptions options) {
        PathRules.checkDeletable(path);
        DeleteRequest.Builder request = DeleteRequest.newBuilder().setPath(path);
        options.expectedVersion().ifPresent(request::setExpectedVersion);
        options.expectedMzxid().ifPresent(request::setExpectedMzxid);
        return request;
    }

    private static DeleteTreeRequest.Builder deleteTreeRequest(String path, DeleteTreeOptions options) {
        PathRules.checkDeletable(path);
        DeleteTreeRequest.Builder request =
                DeleteTreeRequest.newBuilder().setPath(path).setLimit(options.limit());
        options.expectedVersion().ifPresent(request::setExpectedVersion);
        options.expectedMzxid().ifPresent(request::setExpectedMzxid);
        return request;
    }

    private static AddRequest.Builder addRequest(String path, long delta) {
        PathRules.check(path);
        return AddRequest.newBuilder().setPath(path).setDelta(delta);
    }

    private static SetRequest.Builder setRequest(String path, byte @Nullable [] data, SetOptions options) {
        PathRules.check(path);
        SetRequest.Builder request = SetRequest.newBuilder().setPath(path);
        if (data != null) {
            request.setData(bytes(data));
        }
        options.expectedVersion().ifPresent(request::setExpectedVersion);
        options.expectedMzxid().ifPresent(request::setExpectedMzxid);
        return request;
    }

    private static io.grove.api.v1.Acl acl(Acl acl) {
        io.grove.api.v1.Acl.Builder list = io.grove.api.v1.Acl.newBuilder();
        acl.entries().forEach(entry -> {
            AclEntry.Builder builder = AclEntry.newBuilder().setIdentity(identity(entry.identity()));
            entry.permissions().forEach(p -> builder.addPermissions(EnumMapping.permission(p)));
            list.addEntries(builder);
        });
        return list.build();
    }

    static io.grove.api.v1.Identity identity(Identity identity) {
        return io.grove.api.v1.Identity.newBuilder()
                .setScheme(identity.scheme())
                .setId(identity.id())
                .build();
    }

    /** Copies the array, because the request may be resent long after the application has modified the array. */
    private static ByteString bytes(byte[] data) {
        return UnsafeByteOperations.unsafeWrap(data.clone());
    }

    public static Duration duration(java.time.Duration duration) {
        return Duration.newBuilder()
                .setSeconds(duration.toSeconds())
                .setNanos(duration.toNanosPart())
                .build();
    }
}
