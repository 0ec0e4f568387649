package io.grove.testing;

import io.grove.access.AccessEdit;
import io.grove.access.Duty;
import io.grove.access.MoveState;
import io.grove.access.PathMode;
import io.grove.access.Secret;
import io.grove.access.Tenant;
import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.Command.AttachSession;
import io.grove.command.Command.Barrier;
import io.grove.command.Command.ChangeAccess;
import io.grove.command.Command.Check;
import io.grove.command.Command.CheckNotExists;
import io.grove.command.Command.CloseReason;
import io.grove.command.Command.CloseSession;
import io.grove.command.Command.Create;
import io.grove.command.Command.CreateParents;
import io.grove.command.Command.Delete;
import io.grove.command.Command.DeleteTree;
import io.grove.command.Command.IfExists;
import io.grove.command.Command.Linger;
import io.grove.command.Command.Multi;
import io.grove.command.Command.OpenSession;
import io.grove.command.Command.Operation;
import io.grove.command.Command.PublishConfig;
import io.grove.command.Command.RaiseFeatureLevel;
import io.grove.command.Command.ReadChildren;
import io.grove.command.Command.ReadData;
import io.grove.command.Command.ReadStat;
import io.grove.command.Command.Reap;
import io.grove.command.Command.SetAcl;
import io.grove.command.Command.SetData;
import io.grove.command.Command.SetQuota;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Expected;
import io.grove.command.Explanation;
import io.grove.command.MoveEdit;
import io.grove.command.MoveProgress;
import io.grove.command.Result;
import io.grove.command.TenantStep;
import io.grove.command.WriteOrigin;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.Caller;
import io.grove.tree.ChildFilter;
import io.grove.tree.CreateMode;
import io.grove.tree.FirstNumbers;
import io.grove.tree.Identity;
import io.grove.tree.NodeKind;
import io.grove.tree.Permission;
import io.grove.tree.Quota;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.Ttl;
import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/** At least one of every command and result, with every optional field once present and once absent. */
public final class Samples {
    private static final SessionId SESSION = new SessionId(0x1234_5678_9abcL);

    private static final ZnodePath PATH = new ZnodePath("/a/b");
    private static final List<Expected> EXPECTATIONS = List.of(
            Expected.ANY,
            Expected.version(OptionalLong.of(0)),
            new Expected(OptionalLong.empty(), OptionalLong.of(Long.MAX_VALUE)),
            new Expected(OptionalLong.of(Long.MAX_VALUE), OptionalLong.of(7)));

    private Samples() {}

    /** Commands that are allowed in a multi. */
    public static List<Operation> operations() {
        List<Operation> operations = new ArrayList<>();
        for (CreateMode mode : CreateMode.values()) {
            operations.add(new Create("/a/" + mode, text("x"), mode, mode.isEphemeral() ? SESSION : SessionId.NONE));
        }
        // The state machine validates the path of a create, so the codec must carry any string.
        operations.add(new Create("", null, CreateMode.PERSISTENT, SessionId.NONE));
        operations.add(new Create("/a//b/", new byte[0], CreateMode.PERSISTENT_SEQUENTIAL, SessionId.NONE));
        for (IfExists ifExists : IfExists.values()) {
            for (CreateParents parents : CreateParents.values()) {
                operations.add(new Create(
                        "/t", null, CreateMode.TTL, SessionId.NONE, Ttl.MAX_MS, acls().get(1), ifExists, parents));
            }
        }
        for (Expected expected : EXPECTATIONS) {
            operations.add(new Delete(PATH, expected));
            operations.add(new DeleteTree(PATH, expected, 1000));
            operations.add(new SetData(new ZnodePath("/\u00e4/\u65e5\u672c"), null, expected));
            operations.add(new Check(PATH, expected));
        }
        operations.add(new SetData(ZnodePath.ROOT, new byte[0], Expected.ANY));
        operations.add(new SetData(PATH, new byte[] {0, -1, 127, -128}, Expected.version(OptionalLong.of(-1))));
        operations.add(new Command.Add(PATH, Long.MIN_VALUE));
        operations.add(new Command.Add(PATH, 0));
        operations.add(new CheckNotExists(PATH));
        operations.add(new ReadStat(PATH));
        operations.add(new ReadData(PATH));
        for (ChildFilter filter : ChildFilter.values()) {
            operations.add(new ReadChildren(PATH, filter, filter == ChildFilter.ALL));
        }
        return List.copyOf(operations);
    }

    /** Commands of every kind. */
    public static List<Command> commands() {
        List<Command> commands = new ArrayList<>(operations());
        commands.add(new Multi(List.of()));
        commands.add(new Multi(operations()));
        commands.add(new OpenSession(10_000, new byte[] {1, 2, 3}, "worker-7", false));
        commands.add(new OpenSession(-1, new byte[0], "", true));
        commands.add(new OpenSession(1, new byte[] {9}, "w", new TreeMap<>(Map.of("zone", "b", "app", "")), 7, false));
        commands.add(new AttachSession(SESSION, new byte[] {4, 5}));
        commands.add(new Command.ReplaceSessionSecret(SESSION, new byte[] {4, 5}, new byte[] {6, 7}));
        for (CloseReason reason : CloseReason.values()) {
            commands.add(new CloseSession(SESSION, reason, 3));
        }
        commands.add(new Linger(SESSION, 60_000, 3));
        for (Acl acl : acls()) {
            commands.add(new SetAcl(PATH, acl, OptionalLong.of(acl.entries().size())));
        }
        commands.add(new SetAcl(PATH, Acl.OPEN, OptionalLong.empty()));
        for (Quota quota : quotas()) {
            commands.add(new SetQuota(PATH, quota));
        }
        commands.add(new Reap(PATH, 99));
        commands.add(new PublishConfig(text("members")));
        commands.add(new PublishConfig(new byte[0]));
        commands.add(new Create(
                "/q",
                null,
                CreateMode.PERSISTENT,
                SessionId.NONE,
                0,
                Acl.OPEN,
                IfExists.FAIL,
                CreateParents.NO,
                new FirstNumbers(7, FirstNumbers.MAX)));
        commands.add(new RaiseFeatureLevel(1));
        commands.add(new RaiseFeatureLevel(Integer.MAX_VALUE));
        commands.add(new ChangeAccess(List.of(), OptionalLong.of(0)));
        commands.add(new ChangeAccess(edits(), OptionalLong.empty()));
        commands.add(new ChangeAccess(tenantEdits(), OptionalLong.empty()));
        commands.add(new Command.JoinTenant(SESSION, "billing"));
        commands.add(new Command.Move(new MoveProgress(-1, 1, 0, false), List.of(), OptionalLong.empty()));
        commands.add(new Command.Move(new MoveProgress(7, 2, 1L << 32, true), moveEdits(), OptionalLong.of(-1)));
        commands.add(new Command.MoveTenant(
                TenantStep.PUT,
                "billing",
                7,
                1L << 52,
                "other",
                List.of(new AccessEdit.SetTenant(new Tenant(
                        "billing",
                        new ZnodePath("/billing"),
                        Tenant.Limits.NONE,
                        true,
                        new MoveState(MoveState.Phase.LEFT, 7, "other", 4_000)))),
                moveEdits()));
        commands.add(new Barrier());
        commands.add(new Command.Create("/l/lock-", null, CreateMode.EPHEMERAL_SEQUENTIAL, SESSION)
                .withSeenZxid(OptionalLong.of(0)));
        commands.addAll(rejections());
        return List.copyOf(commands);
    }

    private static List<Command.Rejected> rejections() {
        Explanation why = Explanation.of("why").with("limit", 7);
        return Stream.of(Command.Rejected.Cause.values())
                .map(cause -> new Command.Rejected(cause, "Multi", "/a", SESSION, ErrorCode.OVERLOADED, 0, why))
                .toList();
    }

    private static List<MoveEdit> moveEdits() {
        SessionId foreign = new SessionId(0xc800_0000_0000_0001L);
        ZnodePath path = new ZnodePath("/moved");
        Stat ephemeral = new Stat(1, 2, 1, 3, 4, 5, 0, 6, foreign, 1, 0, NodeKind.EPHEMERAL, 0);
        Stat container = new Stat(1, 1, 2, 3, 3, 0, 4, 0, SessionId.NONE, 0, 0, NodeKind.CONTAINER, 0);
        Stat expiring = new Stat(1, 1, 1, 3, 3, 0, 0, 0, SessionId.NONE, 0, 0, NodeKind.TTL, 9);
        return List.of(
                new MoveEdit.PutSession(foreign, 4_000, new byte[32]),
                new MoveEdit.PutZnode(path, ephemeral, Acl.WORLD_READ, new byte[1]),
                new MoveEdit.PutZnode(path, container, Acl.OPEN, null),
                new MoveEdit.PutZnode(path, expiring, Acl.OPEN, new byte[0]),
                new MoveEdit.RemoveZnode(path),
                new MoveEdit.RemoveSession(foreign),
                new MoveEdit.PutQuota(path, Quota.NONE));
    }

    /**
     * Edits of every kind. The empty policy accepts them in this order, and then contains a user, a secret, a role,
     * grants, duties, bindings and a path mode.
     */
    public static List<AccessEdit> edits() {
        Identity group = new Identity(Identity.GROUP, "sso/\u00e4");
        Secret retired = new Secret("0f".repeat(32), 0);
        return List.of(
                new AccessEdit.AddUser("ann"),
                new AccessEdit.AddSecret("ann", retired),
                new AccessEdit.AddSecret("ann", new Secret("a1".repeat(32), 1_750_000_000_000L)),
                new AccessEdit.RemoveSecret("ann", retired.id()),
                new AccessEdit.AddUser("bob"),
                new AccessEdit.RemoveUser("bob"),
                new AccessEdit.AddRole("team"),
                new AccessEdit.SetGrant("team", PATH, Permission.ALL),
                new AccessEdit.SetGrant("team", ZnodePath.ROOT, Permission.READ.bit()),
                new AccessEdit.SetDuties("team", Duty.ALL),
                new AccessEdit.Bind("team", new Identity(Identity.USER, "ann")),
                new AccessEdit.Bind("team", new Identity(Identity.IP, "10.0.0.0/8")),
                new AccessEdit.Bind("team", group),
                new AccessEdit.Unbind("team", group),
                new AccessEdit.AddRole("other"),
                new AccessEdit.RemoveRole("other"),
                new AccessEdit.SetMode(PATH, PathMode.REPORT));
    }

    /** Edits of tenants. The empty policy accepts them in this order, and then has the tenant {@code billing}. */
    public static List<AccessEdit> tenantEdits() {
        ZnodePath root = new ZnodePath("/teams/billing");
        Tenant.Limits limits = new Tenant.Limits(Long.MAX_VALUE, 2, 3, 4, 5, 6);
        return List.of(
                new AccessEdit.AddRole("billing.owner"),
                new AccessEdit.SetMode(root, PathMode.CLOSED),
                new AccessEdit.SetTenant(new Tenant("other", PATH, Tenant.Limits.NONE, false)),
                new AccessEdit.RemoveTenant("other"),
                new AccessEdit.SetTenant(new Tenant("billing", root, limits, true)));
    }

    /** ACLs: the named constants, and an ACL with every scheme. */
    public static List<Acl> acls() {
        List<AclEntry> entries = List.of(
                new AclEntry(Identity.ANYONE, 0),
                new AclEntry(new Identity(Identity.AUTH, ""), Permission.ALL),
                new AclEntry(new Identity(Identity.DIGEST, "ann:hash"), Permission.READ.bit()),
                new AclEntry(new Identity(Identity.IP, "10.0.0.0/8"), Permission.WRITE.bit()),
                new AclEntry(new Identity(Identity.X509, "CN=w,O=\u00e4"), Permission.ADMIN.bit()),
                new AclEntry(new Identity("x-token", "1"), Permission.CREATE.bit() + Permission.DELETE.bit()));
        return List.of(Acl.OPEN, new Acl(entries), Acl.WORLD_READ);
    }

    /** Quotas: none, one for each limit alone, and one with all. */
    public static List<Quota> quotas() {
        OptionalLong no = OptionalLong.empty();
        OptionalLong some = OptionalLong.of(5);
        return List.of(
                Quota.NONE,
                new Quota(some, no, no, no),
                new Quota(no, some, no, no),
                new Quota(no, no, some, no),
                new Quota(no, no, no, some),
                new Quota(OptionalLong.of(0), OptionalLong.of(1), OptionalLong.of(2), OptionalLong.of(Long.MAX_VALUE)));
    }

    /** Callers: anonymous, the ensemble itself (for internal commands), and a caller with several identities. */
    public static List<Caller> callers() {
        return List.of(
                Caller.ANONYMOUS,
                Caller.ENSEMBLE,
                Caller.ANONYMOUS
                        .with(new Identity(Identity.IP, "10.1.2.3"))
                        .with(new Identity(Identity.DIGEST, "ann:hash"))
                        .with(new Identity(Identity.SUPER, "root")));
    }

    /** Every kind of command in its {@link CommandEnvelope}, both with and without a session. */
    public static List<CommandEnvelope> envelopes() {
        List<CommandEnvelope> envelopes = new ArrayList<>();
        for (Command command : commands()) {
            envelopes.add(CommandEnvelope.ofEnsemble(command));
            envelopes.add(new CommandEnvelope(SESSION, 2, 41, 40, Caller.ANONYMOUS, command));
        }
        for (Caller caller : callers()) {
            envelopes.add(CommandEnvelope.ofEnsemble(caller, new Barrier()));
            envelopes.add(new CommandEnvelope(SESSION, 2, 41, 40, caller, new Barrier()));
        }
        envelopes.add(new CommandEnvelope(
                new SessionId(Long.MAX_VALUE),
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                Caller.ANONYMOUS,
                new Barrier()));
        envelopes.add(new CommandEnvelope(new SessionId(1), -1, -1, -1, Caller.ANONYMOUS, new Barrier()));
        for (WriteOrigin.Route route : EnumSet.complementOf(EnumSet.of(WriteOrigin.Route.MEMBER))) {
            Command set = new Command.SetData(ZnodePath.ROOT, null, Expected.ANY);
            envelopes.add(
                    new CommandEnvelope(SESSION, 2, 41, 40, Caller.ENSEMBLE, set, new WriteOrigin(route, "m1", -2)));
        }
        return List.copyOf(envelopes);
    }

    /** One batch with everything in it. */
    public static Batch batch() {
        return new Batch(1_750_000_000_123L, envelopes());
    }

    /** Results of every kind. */
    public static List<Result> results() {
        List<Result> results = new ArrayList<>();
        for (NodeKind kind : NodeKind.values()) {
            results.add(new Result.Created("/a/" + kind, stat(kind), Result.CreateOutcome.CREATED));
        }
        for (Result.CreateOutcome outcome : Result.CreateOutcome.values()) {
            results.add(new Result.Created("/a", stat(NodeKind.PERSISTENT), outcome));
        }
        results.add(new Result.Deleted());
        results.add(new Result.DataSet(stat(NodeKind.PERSISTENT)));
        results.add(new Result.Added(-7, stat(NodeKind.PERSISTENT)));
        results.add(new Result.TreeDeleted(12));
        results.add(new Result.AclSet(stat(NodeKind.PERSISTENT)));
        results.add(new Result.Accepted());
        results.add(new Result.StatRead(stat(NodeKind.TTL)));
        results.add(new Result.StatRead(null));
        results.add(new Result.DataRead(null, stat(NodeKind.PERSISTENT)));
        results.add(new Result.DataRead(new byte[0], stat(NodeKind.PERSISTENT)));
        results.add(new Result.DataRead(text("x"), stat(NodeKind.PERSISTENT)));
        results.add(new Result.ChildrenRead(List.of(), stat(NodeKind.PERSISTENT)));
        results.add(new Result.ChildrenRead(List.of("b", "\u00e4"), stat(NodeKind.PERSISTENT)));
        results.add(new Result.Checked());
        results.add(new Result.SessionAttached(SESSION, 2, 30_000, 17));
        results.add(new Result.Done());
        for (ErrorCode code : ErrorCode.values()) {
            results.add(Result.Failure.of(code, ""));
        }
        results.add(new Result.Failure(ErrorCode.BAD_VERSION, "/a", 0));
        results.add(new Result.Failure(ErrorCode.NO_NODE, "/a/b", 5));
        results.add(new Result.Committed(List.of()));
        results.add(new Result.Committed(results));
        return List.copyOf(results);
    }

    private static Stat stat(NodeKind kind) {
        SessionId owner = kind == NodeKind.EPHEMERAL ? SESSION : SessionId.NONE;
        long ttlMs = kind == NodeKind.TTL ? 90_000 : 0;
        return new Stat(1, 2, 3, 1_750_000_000_000L, 1_750_000_000_001L, 4, 5, 6, owner, 7, 8, kind, ttlMs);
    }

    private static byte[] text(String value) {
        return value.getBytes(StandardCharsets.UTF_8);
    }
}
