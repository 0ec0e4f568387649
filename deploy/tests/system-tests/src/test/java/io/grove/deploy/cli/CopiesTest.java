package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.Grove;
import io.grove.cli.subtree.Move;
import io.grove.cli.subtree.Writing;
import io.grove.client.BlockingGrove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.Credential;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.Identity;
import io.grove.client.Operation;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A copy is complete, or the command reports what it omits. */
@Tag("ensemble")
@Timeout(300)
class CopiesTest {
    private static final String ANN = Identity.digest("ann", "secret").toString();

    @TempDir
    static Path members;

    private static TestEnsemble ensemble;
    private static GroveClient client;
    private static Commands stranger;
    private static Commands ann;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(members, 1);
        String address = ensemble.channel("m1").authority();
        client = Grove.connect(ClientConfig.of(address).withCredentials(List.of(Credential.digest("ann", "secret"))));
        stranger = Commands.at(address);
        ann = stranger.with("--auth=digest:ann:secret");
    }

    @AfterAll
    static void stop() {
        client.close();
        ensemble.close();
    }

    /** Creates a queue whose first jobs are consumed. */
    private static void queue(String path, CreateOptions options, int consumed, int waiting) throws Exception {
        List<Operation> operations = new ArrayList<>();
        operations.add(Operation.create(path, null, options.withParents(CreateParents.PERSISTENT)));
        for (int i = 0; i < consumed + waiting; i++) {
            operations.add(Operation.create(path + "/job-", null, CreateOptions.persistentSequential()));
            if (i < consumed) {
                operations.add(Operation.delete(path + "/job-%010d".formatted(i), DeleteOptions.any()));
            }
        }
        client.blocking().commit(operations);
    }

    private static int next(String queue) {
        String path = ann.ok("create", "-s", queue + "/job-", "-o", "value").strip();
        return Integer.parseInt(path.substring(path.length() - 10));
    }

    private static String list(String path) {
        return ann.ok("acl", "get", path, "-o", "value");
    }

    @Test
    void copiedOrMovedQueueContinuesItsSequenceNumbers() throws Exception {
        queue("/q/few", CreateOptions.persistent(), 3, 2);
        queue("/q/empty", CreateOptions.persistent(), 7, 0);
        ann.ok("mv", "/q", "/q2");
        assertThat(client.blocking().get("/q2/few").stat().pzxid())
                .as("one commit")
                .isEqualTo(client.blocking().get("/q2").stat().czxid());
        queue("/q2/many", CreateOptions.container(), 2_500, 2);

        ann.ok("cp", "-r", "/q2", "/q3");

        assertThat(ann.ok("diff", "--acls", "/q2", "/q3")).isEmpty();
        assertThat(List.of(next("/q3/few"), next("/q3/empty"), next("/q3/many")))
                .containsExactly(5, 7, 2_502);
        assertThat(list("/q3")).isEqualTo(list("/q2"));
    }

    @Test
    void versionsAndNumbersContinueWithoutSkips() throws Exception {
        queue("/busy", CreateOptions.persistent(), 20, 1);
        ann.ok("set", "/busy", "1");
        ann.ok("set", "/busy", "2");

        stranger.ok("mv", "/busy", "/busy2", "--skip-max=0");
        stranger.ok("cp", "-r", "/busy2", "/busy3", "--skip-max=0");

        assertThat(client.blocking().get("/busy3").stat().version()).isEqualTo(2);
        assertThat(next("/busy3")).isEqualTo(21);
    }

    @Test
    void numberedNamesInDescriptionsAndDirectoriesAdvanceSequenceCounter() throws Exception {
        Path file = Files.writeString(directory.resolve("d"), "/named: {job-0000001500: a, at-1700000000: b}");
        ann.ok("apply", "--file=" + file);
        Files.writeString(file, "/named: {job-0000001600: a}");
        ann.ok("apply", "--file=" + file);
        ann.ok("cp", "-r", "/named", "file:" + directory.resolve("q"));
        ann.ok("cp", "-r", "file:" + directory.resolve("q"), "/named2", "--allow-exposure");

        assertThat(List.of(next("/named"), next("/named2"))).containsExactly(1_601, 1_601);
    }

    @Test
    void aNameMayEndWithALargeNumberThatIsNoSequenceNumber() throws Exception {
        Path file = Files.writeString(directory.resolve("d"), "/phones: {0612345678: ann}");
        Outcome applied = ann.run("apply", "--file=" + file);
        assertThat(applied.exitCode()).isZero();
        assertThat(applied.err()).contains("numbers below /phones restart", "--skip-max");

        ann.ok("cp", "-r", "/phones", "file:" + directory.resolve("p"));
        ann.ok("cp", "-r", "file:" + directory.resolve("p"), "/phones2", "--allow-exposure");
        assertThat(ann.run("mv", "/phones2", "/phones3").err()).isEmpty();
        assertThat(ann.ok("diff", "--acls", "/phones", "/phones3")).isEmpty();
    }

    @Test
    void aNumberedChildNeedsNoRightToDelete() throws Exception {
        ann.ok("create", "/inbox", "--acl=world:anyone:rc");
        Path file = Files.writeString(directory.resolve("d"), "/inbox: {m-0000000007: x}");

        Outcome applied = ann.run("apply", "--file=" + file);

        assertThat(applied.exitCode()).isZero();
        assertThat(applied.err()).contains("without DELETE on /inbox");
    }

    @Test
    void parentsThatForbidChildrenAreCopiedWithTheirAcls() {
        ann.ok("create", "-p", "/ro/in/child", "1");
        ann.ok("acl", "set", "/ro/in", "world:anyone:r");
        ann.ok("acl", "set", "/ro", "world:anyone:r");
        ann.ok("create", "-p", "/own/child", "1");
        ann.ok("acl", "set", "/own", "auth::r");

        stranger.ok("cp", "-rp", "/ro", "/new/er/ro");
        assertThat(ann.run("cp", "-r", "/own", "/own2").err()).isEmpty();

        for (String path : List.of("/new", "/new/er", "/new/er/ro", "/new/er/ro/in")) {
            assertThat(list(path)).isEqualTo(list("/ro"));
        }
        assertThat(ann.ok("get", "/own2/child", "--json")).contains("\"data\":\"1\"");
        assertThat(stranger.run("get", "/own2").err()).contains("NO_AUTH");
        assertThat(ann.run("mv", "/ro", "/ro2").err()).contains("NO_AUTH", "DELETE");
        assertThat(ann.run("stat", "/ro2").err()).contains("NO_NODE");
    }

    @Test
    void hiddenAclEntriesAreReportedByCopyAndBlockMove() {
        ann.ok("create", "/hers", "1", "--acl=auth::rwcda,world:anyone:r");

        assertThat(stranger.run("cp", "/hers", "/mine").err()).contains("hidden", "/hers");
        assertThat(list("/mine")).doesNotContain("ann");
        assertThat(stranger.run("mv", "/hers", "/gone").err()).contains("NO_AUTH", "nothing was changed");
    }

    @Test
    void copyReportsWhatItOmits() throws Exception {
        ann.ok("create", "-p", "/mixed/ttl", "--ttl=60m");
        ann.ok("create", "/mixed/secret", "1", "--acl=auth::rwcda");
        ann.ok("quota", "set", "/mixed", "--count=9");
        client.blocking().create("/mixed/locks", null, CreateOptions.container());
        client.blocking().create("/mixed/locks/e", null, CreateOptions.ephemeral());

        assertThat(ann.run("cp", "-r", "/mixed", "/mixed2", "--json").err())
                .contains("INCOMPLETE", "quota of /mixed", "/mixed/ttl", "/mixed/locks/e", "empty containers");
        assertThat(ann.run("cp", "-r", "/mixed", "file:" + directory.resolve("f"))
                        .err())
                .contains("files: /mixed/secret", "quotas are not copied to files: /mixed", "/mixed/ttl");
    }

    @Test
    void moveInterruptedAfterAnyStepCanBeResumed() throws Exception {
        for (int steps = 0; ; steps++) {
            String from = "/from" + steps;
            String to = "/to" + steps + "/in";
            queue(from + "/jobs", CreateOptions.persistent(), 1_001, 2);
            ann.ok("create", "-p", from + "/closed/password", "1", "--acl=auth::rwcda");
            ann.ok("acl", "set", from + "/closed", "auth::ra");
            String before = ann.ok("scan", from, "--data").replace(from, to);

            boolean isDone = moves(from, to, endingAfter(steps));
            assertThat(stranger.run("get", to + "/closed").exitCode()).isEqualTo(1);
            assertThat(client.blocking().exists(from + "/closed/password")
                            ^ client.blocking().exists(to + "/closed/password"))
                    .isTrue();
            if (!isDone) {
                ann.ok("mv", "-p", from, to);
            }

            assertThat(ann.ok("scan", to, "--data")).isEqualTo(before);
            assertThat(client.blocking().exists(from)).isFalse();
            assertThat(next(to + "/jobs")).isEqualTo(1_003);
            assertThat(list(to + "/closed").strip()).isEqualTo(ANN + ":ra");
            assertThat(List.of(list(to), list("/to" + steps))).containsOnly(list("/"));
            if (isDone) {
                assertThat(steps).isGreaterThan(5);
                return;
            }
        }
    }

    @Test
    void anUnfinishedCopyOfSomethingElseIsNotTouched() throws Exception {
        queue("/first/jobs", CreateOptions.persistent(), 1_001, 1);
        ann.ok("create", "/second", "2");
        assertThat(moves("/first", "/begun", endingAfter(2))).isFalse();

        assertThat(ann.run("mv", "/second", "/begun").err()).contains("NODE_EXISTS", "unfinished copy");
        assertThat(client.blocking().exists("/second")).isTrue();
    }

    @Test
    void numbersThatAreUsedDuringALongMoveAreNotRepeated() throws Exception {
        queue("/live", CreateOptions.persistent(), 1_001, 0);
        AtomicInteger writes = new AtomicInteger();
        Runnable oneJob = () -> {
            if (writes.incrementAndGet() == 3) {
                ann.ok("rm", "/live/job-%010d".formatted(next("/live")));
            }
        };

        assertThatThrownBy(() -> moves("/live", "/live2", oneJob)).hasMessageContaining("same command continues");
        ann.ok("mv", "/live", "/live2");
        assertThat(next("/live2")).isEqualTo(1_002);
    }

    static Runnable endingAfter(int writes) {
        AtomicInteger left = new AtomicInteger(writes);
        return () -> {
            if (left.getAndDecrement() <= 0) {
                throw new CancellationException();
            }
        };
    }

    /** Runs a move, calling {@code beforeWrite} before each write. Returns false if that hook cancelled the move. */
    private static boolean moves(String from, String to, Runnable beforeWrite) throws InterruptedException {
        try {
            Move.run(
                    new Writing(
                            withWriteHook(client, beforeWrite),
                            new Writing.Limits(false, 9_999, false),
                            x -> {},
                            x -> {},
                            false),
                    from,
                    to,
                    CreateParents.PERSISTENT,
                    _ -> {});
            return true;
        } catch (CancellationException killed) {
            return false;
        }
    }

    /** Wraps the client so that {@code beforeWrite} runs before each write. */
    static BlockingGrove withWriteHook(GroveClient real, Runnable beforeWrite) {
        InvocationHandler dying = (proxy, method, arguments) -> {
            if (Set.of("commit", "setAcl").contains(method.getName())) {
                beforeWrite.run();
            }
            return method.getName().equals("blocking")
                    ? InvocationHandler.invokeDefault(proxy, method)
                    : method.invoke(real, arguments);
        };
        GroveClient withWriteHook = (GroveClient)
                Proxy.newProxyInstance(GroveClient.class.getClassLoader(), new Class<?>[] {GroveClient.class}, dying);
        return withWriteHook.blocking();
    }
}
