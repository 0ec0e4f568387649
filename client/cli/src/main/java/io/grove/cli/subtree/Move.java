package io.grove.cli.subtree;

import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.BlockingGrove;
import io.grove.client.CreateParents;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.Operation;
import io.grove.client.Permission;
import io.grove.client.ScannedZnode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Moves a subtree. One commit completes the copy and deletes the source, if the source is unchanged since it was read.
 *
 * @param moved the number of znodes
 * @param zxid the zxid of the commit
 * @param losses what the new subtree lacks or changes
 */
public record Move(int moved, long zxid, List<String> losses) {

    /**
     * Moves a subtree, or continues an interrupted move.
     *
     * @param check sees the source before anything is written, and throws to reject the move
     * @throws IllegalArgumentException if the subtree has ephemerals
     */
    public static Move run(Writing writing, String from, String to, CreateParents parents, Consumer<TreeCopy> check)
            throws InterruptedException {
        BlockingGrove grove = writing.grove();
        TreeCopy source;
        try {
            source = TreeCopy.read(grove, from);
        } catch (GroveException e) {
            int finished = e.reason() == Reason.NO_NODE && !grove.exists(from) ? Copy.finish(grove, to) : 0;
            if (finished == 0) {
                throw e;
            }
            writing.progress().accept(from + " is gone already; finished the copy at " + to);
            return new Move(finished, grove.sync(), List.of());
        }
        rejectLosses(source);
        check.accept(source);
        List<Operation> deletions = new ArrayList<>();
        source.znodes().forEach(znode -> deletions.add(Plan.deletion(znode)));
        Collections.reverse(deletions);
        Map<String, Acl> opened = new LinkedHashMap<>();
        try {
            allowDeletions(grove, source, opened);
            long zxid = source.at(to, parents).write(writing, deletions, () -> source.requireUnchanged(grove));
            return new Move(deletions.size(), zxid, source.lossesAt(to));
        } catch (GroveException e) {
            InterimAcls.set(grove, opened);
            throw e.reason() == Reason.TOO_LARGE ? tooLarge(e) : e;
        }
    }

    private static void rejectLosses(TreeCopy source) {
        if (!source.ephemerals().isEmpty()) {
            throw new IllegalArgumentException(
                    "ephemerals belong to other sessions, and cannot be moved: " + Losses.first(source.ephemerals()));
        }
        List<String> hidden = source.withHiddenEntries();
        if (!hidden.isEmpty()) {
            throw new GroveException(
                    Reason.NO_AUTH,
                    "without ADMIN, other users' password hashes are hidden, and a move would remove their access to "
                            + Losses.first(hidden) + "; nothing was changed. 'grove cp' makes a copy without them",
                    Facts.ofPath(hidden.getFirst()));
        }
    }

    /** Sets a temporary ACL that allows deletions on the parents that forbid them, if the caller has ADMIN on them. */
    private static void allowDeletions(BlockingGrove grove, TreeCopy source, Map<String, Acl> opened)
            throws InterruptedException {
        Caller caller = source.caller();
        for (ScannedZnode znode : source.znodes()) {
            Acl acl = source.acl(znode);
            if (znode.stat().numChildren() > 0
                    && !caller.may(Set.of(Permission.DELETE), acl)
                    && caller.may(Set.of(Permission.ADMIN), acl)) {
                grove.setAcl(
                        znode.path(),
                        InterimAcls.interim(acl, caller),
                        AclOptions.ifAversion(znode.stat().aversion()));
                opened.put(znode.path(), acl);
            }
        }
    }

    private static GroveException tooLarge(GroveException failure) {
        String message = String.valueOf(failure.getMessage())
                .replace(
                        Commits.IN_PARTS, "; 'grove cp -r --in-parts', then 'grove rm -r --in-parts' move it in parts");
        return new GroveException(failure.reason(), message, Facts.of(failure.metadata()));
    }
}
