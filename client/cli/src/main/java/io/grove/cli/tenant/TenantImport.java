package io.grove.cli.tenant;

import static io.grove.cli.tenant.MovingTenant.rejected;

import io.grove.access.AccessEdit;
import io.grove.access.MoveState;
import io.grove.access.MoveState.Phase;
import io.grove.cli.tenant.TenantCalls.TenantStatus;
import io.grove.cli.tenant.TenantMover.Arrival;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.command.Command;
import io.grove.command.MoveEdit;
import io.grove.command.TenantStep;
import io.grove.machine.TenantCopy;
import io.grove.server.time.Ticker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Writes a copy of a tenant into an ensemble, for a move or a restore. Nothing is served until {@link #finish}. */
final class TenantImport {
    /** The size limit of one step of the copy, small enough not to delay the destination's other clients. */
    private static final long STEP_BYTES = 128 << 10;

    /** The size of a step without its edits. */
    private static final long FIELD_BYTES = 1 << 10;

    /**
     * How far the import skips ahead of the destination's current zxid: more than the destination uses between two
     * calls.
     */
    private static final long ZXID_MARGIN = 1 << 20;

    private final MovingTenant tenant;
    private final String name;
    private final Consumer<String> progress;
    private final Ticker ticker;

    TenantImport(MovingTenant tenant, Consumer<String> progress, Ticker ticker) {
        this.tenant = tenant;
        this.name = tenant.name();
        this.progress = progress;
        this.ticker = ticker;
    }

    /** Checks that the destination would accept the copy, after discarding an incomplete earlier copy. */
    void check(TenantCopy copy, TenantCalls to) {
        begin(TenantStep.CHECK, copy, to, prepare(to, copy), copy.state().zxid());
    }

    /**
     * Rejects a copy that can't be sent, and removes what an earlier run has left. Returns the zxid that identifies the
     * move.
     */
    private long prepare(TenantCalls to, TenantCopy copy) {
        requireComplete(copy);
        TenantStatus there = tenant.status(to);
        copy.forEachEdit(edit -> {
            long bytes = FIELD_BYTES + edit.encodedBytesMax();
            if (bytes > there.stepBytesMax() && edit instanceof MoveEdit.PutZnode put) {
                throw new GroveException(
                        Reason.TOO_LARGE,
                        put.path() + " needs a request.bytes.max of " + bytes + " at the destination, which has "
                                + there.stepBytesMax());
            }
        });
        if (there.moveState().phase() == Phase.ARRIVING) {
            progress.accept("Discarding an incomplete copy.");
            discard(to, there);
        }
        return mark(copy);
    }

    /**
     * Sends and verifies the copy, and waits until the source's leases have expired. Returns the zxid that identifies
     * the move.
     */
    long send(TenantCopy copy, TenantCalls to, long usedZxid, long endedNanos) throws InterruptedException {
        long mark = prepare(to, copy);
        long bytesMax = Math.min(
                STEP_BYTES, begin(TenantStep.BEGIN, copy, to, mark, usedZxid).stepBytesMax());
        progress.accept("Copying " + copy.znodes() + " znodes.");
        Steps steps = new Steps(to, mark, bytesMax);
        copy.forEachEdit(steps::add);
        steps.send();
        progress.accept("Verifying the copy.");
        if (tenant.copy(to, omission -> {}).digest() != copy.digest()) {
            throw rejected("the copy of " + name + " differs from its source, and is not served: repeat the command");
        }
        long leaseMs = copy.tenant().moveState().leaseMs();
        tenant.awaitLeases(leaseMs - TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - endedNanos));
        return mark;
    }

    Arrival finish(TenantCopy copy, TenantCalls to, List<String> omissions) {
        progress.accept("Serving " + name + " at the destination.");
        to.apply(new Command.MoveTenant(TenantStep.FINISH, name, mark(copy), copy.znodes(), "", List.of(), List.of()));
        return new Arrival(copy.znodes(), omissions);
    }

    void discard(TenantCalls calls, TenantStatus first) {
        Command.MoveTenant step = new Command.MoveTenant(
                TenantStep.DISCARD, name, first.moveState().mark());
        for (TenantStatus now = first; now.exists(); ) {
            now = calls.apply(step);
        }
    }

    /**
     * Sends the first step of the import. The tenant's owners see no history from before its first zxid, which must be
     * the zxid of its arrival and not the source's. The step skips to a zxid that the destination has not reached, so
     * that zxid is known in advance.
     */
    private TenantStatus begin(TenantStep step, TenantCopy copy, TenantCalls to, long mark, long usedZxid) {
        long skipped = Math.max(usedZxid, to.zxid() + ZXID_MARGIN);
        List<AccessEdit> edits = new ArrayList<>(copy.state().access().edits());
        edits.replaceAll(edit -> edit instanceof AccessEdit.SetTenant set
                ? new AccessEdit.SetTenant(set.tenant().since(skipped + 1))
                : edit);
        try {
            return to.apply(new Command.MoveTenant(step, name, mark, skipped, "", edits, List.of()));
        } catch (GroveException e) {
            if (!e.metadata().containsKey("user")) {
                throw e;
            }
            throw new GroveException(
                    e.reason(),
                    e.getMessage() + ". To keep the destination's user, run `grove role unbind ROLE user:NAME` at the"
                            + " source, remove the user from the tenant's ACLs, and bind it again after the move."
                            + " To keep the source's user, run `grove user remove NAME` at the destination");
        }
    }

    /** The zxid that identifies this move in both ensembles. */
    static long mark(TenantCopy copy) {
        MoveState moveState = copy.tenant().moveState();
        return moveState.hasLeft() ? moveState.mark() : copy.state().zxid();
    }

    static void requireComplete(TenantCopy copy) {
        if (copy.tenant().moveState().phase() == Phase.ARRIVING) {
            throw rejected(copy.tenant().whyFrozen());
        }
    }

    /** Collects edits, and sends them in steps. */
    private final class Steps {
        private final TenantCalls to;
        private final long mark;
        private final long bytesMax;
        private final List<MoveEdit> edits = new ArrayList<>();
        private long bytes = FIELD_BYTES;

        Steps(TenantCalls to, long mark, long bytesMax) {
            this.to = to;
            this.mark = mark;
            this.bytesMax = bytesMax;
        }

        void add(MoveEdit edit) {
            if (!edits.isEmpty() && bytes + edit.encodedBytesMax() > bytesMax) {
                send();
            }
            edits.add(edit);
            bytes += edit.encodedBytesMax();
        }

        void send() {
            to.apply(new Command.MoveTenant(TenantStep.PUT, name, mark, 0, "", List.of(), edits));
            edits.clear();
            bytes = FIELD_BYTES;
        }
    }
}
