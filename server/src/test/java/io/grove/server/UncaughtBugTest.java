package io.grove.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.server.testing.OtherVm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ratis also installs an uncaught exception handler, which would leave the member running without the failed thread.
 */
class UncaughtBugTest {
    @Test
    void endsTheProcessOfARunningMember(@TempDir Path directory) throws Exception {
        OtherVm member = OtherVm.run(directory, Member.class);

        assertThat(member.exitCode()).as(member.output()).isEqualTo(ServerMain.EXIT_FAILED);
        assertThat(member.output()).contains("internal error in thread faulty");
    }

    static final class Member {
        private Member() {}

        public static void main(String[] arguments) {
            List<String> flags = List.of(
                    "--member=m1",
                    "--members=m1=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + ":" + FreePorts.next(),
                    "--data=" + Path.of(arguments[0], "data"),
                    "--bootstrap=true",
                    "--listen.host=127.0.0.1",
                    "--zookeeper.port=0",
                    "--admin.port=0");
            new Thread(() -> ServerMain.run(flags)).start();
            // The exception is thrown during the wait, because Awaitility resets the handler afterwards.
            await().dontCatchUncaughtExceptions()
                    .atMost(Duration.ofSeconds(100))
                    .until(Member::failsIfStarted);
        }

        private static boolean failsIfStarted() throws InterruptedException {
            if (Thread.getAllStackTraces().values().stream()
                    .flatMap(Arrays::stream)
                    .noneMatch(frame -> frame.getMethodName().equals("awaitForever"))) {
                return false;
            }
            Thread faulty = new Thread(
                    () -> {
                        throw new IllegalStateException("of a test");
                    },
                    "faulty");
            faulty.start();
            faulty.join();
            Runtime.getRuntime().halt(0);
            return true;
        }
    }
}
