package io.grove.comparison;

import io.grove.cli.bench.BenchResult;
import io.grove.cli.bench.ClosedLoop;
import io.grove.ensemble.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The connected clients of a workload. */
final class Clients {
    private final ComparedWorkload workload;
    private final List<LoadClient> clients = new ArrayList<>();

    /** A task that uses the connected clients. */
    interface Use<T> {
        T with(Clients clients) throws Exception;
    }

    /** A task that runs while the clients generate load. */
    interface Meanwhile<T> {
        T run(ClosedLoop loop) throws Exception;
    }

    private Clients(ComparedWorkload workload) {
        this.workload = workload;
    }

    /** Returns the members' addresses, the leader's first. */
    static List<String> addresses(ComparedSystem system) throws Exception {
        system.awaitReady(Deadline.after(Ensembles.TIMEOUT));
        List<String> members = new ArrayList<>(ComparedSystem.members());
        Collections.rotate(members, -members.indexOf(system.leader()));
        return members.stream().map(system::address).toList();
    }

    /** Connects new clients, uses and closes them. */
    static <T> T connected(ComparedSystem system, ComparedWorkload workload, Use<T> use) throws Exception {
        return connected(system.library(), addresses(system), workload, use);
    }

    /** Connects new clients to these {@link #addresses}, uses and closes them. */
    static <T> T connected(ClientLibrary library, List<String> addresses, ComparedWorkload workload, Use<T> use)
            throws Exception {
        Clients all = new Clients(workload);
        try {
            for (int i = 0; i < workload.clients(); i++) {
                all.clients.add(library.connect(addresses.get(workload.memberIndexOf(i) % addresses.size())));
            }
            all.createKeys();
            return use.with(all);
        } finally {
            LoadClient.closeAll(all.clients);
        }
    }

    /** Runs a workload in a closed loop, with new clients. */
    static <T> T loaded(ComparedSystem system, ComparedWorkload workload, Meanwhile<T> meanwhile) throws Exception {
        return connected(system, workload, clients -> clients.inClosedLoop(meanwhile));
    }

    /** Creates each client's key and the shared key. */
    private void createKeys() {
        List<CompletableFuture<?>> created = new ArrayList<>();
        for (int i = 0; i < clients.size(); i++) {
            for (String key : List.of(key(i), ComparedWorkload.SHARED)) {
                // Creates and then sets the key, because after the first run it already exists, with an earlier
                // workload's value.
                LoadClient client = clients.get(i);
                created.add(client.create(key, ComparedWorkload.VALUE)
                        .handle((done, exists) -> true)
                        .thenCompose(ready -> client.set(key, ComparedWorkload.VALUE)));
            }
        }
        created.forEach(CompletableFuture::join);
    }

    /** Returns the operations that the clients repeat, {@code each} per client. */
    List<Supplier<CompletableFuture<?>>> operations(int each) {
        ComparedWorkload.Load load = workload.load();
        List<Supplier<CompletableFuture<?>>> operations = new ArrayList<>();
        for (int i = 0; i < clients.size(); i++) {
            for (int j = 0; j < each; j++) {
                operations.add(load.operation(clients.get(i), key(i)));
            }
        }
        return operations;
    }

    <T> T inClosedLoop(Meanwhile<T> meanwhile) throws Exception {
        ClosedLoop loop = new ClosedLoop();
        try {
            operations(workload.outstanding()).forEach(loop::keep);
            return meanwhile.run(loop);
        } finally {
            loop.end();
        }
    }

    /** Lets a load run for this time. */
    static BenchResult pass(ClosedLoop loop, Duration time) throws InterruptedException {
        return loop.measure(Duration.ZERO, time, Map::of, progress -> {});
    }

    /** The clients, for a load that is not a {@link ComparedWorkload}. */
    List<LoadClient> all() {
        return List.copyOf(clients);
    }

    /** The key that only the client with this index uses. */
    static String key(int client) {
        return "/c" + client;
    }
}
