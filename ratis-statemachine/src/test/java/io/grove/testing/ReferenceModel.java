package io.grove.testing;

import static io.grove.testing.ReferenceData.counted;
import static io.grove.testing.ReferenceData.length;
import static io.grove.testing.ReferenceFailure.require;
import static io.grove.testing.ReferenceFailure.requireMet;
import static io.grove.testing.ReferencePaths.isValid;
import static io.grove.testing.ReferencePaths.parent;

import io.grove.command.Change;
import io.grove.command.Command;
import io.grove.command.Command.CreateParents;
import io.grove.command.Command.IfExists;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Expected;
import io.grove.command.Result;
import io.grove.command.Result.CreateOutcome;
import io.grove.command.WriteOrigin;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.ChildFilter;
import io.grove.tree.CreateMode;
import io.grove.tree.NodeKind;
import io.grove.tree.Permission;
import io.grove.tree.Quota;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The expected behaviour of the machine, written as naively as possible: a sorted map from paths to znodes, copied
 * whole before each command and restored when the command is rejected. It follows ZooKeeper's observable behaviour and
 * shares nothing with the machine but the data types. Permissions and quotas are in {@link ReferenceAccess}.
 */
public final class ReferenceModel {
    private static final long READ_BYTES_MAX = 1 << 20;
    private static final Set<String> SYSTEM = Set.of("/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota");

    /** A znode: its client-visible state, and the number of children ever created under it. */
    public record Node(Stat stat, byte @Nullable [] data, long createCount, Acl acl) {}

    /** The outcome of a command. */
    public record Outcome(long zxid, Result result, List<Change> changes) {}

    private TreeMap<String, Node> nodes = new TreeMap<>();
    private final TreeMap<String, Quota> quotas = new TreeMap<>();
    private int featureLevel = 1;
    private final TreeMap<SessionId, OpenedSession> sessions = new TreeMap<>();
    private long zxid;
    private long timeMs;
    private long bytesRead;
    private Caller caller = Caller.ANONYMOUS;
    private boolean isOfZooKeeper;
    private List<Change> changes = new ArrayList<>();

    /** Starts with the system znodes alone. */
    public ReferenceModel() {
        putInitial("/", 1, ReferenceAccess.OPEN);
        putInitial("/zookeeper", 2, ReferenceAccess.OPEN);
        putInitial("/zookeeper/config", 0, ReferenceAccess.WORLD_READ);
        putInitial("/zookeeper/quota", 0, ReferenceAccess.OPEN);
    }

    private void putInitial(String path, int children, Acl acl) {
        Stat stat = new Stat(0, 0, 0, 0, 0, 0, -children, 0, SessionId.NONE, 0, children, NodeKind.PERSISTENT, 0);
        nodes.put(path, new Node(stat, new byte[0], 0, acl));
    }

    /** Applies one command. */
    public Outcome apply(long batchTimeMs, CommandEnvelope envelope) {
        zxid++;
        timeMs = Math.max(timeMs, batchTimeMs);
        changes = new ArrayList<>();
        caller = envelope.caller();
        isOfZooKeeper = envelope.origin().route() == WriteOrigin.Route.ZOOKEEPER;
        if (envelope.sessionId().isNone()) {
            return new Outcome(zxid, attempt(envelope), changes);
        }
        OpenedSession session = sessions.get(envelope.sessionId());
        if (session == null || session.isRevoked) {
            return rejected(ErrorCode.SESSION_EXPIRED);
        }
        if (session.epoch != envelope.attachEpoch()) {
            return rejected(ErrorCode.SESSION_MOVED);
        }
        if (envelope.writeNumber() <= session.lastNumber) {
            Outcome first = session.outcomes.get(envelope.writeNumber());
            return first == null
                    ? rejected(ErrorCode.DUPLICATE_WRITE)
                    : new Outcome(first.zxid(), first.result(), List.of());
        }
        if (envelope.writeNumber() > session.lastNumber + 1) {
            return rejected(ErrorCode.WRITE_OUT_OF_ORDER);
        }
        Outcome outcome = new Outcome(zxid, attempt(envelope), changes);
        session.lastNumber++;
        session.outcomes.put(session.lastNumber, outcome);
        session.outcomes.keySet().removeIf(number -> number <= envelope.acknowledged() && number < session.lastNumber);
        if (isOfZooKeeper && featureLevel > 2) {
            session.outcomes.clear();
        }
        return outcome;
    }

    private Outcome rejected(ErrorCode code) {
        return new Outcome(zxid, Result.Failure.of(code, ""), List.of());
    }

    private Result attempt(CommandEnvelope envelope) {
        TreeMap<String, Node> before = new TreeMap<>(nodes);
        Result result = attempt(envelope.command());
        new ReferenceContenders(sessions, before, nodes).note(changes, envelope.sessionId(), zxid);
        return result;
    }

    private Result attempt(Command command) {
        TreeMap<String, Node> before = new TreeMap<>(nodes);
        bytesRead = 0;
        int index = -1;
        if (command instanceof Command.Rejected rejected) {
            return new Result.Failure(rejected.code(), "", rejected.failedOperation());
        }
        try {
            if (!(command instanceof Command.Multi multi)) {
                return perform(command);
            }
            List<Result> results = new ArrayList<>();
            for (Command.Operation operation : multi.operations()) {
                index++;
                Result read = withinMulti(operation);
                results.add(read == null ? perform(operation) : read);
            }
            return new Result.Committed(results);
        } catch (ReferenceFailure e) {
            nodes = before;
            changes = new ArrayList<>();
            return new Result.Failure(e.code, e.path, index);
        }
    }

    private Result perform(Command command) throws ReferenceFailure {
        if (command instanceof Command.Create create) {
            return create(create);
        } else if (command instanceof Command.Delete delete) {
            return delete(delete);
        } else if (command instanceof Command.DeleteTree delete) {
            return deleteTree(delete);
        } else if (command instanceof Command.SetData set) {
            return set(set);
        } else if (command instanceof Command.Add add) {
            return add(add);
        } else if (command instanceof Command.SetAcl set) {
            return setAcl(set);
        } else if (command instanceof Command.SetQuota set) {
            return setQuota(set);
        } else if (command instanceof Command.Operation) {
            throw new ReferenceFailure(ErrorCode.BAD_ARGUMENTS, "");
        } else if (command instanceof Command.OpenSession open) {
            sessions.put(new SessionId(zxid), new OpenedSession(open));
            return new Result.SessionAttached(new SessionId(zxid), 1, open.timeoutMs(), 0);
        } else if (command instanceof Command.AttachSession attach) {
            return attach(attach);
        } else if (command instanceof Command.Linger linger) {
            return linger(linger);
        } else if (command instanceof Command.CloseSession close) {
            return close(close);
        } else if (command instanceof Command.Reap reap) {
            return reap(reap);
        } else if (command instanceof Command.RaiseFeatureLevel raise) {
            require(may(Permission.ADMIN, "/zookeeper"), ErrorCode.NO_AUTH, "");
            if (featureLevel < 3 && raise.level() >= 3) {
                sessions.values().forEach(session -> session.forgetQueues(session.terms.internal() ? 0 : zxid));
            }
            featureLevel = Math.max(featureLevel, raise.level());
        } else if (command instanceof Command.PublishConfig config
                && !Arrays.equals(node("/zookeeper/config").data(), config.data())) {
            write("/zookeeper/config", config.data(), false);
        }
        return new Result.Done();
    }

    /** Performs a check or read, which is allowed only in a multi; returns null if the operation is a write. */
    private @Nullable Result withinMulti(Command.Operation operation) throws ReferenceFailure {
        return switch (operation) {
            case Command.Check check -> {
                Node node = readable(check.path().value());
                requireMet(node, check.expected(), check.path().value());
                yield new Result.Checked();
            }
            case Command.CheckNotExists check -> {
                if (nodes.containsKey(check.path().value())) {
                    readable(check.path().value());
                    throw new ReferenceFailure(
                            ErrorCode.NODE_EXISTS, check.path().value());
                }
                yield new Result.Checked();
            }
            case Command.ReadStat read -> {
                boolean exists = nodes.containsKey(read.path().value());
                Result result = new Result.StatRead(
                        exists ? readable(read.path().value()).stat() : null);
                yield countRead(read.path().value(), 0, result);
            }
            case Command.ReadData read -> {
                Node node = readable(read.path().value());
                yield countRead(
                        read.path().value(), length(node.data()), new Result.DataRead(node.data(), node.stat()));
            }
            case Command.ReadChildren read -> children(read);
            default -> null;
        };
    }

    private Result children(Command.ReadChildren read) throws ReferenceFailure {
        String path = read.path().value();
        Node parent = readable(path);
        TreeSet<String> names = new TreeSet<>(read.isDescending() ? Comparator.reverseOrder() : null);
        nodes.forEach((child, node) -> {
            boolean isEphemeral = node.stat().kind() == NodeKind.EPHEMERAL;
            boolean isMeant =
                    read.filter() == ChildFilter.ALL || (read.filter() == ChildFilter.EPHEMERAL) == isEphemeral;
            if (isMeant && !child.equals("/") && parent(child).equals(path)) {
                names.add(child.substring(child.lastIndexOf('/') + 1));
            }
        });
        int length = names.stream().mapToInt(String::length).sum();
        return countRead(path, length, new Result.ChildrenRead(List.copyOf(names), parent.stat()));
    }

    private Result countRead(String path, int length, Result result) throws ReferenceFailure {
        bytesRead += length + 64;
        require(bytesRead <= READ_BYTES_MAX, ErrorCode.TOO_LARGE, path);
        return result;
    }

    /** Checks the arguments, owner, ACL and parent first; then the name, whether the znode exists, and the quota. */
    private Result create(Command.Create create) throws ReferenceFailure {
        CreateMode mode = create.mode();
        String named = create.path();
        boolean isTtlGood =
                mode.hasTtl() ? create.ttlMs() > 0 && create.ttlMs() <= 1_099_511_627_775L : create.ttlMs() == 0;
        require(isTtlGood, ErrorCode.BAD_ARGUMENTS, named);
        require(create.first().isNone() || featureLevel > 1, ErrorCode.BAD_ARGUMENTS, named);
        require(create.first().sequence() == 0 || !mode.isEphemeral(), ErrorCode.BAD_ARGUMENTS, named);
        require(!mode.isSequential() || create.ifExists() == IfExists.FAIL, ErrorCode.BAD_ARGUMENTS, named);
        require(!mode.isEphemeral() || isUsable(create.owner()), ErrorCode.SESSION_EXPIRED, named);
        require(named.contains("/") && !named.contains("\0"), ErrorCode.BAD_ARGUMENTS, named);
        Acl acl = ReferenceAccess.stored(create.acl(), caller);
        if (acl == null) {
            throw new ReferenceFailure(ErrorCode.INVALID_ACL, named);
        }
        String parent = parent(named);
        if (create.seenZxid().isPresent()
                && create.seenZxid().getAsLong() < open(create.owner()).lastChange(parent)) {
            return new Result.Done();
        }
        if (create.parents() != CreateParents.NO) {
            require(isValid(parent), ErrorCode.BAD_ARGUMENTS, named);
            createMissing(parent, acl, create);
        }
        require(nodes.containsKey(parent), ErrorCode.NO_NODE, named);
        require(may(Permission.CREATE, parent), ErrorCode.NO_AUTH, named);
        String path = mode.isSequential()
                ? String.format(Locale.ROOT, "%s%010d", named, node(parent).createCount())
                : named;
        require(isValid(path), ErrorCode.BAD_ARGUMENTS, named);
        if (nodes.containsKey(path)) {
            return createExisting(create);
        }
        requireCreatable(path, length(create.data()), named);
        SessionId owner = mode.isEphemeral() ? create.owner() : SessionId.NONE;
        if (mode.isEphemeral()) {
            long max = Objects.requireNonNull(sessions.get(owner)).terms.ephemeralsMax();
            require(max == 0 || owned(owner).size() < max, ErrorCode.QUOTA_EXCEEDED, named);
        }
        put(path, mode.kind(), owner, acl, create);
        return new Result.Created(path, node(path).stat(), CreateOutcome.CREATED);
    }

    private void createMissing(String path, Acl acl, Command.Create create) throws ReferenceFailure {
        if (nodes.containsKey(path)) {
            return;
        }
        createMissing(parent(path), acl, create);
        require(may(Permission.CREATE, parent(path)), ErrorCode.NO_AUTH, create.path());
        requireCreatable(path, 0, create.path());
        NodeKind kind = create.parents() == CreateParents.CONTAINER ? NodeKind.CONTAINER : NodeKind.PERSISTENT;
        put(path, kind, SessionId.NONE, acl, new Command.Create(path, null, CreateMode.PERSISTENT, SessionId.NONE));
    }

    private void requireCreatable(String path, int length, String named) throws ReferenceFailure {
        NodeKind above = node(parent(path)).stat().kind();
        require(above != NodeKind.EPHEMERAL, ErrorCode.NO_CHILDREN_FOR_EPHEMERALS, named);
        require(!ReferenceAccess.isExceeded(nodes, quotas, path, 1, length), ErrorCode.QUOTA_EXCEEDED, named);
    }

    private Result createExisting(Command.Create create) throws ReferenceFailure {
        String path = create.path();
        require(create.ifExists() != IfExists.FAIL, ErrorCode.NODE_EXISTS, path);
        SessionId owner = node(path).stat().ephemeralOwner();
        boolean isForeign = create.mode().isEphemeral() && !owner.isNone() && !owner.equals(create.owner());
        require(!isForeign || featureLevel < 3, ErrorCode.NODE_EXISTS, path);
        if (create.ifExists() == IfExists.KEEP) {
            require(may(Permission.READ, path), ErrorCode.NO_AUTH, path);
            return new Result.Created(path, node(path).stat(), CreateOutcome.KEPT);
        }
        require(may(Permission.WRITE, path), ErrorCode.NO_AUTH, path);
        requireWithinQuota(path, create.data());
        boolean persists = persists() && create.mode() != CreateMode.CONTAINER;
        return new Result.Created(path, write(path, create.data(), persists), CreateOutcome.DATA_SET);
    }

    private void requireWithinQuota(String path, byte @Nullable [] data) throws ReferenceFailure {
        int growth = length(data) - length(node(path).data());
        require(!ReferenceAccess.isExceeded(nodes, quotas, path, 0, growth), ErrorCode.QUOTA_EXCEEDED, path);
    }

    /** Checks the version before checking for children. */
    private Result delete(Command.Delete delete) throws ReferenceFailure {
        String path = delete.path().value();
        requireDeletable(path, delete.expected());
        require(node(path).stat().numChildren() == 0, ErrorCode.NOT_EMPTY, path);
        remove(path);
        return new Result.Deleted();
    }

    private void requireDeletable(String path, Expected expected) throws ReferenceFailure {
        require(!SYSTEM.contains(path), ErrorCode.BAD_ARGUMENTS, path);
        require(nodes.containsKey(parent(path)), ErrorCode.NO_NODE, path);
        require(may(Permission.DELETE, parent(path)), ErrorCode.NO_AUTH, path);
        requireMet(existing(path), expected, path);
    }

    /** Deletes all znodes or none: each must allow DELETE, and children are deleted before their parents. */
    private Result deleteTree(Command.DeleteTree delete) throws ReferenceFailure {
        String top = delete.path().value();
        requireDeletable(top, delete.expected());
        List<String> doomed = new ArrayList<>(nodes.keySet());
        doomed.removeIf(path -> !path.equals(top) && !path.startsWith(top + "/"));
        // Sorts parents before children, and siblings by name.
        doomed.sort(Comparator.comparing(path -> path.replace('/', '\0')));
        require(doomed.size() <= delete.limit(), ErrorCode.NOT_EMPTY, top);
        for (String path : doomed) {
            require(may(Permission.DELETE, path), ErrorCode.NO_AUTH, path);
        }
        Collections.reverse(doomed);
        doomed.forEach(this::remove);
        return new Result.TreeDeleted(doomed.size());
    }

    /** Checks the quota before the version. */
    private Result set(Command.SetData set) throws ReferenceFailure {
        String path = set.path().value();
        Node node = existing(path);
        require(may(Permission.WRITE, path), ErrorCode.NO_AUTH, path);
        requireWithinQuota(path, set.data());
        requireMet(node, set.expected(), path);
        return new Result.DataSet(write(path, set.data(), persists()));
    }

    private Result add(Command.Add add) throws ReferenceFailure {
        String path = add.path().value();
        require(featureLevel > 1, ErrorCode.BAD_ARGUMENTS, path);
        Node node = existing(path);
        require(may(Permission.READ, path) && may(Permission.WRITE, path), ErrorCode.NO_AUTH, path);
        long sum = ReferenceData.sum(node.data, add.delta())
                .orElseThrow(() -> new ReferenceFailure(ErrorCode.BAD_ARGUMENTS, path));
        byte[] data = ReferenceData.text(sum);
        requireWithinQuota(path, data);
        return new Result.Added(sum, write(path, data, persists()));
    }

    /** Validates the ACL before looking up the znode. */
    private Result setAcl(Command.SetAcl set) throws ReferenceFailure {
        String path = set.path().value();
        Acl acl = ReferenceAccess.stored(set.acl(), caller);
        if (acl == null) {
            throw new ReferenceFailure(ErrorCode.INVALID_ACL, path);
        }
        Node node = existing(path);
        require(may(Permission.ADMIN, path), ErrorCode.NO_AUTH, path);
        long aversion = node.stat().aversion();
        require(set.expectedAversion().orElse(aversion) == aversion, ErrorCode.BAD_VERSION, path);
        Stat old = counted(node.stat(), 0, 0, 1);
        Stat stat = ReferenceData.written(old, old.mzxid(), old.mtimeMs(), old.dataLength(), persists());
        nodes.put(path, new Node(stat, node.data(), node.createCount(), acl));
        return new Result.AclSet(stat);
    }

    /** An empty quota removes the existing quota. A new quota may be below the current usage. */
    private Result setQuota(Command.SetQuota set) throws ReferenceFailure {
        String path = set.path().value();
        require(may(Permission.ADMIN, "/zookeeper/quota"), ErrorCode.NO_AUTH, path);
        quotas.remove(path);
        if (!set.quota().equals(Quota.NONE)) {
            quotas.put(path, set.quota());
        }
        return new Result.Accepted();
    }

    /**
     * Attaching increments the session's epoch, which fences every older connection, and ends any absence that the
     * client had announced.
     */
    private Result attach(Command.AttachSession attach) throws ReferenceFailure {
        OpenedSession session = open(attach.sessionId());
        require(!session.isRevoked, ErrorCode.SESSION_EXPIRED, "");
        boolean isSecret = Arrays.equals(session.terms.secretHash(), attach.secretHash());
        require(isSecret, ErrorCode.WRONG_SECRET, "");
        session.epoch++;
        session.lingerMs = 0;
        return new Result.SessionAttached(
                attach.sessionId(), session.epoch, session.terms.timeoutMs(), session.lastNumber);
    }

    private Result linger(Command.Linger linger) throws ReferenceFailure {
        OpenedSession session = open(linger.sessionId());
        require(!session.isRevoked, ErrorCode.SESSION_EXPIRED, "");
        require(session.epoch == linger.expectedEpoch(), ErrorCode.SESSION_MOVED, "");
        session.epoch++;
        session.lingerMs = linger.lingerMs();
        return new Result.Done();
    }

    /** A kill needs ADMIN and spares internal sessions; an expiry is void if the client has attached since. */
    private Result close(Command.CloseSession close) throws ReferenceFailure {
        boolean respectsLease = close.reason() == Command.CloseReason.REVOKED;
        require(!respectsLease || featureLevel > 2, ErrorCode.BAD_ARGUMENTS, "");
        boolean isEviction = close.reason() == Command.CloseReason.EVICTED;
        require(!isEviction || featureLevel < 3 || owned(close.sessionId()).isEmpty(), ErrorCode.NOT_EMPTY, "");
        boolean isKill = respectsLease || isEviction || close.reason() == Command.CloseReason.KILLED;
        require(!isKill || may(Permission.ADMIN, "/zookeeper"), ErrorCode.NO_AUTH, "");
        OpenedSession session = open(close.sessionId());
        require(!isKill || !session.terms.internal(), ErrorCode.SESSION_EXPIRED, "");
        boolean isLate = close.reason() == Command.CloseReason.EXPIRED && close.expectedEpoch() != session.epoch;
        require(!isLate, ErrorCode.SESSION_MOVED, "");
        if (respectsLease && !owned(close.sessionId()).isEmpty()) {
            session.isRevoked = true;
        } else {
            owned(close.sessionId()).forEach(this::remove);
            sessions.remove(close.sessionId());
        }
        return new Result.Done();
    }

    private boolean isUsable(SessionId id) {
        OpenedSession session = sessions.get(id);
        return session != null && !session.isRevoked;
    }

    /**
     * Reaps only an empty container that once had a child, or an expired TTL znode, and only if it is unchanged since
     * it was found.
     */
    private Result reap(Command.Reap reap) throws ReferenceFailure {
        String path = reap.path().value();
        Node node = existing(path);
        Stat stat = node.stat();
        require(stat.numChildren() == 0, ErrorCode.NOT_EMPTY, path);
        boolean isLeft = stat.kind() == NodeKind.CONTAINER && node.createCount() > 0;
        boolean isDead = stat.kind() == NodeKind.TTL && timeMs > stat.mtimeMs() + stat.ttlMs();
        boolean isTheOne = stat.pzxid() == reap.expectedPzxid();
        require((isLeft || isDead) && isTheOne, ErrorCode.BAD_VERSION, path);
        remove(path);
        return new Result.Done();
    }

    private Node existing(String path) throws ReferenceFailure {
        require(nodes.containsKey(path), ErrorCode.NO_NODE, path);
        return node(path);
    }

    private Node readable(String path) throws ReferenceFailure {
        Node node = existing(path);
        require(may(Permission.READ, path), ErrorCode.NO_AUTH, path);
        return node;
    }

    private boolean may(Permission permission, String path) {
        return ReferenceAccess.may(caller, permission, node(path).acl());
    }

    private OpenedSession open(SessionId id) throws ReferenceFailure {
        OpenedSession session = sessions.get(id);
        if (session == null) {
            throw new ReferenceFailure(ErrorCode.SESSION_EXPIRED, "");
        }
        return session;
    }

    private void put(String path, NodeKind kind, SessionId owner, Acl acl, Command.Create how) {
        int length = length(how.data());
        long version = how.first().version();
        long count = how.first().sequence();
        Stat stat =
                new Stat(zxid, zxid, zxid, timeMs, timeMs, version, 2 * count, 0, owner, length, 0, kind, how.ttlMs());
        nodes.put(path, new Node(stat, how.data(), count, acl));
        countChild(parent(path), 1);
        changes.add(new Change.NodeCreated(
                new ZnodePath(path), acl, node(parent(path)).acl()));
    }

    private void remove(String path) {
        Acl acl = node(path).acl();
        nodes.remove(path);
        countChild(parent(path), -1);
        changes.add(new Change.NodeDeleted(
                new ZnodePath(path), acl, node(parent(path)).acl()));
    }

    /** Whether setting a container's data or ACL makes it persistent. */
    private boolean persists() {
        return featureLevel > 2 && !isOfZooKeeper;
    }

    private Stat write(String path, byte @Nullable [] data, boolean persists) {
        Node node = node(path);
        Stat old = counted(node.stat(), 1, 0, 0);
        Stat stat = ReferenceData.written(old, zxid, timeMs, length(data), persists);
        nodes.put(path, new Node(stat, data, node.createCount(), node.acl()));
        changes.add(new Change.DataChanged(new ZnodePath(path), node.acl()));
        return stat;
    }

    private void countChild(String path, int created) {
        Node node = node(path);
        Stat old = counted(node.stat(), 0, 1, 0);
        Stat stat = new Stat(
                old.czxid(),
                old.mzxid(),
                zxid,
                old.ctimeMs(),
                old.mtimeMs(),
                old.version(),
                old.cversion(),
                old.aversion(),
                old.ephemeralOwner(),
                old.dataLength(),
                old.numChildren() + created,
                old.kind(),
                old.ttlMs());
        nodes.put(path, new Node(stat, node.data(), node.createCount() + Math.max(created, 0), node.acl()));
    }

    private Node node(String path) {
        return Objects.requireNonNull(nodes.get(path), path);
    }

    private List<String> owned(SessionId id) {
        return nodes.keySet().stream()
                .filter(path -> node(path).stat().ephemeralOwner().equals(id))
                .toList();
    }

    /** The znodes by path. */
    public SortedMap<String, Node> nodes() {
        return Collections.unmodifiableSortedMap(nodes);
    }

    /** The quotas by path. */
    public SortedMap<String, Quota> quotas() {
        return Collections.unmodifiableSortedMap(quotas);
    }

    /** The feature level. */
    public int featureLevel() {
        return featureLevel;
    }

    /** The open sessions: epoch, last write number and ephemerals as text. */
    public SortedMap<SessionId, String> sessions() {
        TreeMap<SessionId, String> texts = new TreeMap<>();
        sessions.forEach((id, session) -> {
            String epoch = session.epoch + " lingers=" + session.lingerMs;
            texts.put(id, sessionText(epoch, session.lastNumber, session.outcomes.keySet(), owned(id)));
        });
        return texts;
    }

    /** Formats one session as {@link #sessions} does. */
    public static String sessionText(String epoch, long lastNumber, Collection<Long> cached, List<String> owned) {
        return "epoch=" + epoch + " last=" + lastNumber + " cached=" + new TreeSet<>(cached) + " owned=" + owned;
    }
}
