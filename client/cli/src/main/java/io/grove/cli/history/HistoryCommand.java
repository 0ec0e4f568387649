package io.grove.cli.history;

import io.grove.cli.ConnectedCommand;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.LivePolicy;
import io.grove.cli.OutputFormat;
import io.grove.cli.admin.AuditText;
import io.grove.cli.past.Past;
import io.grove.cli.past.PastPoint;
import io.grove.cli.past.ReplayedHistories;
import io.grove.cli.subtree.Change;
import io.grove.cli.subtree.Grants;
import io.grove.cli.subtree.Omissions;
import io.grove.cli.subtree.Subtree;
import io.grove.cli.znode.ChangeText;
import io.grove.cli.znode.DiffCommand;
import io.grove.cli.znode.GetCommand;
import io.grove.cli.znode.TreeDescription;
import io.grove.cli.znode.TreeText;
import io.grove.client.Acl;
import io.grove.client.GroveException;
import io.grove.client.ScannedZnode;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grove history}: shows and restores earlier versions of znodes. */
@Command(
        name = "history",
        description = {
            "Shows and restores earlier versions of znodes. By default, members keep one day of history.",
            "Requires an administrator or the backup duty, and as much memory as a member.",
            "A tenant's owner needs neither for that tenant's subtree. While no administrator is named, every client"
                    + " can read the history of the znodes that it may read."
        },
        subcommands = {
            HistoryCommand.Ls.class,
            HistoryCommand.Show.class,
            HistoryCommand.Diff.class,
            RestoreCommand.class,
            HistoryCommand.Purge.class
        })
public final class HistoryCommand {
    private static final String DEPTH = "Maximum depth; 0 means only the znode itself. Default: unlimited";

    private HistoryCommand() {}

    private static int checked(int depth, ConnectedCommand command) {
        if (depth < 0) {
            throw command.wrongUsage("--depth " + depth + " is negative");
        }
        return depth;
    }

    private static GroveException missing(String path, Past.Then then) {
        return new GroveException(
                GroveException.Reason.NO_NODE,
                path + " did not exist at zxid " + then.zxid() + "; 'grove history list' shows when it did",
                GroveException.Facts.ofPath(path));
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists changes, oldest first: time, zxid, user, and + created, - deleted or ~ changed.",
            footer = {"", "Exit code 1 also means that history is missing for part of the requested period."})
    static final class Ls extends HistoryReaderCommand implements Past.Timeline {
        @Option(
                names = "--since",
                paramLabel = "WHEN",
                converter = PastPoint.Text.class,
                description = "Only from this point on: " + PastPoint.FORMS + ". Default: all that is kept")
        private @Nullable PastPoint since;

        @Option(
                names = "--until",
                paramLabel = "WHEN",
                converter = PastPoint.Text.class,
                description = "Only up to this point. Default: now")
        private PastPoint until = PastPoint.LATEST;

        @Option(names = "--depth", paramLabel = "N", description = DEPTH)
        private int depth = Integer.MAX_VALUE;

        private boolean hasGap;
        private boolean hasChange;

        @Override
        int run(Past history) {
            if (since != null && (isAfter(since.zxid(), until.zxid()) || isAfter(since.timeMs(), until.timeMs()))) {
                throw wrongUsage("--since is after --until");
            }
            history.changes(path(), checked(depth, this), since == null ? null : since.before(), until, this);
            if (!hasChange) {
                output().remark("No changes match.");
            }
            return hasGap ? GroveCli.REFUSED : 0;
        }

        private static boolean isAfter(long begin, long end) {
            return begin != Long.MAX_VALUE && begin > end;
        }

        @Override
        public boolean changed(Past.Entry entry) {
            hasChange = true;
            JsonLine fields =
                    new JsonLine().put("time", entry.time().toString()).put("zxid", entry.zxid());
            output().result(
                            AuditText.fields(ChangeText.fields(fields, entry.change()), entry.client()),
                            entry.zxid(),
                            "%-24s  %d  %s  %s"
                                    .formatted(
                                            entry.time(),
                                            entry.zxid(),
                                            AuditText.who(entry.client()),
                                            ChangeText.text(entry.change())));
            return !output().isReaderGone();
        }

        @Override
        public void gap(String what) {
            hasGap = true;
            output().incomplete(what);
        }
    }

    @Command(
            name = "show",
            description = "Prints an earlier version of a subtree, with its data."
                    + " -o yaml or -o json prints a file for 'grove apply'; -o value prints the znode's data.")
    static final class Show extends HistoryReaderCommand {
        @ArgGroup
        private @Nullable Point point;

        @Option(names = "--depth", paramLabel = "N", description = DEPTH)
        private int depth = Integer.MAX_VALUE;

        @Override
        int run(Past history) throws IOException {
            boolean isValue = output().format() == OutputFormat.VALUE;
            Past.Then then = history.subtree(path(), isValue ? 0 : checked(depth, this), pointOf(point));
            Subtree subtree = then.subtree();
            ScannedZnode top = subtree.znodes().get("");
            if (top == null) {
                throw missing(path(), then);
            }
            if (isValue) {
                byte[] data = top.data();
                source().bytesOut().write(GetCommand.forStandardOutput(data == null ? new byte[0] : data));
                source().bytesOut().flush();
            } else if (output().format().hasFields()) {
                Map<String, Acl> lasting = new HashMap<>(then.lists());
                subtree.znodes().values().stream()
                        .filter(znode -> !Subtree.isLasting(subtree.root(), znode)
                                && !znode.path().equals(path()))
                        .forEach(znode -> lasting.remove(znode.path()));
                output().result(TreeDescription.of(subtree, lasting, closed(then)), "", "");
                Omissions.of(subtree, lasting, depth, then.quotas()).forEach(output()::incomplete);
            } else {
                output().remark(
                                then.zxid() == 0
                                        ? "The state before the first write:"
                                        : "The state at zxid " + then.zxid() + " of " + then.time() + ":");
                new TreeText(output(), true).draw(subtree);
            }
            return 0;
        }

        /** The znodes that a closed path protected then or, unless the history comes from files, protects now. */
        private Set<String> closed(Past.Then then) {
            Grants grants = Grants.of(then.policy());
            Set<String> closed = new HashSet<>(then.lists().keySet());
            closed.removeIf(path -> grants.at(whole(path)).isPublic());
            if (!isFromFiles()) {
                try (LivePolicy policy = new LivePolicy(connection())) {
                    closed.addAll(policy.possiblyClosed(then.lists().keySet()));
                }
            }
            return closed;
        }
    }

    @Command(
            name = "diff",
            description = "Compares an earlier version of a subtree with a later one: + new, - deleted, ~ changed.",
            footer = {"", "Exit codes: 0 no differences, 8 differences; others as for all commands."})
    static final class Diff extends HistoryReaderCommand {
        @ArgGroup
        private @Nullable Point point;

        @Option(
                names = "--to",
                paramLabel = "WHEN",
                converter = PastPoint.Text.class,
                description = "The point in time to compare with. Default: now")
        private PastPoint to = PastPoint.LATEST;

        @Override
        int run(Past history) {
            Past.Then first = history.subtree(path(), Integer.MAX_VALUE, pointOf(point));
            Past.Then second;
            if (isFromFiles() && to.equals(PastPoint.LATEST)) {
                try (Past members = ofEnsemble()) {
                    second = members.subtree(path(), Integer.MAX_VALUE, to);
                }
            } else {
                second = history.subtree(path(), Integer.MAX_VALUE, to);
            }
            if (first.lists().isEmpty() && second.lists().isEmpty()) {
                throw missing(path(), first);
            }
            List<Change> changes = Change.between(first.subtree(), first.lists(), second.subtree(), second.lists());
            ChangeText.print(changes, output());
            return changes.isEmpty() ? 0 : DiffCommand.DIFFERENT;
        }
    }

    @Command(
            name = "purge",
            description = {
                "Erases deleted and overwritten data, such as a leaked secret, from all members.",
                "All history is lost, and the leader changes once. Requires an administrator or the members duty."
            })
    static final class Purge extends ConnectedCommand {
        @Option(names = "--yes", description = "Confirms that earlier changes can no longer be undone.")
        private boolean isConfirmed;

        @Option(
                names = "--replace-backups",
                description = "Takes a new backup in each member's backup.folder, and deletes all earlier ones there."
                        + " Also requires the backup duty.")
        private boolean replacesBackups;

        @Override
        public Integer call() {
            if (!isConfirmed) {
                throw wrongUsage("this deletes the history of all znodes on all members: confirm it with --yes");
            }
            connection().requireReachable();
            List<String> left =
                    ReplayedHistories.purge(connection().configWithoutSession(), replacesBackups, output()::remark);
            left.forEach(output()::incomplete);
            if (!left.isEmpty()) {
                return GroveCli.REFUSED;
            }
            output().result(
                            new JsonLine().put("purged", true),
                            "",
                            "All members have purged their history. Backups in other places still contain it.");
            return 0;
        }
    }
}
