package io.grove.client.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.ReadOptions;
import io.grove.client.SetOptions;
import io.grove.client.fake.FakeEnsemble;
import io.grove.client.fake.FakeGrpcMembers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application releases a lock, group membership or ephemeral znode, and exits without closing its client. */
@Timeout(120)
class ExitTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    private final FakeEnsemble ensemble = new FakeEnsemble();
    private final FakeGrpcMembers members = new FakeGrpcMembers(ensemble, 1);

    @AfterEach
    void end() {
        members.close();
    }

    /**
     * The process under test. It prints a line when it holds its znode, and releases the znode when stdin is closed.
     */
    static final class Application {
        private Application() {}

        public static void main(String[] arguments) throws Exception {
            ClientConfig config = ClientConfig.of(arguments[0]).withSessionTimeout(SOON.multipliedBy(2));
            LastingClient client = new LastingClient(() -> Grove.connect(config));
            Runnable release = acquire(client, arguments[1]);
            System.out.println("held");
            System.in.readAllBytes();
            release.run();
            System.exit(0);
        }

        private static Runnable acquire(LastingClient lasting, String kind) throws InterruptedException {
            GroveClient client = lasting.client();
            return switch (kind) {
                case "lock" -> new DistributedLock(client, "/held").acquire(SOON)::close;
                case "hook" -> {
                    Thread hook = new Thread(acquire(lasting, "lock"));
                    yield () -> Runtime.getRuntime().addShutdownHook(hook);
                }
                case "group" -> {
                    GroupMembership group = new GroupMembership(client, "/held");
                    group.join("a", new byte[0]).join();
                    yield () -> {
                        var _ = group.leave("a");
                    };
                }
                default -> {
                    LastingEphemeral ephemeral = new LastingEphemeral(lasting, "/held/a", null);
                    ephemeral.created().join();
                    yield ephemeral::close;
                }
            };
        }
    }

    private void run(String kind, Runnable whileHeld) throws Exception {
        Process application = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Application.class.getName(),
                        members.addresses(),
                        kind)
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(application.inputReader().lines().anyMatch("held"::equals))
                    .isTrue();
            whileHeld.run();
            application.getOutputStream().close();
            assertThat(application.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(application.exitValue()).isZero();
        } finally {
            application.destroyForcibly();
        }
    }

    /** The data is set so that the release takes several requests, which a JVM that exits immediately cannot send. */
    @ParameterizedTest
    @ValueSource(strings = {"lock", "hook", "group", "ephemeral"})
    void theZnodeIsGoneWhenTheApplicationHasExited(String kind) throws Exception {
        try (GroveClient other = Grove.connect(ClientConfig.of(members.addresses()))) {
            run(kind, () -> {
                var children = other.children("/held", ReadOptions.session()).join();
                other.set("/held/" + children.names().get(0), new byte[1], SetOptions.any())
                        .join();
            });

            assertThat(other.blocking().children("/held")).isEmpty();
        }
    }

    @Test
    void applicationExitsAlthoughNoMemberResponds() throws Exception {
        run("lock", ensemble::hold);
    }
}
