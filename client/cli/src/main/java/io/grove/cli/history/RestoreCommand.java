package io.grove.cli.history;

import io.grove.cli.ExposureOption;
import io.grove.cli.LivePolicy;
import io.grove.cli.past.Past;
import io.grove.cli.subtree.Exposure;
import io.grove.cli.subtree.Grants;
import io.grove.cli.subtree.Recovery;
import io.grove.cli.subtree.RestoreReaders;
import io.grove.cli.subtree.Subtree;
import io.grove.cli.subtree.Undelete;
import io.grove.cli.znode.ChangeText;
import io.grove.cli.znode.WritingOptions;
import io.grove.client.AccessPolicy;
import io.grove.client.Acl;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberStatus;
import io.grove.client.PathMode;
import io.grove.client.internal.request.PathRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove history restore}: restores a subtree with ordinary writes. */
@Command(
        name = "restore",
        description = {
            "Restores an earlier version of a subtree while clients keep running. Without --yes, it only prints what it"
                    + " would change: + created, ~ set, - deleted.",
            "By default it creates the missing znodes with their data, ACLs and kinds. Versions and sequence numbers"
                    + " continue. Anything it skips, such as ephemerals and quotas, is listed on standard error.",
            "The writes are applied atomically, and are rejected if another client changes the same znodes"
                    + " concurrently. After an interruption, repeat the command to continue."
        })
final class RestoreCommand extends HistoryReaderCommand {
    @ArgGroup
    private @Nullable Point point;

    @Option(names = "--overwrite", description = "Also restores the data and ACLs of existing znodes.")
    private boolean isOverwriting;

    @Option(names = "--prune", description = "Also deletes the znodes that did not exist then, except for ephemerals.")
    private boolean isPruning;

    @Option(names = "--in-parts", description = "Uses several commits if the changes are too large for one.")
    private boolean isInParts;

    @Option(names = "--to", paramLabel = "PATH", description = "Restores the subtree to this path instead.")
    private @Nullable String to;

    @Option(names = "--other-ensemble", description = "Allows --from with the files of another ensemble.")
    private boolean mayBeForeign;

    @Mixin
    private final ExposureOption exposureOption = new ExposureOption();

    @Option(names = "--yes", description = "Makes the changes.")
    private boolean isConfirmed;

    @Mixin
    private final WritingOptions.WithZnodes writing = new WritingOptions.WithZnodes();

    @Override
    int run(Past history) throws Exception {
        String top = top();
        if (isStale()) {
            throw wrongUsage("a restore needs the current state, so it cannot use --stale");
        }
        Recovery recovery = history.recovery(path(), top, pointOf(point));
        if (!recovery.then().znodes().containsKey(top)) {
            throw new GroveException(
                    Reason.NO_NODE,
                    path() + " did not exist at zxid " + recovery.zxid() + "; 'grove history list' shows when it did",
                    GroveException.Facts.ofPath(path()));
        }
        GroveClient client = source().take(ownConnection());
        try {
            if (isFromFiles() && !mayBeForeign) {
                recovery.ensemble().map(UUID::toString).ifPresent(this::requireEnsemble);
            }
            // A history from the members already ends with the complete current state, including znodes that ACLs hide
            // from the caller. With files, the current state must be read.
            Recovery.Branch present = isFromFiles() ? recovery.present(client.blocking(), top) : recovery.end();
            Undelete plan = new Undelete(recovery, present, new Undelete.Choice(top, isOverwriting, isPruning));
            Exposure exposure = exposure(recovery, plan, top, client);
            Exposure.Consent consent = exposureOption.consent(output());
            if (isConfirmed) {
                exposure.require(consent, Exposure.CLOSE_THE_DESTINATION);
                plan.run(writing.ofZnodes(client, isInParts, output()));
            } else {
                exposure.obstacle(consent, Exposure.CLOSE_THE_DESTINATION)
                        .ifPresent(advice -> output().warning("--yes is not enough: " + advice));
            }
            report(plan, recovery);
            return 0;
        } finally {
            source().giveBack(client);
        }
    }

    private Exposure exposure(Recovery recovery, Undelete plan, String top, GroveClient client)
            throws InterruptedException {
        List<Grants> earlier = new ArrayList<>();
        recovery.earlierPolicies().forEach(policy -> earlier.add(Grants.of(policy)));
        AccessPolicy end = recovery.endPolicy();
        earlier.add(Grants.of(end));
        // A history without a policy identifies the caller as a tenant's owner, to whom members do not send the policy.
        boolean isOwner = !isFromFiles() && end.version() == 0;
        try (LivePolicy live = new LivePolicy(connection())) {
            Optional<AccessPolicy> whole = isFromFiles() || isOwner ? live.whole() : Optional.of(end);
            AccessPolicy now = whole.orElseGet(live::visible);
            Function<AccessPolicy, Grants> grants = whole.isPresent() ? Grants::of : Grants::ofPart;
            if (isOwner) {
                Map<String, PathMode> closed = new HashMap<>(now.paths());
                closed.replaceAll((root, mode) -> PathMode.CLOSED);
                earlier.add(grants.apply(new AccessPolicy(0, Map.of(), now.roles(), closed, Map.of())));
            }
            Exposure exposure = Exposure.ofCaller(client.blocking().whoAmI());
            Map<String, Acl> restored = new RestoreReaders(connection().root(), path(), top, earlier, grants.apply(now))
                    .addTo(exposure, recovery, plan.changes());
            if (!top.equals(path())) {
                live.addCopy(exposure, whole.map(Grants::of), path(), top, restored);
            }
            return exposure;
        }
    }

    private void requireEnsemble(String ofFiles) {
        for (MemberStatus status : statuses()) {
            if (!status.ensemble().isEmpty() && !status.ensemble().equals(ofFiles)) {
                throw wrongUsage("--from has the history of the ensemble " + ofFiles + ", but these members belong to "
                        + status.ensemble()
                        + "; add --other-ensemble if that is intended, for example after a restore of the whole"
                        + " ensemble");
            }
        }
    }

    private String top() {
        String top = to == null ? path() : to;
        try {
            PathRules.check(top);
        } catch (IllegalArgumentException e) {
            throw wrongUsage("--to: " + e.getMessage());
        }
        if (Subtree.isOfTheSystem(connection().root(), path())
                || Subtree.isOfTheSystem(connection().root(), top)) {
            throw wrongUsage("/zookeeper belongs to the ensemble itself, and is never restored");
        }
        return top;
    }

    private void report(Undelete plan, Recovery recovery) {
        ChangeText.print(plan.changes(), output());
        plan.advance().ifPresent(output()::remark);
        plan.losses().forEach(output()::incomplete);
        if (isFromFiles() && !plan.changes().isEmpty()) {
            output().incomplete("versions and sequence numbers that were used after zxid " + recovery.endZxid()
                    + " are unknown, and may repeat");
        }
        if (connection().root().whole(path()).equals("/")) {
            output().incomplete("/zookeeper and the access policy are not restored");
        }
        String state = "the state at zxid " + recovery.zxid() + " of " + recovery.time();
        if (plan.changes().isEmpty() && plan.advance().isEmpty()) {
            output().remark("There is nothing to restore from " + state + ".");
        } else if (isConfirmed) {
            output().remark("Restored from " + state + ".");
        } else {
            output().incomplete("nothing was changed: --yes restores this from " + state);
        }
    }
}
