package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.config.Settings;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Consistency;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchMode;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.ZnodePath;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads that wait for a zxid leave the member's capacity to the other clients. */
class WaitingReadsTest {
    private static final int REQUESTS_MAX = 400;
    private static final int WAITING_CLIENTS = 20;
    private static final int BURST = REQUESTS_MAX / 4;
    private static final Request WRITE =
            new Request.Write(new Command.SetData(ZnodePath.ROOT, null, Expected.ANY), null);

    private final SimEnsemble ensemble = SimEnsemble.withDefaultTiming(
            1,
            config -> config.with(Settings.REQUESTS_IN_FLIGHT_MAX, REQUESTS_MAX)
                    .with(Settings.WRITES_IN_FLIGHT_MAX, 1_000));

    WaitingReadsTest() {
        ensemble.time.advance(1_000);
    }

    @ParameterizedTest
    @EnumSource(ClientKind.class)
    void unaryReadsOfAFutureZxidDoNotStarveOthers(ClientKind kind) {
        ScriptedClient other = new ScriptedClient(ensemble, 0, caller(WAITING_CLIENTS), kind);
        for (int i = 0; i < REQUESTS_MAX; i++) {
            var _ = unary(i % WAITING_CLIENTS, read(Long.MAX_VALUE));
        }

        assertThatABurstSucceeds(other);
    }

    @ParameterizedTest
    @EnumSource(ClientKind.class)
    void requestsBehindAReadOfAFutureZxidDoNotStarveOthers(ClientKind kind) {
        ScriptedClient other = new ScriptedClient(ensemble, 0, caller(WAITING_CLIENTS), kind);
        List<ScriptedClient> waiting = Stream.iterate(0, i -> i + 1)
                .limit(WAITING_CLIENTS)
                .map(i -> new ScriptedClient(ensemble, 0, caller(i), ClientKind.GROVE))
                .toList();
        waiting.forEach(client -> client.send(read(Long.MAX_VALUE)));
        for (int i = 0; i < REQUESTS_MAX; i++) {
            waiting.get(i % WAITING_CLIENTS).send(read(0));
        }

        assertThatABurstSucceeds(other);
    }

    @Test
    void onlyOneHugeRestoreOfAFutureZxidIsAdmitted() {
        Watch watch = new Watch(1, new ZnodePath("/" + "w".repeat(10_000)), WatchMode.ONE_SHOT_EXISTS);
        Request restore = new Request.RearmWatches(Long.MAX_VALUE, Collections.nCopies(10_000, watch));
        List<PacedClient> clients = Stream.generate(
                        () -> new PacedClient(ensemble.nodes().getFirst().core(), ensemble.time, ClientKind.ZOOKEEPER))
                .limit(3)
                .toList();

        assertThat(clients).map(client -> client.offer(restore)).containsExactly(true, false, false);
    }

    @Test
    void readsOfTheNextZxidWaitForItAndThenFreeTheirCapacity() {
        ScriptedClient client = new ScriptedClient(ensemble, 0, caller(0), ClientKind.GROVE);
        ScriptedClient writer = new ScriptedClient(ensemble, 1, caller(1), ClientKind.GROVE);
        Request next = read(ensemble.oracle.zxid() + 1);
        client.send(next);
        CompletableFuture<ServerResponse> call = unary(2, next);

        writer.send(WRITE);
        ensemble.time.advance(200);

        assertThat(call.getNow(null).reply()).isInstanceOf(Reply.Node.class);
        assertThat(client.replies).hasExactlyElementsOfTypes(Reply.Node.class);
        client.replies.clear();
        assertThatABurstSucceeds(client);
    }

    private void assertThatABurstSucceeds(ScriptedClient client) {
        for (int i = 0; i < BURST; i++) {
            client.send(WRITE);
        }
        ensemble.time.advance(300);
        assertThat(client.replies).hasSize(BURST).hasOnlyElementsOfType(Reply.Written.class);
    }

    private CompletableFuture<ServerResponse> unary(int client, Request request) {
        return ensemble.cores.get(0).pipeline().unary().submitUnary(request, caller(client), 10_000);
    }

    private static Caller caller(int client) {
        return Caller.ANONYMOUS.with(new Identity(Identity.IP, "10.0.0." + client));
    }

    private static Request read(long minZxid) {
        return new Request.Read(new Query.Get(ZnodePath.ROOT), new ReadOptions(Consistency.SESSION, minZxid));
    }
}
