package io.grove.server.pipeline.checks;

import io.grove.access.Secret;
import io.grove.command.Command;
import io.grove.command.Feature;
import io.grove.command.FeatureLevel;
import io.grove.machine.Dispatch;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Setting;
import io.grove.server.config.Settings;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Credential;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.RequestWeight;
import io.grove.server.security.Authenticator;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.AclSchemes;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validates requests before any work is done: sizes, paths, owners. The state machine checks whether a request fits the
 * state. Null means that the request is valid.
 */
public final class RequestRules {
    /** Largest number of operations in a commit. */
    public static final int COMMIT_OPERATIONS_MAX = 10_000;

    /** Largest number of znodes that one command deletes. */
    public static final int DELETE_TREE_MAX = 10_000;

    /** Size of a log entry without its request: mainly the caller, with the largest possible number of identities. */
    public static final int ENVELOPE_BYTES_MAX = 128 << 10;

    /** The maximum number of identities per stream, excluding groups. They travel with each write. */
    public static final int IDENTITIES_MAX = 32;

    /** The longest possible suffix of a sequential znode, for length checks. */
    private static final String SEQUENCE = Long.toString(Long.MAX_VALUE);

    private final GroveConfig config;
    private final int dataBytesMax;
    private final int requestBytesMax;
    private final int bytesInFlightMax;
    private final Set<String> extensions;
    private final OtherMembers others;
    private final ClientKind kind;

    /**
     * The rules of Grove's own protocol.
     *
     * @param extensions schemes of the plug-ins of this member
     */
    public RequestRules(GroveConfig config, Set<String> extensions, OtherMembers others) {
        this(config, extensions, others, ClientKind.GROVE);
    }

    private RequestRules(GroveConfig config, Set<String> extensions, OtherMembers others, ClientKind kind) {
        this.config = config;
        this.others = others;
        this.dataBytesMax = config.get(Settings.DATA_BYTES_MAX);
        this.requestBytesMax = config.get(Settings.REQUEST_BYTES_MAX);
        this.bytesInFlightMax = config.get(Settings.BYTES_IN_FLIGHT_MAX);
        this.extensions = extensions;
        this.kind = kind;
    }

    public OtherMembers others() {
        return others;
    }

    /** The rules for clients of this kind. */
    public RequestRules of(ClientKind other) {
        return new RequestRules(config, extensions, others, other);
    }

    public Reply.@Nullable Rejection checkUnary(Request request) {
        return switch (request) {
            case Request.Read read -> {
                Reply.Rejection rejection = ReadRules.checkUnary(read);
                yield rejection == null ? check(read) : rejection;
            }
            case Request.Write _, Request.Sync _, Request.WhoAmI _, Request.Malformed _ -> check(request);
            case Request.AddWatch _, Request.RemoveWatch _, Request.RearmWatches _, Request.FindWatch _ ->
                Reply.Rejection.badArguments("a watch needs a session stream, or a watch stream");
            case Request.Authenticate _, Request.Identified _ ->
                Reply.Rejection.badArguments("a unary call is authenticated by its metadata");
            case Request.Elsewhere _ -> Reply.Rejection.badArguments("the request needs a session stream");
        };
    }

    public Reply.@Nullable Rejection check(Request request) {
        return switch (request) {
            case Request.Write write -> {
                Reply.Rejection rejection = check(write.command());
                yield rejection == null ? checkSize(write.command()) : rejection;
            }
            case Request.Read read -> {
                Reply.Rejection rejection = ReadRules.check(read, this);
                yield rejection == null ? checkWeight(read) : rejection;
            }
            case Request.AddWatch add ->
                add.watch().id() == 0
                        ? Reply.Rejection.badArguments("watch_id 0 is not allowed")
                        : checkPath(add.watch().path().value());
            case Request.Malformed malformed -> malformed.rejection();
            case Request.Sync _, Request.RemoveWatch _, Request.RearmWatches _, Request.FindWatch _ -> null;
            case Request.Elsewhere _, Request.WhoAmI _, Request.Authenticate _, Request.Identified _ -> null;
        };
    }

    private Reply.@Nullable Rejection check(Command command) {
        Feature feature = Dispatch.feature(command);
        if (feature.level() > FeatureLevel.FIRST
                && feature.level() > others.featureLevel()
                && command instanceof Command.OfClient) {
            // An operation above the feature level fails with UNIMPLEMENTED, as on members that lack it, so clients
            // need one rule for both cases. A create exists everywhere, so it fails with BAD_ARGUMENTS.
            return command instanceof Command.Create
                    ? Reply.Rejection.badArguments(feature.notReached())
                    : Reply.Rejection.of(RejectionReason.UNIMPLEMENTED, feature.notReached());
        }
        return switch (command) {
            case Command.Multi multi -> checkMulti(multi);
            case Command.Create create -> checkCreate(create);
            case Command.SetData set -> checkPathAndData(set.target(), set.data());
            case Command.SetAcl set -> {
                Reply.Rejection rejection = checkAcl(set.acl());
                yield rejection == null ? checkPath(set.target()) : rejection;
            }
            case Command.Delete _, Command.DeleteTree _, Command.Add _ -> checkPath(command.target());
            case Command.SetQuota _, Command.Check _, Command.CheckNotExists _ -> checkPath(command.target());
            case Command.ReadStat _, Command.ReadData _, Command.ReadChildren _ -> checkPath(command.target());
            case Command.OpenSession _, Command.AttachSession _, Command.CloseSession _ -> notOfClients(command);
            case Command.Linger _, Command.JoinTenant _, Command.Reap _ -> notOfClients(command);
            case Command.ReplaceSessionSecret _, Command.Rejected _ -> notOfClients(command);
            case Command.PublishConfig _, Command.RaiseFeatureLevel _, Command.ChangeAccess _ -> notOfClients(command);
            case Command.Move _, Command.MoveTenant _, Command.Barrier _ -> notOfClients(command);
        };
    }

    private static Reply.Rejection notOfClients(Command command) {
        return Reply.Rejection.badArguments(command.recordName() + " is not a client request");
    }

    private Reply.@Nullable Rejection checkMulti(Command.Multi multi) {
        int count = multi.operations().size();
        if (kind.hasCountLimits() && count > COMMIT_OPERATIONS_MAX) {
            return Reply.Rejection.tooLarge("the commit", count, COMMIT_OPERATIONS_MAX, "operations");
        }
        for (Command.Operation operation : multi.operations()) {
            Reply.Rejection rejection = check(operation);
            if (rejection != null) {
                return rejection;
            }
        }
        return null;
    }

    /** Rejects commands larger than a log entry; they would be retried forever. */
    public Reply.@Nullable Rejection checkSize(Command command) {
        long bytes = command.encodedBytesMax();
        String what = command instanceof Command.Multi ? "the commit" : "the request";
        long othersMax = others.requestBytesMax();
        if (bytes > othersMax && bytes <= requestBytesMax) {
            return Reply.Rejection.tooLarge("under another member's request.bytes.max, " + what, bytes, othersMax);
        }
        return checkBytes(what, bytes, requestBytesMax, Settings.REQUEST_BYTES_MAX);
    }

    /**
     * What a request counts for while it is in flight. A client can neither split a restore of its watches nor learn of
     * its failure, so a restore never counts for more than can be admitted while it waits for a zxid.
     */
    public long weight(Request request) {
        long bytes = RequestWeight.of(request);
        return request instanceof Request.RearmWatches ? Math.min(bytes, bytesInFlightMax / 4) : bytes;
    }

    /** Rejects reads that could never be admitted; they would wait or be retried forever. */
    private Reply.@Nullable Rejection checkWeight(Request.Read read) {
        return checkBytes(
                "the decoded request", RequestWeight.of(read), bytesInFlightMax, Settings.BYTES_IN_FLIGHT_MAX);
    }

    private static Reply.@Nullable Rejection checkBytes(String what, long bytes, int bytesMax, Setting<?> setting) {
        return bytes > bytesMax ? Reply.Rejection.beyondSetting(what, bytes, bytesMax, setting.key()) : null;
    }

    /** Checks whether the ACL can be stored; the state machine decides whether the caller may set it. */
    private Reply.@Nullable Rejection checkAcl(Acl acl) {
        if (acl.entries().size() > AclSchemes.ENTRIES_MAX) {
            return invalidAcl(
                    "the ACL has " + acl.entries().size() + " entries; the limit is " + AclSchemes.ENTRIES_MAX);
        }
        for (AclEntry entry : acl.entries()) {
            String scheme = entry.identity().scheme();
            boolean isLong = scheme.length() > Authenticator.ID_CHARS_MAX
                    || entry.identity().id().length() > Authenticator.ID_CHARS_MAX;
            if (isLong && kind.hasCountLimits()) {
                return invalidAcl("an identity in the ACL has more than " + Authenticator.ID_CHARS_MAX + " characters");
            }
            if (entry.identity().toString().contains(Secret.PREFIX)) {
                return invalidAcl("the ACL contains a user's secret: name the user as user:NAME");
            }
            if (scheme.startsWith(Identity.EXTENSION_PREFIX) && !extensions.contains(scheme)) {
                return invalidAcl("the ACL uses the scheme " + scheme + ", for which this member has no plug-in");
            }
        }
        return null;
    }

    private static Reply.Rejection invalidAcl(String message) {
        return Reply.Rejection.of(RejectionReason.INVALID_ACL, message);
    }

    private Reply.@Nullable Rejection checkCreate(Command.Create create) {
        // Check only the path's size here. The state machine validates its syntax, after checking the parent, as
        // ZooKeeper does.
        String path = create.mode().isSequential() ? create.path() + SEQUENCE : create.path();
        Reply.Rejection rejection = checkPathAndData(path, create.data());
        if (rejection == null && path.length() > Request.PATH_CHARS_MAX) {
            rejection = checkNames(path, Request.ANCESTOR_CHARS_MAX / path.length());
        }
        return rejection == null ? checkAcl(create.acl()) : rejection;
    }

    private Reply.@Nullable Rejection checkPathAndData(String path, byte @Nullable [] data) {
        Reply.Rejection rejection =
                data == null ? null : checkBytes("the data", data.length, dataBytesMax, Settings.DATA_BYTES_MAX);
        return rejection == null ? checkPath(path) : rejection;
    }

    public Reply.@Nullable Rejection checkPath(String path) {
        if (path.length() <= Request.PATH_CHARS_MAX) {
            return null;
        }
        if (kind.hasCountLimits()) {
            return Reply.Rejection.tooLarge("the path", path.length(), Request.PATH_CHARS_MAX);
        }
        return checkNames(path, Request.PATH_NAMES_MAX);
    }

    private static Reply.@Nullable Rejection checkNames(String path, int namesMax) {
        long names = path.chars().filter(c -> c == '/').count();
        return names > namesMax ? Reply.Rejection.tooLarge("the path", names, namesMax, "names") : null;
    }

    /** Checks that a unary write that creates ephemerals names their owner. */
    public static Reply.@Nullable Rejection checkOwner(Command command, @Nullable Credential owner) {
        return owner == null && createsEphemeral(command)
                ? Reply.Rejection.badArguments("an ephemeral needs an owner: a session and its secret")
                : null;
    }

    private static boolean createsEphemeral(Command command) {
        if (command instanceof Command.Multi multi) {
            return multi.operations().stream().anyMatch(RequestRules::createsEphemeral);
        }
        return command instanceof Command.Create create && create.mode().isEphemeral();
    }

    /** The command with this session as the owner of the ephemerals that it creates. */
    public static Command owned(Command command, SessionId owner) {
        if (command instanceof Command.Multi multi) {
            List<Command.Operation> operations =
                    new ArrayList<>(multi.operations().size());
            for (Command.Operation operation : multi.operations()) {
                operations.add(operation instanceof Command.Create create ? owned(create, owner) : operation);
            }
            return new Command.Multi(operations);
        }
        return command instanceof Command.Create create ? owned(create, owner) : command;
    }

    private static Command.Create owned(Command.Create create, SessionId owner) {
        return create.withOwner(create.mode().isEphemeral() ? owner : SessionId.NONE);
    }
}
