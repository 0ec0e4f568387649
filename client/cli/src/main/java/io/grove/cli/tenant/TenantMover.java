package io.grove.cli.tenant;

import static io.grove.cli.ConnectedCommand.await;
import static io.grove.cli.tenant.MovingTenant.rejected;

import io.grove.access.AccessTable;
import io.grove.access.MoveState;
import io.grove.access.MoveState.Phase;
import io.grove.cli.file.BackupWriter;
import io.grove.cli.state.AccessValues;
import io.grove.cli.subtree.Exposure;
import io.grove.cli.tenant.TenantCalls.TenantStatus;
import io.grove.client.AccessPolicy;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.command.Command;
import io.grove.command.TenantStep;
import io.grove.machine.MachineState;
import io.grove.machine.TenantCopy;
import io.grove.server.time.SystemTicker;
import io.grove.server.time.Ticker;
import io.grove.snapshot.BackupInput;
import io.grove.snapshot.SnapshotReader;
import io.grove.snapshot.SnapshotWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Moves a tenant. Nothing is stored between runs, because the two ensembles record the move's progress.
 *
 * <p>The source stops serving first, so the copy is final. The destination serves last, when the copy is verified and
 * the closed sessions' leases have expired. So the tenant is never served twice, and no lock has two holders.
 * Each method may be retried after a failure, which is a {@link GroveException}.
 */
public final class TenantMover {
    private final String name;
    private final Consumer<String> progress;
    private final Ticker ticker = new SystemTicker();
    private final MovingTenant tenant;
    private final TenantImport importer;

    /**
     * The options of a move.
     *
     * @param isDryRun whether the move stops after the checks, and changes nothing
     * @param mayLeaveBehind whether the operator accepts that roles and users stay behind
     * @param omissions receives a sentence for each of these roles and users, before anything changes
     * @param consent whether the operator accepts that the destination's roles gain access to the tenant
     */
    public record Options(
            boolean isDryRun, boolean mayLeaveBehind, Consumer<String> omissions, Exposure.Consent consent) {}

    /**
     * The backup of a tenant.
     *
     * @param zxid the zxid of its state
     * @param znodes the number of its znodes
     * @param omissions a sentence for each role and user that is left out
     * @param content writes the backup
     */
    public record Backup(long zxid, long znodes, List<String> omissions, BackupWriter content) {}

    /**
     * The result of a restore or move: the destination now serves the tenant.
     *
     * @param znodes the number of the copied znodes; 0 if an earlier command has finished the move
     * @param omissions a sentence for each thing that the copy lacks, or may lack
     */
    public record Arrival(long znodes, List<String> omissions) {}

    /** Creates a mover for the named tenant, which reports each step before it begins. */
    public TenantMover(String name, Consumer<String> progress) {
        this.name = name;
        this.progress = progress;
        this.tenant = new MovingTenant(name, progress);
        this.importer = new TenantImport(tenant, progress, ticker);
    }

    /** Checks both ensembles, freezes the tenant, copies it, and serves it at the destination. */
    public Arrival move(ClientConfig source, ClientConfig destination, Options options) throws InterruptedException {
        try (TenantCalls from = new TenantCalls(source);
                TenantCalls to = new TenantCalls(destination)) {
            TenantStatus here = tenant.status(from);
            TenantStatus there = tenant.status(to);
            if (here.ensemble().equals(there.ensemble())) {
                throw rejected("the source and the destination are the same ensemble");
            }
            boolean hasLeft = here.moveState().hasLeft();
            if (hasLeft
                    && there.moveState()
                            .equals(MoveState.settled(here.moveState().mark()))) {
                if (!options.isDryRun()) {
                    from.apply(new Command.MoveTenant(
                            TenantStep.CONFIRM, name, here.moveState().mark()));
                }
                return new Arrival(0, List.of());
            }
            if (hasLeft && !options.isDryRun()) {
                freeze(from, here.moveState().destination().isEmpty() ? "" : there.ensemble());
            }
            Arrival trial = check(from, to, options);
            if (options.isDryRun()) {
                return trial;
            }
            freeze(from, there.ensemble());
            long endedNanos = ticker.nanos();
            TenantCopy copy = tenant.copy(from, omission -> {});
            if (copy.tenant().moveState().phase() != Phase.LEFT) {
                throw rejected("another command has unfrozen the tenant " + name);
            }
            long mark = importer.send(copy, to, copy.state().zxid(), endedNanos);
            if (!tenant.status(from).moveState().equals(copy.tenant().moveState())) {
                throw rejected("another command has unfrozen or discarded the tenant " + name);
            }
            if (hasPolicyChanged(from, copy, trial.omissions())) {
                throw rejected("the source's policy has changed during the move, so " + name
                        + " is frozen and not served: repeat the command");
            }
            Arrival arrival = importer.finish(copy, to, List.of());
            from.apply(new Command.MoveTenant(TenantStep.CONFIRM, name, mark));
            return arrival;
        }
    }

    /** Lists what stays behind, and rejects a move that would fail or that the operator has not accepted. */
    private Arrival check(TenantCalls from, TenantCalls to, Options options) {
        progress.accept("Checking the destination.");
        TenantCopy trial = tenant.copy(from, omission -> {});
        AccessPolicy policy = await(from.admin().policy());
        List<String> omissions = Omissions.of(policy, trial);
        List<String> administrators = Omissions.ofAdministrators(policy, from, to);
        boolean isLoss = false;
        for (String omission : omissions) {
            boolean isHarmless = administrators.stream().anyMatch(omission::startsWith);
            options.omissions().accept(omission + (isHarmless ? " This concerns only administrators." : ""));
            isLoss |= !isHarmless;
        }
        MoveState moveState = trial.tenant().moveState();
        if (options.isDryRun()
                && (!moveState.destination().isEmpty()
                        || tenant.status(to).moveState().phase() == Phase.ARRIVING)) {
            throw rejected("a move of " + name + " has begun: repeat the command without --dry-run");
        }
        importer.check(trial, to);
        if (isLoss && !options.mayLeaveBehind()) {
            throw rejected("the roles and users listed above would stay behind, and their clients would lose access. "
                    + name + (moveState.hasLeft() ? " stays frozen" : " was not touched") + ". Grant what they need"
                    + " through roles with grants only within " + trial.tenant().root()
                    + " and remove the listed roles, or add --leave-behind");
        }
        TenantExposure.require(trial, policy, to, options.consent());
        return new Arrival(trial.znodes(), omissions);
    }

    /** Whether the tenant's part of the policy differs from the copy's, or more stays behind than was listed. */
    private boolean hasPolicyChanged(TenantCalls from, TenantCopy copy, List<String> listed) {
        AccessTable copied = copy.state().access();
        AccessPolicy now = await(from.admin().policy());
        return !listed.containsAll(Omissions.of(now, copy))
                || (now.version() != copied.version()
                        && !tenant.copy(from, omission -> {})
                                .state()
                                .access()
                                .edits()
                                .equals(copied.edits()));
    }

    /** Stops serving the tenant and closes its sessions. Returns the number of sessions. */
    public int freeze(ClientConfig source) {
        try (TenantCalls from = new TenantCalls(source)) {
            return freeze(from, "");
        }
    }

    private int freeze(TenantCalls from, String destination) {
        progress.accept("Freezing " + name + ".");
        TenantStatus left =
                from.apply(new Command.MoveTenant(TenantStep.LEAVE, name, 0, 0, destination, List.of(), List.of()));
        progress.accept("Closing its sessions.");
        int ended = 0;
        for (List<Long> ids = left.sessions();
                !ids.isEmpty();
                ids = tenant.status(from).sessions()) {
            SessionKills.killAll(from.admin(), ids, progress);
            ended += ids.size();
        }
        return ended;
    }

    /**
     * Resumes serving the tenant once the leases of its closed sessions have expired. Rejected after a finished move
     * and, unless forced, also if an unfinished move has already recorded its destination.
     */
    public void unfreeze(ClientConfig source, boolean isForced) throws InterruptedException {
        try (TenantCalls from = new TenantCalls(source)) {
            MoveState moveState = tenant.status(from).moveState();
            String destination = moveState.destination();
            if (moveState.phase() == Phase.LEFT && !destination.isEmpty() && !isForced) {
                throw rejected("the tenant " + name + " has moved to the ensemble " + destination
                        + ": make sure that it is not served there, then add --force");
            }
            tenant.awaitLeases(moveState.phase() == Phase.LEFT ? moveState.leaseMs() : 0);
            from.apply(new Command.MoveTenant(TenantStep.STAY, name, 0));
        }
    }

    /** Backs up only this tenant. */
    public Backup backup(ClientConfig source) {
        try (TenantCalls from = new TenantCalls(source)) {
            List<String> omissions = new ArrayList<>();
            TenantCopy copy = tenant.copy(from, omissions::add);
            TenantImport.requireComplete(copy);
            return new Backup(
                    copy.state().zxid(), copy.znodes(), omissions, out -> SnapshotWriter.write(copy.state(), out));
        }
    }

    /**
     * Restores the tenant from a tenant or ensemble backup, and serves it. Unless forced, rejected if the backup shows
     * that another ensemble may serve the tenant.
     */
    public Arrival restore(Path file, ClientConfig destination, Exposure.Consent consent, boolean isForced)
            throws IOException, InterruptedException {
        List<String> omissions = new ArrayList<>();
        TenantCopy copy;
        AccessPolicy policy;
        try (InputStream in = BackupInput.open(file)) {
            MachineState whole = SnapshotReader.read(in);
            copy = TenantCopy.of(whole, name, omissions::add);
            policy = AccessValues.policy(whole.access());
        } catch (IllegalArgumentException e) {
            throw rejected("in this backup, " + e.getMessage());
        }
        if (copy.tenant().moveState().phase() == Phase.ARRIVING) {
            throw rejected("this backup has only an incomplete copy of the tenant " + name);
        }
        try (TenantCalls to = new TenantCalls(destination)) {
            if (tenant.status(to).moveState().equals(MoveState.settled(TenantImport.mark(copy)))) {
                return new Arrival(0, List.of());
            }
            importer.check(copy, to);
            TenantExposure.require(copy, policy, to, consent);
            Optional<String> otherHome = otherHome(copy.tenant().moveState());
            if (otherHome.isPresent() && !isForced) {
                throw rejected("nothing was restored. " + otherHome.get() + " Freeze the tenant where it is served, and"
                        + " restore a backup from there. If no ensemble serves it, add --force");
            }
            otherHome.ifPresent(omissions::add);
            // The source may have used more zxids since the backup, so skip to a zxid derived from the clock, as any
            // restore does.
            importer.send(
                    copy, to, Math.max(copy.state().zxid(), Clock.systemUTC().millis() * 1_000), ticker.nanos());
            return importer.finish(copy, to, omissions);
        }
    }

    /** Why another ensemble may serve a tenant whose backup has this state; empty if it was frozen for a restore. */
    private static Optional<String> otherHome(MoveState state) {
        if (!state.hasLeft()) {
            return Optional.of("The tenant was not frozen for this backup: it lacks later writes, and its source may"
                    + " still serve it.");
        }
        return state.destination().isEmpty()
                ? Optional.empty()
                : Optional.of("The tenant had moved to the ensemble " + state.destination()
                        + ": this backup lacks the writes there, and that ensemble may still serve it.");
    }

    /**
     * Deletes a tenant that has moved, or an incomplete copy; if forced, any frozen tenant. Returns whether anything
     * was deleted.
     */
    public boolean discard(ClientConfig ensemble, boolean isForced) {
        try (TenantCalls calls = new TenantCalls(ensemble)) {
            TenantStatus standing = tenant.status(calls);
            if (standing.moveState().phase() == Phase.LEFT && !isForced) {
                throw rejected("no move of the tenant " + name + " has finished, so this may be its only copy:"
                        + " repeat `grove tenant move`, or make sure that another ensemble serves it and add --force");
            }
            importer.discard(calls, standing);
            return standing.exists();
        }
    }
}
