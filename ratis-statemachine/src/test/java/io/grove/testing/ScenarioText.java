package io.grove.testing;

import io.grove.command.Change;
import io.grove.command.Result;
import io.grove.machine.MachineState;
import io.grove.tree.NodeKind;
import io.grove.tree.Quota;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.SystemPaths;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Formats the responses in scenarios. Sessions appear under their names. */
public final class ScenarioText {
    private final Function<SessionId, String> names;

    ScenarioText(Function<SessionId, String> names) {
        this.names = names;
    }

    String result(Result result) {
        return switch (result) {
            case Result.Created created -> created(created);
            case Result.DataSet set -> "set to version " + set.stat().version();
            case Result.Added added ->
                "sum " + added.value() + " at version " + added.stat().version();
            case Result.Deleted _ -> "deleted";
            case Result.TreeDeleted deleted -> "deleted " + deleted.count() + " znodes";
            case Result.AclSet set -> "set to aversion " + set.stat().aversion();
            case Result.Accepted _ -> "quota set";
            case Result.Checked _ -> "holds";
            case Result.SessionAttached attached ->
                "session " + names.apply(attached.sessionId()) + " epoch=" + attached.attachEpoch() + " timeout="
                        + attached.timeoutMs() + "ms last-write=" + attached.lastWriteNumber();
            case Result.Done _ -> "done";
            case Result.Failure failure ->
                failure.code()
                        + (failure.path().isEmpty() ? "" : " " + quotedIfOdd(failure.path()))
                        + (failure.failedOperation() < 0 ? "" : " at operation " + failure.failedOperation());
            case Result.Committed committed ->
                "committed " + committed.results().size();
            default -> read(result);
        };
    }

    private static String created(Result.Created created) {
        return switch (created.outcome()) {
            case CREATED -> "created " + created.path();
            case KEPT ->
                "kept " + created.path() + " at version " + created.stat().version();
            case DATA_SET ->
                "set " + created.path() + " to version " + created.stat().version();
        };
    }

    private static String read(Result result) {
        return switch (result) {
            case Result.StatRead read ->
                read.stat() == null ? "no znode" : "version " + read.stat().version();
            case Result.DataRead read ->
                data(read.data()) + " of version " + read.stat().version();
            case Result.ChildrenRead read ->
                read.names() + " of cversion " + read.stat().cversion();
            default -> throw new IllegalStateException("no text for " + result);
        };
    }

    static String change(Change change) {
        return change.getClass().getSimpleName() + " " + change.path();
    }

    List<String> stat(Stat stat) {
        return List.of(
                "czxid=" + stat.czxid() + " mzxid=" + stat.mzxid() + " pzxid=" + stat.pzxid() + " ctime="
                        + stat.ctimeMs() + " mtime=" + stat.mtimeMs(),
                "version=" + stat.version() + " cversion=" + stat.cversion() + " aversion=" + stat.aversion()
                        + " data-length=" + stat.dataLength() + " children=" + stat.numChildren() + " "
                        + kind(stat));
    }

    /** Lists a subtree, one line for each znode. A listing of the root omits the znodes below {@code /zookeeper}. */
    List<String> tree(MachineState state, ScenarioLine line) {
        ZnodePath top = line.wordCount() > 1 ? new ZnodePath(line.word(1)) : ZnodePath.ROOT;
        List<String> lines = new ArrayList<>();
        for (TreeWalk walk = state.tree().walk(top); walk.advance(); ) {
            Znode znode = walk.znode();
            if (top.isRoot() && walk.path().equals(SystemPaths.ZOOKEEPER)) {
                walk.skipDescendants();
                continue;
            }
            String kind = znode.kind() == NodeKind.PERSISTENT ? "" : " " + kind(znode.stat());
            lines.add(walk.path() + " " + data(znode.data()) + kind);
        }
        return lines;
    }

    /** The quotas, each with its current use. */
    static List<String> quotas(MachineState state) {
        List<String> lines = new ArrayList<>();
        for (ZnodePath path : state.quotas().paths()) {
            Quota quota = Objects.requireNonNull(state.quotas().find(path));
            Znode top = state.tree().find(path);
            long count = top == null ? 0 : 1 + top.descendants();
            long bytes = top == null ? 0 : top.dataLength() + top.descendantBytes();
            lines.add(path + ScenarioAccess.text(quota) + ": " + count + " znodes, " + bytes + " bytes"
                    + (quota.isSoftExceeded(count, bytes) ? ", soft limit exceeded" : ""));
        }
        return lines.isEmpty() ? List.of("none") : lines;
    }

    static String data(byte @Nullable [] data) {
        return data == null ? "null" : '"' + new String(data, StandardCharsets.UTF_8) + '"';
    }

    /** Writes the invisible and non-ASCII characters of a path as Unicode escapes. */
    public static String quotedIfOdd(String path) {
        StringBuilder text = new StringBuilder();
        path.chars()
                .forEach(c -> text.append(
                        c > ' ' && c < 0x7f ? String.valueOf((char) c) : String.format(Locale.ROOT, "\\u%04x", c)));
        return text.toString();
    }

    private String kind(Stat stat) {
        return stat.kind().name().toLowerCase(Locale.ROOT)
                + (stat.ttlMs() == 0 ? "" : "=" + stat.ttlMs() + "ms")
                + (stat.ephemeralOwner().isNone() ? "" : " owner=" + names.apply(stat.ephemeralOwner()));
    }
}
