package io.grove.deploy.chaos;

import io.grove.client.ClientConfig;
import io.grove.deploy.chaos.environment.Recorder;
import io.grove.deploy.history.Invariant;
import io.grove.ensemble.Deadline;
import java.util.Random;
import java.util.concurrent.TimeoutException;

/**
 * A workload thread that uses only unary calls. It contends for the same locks as the workers that use the client
 * library.
 */
final class UnaryWorker {
    private final String name;
    private final Recorder recorder;
    private final Workspace space;
    private final Random random;
    private final JsonCaller caller;
    private final UnaryPoller poller;
    private final Thread thread;
    private volatile boolean isStopped;

    /** The worker's polls begin after this zxid. */
    UnaryWorker(String name, Recorder recorder, Workspace space, ClientConfig config, long zxid, Random random) {
        this.name = name;
        this.recorder = recorder;
        this.space = space;
        this.random = random;
        caller = new JsonCaller(config.members(), random);
        poller = new UnaryPoller(caller, recorder, name + ".poller", space.sequence(), zxid);
        thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            for (int generation = 0; !isStopped; generation++) {
                runSession(name + "." + generation);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (JsonCaller.RejectedException | RuntimeException e) {
            recorder.trouble(Invariant.EVERY_CALL_IS_ANSWERED, name + " has failed: " + e);
        }
    }

    private void runSession(String client) throws JsonCaller.RejectedException, InterruptedException {
        UnarySession session = new UnarySession(caller, recorder, client);
        try {
            while (!isStopped) {
                session.heartbeat();
                session.append(space.sequence() + "/u-");
                useLock(session);
                poller.poll();
            }
        } catch (JsonCaller.RejectedException ended) {
            // UnarySession has already recorded the error in the history.
        }
        session.close();
    }

    private void useLock(UnarySession session) throws JsonCaller.RejectedException, InterruptedException {
        int number = space.lockNumber(random);
        UnarySession.Contender contender = session.enqueue(space.lock(number));
        boolean isHeld = session.await(contender);
        while (!isHeld && !isStopped) {
            session.heartbeat();
            isHeld = session.await(contender);
        }
        if (isHeld) {
            session.writeUnder(contender, space.guarded(number));
        }
        session.unlock(contender);
        session.repeatReleased(contender);
    }

    /** Stops the worker, and waits until its session is closed. */
    void stop(Deadline deadline) throws InterruptedException, TimeoutException {
        isStopped = true;
        deadline.await("the end of " + name, () -> !thread.isAlive());
    }

    /** Stops immediately. */
    void abort() {
        isStopped = true;
        thread.interrupt();
    }
}
