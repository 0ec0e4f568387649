package io.grove.server.read;

import io.grove.machine.MachineState;
import io.grove.server.request.Consistency;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.session.SessionConnection;
import io.grove.server.state.LocalState;
import io.grove.server.state.ZxidWait;
import io.grove.server.time.ScheduledTask;
import io.grove.server.time.Scheduler;
import io.grove.server.write.Forwarder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Admits a read when this member is fresh enough for it: immediately, or after a read index round, or when a zxid is
 * applied. Rejects the read after a time limit. Guarded by the state lock, except {@link #isOpen}.
 */
public final class ReadGate {
    private final LocalState state;
    private final ReadRounds rounds;
    private final ContactMonitor contact;
    private final Forwarder forwarder;
    private final Scheduler scheduler;

    public ReadGate(
            LocalState state, ReadRounds rounds, ContactMonitor contact, Forwarder forwarder, Scheduler scheduler) {
        this.state = state;
        this.rounds = rounds;
        this.contact = contact;
        this.forwarder = forwarder;
        this.scheduler = scheduler;
    }

    public ReadRounds rounds() {
        return rounds;
    }

    /** Whether a read may be served from this state immediately. Needs no lock. */
    public boolean isOpen(ReadOptions options, MachineState root) {
        return options.minZxid() <= root.zxid()
                && switch (options.consistency()) {
                    case STALE -> contact.isRestored();
                    case SESSION -> contact.isInContact();
                    case LINEARIZABLE -> false;
                };
    }

    /**
     * Continues, possibly within this call, with {@code then} when the current state is fresh enough, otherwise with
     * {@code rejected}.
     */
    public void pass(
            ReadOptions options, long timeoutMs, Consumer<MachineState> then, Consumer<Reply.Rejection> rejected) {
        pass(options, null, timeoutMs, then, rejected);
    }

    /**
     * Like the other overload, for a read on a session stream. Without contact, a SESSION read waits for a read index
     * round, because its client cannot try another member without giving up the stream. A round renews the session.
     */
    public void pass(
            ReadOptions options,
            @Nullable SessionConnection reader,
            long timeoutMs,
            Consumer<MachineState> then,
            Consumer<Reply.Rejection> rejected) {
        boolean lacksContact = options.consistency() == Consistency.SESSION && !contact.isInContact();
        if (lacksContact && reader == null) {
            rejected.accept(Reply.Rejection.of(
                    RejectionReason.STALE_READ_REFUSED,
                    "this member has lost contact with the ensemble and serves only STALE reads"));
            return;
        }
        if (options.consistency() == Consistency.STALE && !contact.isRestored()) {
            rejected.accept(Reply.Rejection.of(
                    RejectionReason.STALE_READ_REFUSED,
                    "this member has no complete state yet: it is still replaying its log, or has not been"
                            + " added to the ensemble"));
            return;
        }
        ReadOptions needed = lacksContact ? new ReadOptions(Consistency.LINEARIZABLE, options.minZxid()) : options;
        new Passage(needed, then, rejected).begin(reader, timeoutMs);
    }

    /** The wait of one read. */
    private final class Passage {
        private final ReadOptions options;
        private final Consumer<MachineState> then;
        private final Consumer<Reply.Rejection> rejected;
        private boolean isOver;
        private ReadRounds.@Nullable Waiter round;
        private @Nullable ZxidWait zxidWait;
        private @Nullable ScheduledTask timer;

        Passage(ReadOptions options, Consumer<MachineState> then, Consumer<Reply.Rejection> rejected) {
            this.options = options;
            this.then = then;
            this.rejected = rejected;
        }

        void begin(@Nullable SessionConnection reader, long timeoutMs) {
            if (options.consistency() == Consistency.LINEARIZABLE) {
                round = rounds.await(reader, this::awaitZxid);
            } else {
                awaitZxid(0);
            }
            if (!isOver) {
                timer = scheduler.schedule(() -> state.locked(this::timeOut), timeoutMs);
            }
        }

        private void awaitZxid(long committedZxid) {
            zxidWait = state.await(Math.max(committedZxid, options.minZxid()), this::open);
        }

        private void open(MachineState root) {
            isOver = true;
            if (timer != null) {
                timer.cancel();
            }
            then.accept(root);
        }

        private void timeOut() {
            if (isOver) {
                return;
            }
            isOver = true;
            if (round != null) {
                rounds.giveUp(round);
            }
            if (zxidWait != null) {
                state.giveUp(zxidWait);
            }
            rejected.accept(rejection());
        }

        private Reply.Rejection rejection() {
            if (options.consistency() == Consistency.LINEARIZABLE && !forwarder.hasTarget()) {
                return Reply.Rejection.of(RejectionReason.NO_LEADER, "no leader is known, and the read needs one");
            }
            return Reply.Rejection.of(
                    RejectionReason.STALE_READ_REFUSED,
                    "this member is at zxid " + state.current().zxid() + " and did not catch up in time");
        }
    }
}
