package io.grove.deploy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grove.Grove;
import io.grove.cli.http.QuickReader;
import io.grove.client.Acl;
import io.grove.client.BlockingReader;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.Credential;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveReader;
import io.grove.client.ListOptions;
import io.grove.client.PageOptions;
import io.grove.client.ReadOptions;
import io.grove.server.testing.TestEnsemble;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** JSON reads from a real member return the same results as the client library. */
@Tag("ensemble")
@Timeout(120)
class QuickReaderTest {
    /** Stale reads never advance the zxid, so both readers see the same state. */
    private static final ReadOptions READ = ReadOptions.stale();

    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static GroveReader library;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(directory, 1);
        library = Grove.reader(config());
        try (GroveClient client = Grove.connect(ofAnn())) {
            client.blocking().create("/app", "\"v1\" \u00e9\u2028<".getBytes(UTF_8), CreateOptions.persistent());
            client.blocking().create("/app/a\"\u00fc\\", new byte[] {0, (byte) 0xff}, CreateOptions.persistent());
            client.blocking().create("/app/none", null, CreateOptions.persistent());
            client.blocking().create("/app/void", new byte[0], CreateOptions.persistent());
            client.blocking().create("/app/ttl", null, CreateOptions.withTtl(Duration.ofHours(1)));
            client.blocking()
                    .create(
                            "/ann",
                            "hers".getBytes(UTF_8),
                            CreateOptions.persistent().withAcl(Acl.parse("auth::r")));
        }
    }

    @AfterAll
    static void stop() {
        library.close();
        ensemble.close();
    }

    private static ClientConfig config() {
        return ClientConfig.of(ensemble.channel("m1").authority()).withRequestTimeout(Duration.ofSeconds(20));
    }

    private static ClientConfig ofAnn() {
        return config().withCredentials(List.of(Credential.digest("ann", "secret")));
    }

    /**
     * A reader that fails instead of falling back to the library. It waits for the full timeout, so a busy machine
     * causes no fallback.
     */
    private static GroveReader quick(ClientConfig config) {
        return QuickReader.of(config, config.requestTimeout(), left -> {
            throw new AssertionError("not answered");
        });
    }

    @Test
    void readsMatchLibrary() throws Exception {
        try (GroveReader reader = quick(config())) {
            BlockingReader quick = reader.blocking();
            for (String path : List.of("/", "/app", "/app/a\"\u00fc\\", "/app/none", "/app/void", "/app/ttl")) {
                assertThat(quick.get(path, READ))
                        .usingRecursiveComparison()
                        .isEqualTo(library.blocking().get(path, READ));
                assertThat(quick.exists(path, READ))
                        .isEqualTo(library.blocking().exists(path, READ));
            }
            assertThat(quick.exists("/missing", READ).stat()).isEqualTo(Optional.empty());
        }
    }

    @Test
    void childListingsMatchLibrary() throws Exception {
        try (GroveReader reader = quick(config())) {
            for (ListOptions.Detail detail : ListOptions.Detail.values()) {
                for (ListOptions.Filter filter : ListOptions.Filter.values()) {
                    ListOptions list = new ListOptions(filter, ListOptions.Order.DESCENDING, "b", "w", detail);
                    PageOptions page = new PageOptions(1, "", list, ReadOptions.session());
                    assertThat(reader.blocking().childrenPage("/app", page))
                            .usingRecursiveComparison()
                            .isEqualTo(library.blocking().childrenPage("/app", page));
                }
            }
        }
    }

    @Test
    void errorsMatchLibrary() {
        try (GroveReader reader = quick(config())) {
            for (String path : List.of("/missing", "/ann")) {
                GroveException expected = rejection(library, path);
                assertThat(rejection(reader, path))
                        .hasMessage(expected.getMessage())
                        .returns(expected.reason(), GroveException::reason)
                        .returns(expected.metadata(), GroveException::metadata);
            }
        }
    }

    private static GroveException rejection(GroveReader reader, String path) {
        return catchThrowableOfType(
                GroveException.class, () -> reader.blocking().get(path, READ));
    }

    @Test
    void fallsBackToLibraryEvenWithShortestTimeout() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ClientConfig hasty =
                    ClientConfig.of("127.0.0.1:" + silent.getLocalPort()).withRequestTimeout(Duration.ofMillis(1));
            try (GroveReader reader = QuickReader.of(hasty, left -> {
                assertThat(left.requestTimeout()).isEqualTo(hasty.requestTimeout());
                return Grove.reader(config());
            })) {
                assertThat(reader.exists("/app", READ).get().stat()).isPresent();
            }
        }
    }

    @Test
    void authenticatesWithPassword() throws Exception {
        try (GroveReader reader = quick(ofAnn())) {
            assertThat(reader.blocking().get("/ann", READ).data())
                    .asString(UTF_8)
                    .isEqualTo("hers");
        }
    }
}
