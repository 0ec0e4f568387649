package io.grove.cli.subtree;

import io.grove.client.Acl;
import io.grove.client.BlockingReader;
import io.grove.client.CreateMode;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.GroveException;
import io.grove.client.IfExists;
import io.grove.client.NodeKind;
import io.grove.client.Operation;
import io.grove.client.ReadOptions;
import io.grove.client.ScannedZnode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The source of a copy: a subtree with its ACLs, so that a copied secret stays as protected as the original. */
public final class TreeCopy {
    private final Subtree from;
    private final Caller caller;
    private final List<String> quotas;

    /** The ACLs by path, as the ensemble returns them. */
    private final Map<String, Acl> acls = new LinkedHashMap<>();

    /**
     * Reads the ACLs and quotas of a subtree.
     *
     * @throws GroveException also when the caller may not read everything, or the subtree has changed
     */
    public TreeCopy(Subtree from, BlockingReader reader) throws InterruptedException {
        this.from = from;
        from.gaps().reject(reader, "nothing was changed");
        caller = new Caller(reader.whoAmI());
        Map<String, Acl> found = SubtreeAcls.read(reader, znodes(), ReadOptions.linearizable());
        for (ScannedZnode znode : znodes()) {
            Acl acl = found.get(znode.path());
            if (acl == null) {
                throw SubtreeAcls.changed(znode.path());
            }
            acls.put(znode.path(), acl);
        }
        quotas = Quotas.pathsBelow(reader, from.top());
    }

    static TreeCopy read(BlockingReader reader, String top) throws InterruptedException {
        return new TreeCopy(Subtree.read(reader, top, ReadOptions.linearizable()), reader);
    }

    /** Fails if ACLs or sequence counters changed since the read, which a commit's conditions do not detect. */
    void requireUnchanged(BlockingReader reader) throws InterruptedException {
        TreeCopy now = read(reader, from.top());
        for (Map.Entry<String, ScannedZnode> entry : now.from.znodes().entrySet()) {
            ScannedZnode znode = entry.getValue();
            ScannedZnode before = from.znodes().get(entry.getKey());
            if (before == null
                    || before.stat().cversion() != znode.stat().cversion()
                    || !acl(before).equals(now.acl(znode))) {
                throw SubtreeAcls.changed(znode.path());
            }
        }
    }

    Collection<ScannedZnode> znodes() {
        return from.znodes().values();
    }

    /** The caller who has read the source. */
    public Caller caller() {
        return caller;
    }

    /** The ACL that a copy of the znode gets. */
    Acl acl(ScannedZnode znode) {
        return caller.withoutHidden(shown(znode));
    }

    /** The ACLs of a copy, by path relative to its top. */
    public Map<String, Acl> copiedAcls() {
        Map<String, Acl> copied = new LinkedHashMap<>();
        from.znodes().forEach((end, znode) -> {
            if (!isEphemeral(znode)) {
                copied.put(end, acl(znode));
            }
        });
        return copied;
    }

    private Acl shown(ScannedZnode znode) {
        Acl acl = acls.getOrDefault(znode.path(), Acl.open());
        return InterimAcls.finalOf(acl).orElse(acl);
    }

    /** The final ACLs of the znodes that have an interim ACL, parents first. */
    Map<String, Acl> unfinishedAcls() {
        Map<String, Acl> unfinished = new LinkedHashMap<>();
        acls.forEach((path, acl) -> InterimAcls.finalOf(acl).ifPresent(last -> unfinished.put(path, last)));
        return unfinished;
    }

    /** The paths of the ephemerals, which no other session can own. */
    List<String> ephemerals() {
        return paths(TreeCopy::isEphemeral);
    }

    /** The paths of the znodes whose ACLs have entries that are partly hidden from the caller. */
    List<String> withHiddenEntries() {
        return paths(znode -> !isEphemeral(znode) && caller.missesEntriesOf(shown(znode)));
    }

    private List<String> paths(Predicate<ScannedZnode> condition) {
        return znodes().stream().filter(condition).map(ScannedZnode::path).toList();
    }

    private static boolean isEphemeral(ScannedZnode znode) {
        return znode.stat().kind() == NodeKind.EPHEMERAL;
    }

    /** Plans a copy at another path, without the ephemeral znodes. */
    public Copy at(String to, CreateParents parents) {
        List<Operation> operations = new ArrayList<>();
        Map<String, Long> counters = new LinkedHashMap<>();
        Set<String> restarting = new HashSet<>(emptyContainers());
        from.znodes().forEach((end, znode) -> {
            if (!isEphemeral(znode)) {
                CreateOptions options =
                        options(znode, acl(znode)).withParents(operations.isEmpty() ? parents : CreateParents.NO);
                operations.add(Operation.create(Subtree.join(to, end), znode.data(), options));
                if (Counters.of(znode.stat()) > 0 && !restarting.contains(znode.path())) {
                    counters.put(Subtree.join(to, end), Counters.of(znode.stat()));
                }
            }
        });
        return new Copy(to, operations, counters);
    }

    /**
     * The containers that have had children, but whose copies have none. The ensemble would delete such a copy if its
     * sequence counter were above 0.
     */
    private List<String> emptyContainers() {
        Set<String> parents = new HashSet<>();
        paths(znode -> !isEphemeral(znode)).forEach(path -> parents.add(Subtree.parent(path)));
        return paths(znode -> znode.stat().kind() == NodeKind.CONTAINER
                && Counters.of(znode.stat()) > 0
                && !parents.contains(znode.path()));
    }

    /** The options that create a znode with the same kind, TTL and version. */
    static CreateOptions options(ScannedZnode znode, Acl acl) {
        long ttlMs = znode.stat().ttlMs();
        Optional<Duration> ttl = ttlMs == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(ttlMs));
        return new CreateOptions(mode(znode), Optional.of(acl), ttl, IfExists.FAIL, CreateParents.NO, null, 0, 0)
                .continuing(hasTooHighVersion(znode) ? 0 : znode.stat().version(), 0);
    }

    private static boolean hasTooHighVersion(ScannedZnode znode) {
        return znode.stat().version() > Counters.FIRST_NUMBER_MAX;
    }

    private static CreateMode mode(ScannedZnode znode) {
        return switch (znode.stat().kind()) {
            case CONTAINER -> CreateMode.CONTAINER;
            case TTL -> CreateMode.TTL;
            default -> CreateMode.PERSISTENT;
        };
    }

    /** What a copy at this path lacks or changes, besides zxids and times. */
    public List<String> lossesAt(String to) {
        Losses losses = new Losses()
                .add("ephemerals are left out", ephemerals())
                .add("versions of more than 15 digits restart", paths(TreeCopy::hasTooHighVersion))
                .add("TTLs restart", paths(znode -> znode.stat().ttlMs() > 0))
                .add(
                        "empty containers restart their sequence numbers, and remain until they have had a child",
                        emptyContainers())
                .add(
                        "without ADMIN, other users' password hashes are hidden, so their ACL entries"
                                + (caller.proven().isPresent() ? " now name you" : " are left out"),
                        withHiddenEntries());
        List<String> sentences = new ArrayList<>(losses.sentences());
        for (String quota : quotas) {
            sentences.add("the quota of " + quota + " is not copied; 'grove quota set' gives "
                    + Subtree.join(to, Subtree.end(from.top(), quota)) + " a quota");
        }
        return sentences;
    }

    /** What a copy to files omits or changes. */
    public List<String> lossesInFiles() {
        return new Losses()
                .add(
                        "ACLs are not copied to files",
                        paths(znode -> !shown(znode).equals(Acl.open())))
                .add(
                        "ephemeral, container and TTL znodes become ordinary files and directories",
                        paths(znode -> znode.stat().kind() != NodeKind.PERSISTENT))
                .add("quotas are not copied to files", quotas)
                .sentences();
    }
}
