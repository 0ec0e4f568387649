package io.grove.cli.subtree;

import io.grove.client.Acl;
import io.grove.client.BlockingGrove;
import io.grove.client.CreateMode;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.IfExists;
import io.grove.client.Operation;
import io.grove.client.Permission;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Writes a part of the tree, in one commit if possible. Two things need more steps: parents whose ACLs forbid creating
 * their children ({@link InterimAcls}), and parents that have to skip many sequence numbers ({@link Counters}). These
 * parents are then created first; the rest still takes effect atomically.
 *
 * @param progress receives remarks during a long step
 * @param incomplete receives what the result lacks
 * @param setsFirstNumbers whether new znodes begin with a version and a sequence number. If so, new parents need not
 *     skip numbers
 */
public record Writing(
        BlockingGrove grove,
        Limits limits,
        Consumer<String> progress,
        Consumer<String> incomplete,
        boolean setsFirstNumbers) {
    /** Up to this many sequence numbers are skipped within the main commit; more need separate commits. */
    private static final long SKIPS_IN_THE_COMMIT_MAX = 1_000;

    /**
     * What the user allows.
     *
     * @param isInParts whether operations that are too large for one commit are committed piece by piece
     * @param skipsMax how many sequence numbers may be skipped in all
     * @param mayRestart whether counters beyond that limit are left unchanged, instead of causing a failure
     */
    public record Limits(boolean isInParts, long skipsMax, boolean mayRestart) {}

    /** A precondition of a write that the check operations of a commit cannot express. */
    interface Condition {
        /** Throws {@link GroveException} unless the condition holds. */
        void require() throws InterruptedException;
    }

    /**
     * Commits operations, and returns the zxid. Parents continue at the given counters.
     *
     * @param top a new znode that keeps the interim ACL marker until all steps are done
     * @param afterSkips checked after the separate commits that skip numbers, which may take minutes
     */
    long run(List<Operation> given, Map<String, Long> wanted, Optional<String> top, Condition afterSkips)
            throws InterruptedException {
        Caller caller = new Caller(grove.whoAmI());
        List<Operation> named = withAncestors(given, caller, top.isPresent());
        List<Operation> operations = Counters.withFirstNumbers(named, wanted, setsFirstNumbers);
        Counters needed = Counters.toReach(wanted, operations, grove);
        // A copy (top is present) needs no permission check: it creates all of its parents, with ACLs that allow
        // skipping sequence numbers.
        Counters counters =
                (top.isPresent() ? needed : needed.permitted(caller, grove, incomplete)).within(limits, incomplete);
        Set<String> marked = top.map(Set::of).orElse(Set.of());
        if (counters.total() <= SKIPS_IN_THE_COMMIT_MAX) {
            List<Operation> all = counters.among(operations, SKIPS_IN_THE_COMMIT_MAX);
            InterimAcls acls = InterimAcls.of(all, caller, Set.of());
            acls = acls.finalAcls().isEmpty() ? acls : InterimAcls.of(all, caller, marked);
            try {
                long zxid = all.isEmpty() ? 0 : Commits.atomically(grove, acls.operations());
                finish(acls, top);
                return zxid;
            } catch (GroveException e) {
                if (e.reason() != Reason.TOO_LARGE) {
                    throw e;
                }
            }
        }
        InterimAcls acls = InterimAcls.of(counters.among(operations, 1), caller, marked);
        return inSteps(acls, counters, top, afterSkips);
    }

    private long inSteps(InterimAcls acls, Counters counters, Optional<String> top, Condition afterSkips)
            throws InterruptedException {
        List<Operation> operations = acls.operations().stream()
                .filter(operation -> !isSkip(operation, counters))
                .toList();
        Commits.dryRun(grove, operations, limits.isInParts());
        Set<String> early = early(operations, counters, top);
        boolean isMove = top.isPresent() && operations.stream().anyMatch(Operation.Delete.class::isInstance);
        List<Operation> first = new ArrayList<>();
        List<Operation> rest = new ArrayList<>();
        for (Operation operation : operations) {
            boolean isEarly = operation instanceof Operation.Create && early.contains(operation.path());
            (isEarly ? first : rest).add(operation);
            if (isEarly && isMove && (operation.path() + "/").startsWith(top.get() + "/")) {
                rest.add(Operation.check(
                        operation.path(),
                        ((Operation.Create) operation).options().firstVersion()));
            }
        }
        long zxid = first.isEmpty() ? 0 : Commits.run(grove, first, true);
        try {
            counters.advance(grove, progress);
            afterSkips.require();
            zxid = rest.isEmpty() ? zxid : Commits.run(grove, rest, limits.isInParts());
            finish(acls, top);
            return zxid;
        } catch (GroveException e) {
            throw Commits.with(e, "; " + top.orElse("the change") + " is unfinished: the same command continues it");
        }
    }

    private static boolean isSkip(Operation operation, Counters counters) {
        return operation.path().endsWith(Counters.CHILD)
                && counters.skips().containsKey(Subtree.parent(operation.path()));
    }

    /**
     * The znodes to create first: the top, the parents that skip numbers, and their ancestors. Any of them that would
     * expire while empty also gets a child.
     */
    private static Set<String> early(List<Operation> operations, Counters counters, Optional<String> top) {
        Set<String> early = new HashSet<>();
        for (String parent :
                Stream.concat(top.stream(), counters.skips().keySet().stream()).toList()) {
            for (String path = parent; !path.isEmpty(); path = Subtree.parent(path)) {
                early.add(path);
            }
        }
        Set<String> endangered = new HashSet<>();
        for (Operation operation : operations) {
            if (operation instanceof Operation.Create create) {
                if (endangered.remove(Subtree.parent(create.path()))) {
                    early.add(create.path());
                }
                if (early.contains(create.path()) && create.options().mode() != CreateMode.PERSISTENT) {
                    endangered.add(create.path());
                }
            }
        }
        return early;
    }

    private void finish(InterimAcls acls, Optional<String> top) throws InterruptedException {
        Map<String, Acl> topFirst = new LinkedHashMap<>();
        top.ifPresent(
                path -> topFirst.compute(path, (same, none) -> acls.finalAcls().get(path)));
        topFirst.putAll(acls.finalAcls());
        InterimAcls.set(grove, topFirst);
    }

    /**
     * Adds explicit creates for missing ancestors, which would otherwise keep an interim ACL or reject their own child.
     */
    private List<Operation> withAncestors(List<Operation> operations, Caller caller, boolean mayMark)
            throws InterruptedException {
        Set<String> known = new HashSet<>(Set.of("", "/"));
        List<Operation> all = new ArrayList<>();
        for (Operation operation : operations) {
            if (operation instanceof Operation.Create create) {
                Acl acl = InterimAcls.aclOf(create);
                if (create.options().createParents() == CreateParents.PERSISTENT
                        && (mayMark || !acl.equals(Acl.open()))) {
                    int index = all.size();
                    CreateOptions options = CreateOptions.persistent()
                            .withAcl(acl)
                            .ifExists(
                                    caller.may(Set.of(Permission.CREATE, Permission.READ), acl)
                                            ? IfExists.KEEP
                                            : IfExists.FAIL);
                    for (String path = Subtree.parent(create.path());
                            known.add(path) && !exists(path);
                            path = Subtree.parent(path)) {
                        all.add(index, Operation.create(path, null, options));
                    }
                }
                known.add(create.path());
            }
            all.add(operation);
        }
        return all;
    }

    private boolean exists(String path) throws InterruptedException {
        try {
            return grove.exists(path);
        } catch (GroveException e) {
            if (e.reason() != Reason.NO_AUTH) {
                throw e;
            }
            return true;
        }
    }
}
