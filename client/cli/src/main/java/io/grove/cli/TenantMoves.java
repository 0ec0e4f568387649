package io.grove.cli;

import io.grove.cli.subtree.Exposure;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Moves one tenant between ensembles. The client does not know the state machine: a build that includes the server
 * implements this interface. Each method may be retried after a failure, which is a
 * {@link io.grove.client.GroveException}.
 */
public interface TenantMoves {
    /** Stops serving the tenant and closes its sessions. Returns the number of sessions. */
    int freeze(ClientConfig source);

    /**
     * Resumes serving the tenant once the leases of its closed sessions have expired. Rejected after a finished move
     * and, unless forced, also if an unfinished move has already recorded its destination.
     */
    void unfreeze(ClientConfig source, boolean isForced) throws InterruptedException;

    /** Backs up only this tenant. */
    Backup backup(ClientConfig source);

    /**
     * Restores the tenant from a tenant or ensemble backup, and serves it. Unless forced, rejected if the backup shows
     * that another ensemble may serve the tenant.
     */
    Arrival restore(Path file, ClientConfig destination, Exposure.Consent consent, boolean isForced)
            throws IOException, InterruptedException;

    /** Checks both ensembles, freezes the tenant, copies it, and serves it at the destination. */
    Arrival move(ClientConfig source, ClientConfig destination) throws InterruptedException;

    /** Moves the tenant with options, which an implementation need not support. */
    default Arrival move(ClientConfig source, ClientConfig destination, Options options) throws InterruptedException {
        if (options.isDryRun()) {
            throw new GroveException(GroveException.Reason.UNIMPLEMENTED, "this build does not support a dry run");
        }
        return move(source, destination);
    }

    /**
     * Deletes a tenant that has moved, or an incomplete copy; if forced, any frozen tenant. Returns whether anything
     * was deleted.
     */
    boolean discard(ClientConfig ensemble, boolean isForced);

    /**
     * The options of a move.
     *
     * @param isDryRun whether the move stops after the checks, and changes nothing
     * @param mayLeaveBehind whether the operator accepts that roles and users stay behind
     * @param omissions receives a sentence for each of these roles and users, before anything changes
     * @param consent whether the operator accepts that the destination's roles gain access to the tenant
     */
    record Options(boolean isDryRun, boolean mayLeaveBehind, Consumer<String> omissions, Exposure.Consent consent) {}

    /**
     * The backup of a tenant.
     *
     * @param zxid the zxid of its state
     * @param znodes the number of its znodes
     * @param omissions a sentence for each role and user that is left out
     * @param content writes the backup
     */
    record Backup(long zxid, long znodes, List<String> omissions, DataFolders.Writer content) {}

    /**
     * The result of a restore or move: the destination now serves the tenant.
     *
     * @param znodes the number of the copied znodes; 0 if an earlier command has finished the move
     * @param omissions a sentence for each thing that the copy lacks, or may lack
     */
    record Arrival(long znodes, List<String> omissions) {}
}
