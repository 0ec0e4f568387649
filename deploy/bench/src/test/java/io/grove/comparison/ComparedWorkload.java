package io.grove.comparison;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The operation that the clients of a compared system repeat. */
enum ComparedWorkload {
    /** Writes. */
    SET(8, 32, ComparedWorkload::set),
    /** Sequential writes by one client. */
    SET_1X1(1, 1, ComparedWorkload::set),
    /** Sequential writes by one client at a follower. */
    SET_1X1_FOLLOWER(1, 1, ComparedWorkload::set),
    /** Three sequential writers at each member. */
    SET_9X1(9, 1, ComparedWorkload::set),
    /** Writes of large values. */
    SET_20KB(8, 32, ComparedWorkload::setLarge),
    /** Local reads from the client's member. */
    GET(8, 32, LoadClient::get),
    /** Linearizable reads. */
    GET_LINEARIZABLE(8, 32, LoadClient::getLinearizable),
    /** Sequential linearizable reads by one client at a follower. */
    GET_LINEARIZABLE_1X1(1, 1, LoadClient::getLinearizable),
    /** Three sequential linearizable readers at each member. */
    GET_LINEARIZABLE_9X1(9, 1, LoadClient::getLinearizable),
    /** Nine reads to one write. */
    MIXED(8, 32, (client, key) -> mixed(client, key, 90)),
    /** As many reads as writes. */
    MIXED_50(8, 32, (client, key) -> mixed(client, key, 50)),
    /** Creates ephemeral keys, and deletes each key once it exists. */
    EPHEMERAL(8, 32, ComparedWorkload::ephemeral),
    /** Sequential reads by one client. */
    GET_1X1(1, 1, LoadClient::get),
    /** Acquires and releases a lock with 8 contenders. */
    LOCK_8(8, 1, ComparedWorkload::lock),
    /** Acquires and releases a lock with 32 contenders. */
    LOCK_32(32, 1, ComparedWorkload::lock),
    /** Acquires and releases an uncontended lock by unary calls. */
    UNARY_LOCK_1(1, 1, ComparedWorkload::unaryLock),
    /** The unary lock with 8 contenders. */
    UNARY_LOCK_8(8, 1, ComparedWorkload::unaryLock),
    /** The unary lock with 32 contenders. */
    UNARY_LOCK_32(32, 1, ComparedWorkload::unaryLock),
    /** Opens a session, acquires and releases an uncontended lock, and closes the session, by unary calls. */
    UNARY_LOCK_SESSION(1, 1, ComparedWorkload::lockInNewSession),
    /** Events of one key for 1,000 watches of 10 clients. */
    WATCH_10(10, 100, FanOut::new),
    /** Events of one key for 1,000 watches of 1,000 clients. */
    WATCH_1000(1000, 1, FanOut::new),
    /** Creates new keys. This workload comes last, because its keys are not deleted. */
    CREATE(8, 32, ComparedWorkload::create);

    static final byte[] VALUE = new byte[100];
    private static final byte[] LARGE_VALUE = new byte[20_000];

    /** A key for all clients. */
    static final String SHARED = "/shared";

    private static final AtomicLong FRESH = new AtomicLong();

    private final int clients;
    private final int outstanding;

    @SuppressWarnings("ImmutableEnumChecker") // Stateful loads are created anew for each measurement.
    private final Supplier<Load> load;

    /** The load of the clients in one measurement. */
    interface Load {
        /** Prepares an operation that the client with this key repeats. */
        Supplier<CompletableFuture<?>> operation(LoadClient client, String key);
    }

    /** An operation on the key of a client. */
    private interface Action {
        CompletableFuture<?> begin(LoadClient client, String key);
    }

    ComparedWorkload(int clients, int outstanding, Action action) {
        this(clients, outstanding, () -> (client, key) -> () -> action.begin(client, key));
    }

    ComparedWorkload(int clients, int outstanding, Supplier<Load> load) {
        this.clients = clients;
        this.outstanding = outstanding;
        this.load = load;
    }

    int clients() {
        return clients;
    }

    /** Returns the index of a client's member, counted from the leader. Clients are spread evenly over the members. */
    int memberIndexOf(int client) {
        return this == SET_1X1_FOLLOWER || this == GET_LINEARIZABLE_1X1 ? client + 1 : client;
    }

    /** Number of concurrent operations of each client. */
    int outstanding() {
        return outstanding;
    }

    /** The load of the clients in one measurement. */
    Load load() {
        return load.get();
    }

    private static CompletableFuture<?> set(LoadClient client, String key) {
        return client.set(key, VALUE);
    }

    private static CompletableFuture<?> setLarge(LoadClient client, String key) {
        return client.set(key, LARGE_VALUE);
    }

    private static CompletableFuture<?> create(LoadClient client, String key) {
        return client.create(fresh(key), VALUE);
    }

    private static CompletableFuture<?> mixed(LoadClient client, String key, int readsPercent) {
        return ThreadLocalRandom.current().nextInt(100) < readsPercent ? client.get(key) : client.set(key, VALUE);
    }

    private static CompletableFuture<?> ephemeral(LoadClient client, String key) {
        String path = fresh(key);
        return client.createEphemeral(path, VALUE)
                .thenCompose(created -> client.delete(path).thenApply(deleted -> path));
    }

    private static CompletableFuture<?> lock(LoadClient client, String key) {
        return client.lock(SHARED);
    }

    private static CompletableFuture<?> unaryLock(LoadClient client, String key) {
        return client.unaryLock(SHARED);
    }

    private static CompletableFuture<?> lockInNewSession(LoadClient client, String key) {
        return client.lockInNewSession(SHARED);
    }

    private static String fresh(String key) {
        return key + "/" + FRESH.incrementAndGet();
    }

    /** The workload's name on the command line, such as {@code get-linearizable}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
