import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import io.grove.client.Committed;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.Operation;
import io.grove.client.OperationResult;
import io.grove.client.ReadOptions;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.LastingClient;
import io.grove.client.recipe.TreeCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A billing application with a client certificate. Its arguments are SERVERS ZONE CA CERTIFICATE KEY. */
public final class JavaApplication {
    private static final long PAUSE_MS = 200;
    private static final long POLL_MS = 10;
    private static final int ROUNDS_PER_HEAP_REPORT = 30;

    private JavaApplication() {}

    public static void main(String[] arguments) throws InterruptedException {
        System.setOut(System.err); // Keeps the library's log out of the report.
        ClientTls tls = ClientTls.trusting(Path.of(arguments[2])).showing(Path.of(arguments[3]), Path.of(arguments[4]));
        ClientConfig config =
                ClientConfig.of(arguments[0]).withZone(arguments[1]).withTls(tls);
        LastingClient grove = new LastingClient(() -> Grove.connect(config));
        TreeCache<String> cache = new TreeCache<>(grove, "/billing/config", data -> new String(data, UTF_8));
        cache.loaded().join();
        Report.repeat(PAUSE_MS, number -> {
            work(grove.client(), cache);
            if (number % ROUNDS_PER_HEAP_REPORT == 0) {
                trespass(grove.client());
                System.gc();
                Runtime runtime = Runtime.getRuntime();
                Report.say("heap", runtime.totalMemory() - runtime.freeMemory());
            }
        });
    }

    private static void work(GroveClient client, TreeCache<String> cache) throws InterruptedException {
        try (DistributedLock.Held held =
                new DistributedLock(client, "/billing/lock").acquireAsync().join()) {
            long got = System.nanoTime();
            Report.say("adding");
            Committed result = client.blocking().commit(List.of(held.check(), Operation.add("/billing/count", 1)));
            long value = ((OperationResult.Added) result.results().get(1)).value();
            Report.say("added", got, System.nanoTime(), value);
            long certain = hold(held);
            if (certain > 0) {
                Report.say("held", got, certain, held.fencingToken());
            }
        }
        long began = System.nanoTime();
        byte[] count = client.blocking()
                .get("/billing/count", ReadOptions.linearizable())
                .data();
        Report.say("read", began, System.nanoTime(), new String(count, UTF_8));
        Map<String, String> cached = cache.values();
        Report.say("cached", cached.get("/billing/config/version"), cached.get("/billing/config/copy"), cached.size());
    }

    /** Holds the lock while the file hold-java exists. Returns the last time at which ownership was certain, or 0. */
    private static long hold(DistributedLock.Held held) throws InterruptedException {
        long certain = 0;
        for (long before = System.nanoTime(); held.isCertain(); before = System.nanoTime()) {
            certain = before;
            if (!Files.exists(Path.of("hold-java"))) {
                break;
            }
            Report.say("holding");
            Thread.sleep(POLL_MS);
        }
        return certain;
    }

    private static void trespass(GroveClient client) throws InterruptedException {
        try {
            client.blocking().get("/shipping/count");
            Report.say("trespassed");
        } catch (GroveException failure) {
            if (failure.reason() != GroveException.Reason.NO_AUTH) {
                throw failure;
            }
        }
    }
}
