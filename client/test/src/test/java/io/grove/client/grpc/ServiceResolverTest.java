package io.grove.client.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.recipe.LastingClient;
import io.grove.client.recipe.ServiceDirectory;
import io.grove.test.GroveTest;
import io.grove.test.TestMember;
import io.grpc.NameResolver;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@GroveTest
@Timeout(60)
class ServiceResolverTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    @Test
    void aDeniedReadIsReportedOnlyUntilAccessIsGranted(GroveClient other, TestMember member) throws Exception {
        other.blocking().create("/services", null);
        other.blocking().setAcl("/services", Acl.parse("world:anyone:a"), AclOptions.any());
        try (LastingClient client = new LastingClient(member::connect);
                ServiceDirectory directory = new ServiceDirectory(client, "/services")) {
            List<String> early = start(new ServiceResolver(directory, "status", null));
            await().atMost(SOON).until(() -> early.equals(List.of("error")));

            other.blocking().setAcl("/services", Acl.open(), AclOptions.any());
            await().atMost(SOON).until(() -> early.equals(List.of("error", "result")));

            assertThat(start(new ServiceResolver(directory, "status", null))).containsExactly("result");
        }
    }

    @Test
    void nothingIsReportedAfterShutdown(TestMember member) {
        member.stop();
        try (LastingClient client = new LastingClient(() -> Grove.connect(ClientConfig.of(member.address())))) {
            ServiceDirectory directory = new ServiceDirectory(client, "/services");
            ServiceResolver resolver = new ServiceResolver(directory, "status", null);
            List<String> calls = start(resolver);

            resolver.shutdown();
            directory.close();

            assertThat(calls).isEmpty();
        }
    }

    @Test
    void aQueuedErrorIsDroppedAtShutdown(TestMember member) {
        member.stop();
        try (LastingClient client = new LastingClient(() -> Grove.connect(ClientConfig.of(member.address())))) {
            ServiceDirectory directory = new ServiceDirectory(client, "/services");
            List<Runnable> queued = new CopyOnWriteArrayList<>();
            ServiceResolver resolver = new ServiceResolver(directory, "status", queued::add);
            List<String> calls = start(resolver);
            directory.close();
            assertThat(queued).hasSize(1);

            resolver.shutdown();
            queued.forEach(Runnable::run);

            assertThat(calls).isEmpty();
        }
    }

    private static List<String> start(ServiceResolver resolver) {
        List<String> calls = new CopyOnWriteArrayList<>();
        resolver.start(new NameResolver.Listener2() {
            @Override
            public void onResult(NameResolver.ResolutionResult result) {
                calls.add("result");
            }

            @Override
            public void onError(Status error) {
                calls.add("error");
            }
        });
        return calls;
    }
}
