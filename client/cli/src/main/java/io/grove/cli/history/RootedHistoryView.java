package io.grove.cli.history;

import io.grove.cli.past.Past;
import io.grove.cli.past.PastPoint;
import io.grove.cli.subtree.Change;
import io.grove.cli.subtree.Recovery;
import io.grove.cli.subtree.Recovery.Branch;
import io.grove.cli.subtree.Recovery.Listed;
import io.grove.cli.subtree.Subtree;
import io.grove.client.Root;
import io.grove.client.ScannedZnode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A history whose paths are relative to a root. Paths outside the root are omitted. */
public final class RootedHistoryView implements Past {

    private final Root root;
    private final Past whole;

    public RootedHistoryView(Root root, Past whole) {
        this.root = root;
        this.whole = whole;
    }

    /** The view from this root; closing it closes the history. */
    public static Past of(Root root, Past whole) {
        return root.isNone() ? whole : new RootedHistoryView(root, whole);
    }

    @Override
    public Then subtree(String path, int depth, PastPoint at) {
        Then then = whole.subtree(root.whole(path), depth, at);
        List<ScannedZnode> znodes =
                then.subtree().znodes().values().stream().map(this::relative).toList();
        return new Then(
                then.zxid(),
                then.time(),
                Subtree.of(root, path, znodes),
                relative(then.lists()),
                relative(then.quotas()),
                then.policy());
    }

    @Override
    public Recovery recovery(String path, String to, PastPoint at) {
        Recovery found = whole.recovery(root.whole(path), root.whole(to), at);
        return new Recovery(
                found.zxid(),
                found.time(),
                relative(found.then()),
                relative(found.end()),
                found.endZxid(),
                relative(found.used()),
                relative(found.laterAcls()),
                found.earlierPolicies(),
                found.endPolicy(),
                found.unknown(),
                found.ensemble());
    }

    @Override
    public void changes(String path, int depth, @Nullable PastPoint after, PastPoint until, Timeline timeline) {
        whole.changes(root.whole(path), depth, after, until, new Timeline() {
            @Override
            public boolean changed(Entry entry) {
                return timeline.changed(
                        new Entry(entry.zxid(), entry.time(), entry.client(), relative(entry.change())));
            }

            @Override
            public void gap(String what) {
                timeline.gap(what);
            }
        });
    }

    private Change relative(Change change) {
        return new Change(
                change.kind(),
                root.relative(change.path()).orElseThrow(),
                change.before(),
                change.after(),
                change.aclBefore(),
                change.aclAfter());
    }

    private ScannedZnode relative(ScannedZnode znode) {
        return new ScannedZnode(root.relative(znode.path()).orElseThrow(), znode.stat(), znode.data());
    }

    private Branch relative(Branch branch) {
        Map<String, Listed> znodes = relative(branch.znodes());
        znodes.replaceAll((path, listed) -> new Listed(relative(listed.znode()), listed.acl()));
        return new Branch(znodes, relative(branch.quotas()));
    }

    private List<String> relative(List<String> paths) {
        return paths.stream().flatMap(path -> root.relative(path).stream()).toList();
    }

    private <V> Map<String, V> relative(Map<String, V> byPath) {
        Map<String, V> below = new LinkedHashMap<>();
        byPath.forEach((path, value) -> root.relative(path).ifPresent(relative -> below.put(relative, value)));
        return below;
    }

    @Override
    public void close() {
        whole.close();
    }
}
