import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.ReadOptions;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;

/**
 * Prints the CPU milliseconds of a new JVM up to its first read. Each library has its own main class, so that it runs
 * with only its own class path. The argument is the servers' addresses. Run by {@code deploy/bench/recipes}.
 */
final class FirstRead {
    private FirstRead() {}

    static final class WithGrove {
        public static void main(String[] arguments) {
            Grove.connect(ClientConfig.of(arguments[0]))
                    .get("/", ReadOptions.session())
                    .join();
            printCpuTimeAndExit();
        }
    }

    static final class WithCurator {
        public static void main(String[] arguments) throws Exception {
            CuratorFramework client = CuratorFrameworkFactory.newClient(arguments[0], new RetryOneTime(100));
            client.start();
            client.getData().forPath("/");
            printCpuTimeAndExit();
        }
    }

    private static void printCpuTimeAndExit() {
        System.out.println(
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis());
        System.exit(0);
    }
}
