package io.grove.machine;

import io.grove.access.AccessTable;
import io.grove.access.MoveState;
import io.grove.access.Tenant;
import io.grove.command.FeatureLevel;
import io.grove.command.MoveEdit;
import io.grove.command.MoveProgress;
import io.grove.machine.Fingerprint.Text;
import io.grove.session.RecordedWrite;
import io.grove.session.Session;
import io.grove.session.SessionTable;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.Identity;
import io.grove.tree.NodeKind;
import io.grove.tree.Permission;
import io.grove.tree.Quota;
import io.grove.tree.QuotaTable;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import io.grove.tree.ZnodeVisitor;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The digest of a state: it shows that members which applied the same log have the same state (APPLY_IS_DETERMINISTIC).
 *
 * <p>The content digest is the sum, modulo 2^64, of one hash for each fact: the metadata of each znode, the data of
 * each znode, each session, each recorded write of a session, each quota, the policy. Each hash is a
 * {@link Fingerprint} of the fact together with its key (path, session id, write number). Because hashes can be
 * subtracted, a command updates the digest by the hashes of what it changed, whatever the size of the state. (An
 * additive hash of a set: Bellare, Micciancio, "A New Paradigm for Collision-Free Hashing", 1997; ZooKeeper's tree
 * digest is of the same kind.) The final digest also includes zxid, time, feature level and the progress of a move.
 *
 * <p>The tree determines which ephemerals a session owns, so this has no hash of its own.
 */
public final class StateDigest {
    /**
     * Version of the algorithm. Members compare only digests of the same version, so that a new algorithm does not look
     * like a divergence during a rolling upgrade.
     */
    public static final int VERSION = 1;

    private static final long TAG_STATE = 1;
    private static final long TAG_METADATA = 2;
    private static final long TAG_DATA = 3;
    private static final long TAG_SESSION = 4;
    private static final long TAG_WRITE = 5;
    private static final long TAG_QUOTA = 6;
    private static final long TAG_ACCESS = 7;

    /** From this size on, a stored hash adds less than 1 % to a value's memory. */
    private static final int KEPT_HASH_BYTES_MIN = 4 << 10;

    private static final Text[] KINDS =
            Arrays.stream(NodeKind.values()).map(kind -> Text.of(kind.name())).toArray(Text[]::new);
    private static final Text OPEN_SCHEME = Text.of(Identity.ANYONE.scheme());
    private static final Text OPEN_ID = Text.of(Identity.ANYONE.id());

    private StateDigest() {}

    static long of(long contentDigest, long zxid, long timeMs, int featureLevel, MoveProgress move) {
        Fingerprint fingerprint =
                new Fingerprint(TAG_STATE).add(contentDigest).add(zxid).add(timeMs);
        if (!move.equals(MoveProgress.NONE)) {
            fingerprint.add(move.run()).add(move.step()).add(move.sourceZxid()).add(move.isFinished() ? 1 : 0);
        }
        // The first feature level is not hashed, so that the digest equals that of older versions, whose members
        // compare it.
        return featureLevel == FeatureLevel.FIRST
                ? fingerprint.value()
                : fingerprint.add(featureLevel).value();
    }

    /** Sums the hashes of the visited znodes, in any order. Not thread-safe. */
    public static final class OfZnodes implements ZnodeVisitor {
        private long sum;

        @Override
        public void visit(ZnodePath path, Znode znode) {
            // Ignores a stored hash, so that tests can verify the stored hashes against a complete computation.
            Text key = Text.of(path.value());
            sum += metadata(key, znode, znode.children().size()) + data(key, znode.data());
        }
    }

    static long contentOf(ZnodeTree tree, SessionTable sessions, QuotaTable quotas, AccessTable access) {
        OfZnodes znodes = new OfZnodes();
        tree.forEach(znodes);
        return contentOf(znodes, sessions, quotas, access);
    }

    /** The content digest of a state whose znodes were all visited, each once. */
    public static long contentOf(OfZnodes znodes, SessionTable sessions, QuotaTable quotas, AccessTable access) {
        long sum = znodes.sum + access(access);
        for (Session session : sessions) {
            sum += session(session) + writes(session);
        }
        for (ZnodePath path : quotas.paths()) {
            sum += quota(path, quotas.find(path));
        }
        return sum;
    }

    /** The sum of a znode's metadata hash and data hash. */
    static long znode(ZnodePath path, Znode znode) {
        Text key = Text.of(path.value());
        OptionalLong kept = znode.dataHash();
        return metadata(key, znode, znode.children().size())
                + (kept.isPresent() ? kept.getAsLong() : data(key, znode.data()));
    }

    /** Stores the hash of a large value in its znode, so that replacing or deleting it need not hash it again. */
    static Znode withDataHash(ZnodePath path, Znode znode) {
        return znode.dataLength() < KEPT_HASH_BYTES_MIN
                ? znode
                : znode.withDataHash(data(Text.of(path.value()), znode.data()));
    }

    /** The digest contribution of a znode that a move copies, when it has this number of children. */
    public static long moved(MoveEdit.PutZnode put, int children) {
        Text key = Text.of(put.path().value());
        Znode znode = Znode.restored(put.stat(), put.createCount(), put.acl(), put.data());
        return put.path().equals(SystemPaths.ZOOKEEPER) ? 0 : metadata(key, znode, children) + data(key, put.data());
    }

    /** The digest contribution of a session that a move from ZooKeeper copies. */
    public static long moved(MoveEdit.PutSession put) {
        return session(Session.opened(put.id(), put.terms()));
    }

    /** The digest contribution of a quota that a move copies. */
    public static long moved(MoveEdit.PutQuota put) {
        return put.quota().equals(Quota.NONE) ? 0 : quota(put.path(), put.quota());
    }

    /**
     * The digest of everything that a move from ZooKeeper has copied: the content digest without the ensemble's own
     * content.
     */
    static long moved(MachineState state) {
        long sum = state.contentDigest() - access(state.access());
        for (ZnodePath path : List.of(SystemPaths.ZOOKEEPER, SystemPaths.CONFIG)) {
            sum -= znode(path, Objects.requireNonNull(state.tree().find(path)));
        }
        for (Session session : state.sessions()) {
            sum -= session.isInternal() ? session(session) + writes(session) : 0;
        }
        return sum;
    }

    static long metadata(ZnodePath path, Znode znode) {
        return metadata(Text.of(path.value()), znode, znode.children().size());
    }

    @SuppressWarnings("EnumOrdinal")
    private static long metadata(Text path, Znode znode, int children) {
        Fingerprint fingerprint = new Fingerprint(TAG_METADATA)
                .add(path)
                .add(znode.czxid())
                .add(znode.mzxid())
                .add(znode.pzxid())
                .add(znode.ctimeMs())
                .add(znode.mtimeMs())
                .add(znode.version())
                .add(znode.createCount())
                .add(children)
                .add(znode.owner().value())
                .add(KINDS[znode.kind().ordinal()])
                .add(znode.ttlMs())
                .add(znode.aversion());
        addAcl(fingerprint, znode.acl());
        return fingerprint.value();
    }

    private static void addAcl(Fingerprint fingerprint, Acl acl) {
        fingerprint.add(acl.entries().size());
        if (acl.isOpen()) {
            fingerprint.add(OPEN_SCHEME).add(OPEN_ID).add(Permission.ALL);
            return;
        }
        for (AclEntry entry : acl.entries()) {
            fingerprint
                    .add(entry.identity().scheme())
                    .add(entry.identity().id())
                    .add(entry.permissions());
        }
    }

    /** The digest contribution of a quota; 0 if there is none. */
    static long quota(ZnodePath path, @Nullable Quota quota) {
        if (quota == null) {
            return 0;
        }
        return new Fingerprint(TAG_QUOTA)
                .add(path.value())
                .add(quota.softCount().orElse(-1))
                .add(quota.softBytes().orElse(-1))
                .add(quota.hardCount().orElse(-1))
                .add(quota.hardBytes().orElse(-1))
                .value();
    }

    /** The digest contribution of the policy; 0 if it was never changed, as on members of earlier versions. */
    static long access(AccessTable table) {
        if (table.version() == 0) {
            return 0;
        }
        Fingerprint fingerprint = new Fingerprint(TAG_ACCESS).add(table.version());
        fingerprint.add(table.users().size());
        table.users().forEach((name, secrets) -> {
            fingerprint.add(name).add(secrets.size());
            secrets.forEach(secret -> fingerprint.add(secret.hash()).add(secret.createdMs()));
        });
        fingerprint.add(table.roles().size());
        table.roles().forEach((name, role) -> {
            fingerprint
                    .add(name)
                    .add(role.duties())
                    .add(role.grants().size())
                    .add(role.members().size());
            role.grants().forEach((path, mask) -> fingerprint.add(path.value()).add(mask));
            role.members()
                    .forEach((member, _) -> fingerprint.add(member.scheme()).add(member.id()));
        });
        table.paths().forEach((path, mode) -> fingerprint.add(path.value()).add(mode.name()));
        table.tenants().forEach((name, tenant) -> add(fingerprint, tenant));
        return fingerprint.value();
    }

    private static void add(Fingerprint fingerprint, Tenant tenant) {
        Tenant.Limits limits = tenant.limits();
        fingerprint.add(tenant.name()).add(tenant.root().value()).add(tenant.isFrozen() ? 1 : 0);
        fingerprint
                .add(limits.bytes())
                .add(limits.znodes())
                .add(limits.sessions())
                .add(limits.watches());
        fingerprint.add(limits.requestsPerSecond()).add(limits.burst()).add(tenant.sinceZxid());
        MoveState moveState = tenant.moveState();
        if (!moveState.equals(MoveState.NONE)) {
            fingerprint.add(moveState.phase().name()).add(moveState.mark());
            fingerprint.add(moveState.destination()).add(moveState.leaseMs());
        }
    }

    private static long data(Text path, byte @Nullable [] data) {
        return new Fingerprint(TAG_DATA).add(path).add(data).value();
    }

    static long session(Session session) {
        Fingerprint fingerprint = new Fingerprint(TAG_SESSION)
                .add(session.id().value())
                .add(session.timeoutMs())
                .add(session.secretHash())
                .add(session.clientName())
                .add(session.isInternal() ? 1 : 0)
                .add(session.attachEpoch())
                .add(session.lastWriteNumber())
                .add(session.lingerMs())
                .add(session.ephemeralsMax())
                .add(session.terms().labels().size());
        if (!session.terms().labels().isEmpty()) {
            session.terms()
                    .labels()
                    .forEach((name, value) -> fingerprint.add(name).add(value));
        }
        if (session.isRevoked()) {
            fingerprint.add(1);
        }
        if (session.contenders().isReplicated()) {
            fingerprint.add(session.contenders().othersZxid());
            session.contenders()
                    .queues()
                    .forEach(queue -> fingerprint.add(queue.pathHash()).add(queue.zxid()));
        }
        return (session.tenant().isEmpty() ? fingerprint : fingerprint.add(session.tenant())).value();
    }

    static long writes(Session session) {
        long sum = 0;
        long number = session.window().firstNumber();
        for (RecordedWrite write : session.window().recorded().toList()) {
            sum += write(session.id(), number++, write);
        }
        return sum;
    }

    static long write(SessionId session, long number, RecordedWrite write) {
        Fingerprint fingerprint =
                new Fingerprint(TAG_WRITE).add(session.value()).add(number).add(write.zxid());
        ResultFingerprint.add(fingerprint, write.result());
        return fingerprint.value();
    }
}
