package io.grove.cli.program;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Ends a job before the ensemble can give what it relies on, such as a lock, to another client: it is asked to end when
 * the session may soon be over, and killed a moment before that.
 *
 * @param remaining how long the session certainly lives
 * @param over completes when the lock is over, whatever the session does
 * @param grace what has to be left of the session when the job is asked to end
 * @param last what has to be left when it is killed
 */
public record LeaseGuard(Supplier<Duration> remaining, CompletableFuture<Void> over, Duration grace, Duration last) {
    private static final long PAUSE_MIN_MS = 20;
    private static final long PAUSE_MAX_MS = 500;

    /** The system reports only the end of the program; for the processes that outlive it, the guard has to ask. */
    private static final long PAUSE_AFTER_PROGRAM_MS = 100;

    private static final int GRACE_DIVISOR = 5;
    private static final int LAST_DIVISOR = 20;

    /** The share of the timeout that a lease leaves out for clocks of different rates. */
    private static final int CLOCK_DIVISOR = 50;

    /** A member answers a heartbeat up to 500 ms late; the rest is for the network and the client's timer. */
    private static final Duration ANSWER_TIME = Duration.ofMillis(750);

    /** The guard for a session with this timeout. It shortens a grace that is above {@link #longestGrace}. */
    public static LeaseGuard of(
            Supplier<Duration> remaining, CompletableFuture<Void> over, Duration timeout, Duration grace) {
        Duration longest = longestGrace(timeout);
        return new LeaseGuard(
                remaining, over, grace.compareTo(longest) < 0 ? grace : longest, timeout.dividedBy(LAST_DIVISOR));
    }

    /** The grace for a session with this timeout when the user names none. */
    public static Duration defaultGrace(Duration timeout) {
        return timeout.dividedBy(GRACE_DIVISOR);
    }

    /** What is left of the lease of a healthy session just before the answer to its next heartbeat. */
    static Duration longestGrace(Duration timeout) {
        Duration healthy = timeout.minus(timeout.dividedBy(CLOCK_DIVISOR))
                .minus(timeout.dividedBy(3))
                .minus(ANSWER_TIME);
        return healthy.compareTo(defaultGrace(timeout)) > 0 ? healthy : defaultGrace(timeout);
    }

    /** Whether no process of the job may run any more, or start. */
    public boolean isLost() {
        return over.isDone() || remaining.get().compareTo(last) <= 0;
    }

    /** Waits for the end of all processes of the job: the program's exit code, or empty if this guard ended them. */
    public OptionalInt await(Job job) throws InterruptedException {
        Thread killer = new Thread(() -> killInTime(job), "grove-guard");
        killer.setDaemon(true);
        killer.start();
        try {
            return watch(job);
        } finally {
            killer.interrupt();
        }
    }

    /** Runs on a thread of its own, because the other one may be searching for processes when the lease ends. */
    private void killInTime(Job job) {
        try {
            for (long leftMs = msToKill(); leftMs > 0; leftMs = msToKill()) {
                TimeUnit.MILLISECONDS.sleep(Math.min(PAUSE_MAX_MS, leftMs));
            }
            job.killKnown();
        } catch (InterruptedException jobIsOver) {
            Thread.currentThread().interrupt();
        }
    }

    /** A healthy session has more than half of its timeout left. */
    private boolean isUnhealthy() {
        return remaining.get().compareTo(last.multipliedBy(LAST_DIVISOR / 2)) < 0;
    }

    private long msToKill() {
        return remaining.get().minus(last).plusNanos(999_999).toMillis();
    }

    private OptionalInt watch(Job job) throws InterruptedException {
        boolean isAsked = false;
        for (long round = 0; !isLost(); round++) {
            boolean hasProgramEnded = job.programEnded().isDone();
            if (job.isOver()) {
                return isAsked || msToKill() <= 0
                        ? OptionalInt.empty()
                        : OptionalInt.of(job.programEnded().join());
            }
            boolean isShort = remaining.get().compareTo(grace) <= 0;
            if (isAsked && hasProgramEnded && !isShort) {
                // The session has recovered too late for the program. What ignores the signal must not keep the lock.
                break;
            }
            if (isShort && !isAsked) {
                isAsked = true;
                job.terminate();
            } else if (!isAsked && (round == 1 || isUnhealthy())) {
                // The first search of a Java VM is slow, so it is made while there is time.
                job.locate();
            }
            long leftMs = remaining.get().minus(isAsked ? last : grace).toMillis();
            if (hasProgramEnded) {
                pause(over, Math.min(leftMs, PAUSE_AFTER_PROGRAM_MS));
            } else {
                pause(CompletableFuture.anyOf(job.programEnded(), over), leftMs);
            }
        }
        kill(job);
        return OptionalInt.empty();
    }

    /** Takes as long as a process can't be killed, for example because it belongs to another user. */
    private static void kill(Job job) throws InterruptedException {
        job.kill();
        for (long pauseMs = PAUSE_MIN_MS; !job.isOver(); pauseMs = Math.min(PAUSE_MAX_MS, 2 * pauseMs)) {
            TimeUnit.MILLISECONDS.sleep(pauseMs);
            job.kill();
        }
    }

    /** Waits for this event, or until there may be something to do about the lease. */
    private static void pause(CompletableFuture<?> event, long leftMs) throws InterruptedException {
        try {
            event.get(Math.max(PAUSE_MIN_MS, Math.min(PAUSE_MAX_MS, leftMs)), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // The lease is looked at again.
        } catch (ExecutionException e) {
            throw new IllegalStateException("the end of a program cannot fail", e);
        }
    }
}
