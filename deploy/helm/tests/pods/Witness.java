import io.grove.Grove;
import io.grove.client.BlockingGrove;
import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * An application with one session of the default timeout and one ephemeral. It creates znodes one after the other,
 * prints the number of each that was acknowledged, and ends at the first failure.
 */
final class Witness {
    private static final long PAUSE_MS = 50;
    private static final long LIFE_MINUTES = 60;

    private final BlockingGrove grove;
    private long written;

    private Witness(BlockingGrove grove) {
        this.grove = grove;
    }

    /** The arguments are the servers and the file of the authority. */
    public static void main(String[] args) throws Exception {
        ClientConfig config = ClientConfig.of(args[0])
                .withTls(ClientTls.trusting(Path.of(args[1])))
                .withRequestTimeout(Duration.ofMinutes(2));
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (GroveClient client = Grove.connect(config)) {
            client.addSessionListener(event -> System.out.println("the session is " + event));
            client.blocking().create("/alive", null, CreateOptions.ephemeral());
            client.blocking().create("/written", null);
            timer.scheduleWithFixedDelay(new Witness(client.blocking())::write, 0, PAUSE_MS, TimeUnit.MILLISECONDS)
                    .get(LIFE_MINUTES, TimeUnit.MINUTES);
        } finally {
            timer.shutdownNow();
        }
    }

    private void write() {
        try {
            grove.create("/written/" + written, new byte[100]);
            System.out.println("written " + written++);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
