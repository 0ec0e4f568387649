import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.recipe.GroupMembership;
import io.grove.client.recipe.LastingClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Detects failed workers. Each worker is a process that belongs to a group as long as its session is alive. The example
 * kills one worker with SIGKILL, shuts another down gracefully, and checks that both leave the group. Start it with
 * {@code run.sh}.
 */
public final class Workers {
    private static final String GROUP = "/workers";

    /**
     * A worker that is silent for this long is considered failed. A shorter timeout detects failures sooner, but causes
     * more false alarms.
     */
    private static final Duration SILENCE = Duration.ofSeconds(4);

    private Workers() {}

    /** Runs the monitor if there are no arguments, and otherwise the worker with the given name. */
    public static void main(String[] arguments) throws Exception {
        ClientConfig config = ClientConfig.of(System.getenv("GROVE_SERVERS")).withSessionTimeout(SILENCE);
        if (arguments.length == 1) {
            work(config, arguments[0]);
        } else {
            monitor(config);
        }
    }

    /** Stays in the group until stdin is closed, and rejoins after a session loss. */
    private static void work(ClientConfig config, String name) throws Exception {
        try (LastingClient grove = new LastingClient(() -> Grove.connect(config))) {
            grove.onSession(client -> {
                var _ = new GroupMembership(client, GROUP).join(name, name.getBytes(UTF_8));
            });
            while (System.in.read() >= 0) {
                // The work would be here.
            }
        }
    }

    private static void monitor(ClientConfig config) throws Exception {
        Map<String, Process> workers = new TreeMap<>();
        BlockingQueue<List<String>> changes = new LinkedBlockingQueue<>();
        try (GroveClient grove = Grove.connect(config)) {
            new GroupMembership(grove, GROUP).watch(changes::add).get();
            for (String name : List.of("ann", "bob", "cid")) {
                workers.put(name, start(name));
            }
            await(changes, List.of("ann", "bob", "cid"));

            workers.get("bob").destroyForcibly();
            await(changes, List.of("ann", "cid"));
            System.out.println("bob was killed, and the monitor has noticed");

            workers.get("ann").getOutputStream().close();
            await(changes, List.of("cid"));
            System.out.println("ann ended in order, and the monitor noticed at once");
        } finally {
            workers.values().forEach(Process::destroyForcibly);
        }
    }

    private static Process start(String name) throws Exception {
        String java = ProcessHandle.current().info().command().orElse("java");
        return new ProcessBuilder(java, "Workers", name)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static void await(BlockingQueue<List<String>> changes, List<String> expected) throws Exception {
        List<String> members;
        do {
            members = changes.poll(2, TimeUnit.MINUTES);
            if (members == null) {
                throw new IllegalStateException("no change, expected " + expected);
            }
        } while (!members.equals(expected));
        System.out.println("the workers are " + members);
    }
}
