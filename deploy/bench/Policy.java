import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import io.grove.Grove;
import io.grove.client.AccessEdit;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.ClientConfig;
import io.grove.client.Credential;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.Identity;
import io.grove.client.PathMode;
import io.grove.client.Permission;
import io.grove.client.ReadOptions;
import io.grove.client.SessionEvent;
import io.grove.client.Tenant;
import io.grove.client.UserSecret;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures what the access policy costs, with three members on loopback. Arguments: launcher, empty directory, and one
 * of "rates ROUNDS", "tenants ROUNDS outside|within" and "reconnect CLIENTS anonymous|secrets|tokens WARMUP".
 * docs/reference/measurements.md has the method.
 */
public final class Policy {
    private static final int ROLES = 100;
    private static final int GRANTS_OF_ROLE = 10;
    private static final int IDLE_TENANTS = 1_000;
    private static final int LOAD_CLIENTS = 8;
    private static final int OUTSTANDING = 32;
    private static final int OPENING = 64;
    private static final int WARMUP_ROUNDS = 20;
    private static final long TURN_MS = 500;
    private static final long SETTLE_MS = 200;
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);
    private static final String ISSUER = "https://issuer.example.com";
    private static final String READ_BY_ALL = "/apps/team0/service0";
    private static final byte[] VALUE = new byte[100];

    private final LocalEnsemble ensemble;
    private final ClientConfig anonymous;
    private final GroveAdmin admin;

    /** The throughput and CPU time under one of the two compared policies, in one measurement interval. */
    private record Turn(double perSecond, double cpuMicros) {}

    /**
     * One of the two compared policies: its clients' configuration, and the edits that switch to it from the other
     * policy.
     */
    private record Side(ClientConfig clients, List<AccessEdit> edits) {}

    private Policy(LocalEnsemble ensemble) {
        this.ensemble = ensemble;
        anonymous = ClientConfig.of(ensemble.layout().clientAddresses()).withSessionTimeout(SESSION_TIMEOUT);
        ClientConfig ofAdmin = anonymous.withCredentials(List.of(Credential.digest("admin", "admin")));
        try (GroveClient client = Grove.connect(ofAdmin)) {
            client.setAcl("/zookeeper", Acl.callerOnly(), AclOptions.any()).join();
            for (String path : List.of("/apps", "/apps/team0", READ_BY_ALL)) {
                client.create(path, VALUE).join();
            }
            for (int i = 0; i < LOAD_CLIENTS * OUTSTANDING; i++) {
                client.create(READ_BY_ALL + "/key" + i, VALUE).join();
            }
        }
        admin = Grove.admin(ofAdmin);
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[1]).toAbsolutePath();
        RSAKey key = new RSAKeyGenerator(2048).keyID("bench").generate();
        Files.writeString(folder.resolve("keys.json"), new JWKSet(key).toString(true));
        Path issuers = Files.writeString(
                folder.resolve("issuers.properties"),
                "bench.issuer=" + ISSUER + "\nbench.audience=grove\nbench.keys=keys.json\n");
        try (LocalEnsemble ensemble = LocalEnsemble.at(
                EnsembleLayout.atFreePorts(folder.resolve("ensemble"), 3),
                new Launcher(Path.of(arguments[0])),
                List.of(
                        "--jwt.issuers.file=" + issuers,
                        "--connections.per.address.max=0",
                        "--first.administrator=ip:127.0.0.1"))) {
            ensemble.startAll();
            ensemble.awaitStart(System.err::println);
            Policy trial = new Policy(ensemble);
            int number = Integer.parseInt(arguments[3]);
            switch (arguments[2]) {
                case "rates" -> trial.rates(number);
                case "tenants" -> trial.tenants(number, arguments[4].equals("within"));
                case "reconnect" ->
                    trial.reconnect(
                            trial.callers(number + 1, arguments[4], new RSASSASigner(key)),
                            Integer.parseInt(arguments[5]));
                default -> throw new IllegalArgumentException("the third argument is rates, tenants or reconnect");
            }
        }
        System.exit(0);
    }

    /**
     * Returns edits that add all roles with their grants, and close the path above them. The given identities are bound
     * to the first role.
     */
    private static List<AccessEdit> closing(List<Identity> members) {
        List<AccessEdit> edits = new ArrayList<>();
        for (int role = 0; role < ROLES; role++) {
            edits.add(new AccessEdit.AddRole("team" + role));
            edits.add(new AccessEdit.Bind("team" + role, new Identity("group", "bench/team" + role)));
            for (int grant = 0; grant < GRANTS_OF_ROLE; grant++) {
                String path = "/apps/team" + role + "/service" + grant;
                edits.add(new AccessEdit.SetGrant("team" + role, path, EnumSet.allOf(Permission.class)));
            }
        }
        members.forEach(member -> edits.add(new AccessEdit.Bind("team0", member)));
        edits.add(new AccessEdit.SetMode("/apps", PathMode.CLOSED));
        return edits;
    }

    private static List<AccessEdit> opening() {
        List<AccessEdit> edits = new ArrayList<>(List.of(new AccessEdit.SetMode("/apps", PathMode.OPEN)));
        IntStream.range(0, ROLES).forEach(role -> edits.add(new AccessEdit.RemoveRole("team" + role)));
        return edits;
    }

    private void change(List<AccessEdit> edits) {
        int most = 5_000;
        for (int from = 0; from < edits.size(); from += most) {
            admin.changePolicy(edits.subList(from, Math.min(edits.size(), from + most)))
                    .join();
        }
    }

    private ClientConfig withUser(String user, List<AccessEdit> edits) {
        UserSecret secret = UserSecret.generate();
        edits.add(new AccessEdit.AddUser(user));
        edits.add(new AccessEdit.AddSecret(user, secret));
        return anonymous.withCredentials(List.of(secret.credential(user)));
    }

    private void rates(int rounds) throws InterruptedException {
        List<AccessEdit> edits = new ArrayList<>();
        ClientConfig user = withUser("load", edits);
        change(edits);
        compare(new Side(anonymous, opening()), new Side(user, closing(List.of(new Identity("user", "load")))), rounds);
    }

    /**
     * Compares two policies, both with the load below a closed path. One also has idle tenants, and with
     * {@code isWithin} the loaded path is a tenant too.
     */
    private void tenants(int rounds, boolean isWithin) throws InterruptedException {
        List<AccessEdit> edits = new ArrayList<>();
        ClientConfig user = withUser("load", edits);
        List<AccessEdit> adding = new ArrayList<>();
        List<AccessEdit> removing = new ArrayList<>();
        long far = 1_000_000_000;
        for (int i = 0; i <= IDLE_TENANTS; i++) {
            Tenant tenant =
                    new Tenant("team" + i, "/apps/team" + i, new Tenant.Limits(far, far, far, far, far, 0), false);
            edits.add(new AccessEdit.AddRole(tenant.ownerRole()));
            edits.add(new AccessEdit.SetGrant(tenant.ownerRole(), tenant.root(), EnumSet.allOf(Permission.class)));
            edits.add(new AccessEdit.SetMode(tenant.root(), PathMode.CLOSED));
            if (i > 0 || isWithin) {
                adding.add(new AccessEdit.SetTenant(tenant));
                removing.add(new AccessEdit.RemoveTenant(tenant.name()));
            }
        }
        edits.add(new AccessEdit.Bind("team0.owner", new Identity("user", "load")));
        change(edits);
        compare(new Side(user, removing), new Side(user, adding), rounds);
    }

    private void compare(Side without, Side with, int rounds) throws InterruptedException {
        compare("set", (client, path) -> client.set(path, VALUE), without, with, rounds);
        compare("get", (client, path) -> client.get(path, ReadOptions.session()), without, with, rounds);
    }

    private void compare(
            String name,
            BiFunction<GroveClient, String, CompletableFuture<?>> request,
            Side without,
            Side with,
            int rounds)
            throws InterruptedException {
        List<GroveClient> strangers = connect(without.clients());
        List<GroveClient> users = connect(with.clients());
        List<Turn> open = new ArrayList<>();
        List<Turn> closed = new ArrayList<>();
        // Measures the two policies in the order A, B, B, A, so that drift in the machine's speed favours neither.
        for (int turn = 0; turn < 2 * (WARMUP_ROUNDS + rounds); turn++) {
            if (turn % 2 == 1) {
                change((turn % 4 == 1 ? with : without).edits());
                // Waits while the members are still writing the records of the policy change.
                Thread.sleep(SETTLE_MS);
            }
            boolean isClosed = turn % 4 == 1 || turn % 4 == 2;
            Turn result = load(isClosed ? users : strangers, request);
            if (turn >= 2 * WARMUP_ROUNDS) {
                (isClosed ? closed : open).add(result);
            }
        }
        if ((WARMUP_ROUNDS + rounds) % 2 == 1) {
            change(without.edits());
        }
        double[] ratios = IntStream.range(0, rounds)
                .mapToDouble(i -> closed.get(i).perSecond() / open.get(i).perSecond())
                .sorted()
                .toArray();
        System.out.printf(
                "%s: %.2f of the rate (quartiles %.2f, %.2f); without %s; with %s%n",
                name, ratios[rounds / 2], ratios[rounds / 4], ratios[3 * rounds / 4], mean(open), mean(closed));
        strangers.forEach(GroveClient::close);
        users.forEach(GroveClient::close);
    }

    private static String mean(List<Turn> turns) {
        double rate = turns.stream().mapToDouble(Turn::perSecond).average().orElseThrow();
        double cpu = turns.stream().mapToDouble(Turn::cpuMicros).average().orElseThrow();
        return "%,.0f/s with %.1f us of the members' CPU each".formatted(rate, cpu);
    }

    /** Connects the clients, so that both compared policies have the same number of clients at each member. */
    private List<GroveClient> connect(ClientConfig config) {
        List<String> ids = ensemble.layout().ids();
        return IntStream.range(0, LOAD_CLIENTS)
                .mapToObj(i -> Grove.connect(at(config, ids.get(i % ids.size())).withLearnMembers(false)))
                .toList();
    }

    private ClientConfig at(ClientConfig config, String member) {
        return config.withMembers(List.of(ensemble.layout().clientAddress(member)));
    }

    private Turn load(List<GroveClient> clients, BiFunction<GroveClient, String, CompletableFuture<?>> request)
            throws InterruptedException {
        LongAdder done = new LongAdder();
        CountDownLatch ended = new CountDownLatch(LOAD_CLIENTS * OUTSTANDING);
        long cpuBefore = cpuNanos();
        long begin = System.nanoTime();
        long end = begin + TimeUnit.MILLISECONDS.toNanos(TURN_MS);
        for (int i = 0; i < LOAD_CLIENTS * OUTSTANDING; i++) {
            GroveClient client = clients.get(i % LOAD_CLIENTS);
            String path = READ_BY_ALL + "/key" + i;
            new Runnable() {
                @Override
                public void run() {
                    var _ = request.apply(client, path).whenComplete((answer, failure) -> {
                        exitAt(failure);
                        done.increment();
                        (System.nanoTime() < end ? this : (Runnable) ended::countDown).run();
                    });
                }
            }.run();
        }
        ended.await();
        double seconds = (System.nanoTime() - begin) / 1e9;
        return new Turn(done.sum() / seconds, (cpuNanos() - cpuBefore) / 1e3 / done.sum());
    }

    private static void exitAt(Throwable failure) {
        if (failure != null) {
            System.err.println("a request has failed: " + failure);
            System.exit(1);
        }
    }

    private static long cpuNanos() {
        return cpuNanos(ProcessHandle.current().children());
    }

    private static long cpuNanos(Stream<ProcessHandle> processes) {
        return processes
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .mapToLong(Duration::toNanos)
                .sum();
    }

    /** Each caller has its own secret or token. */
    private List<ClientConfig> callers(int count, String proof, JWSSigner signer) throws JOSEException {
        List<ClientConfig> callers = new ArrayList<>();
        List<AccessEdit> edits = new ArrayList<>();
        List<Identity> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = "client" + i;
            switch (proof) {
                case "anonymous" -> callers.add(anonymous);
                case "secrets" -> {
                    callers.add(withUser(name, edits));
                    members.add(new Identity("user", name));
                }
                case "tokens" -> {
                    String token = token(name, signer);
                    callers.add(anonymous.withToken(() -> token));
                }
                default -> throw new IllegalArgumentException("the proof is anonymous, secrets or tokens");
            }
        }
        if (!proof.equals("anonymous")) {
            edits.addAll(closing(members));
            change(edits);
        }
        return callers;
    }

    private static String token(String subject, JWSSigner signer) throws JOSEException {
        long expiry = Instant.now().plus(Duration.ofHours(1)).getEpochSecond();
        JWSObject token = new JWSObject(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("bench").build(),
                new Payload(Map.of("iss", ISSUER, "aud", "grove", "sub", subject, "groups", "team0", "exp", expiry)));
        token.sign(signer);
        return token.serialize();
    }

    /**
     * Opens and closes sessions at all members, so that the JIT has compiled those code paths, as in members that are
     * in use.
     */
    private void warmUp(ClientConfig caller, int sessions) throws InterruptedException {
        List<String> ids = ensemble.layout().ids();
        Semaphore turns = new Semaphore(OPENING);
        for (int i = 0; i < sessions; i++) {
            turns.acquire();
            GroveClient client = Grove.connect(at(caller, ids.get(i % ids.size())));
            var _ = client.get(READ_BY_ALL, ReadOptions.session())
                    .thenCompose(znode -> client.closeAsync())
                    .whenComplete((closed, failure) -> {
                        exitAt(failure);
                        turns.release();
                    });
        }
        turns.acquire(OPENING);
    }

    /** Completes when the client has reconnected and has read a znode. */
    private static CompletableFuture<?> readAgain(GroveClient client) {
        CompletableFuture<Void> reconnected = new CompletableFuture<>();
        client.addSessionListener(event -> {
            if (event == SessionEvent.RECONNECTED) {
                reconnected.complete(null);
            } else if (event == SessionEvent.EXPIRED || event == SessionEvent.CLOSED) {
                reconnected.completeExceptionally(new IllegalStateException(event.name()));
            }
        });
        return reconnected.thenCompose(back -> client.get(READ_BY_ALL, ReadOptions.session()));
    }

    /**
     * The first caller is used only for warm-up, so that no member has already verified the token of any other caller.
     */
    private void reconnect(List<ClientConfig> all, int warmup) throws Exception {
        warmUp(all.get(0), warmup);
        List<ClientConfig> callers = all.subList(1, all.size());
        String leader = ensemble.awaitLeader(Deadline.after(SESSION_TIMEOUT));
        String follower = ensemble.layout().ids().stream()
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();
        Queue<Long> returns = new ConcurrentLinkedQueue<>();
        Map<String, Integer> failures = new ConcurrentHashMap<>();
        CountDownLatch settled = new CountDownLatch(callers.size());
        Semaphore turns = new Semaphore(OPENING);
        for (ClientConfig caller : callers) {
            turns.acquire();
            GroveClient client = Grove.connect(at(caller, follower));
            var _ = readAgain(client).whenComplete((back, failure) -> {
                if (failure == null) {
                    returns.add(System.nanoTime());
                } else {
                    failures.merge(String.valueOf(failure.getMessage()).replaceAll("\\d+", "N"), 1, Integer::sum);
                }
                settled.countDown();
            });
            var unusedRead = client.get(READ_BY_ALL, ReadOptions.session()).whenComplete((znode, failure) -> {
                exitAt(failure);
                turns.release();
            });
        }
        turns.acquire(OPENING);
        Thread.sleep(SESSION_TIMEOUT.toMillis() / 2);
        if (settled.getCount() < callers.size()) {
            throw new IllegalStateException("clients have lost their connection before the member was killed");
        }

        long begin = System.nanoTime();
        ensemble.kill(follower);
        long cpuBefore = cpuNanos();
        long ownBefore = cpuNanos(Stream.of(ProcessHandle.current()));
        settled.await(2 * SESSION_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        double[] seconds =
                returns.stream().mapToDouble(at -> (at - begin) / 1e9).sorted().toArray();
        System.out.printf("%d of %d are back", seconds.length, callers.size());
        if (seconds.length > 0) {
            System.out.printf(
                    "; half after %.1f s, the last after %.1f s; %.2f ms of CPU each in members, %.2f in clients",
                    seconds[seconds.length / 2],
                    seconds[seconds.length - 1],
                    (cpuNanos() - cpuBefore) / 1e6 / callers.size(),
                    (cpuNanos(Stream.of(ProcessHandle.current())) - ownBefore) / 1e6 / callers.size());
        }
        System.out.println();
        failures.forEach((why, count) -> System.out.println(count + " have failed: " + why));
    }
}
