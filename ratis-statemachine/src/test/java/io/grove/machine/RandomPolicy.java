package io.grove.machine;

import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.Duty;
import io.grove.access.EditRejectedException;
import io.grove.access.PathMode;
import io.grove.access.Secret;
import io.grove.command.Command;
import io.grove.command.FeatureLevel;
import io.grove.testing.States;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A random policy over the paths of {@link RandomCommands}, with a naive implementation of the grant check. */
final class RandomPolicy {
    private static final Identity ANN = new Identity(Identity.DIGEST, "ann:" + "A".repeat(27) + "=");
    private static final Identity BOB = new Identity(Identity.USER, "bob");
    private static final Identity TEAM = new Identity(Identity.GROUP, "corp/team");
    private static final Identity NETWORK = new Identity(Identity.IP, "10.0.0.0/8");
    private static final Secret SECRET = new Secret("b".repeat(64), 1);
    private static final List<Identity> MEMBERS = List.of(ANN, ANN, BOB, BOB, TEAM, NETWORK, Identity.ANYONE);
    private static final List<Caller> CALLERS = List.of(
            Caller.ANONYMOUS,
            new Caller(List.of(ANN)),
            new Caller(List.of(BOB, SECRET.identity("bob"))),
            new Caller(List.of(new Identity(Identity.IP, "10.1.2.3"), ANN)),
            new Caller(List.of(new Identity(Identity.IP, "11.1.2.3"), new Identity(Identity.JWT, "corp/eve"), TEAM)));

    /** One name is a prefix of another, to catch paths that are compared as plain strings. */
    private static final List<String> NAMES = List.of("a", "b", "c", "ab");

    private final Random random;
    private final List<AccessEdit> edits = new ArrayList<>();

    RandomPolicy(Random random) {
        this.random = random;
        edits.add(new AccessEdit.AddUser("bob"));
        edits.add(new AccessEdit.AddSecret("bob", SECRET));
        for (int i = random.nextInt(6); i > 0; i--) {
            String role = "r" + i;
            edits.add(new AccessEdit.AddRole(role));
            edits.add(new AccessEdit.SetDuties(
                    role, random.nextInt(Duty.ALL + 1) & ~Duty.QUOTAS.bit() & ~Duty.SESSIONS.bit()));
            Stream.generate(() -> any(MEMBERS))
                    .limit(1 + random.nextInt(2))
                    .forEach(member -> edits.add(new AccessEdit.Bind(role, member)));
            Stream.generate(this::path)
                    .limit(4)
                    .distinct()
                    .forEach(
                            path -> edits.add(new AccessEdit.SetGrant(role, path, 1 + random.nextInt(Permission.ALL))));
        }
        Stream.generate(this::path)
                .limit(5)
                .distinct()
                .forEach(path -> edits.add(
                        new AccessEdit.SetMode(path, random.nextInt(4) == 0 ? PathMode.REPORT : PathMode.CLOSED)));
    }

    /** Returns the state with its policy replaced by this policy. */
    MachineState in(MachineState state) throws EditRejectedException {
        return with(state, AccessTable.EMPTY.with(edits, 1));
    }

    /** A state without roles and closed paths. The user stays, because ACLs may name it. */
    MachineState removedFrom(MachineState state) throws EditRejectedException {
        return with(state, AccessTable.EMPTY.with(edits.subList(0, 2), 1));
    }

    private static MachineState with(MachineState state, AccessTable table) {
        return MachineState.restored(
                state.tree(),
                state.sessions(),
                state.quotas(),
                table,
                state.zxid(),
                state.timeMs(),
                FeatureLevel.KNOWN);
    }

    /** Whether the path is open, or a role of the caller has a grant at or above it. */
    boolean grants(Caller caller, Permission permission, ZnodePath path) {
        boolean isClosed = all(AccessEdit.SetMode.class)
                .anyMatch(set -> set.mode() == PathMode.CLOSED && path.isWithin(set.path()));
        return !isClosed
                || (permission == Permission.READ && path.equals(SystemPaths.CONFIG))
                || grantsOf(caller)
                        .anyMatch(grant -> path.isWithin(grant.path()) && permission.isIn(grant.permissions()));
    }

    /** Whether the caller has some grant at, above or below a path. */
    boolean isNear(Caller caller, ZnodePath path) {
        return grantsOf(caller)
                .anyMatch(grant -> path.isWithin(grant.path()) || grant.path().isWithin(path));
    }

    private Stream<AccessEdit.SetGrant> grantsOf(Caller caller) {
        return all(AccessEdit.SetGrant.class)
                .filter(grant -> all(AccessEdit.Bind.class)
                        .anyMatch(bind -> bind.role().equals(grant.role()) && caller.is(bind.member())));
    }

    private <E> Stream<E> all(Class<E> kind) {
        return edits.stream().filter(kind::isInstance).map(kind::cast);
    }

    Caller caller() {
        return any(CALLERS);
    }

    ZnodePath path() {
        ZnodePath path = ZnodePath.ROOT;
        for (int depth = 1 + random.nextInt(3); depth > 0; depth--) {
            path = path.child(any(NAMES));
        }
        return random.nextInt(25) == 0 ? any(SystemPaths.all()) : path;
    }

    /** A state with some of the paths, and various ACLs. */
    MachineState tree() {
        MachineState state = MachineState.EMPTY;
        state = States.after(
                state,
                new Command.RaiseFeatureLevel(FeatureLevel.ACCESS),
                new Command.OpenSession(1_000, new byte[] {1}, "", false));
        for (int i = 0; i < 25; i++) {
            Acl acl = random.nextInt(4) > 0
                    ? Acl.OPEN
                    : new Acl(List.of(
                            new AclEntry(any(List.of(ANN, BOB, NETWORK)), Permission.ALL),
                            new AclEntry(Identity.ANYONE, 1 + random.nextInt(Permission.ALL))));
            state = States.after(
                    state,
                    new Command.Create(
                            path().value(),
                            null,
                            CreateMode.PERSISTENT,
                            SessionId.NONE,
                            0,
                            acl,
                            Command.IfExists.FAIL,
                            Command.CreateParents.PERSISTENT));
        }
        return state;
    }

    private <T> T any(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    @Override
    public String toString() {
        return edits.stream().map(AccessEdit::text).toList().toString();
    }
}
