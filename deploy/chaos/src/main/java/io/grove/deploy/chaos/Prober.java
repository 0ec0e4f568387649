package io.grove.deploy.chaos;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveReader;
import io.grove.deploy.chaos.environment.Members;
import io.grove.deploy.chaos.environment.Recorder;
import io.grove.deploy.history.Entry;
import io.grove.deploy.history.Outcome;
import io.grove.deploy.history.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A thread that keeps asking every member for a linearizable read, without a session. A {@link Worker} would hardly see
 * the old data of a deposed leader, because its reads wait there behind its own writes. Members that are cut off or
 * down cannot respond, so only responses are recorded.
 */
final class Prober implements AutoCloseable {
    private static final int PERIOD_MS = 40;
    private static final int PENDING_MAX = 200;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Request SYNC = Request.read(Request.Kind.SYNC, "/", Request.LINEARIZABLE, 0, 0);

    private final Recorder recorder;
    private final List<Target> targets = new ArrayList<>();
    private final Thread thread = new Thread(this::run, "prober");

    private record Target(String member, GroveReader reader, Semaphore permits) {}

    Prober(Recorder recorder) {
        this.recorder = recorder;
        thread.setDaemon(true);
    }

    void start(Members members) {
        for (String id : members.ids()) {
            ClientConfig config = ClientConfig.of(
                            List.of(members.ensemble().layout().clientAddress(id)))
                    .withLearnMembers(false)
                    .withRequestTimeout(TIMEOUT);
            targets.add(new Target(id, Grove.reader(config), new Semaphore(PENDING_MAX)));
        }
        thread.start();
    }

    private void run() {
        try {
            while (true) {
                targets.forEach(this::ask);
                TimeUnit.MILLISECONDS.sleep(PERIOD_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The calls are not ordered among themselves, so each is recorded with its own fictitious session. */
    private void ask(Target target) {
        if (!target.permits().tryAcquire()) {
            return;
        }
        long step = recorder.step();
        long invoked = recorder.now();
        CompletableFuture<Long> _ = target.reader().sync().whenComplete((zxid, failure) -> {
            target.permits().release();
            if (failure == null) {
                String name = "prober." + target.member();
                recorder.add(new Entry.Call(
                        name, -step, step, invoked, recorder.step(), recorder.now(), SYNC, Outcome.at(zxid)));
            }
        });
    }

    /** Stops probing. Idempotent. */
    @Override
    public void close() {
        thread.interrupt();
        targets.forEach(target -> target.reader().close());
    }
}
