package io.grove.comparison;

import io.grove.cli.bench.BenchResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * One run of {@link YoungClients}, as a separate process that prints its {@link Figures}. Arguments: library,
 * addresses, workload, the time before the measurement, and its length.
 */
final class YoungClient {
    private YoungClient() {}

    public static void main(String[] arguments) throws Exception {
        // This process must exit even if library threads remain or the parent comparison was killed.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            thread.getThreadGroup().uncaughtException(thread, failure);
            System.exit(1);
        });
        var _ = ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> System.exit(1));
        BenchResult result = Clients.connected(
                ClientLibrary.valueOf(arguments[0]),
                List.of(arguments[1].split(",", -1)),
                ComparedWorkload.valueOf(arguments[2]),
                clients -> clients.inClosedLoop(loop ->
                        loop.measure(Duration.parse(arguments[3]), Duration.parse(arguments[4]), Map::of, rate -> {})));
        System.out.println(Figures.of(result).line());
        System.exit(0);
    }
}
