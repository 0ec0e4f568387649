package io.grove.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.v1.ErrorReason;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.CreateOptions;
import io.grove.client.Credential;
import io.grove.client.DeleteOptions;
import io.grove.client.DeleteTreeOptions;
import io.grove.client.EphemeralsOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.Operation;
import io.grove.client.PageOptions;
import io.grove.client.Quota;
import io.grove.client.QuotasOptions;
import io.grove.client.Read;
import io.grove.client.ReadOptions;
import io.grove.client.ScanOptions;
import io.grove.client.SetOptions;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import io.grove.client.fake.FakeEnsemble;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whatever happens to a call, its future completes, and dependent stages run on the callback executor. */
class EndingsTest {
    private static final ReadOptions READ = ReadOptions.session();
    private static final Map<String, Function<GroveClient, CompletableFuture<?>>> CALLS = new LinkedHashMap<>();

    static {
        CALLS.put("create", c -> c.create("/new", null, CreateOptions.persistent()));
        CALLS.put("delete", c -> c.delete("/new", DeleteOptions.any()));
        CALLS.put("deleteTree", c -> c.deleteTree("/tree", DeleteTreeOptions.any()));
        CALLS.put("set", c -> c.set("/a", null, SetOptions.any()));
        CALLS.put("setAcl", c -> c.setAcl("/a", Acl.open(), AclOptions.any()));
        CALLS.put("setQuota", c -> c.setQuota("/a", Quota.none()));
        CALLS.put("commit", c -> c.commit(List.of(Operation.check("/a"))));
        CALLS.put("authenticate", c -> c.authenticate(Credential.digest("bob", "secret")));
        CALLS.put("addWatch", c -> c.addWatch("/a", WatchMode.PERSISTENT, event -> {}));
        CALLS.put("exists", c -> c.exists("/a", READ.withWatch(event -> {})));
        CALLS.put("removeWatches", c -> c.removeWatches("/a"));
        CALLS.put("removeAllWatches", GroveClient::removeAllWatches);
        CALLS.put("get", c -> c.get("/a", READ));
        CALLS.put("children", c -> c.children("/a", READ));
        CALLS.put("childrenPage", c -> c.childrenPage("/a", PageOptions.first(3)));
        CALLS.put("scan", c -> c.scan("/a", ScanOptions.all(), READ).next());
        CALLS.put("countDescendants", c -> c.countDescendants("/a", READ));
        CALLS.put("ephemerals", c -> c.ephemerals(EphemeralsOptions.own()));
        CALLS.put("batchRead", c -> c.batchRead(List.of(Read.exists("/a")), READ));
        CALLS.put("getAcl", c -> c.getAcl("/a", READ));
        CALLS.put("getQuota", c -> c.getQuota("/a", READ));
        CALLS.put("quotas", c -> c.quotas(QuotasOptions.all()));
        CALLS.put("whoAmI", GroveClient::whoAmI);
        CALLS.put("sync", GroveClient::sync);
        CALLS.put("connected", GroveClient::connected);
        CALLS.put("connectedInTime", GroveClient::connectedInTime);
    }

    enum Ending {
        ANSWER,
        REFUSAL,
        TIMEOUT,
        NO_CONNECTION,
        END_OF_SESSION,
        CLOSE,
        EXCEPTION_IN_CALLBACK
    }

    private final TestClient test =
            new TestClient(1, new FakeEnsemble(), TestClient.config().withRequestTimeout(Duration.ofMillis(500)));

    private final Map<String, CompletableFuture<?>> futures = new LinkedHashMap<>();

    /** For each future, whether its dependent stage ran on the callback executor. */
    private final Map<String, Boolean> wasCallback = new LinkedHashMap<>();

    @ParameterizedTest
    @EnumSource
    void everyCallCompletes(Ending ending) {
        prepare(ending);
        callAll("at first");
        if (ending == Ending.CLOSE) {
            close();
        } else if (ending == Ending.END_OF_SESSION) {
            test.loop.runReady();
            test.ensemble.expire(test.sessionId());
        }
        test.loop.advance(2 * TestClient.TIMEOUT_MS);
        if (ending == Ending.NO_CONNECTION) {
            futures.remove("connected at first"); // Excludes the wait for the first connection, which has no timeout.
        }
        assertAllHaveEnded();

        close();
        callAll("while closing");
        test.loop.advance(2 * TestClient.TIMEOUT_MS);
        callAll("after the end");
        test.loop.advance(1);

        assertAllHaveEnded();
        assertThat(test.released).isTrue();
    }

    private void callAll(String when) {
        CALLS.forEach((name, call) -> watch(name + " " + when, call.apply(test.client)));
    }

    private void close() {
        watch("leave " + futures.size(), test.client.leave(Duration.ofSeconds(1)));
        watch("closeAsync " + futures.size(), test.client.closeAsync());
    }

    private void watch(String name, CompletableFuture<?> future) {
        futures.put(name, future);
        if (!future.isDone()) {
            var _ = future.whenComplete((value, failure) -> wasCallback.put(name, test.isCallingBack));
        }
    }

    private void assertAllHaveEnded() {
        assertThat(futures.keySet().stream().filter(name -> !futures.get(name).isDone()))
                .isEmpty();
        assertThat(wasCallback).isNotEmpty().doesNotContainValue(false);
    }

    private void prepare(Ending ending) {
        if (ending == Ending.NO_CONNECTION) {
            test.dialer.down.addAll(TestClient.config().members());
            test.client.start();
            return;
        }
        test.connected();
        test.await(test.client.create("/a", null, CreateOptions.persistent()));
        switch (ending) {
            case REFUSAL -> test.ensemble.reject(request -> ErrorReason.ERROR_REASON_NO_AUTH);
            case TIMEOUT, END_OF_SESSION, CLOSE ->
                test.dialer.mute.addAll(TestClient.config().members());
            case EXCEPTION_IN_CALLBACK -> {
                test.client.addSessionListener(event -> throwUnchecked(new IOException("from a session listener")));
                test.await(test.client.addWatch("/a", WatchMode.PERSISTENT, new Thrower()));
            }
            case ANSWER, NO_CONNECTION -> {}
        }
    }

    /** Throws a checked exception without declaring it, as Kotlin and Scala code can. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    static <X extends Throwable> void throwUnchecked(Throwable thrown) throws X {
        throw (X) thrown;
    }

    private static final class Thrower implements WatchListener {
        private final List<WatchEvent> events = new ArrayList<>();

        @Override
        public void changed(WatchEvent event) {
            events.add(event);
            throwUnchecked(new IOException("from a watch"));
        }

        @Override
        public void ended(GroveException why) {
            throwUnchecked(new IOException("from the end of a watch"));
        }
    }
}
