package io.grove.server.entrances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.server.testing.TestEnsemble;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/** One cell of the table: a new tenant, and its owner's client at one entrance. */
final class Cell implements AutoCloseable {
    final Member member;
    final Protocol protocol;
    final Style style;
    final User user;
    final Client client;

    private final Consumer<Runnable> deferred;
    private final List<Client> clients = new ArrayList<>();
    private final List<User> owners = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    Cell(Member member, Protocol protocol, Style style, Consumer<Runnable> deferred) {
        this.member = member;
        this.protocol = protocol;
        this.style = style;
        this.deferred = deferred;
        user = addTenant();
        client = connect(user);
    }

    User addTenant() {
        User owner = member.addTenant();
        owners.add(owner);
        return owner;
    }

    /** Another client at the cell's entrance. */
    Client connect(User other) {
        return connect(other, protocol, style);
    }

    Client connect(User other, Protocol otherProtocol, Style otherStyle) {
        Client connected = otherProtocol.connect(member, other, otherStyle);
        clients.add(connected);
        return connected;
    }

    /** A path in the tenant. */
    String path(String name) {
        return "/" + user.name() + "/" + name;
    }

    /** Makes the client's first write, which assigns its session to the tenant. */
    void join() {
        assertThat(client.create(path("first"))).isEqualTo(Client.OK);
    }

    /** Replaces the tenant's limits. */
    void limit(String limits) {
        member.change(Member.tenant(user, limits));
    }

    /** Limits the tenant to one request per second, and spends the next minutes' worth on one large write. */
    void exhaustRateLimit() {
        limit("'requestsPerSecond':1,'burst':1");
        member.call("TreeService/Create", "{'path':'" + path("large") + "','data':'" + "AAAA".repeat(60_000) + "'}");
    }

    long tenantMetric(String name, String... labels) {
        String tenant = "tenant='" + user.name() + "'";
        return member.metric(
                name, Stream.concat(Stream.of(tenant), Stream.of(labels)).toArray(String[]::new));
    }

    long charged() {
        return tenantMetric("grove_tenant_requests_total");
    }

    long delayed() {
        return tenantMetric("grove_tenant_delayed_total");
    }

    long rejected() {
        return tenantMetric("grove_tenant_refused_total");
    }

    long watches() {
        return tenantMetric("grove_tenant_use", "resource='watches'");
    }

    /** The outcomes of the user's audit records at and below a path. */
    List<String> audited(String path) {
        return member.auditRecords(user, path).stream()
                .map(record -> record.get("outcome").getAsString())
                .toList();
    }

    /** Starts a request that may block. */
    CompletableFuture<String> start(Supplier<String> request) {
        return CompletableFuture.supplyAsync(request, threads);
    }

    /** Starts the client's watch, and returns when the member has registered it. */
    CompletableFuture<String> startWatch(String path) {
        long before = member.metric("grove_watches");
        CompletableFuture<String> watch = start(() -> client.watch(path));
        eventually(() -> assertThat(member.metric("grove_watches")).isGreaterThan(before));
        return watch;
    }

    /** Runs a check after the last cell of the row, so that the cells wait for an export together. */
    void defer(Runnable check) {
        deferred.accept(check);
    }

    /** Waits for a condition, but for less time than a long poll takes to end by itself. */
    static void eventually(ThrowingRunnable assertion) {
        await().atMost(TestEnsemble.LONG.dividedBy(2))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .untilAsserted(assertion);
    }

    @Override
    public void close() {
        clients.forEach(Client::leave);
        threads.shutdownNow();
        owners.forEach(member::removeTenant);
        eventually(() -> assertThat(member.metric("grove_watches"))
                .as("watches of clients that have left")
                .isZero());
    }
}
