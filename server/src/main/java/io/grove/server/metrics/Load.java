package io.grove.server.metrics;

import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.access.Tenant;
import io.grove.machine.MachineState;
import io.grove.server.request.Operation;
import io.grove.server.shares.Owner;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Tracks which clients, paths and operations cause this member's load. Counts the requests of the current and the
 * previous minute in bounded memory. Client names and paths belong here, never in metric labels. Thread-safe; no other
 * lock is taken under its lock.
 */
public final class Load {
    private static final long WINDOW_NANOS = 60_000_000_000L;
    private static final int NAMES_MAX = 512;
    private static final int SHOWN_MAX = 50;
    /** Beyond this many requests in a minute, only one in sixteen is sampled. The busiest names stay the same. */
    private static final int COUNTED_EACH = 10_000;

    private static final int SAMPLE = 16;
    /** Spreads the samples evenly, and avoids aliasing with clients that cycle through a few requests. */
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /** Paths are truncated, because a path may be as long as a request. */
    private static final int PATH_LENGTH_MAX = 512;

    /**
     * How many names (clients, paths or operations) each list tracks for all tenants together. The tenants divide this
     * number, but each gets at least {@link #NAMES_MIN}.
     */
    private static final int NAMES_OF_TENANTS = 16_384;

    private static final int NAMES_MIN = 16;

    private Window before = new Window(0);
    private Window current = new Window(0);
    private volatile Supplier<MachineState> state = () -> MachineState.EMPTY;

    /** The requests of one minute. */
    private static final class Window {
        private final long start;
        private final Counts all = new Counts(NAMES_MAX);
        private final Map<TenantIncarnation, Counts> byTenant = new HashMap<>();

        Window(long start) {
            this.start = start;
        }
    }

    /** Identifies a tenant, and distinguishes it from earlier tenants of the same name. */
    private record TenantIncarnation(String name, long sinceZxid) {
        static TenantIncarnation of(Tenant tenant) {
            return new TenantIncarnation(tenant.name(), tenant.sinceZxid());
        }
    }

    /** The request counts of the whole member, or of one tenant. */
    private static final class Counts {
        private final FrequentNames clients;
        private final FrequentNames paths;
        private final FrequentNames operations = new FrequentNames(NAMES_MAX);
        private long requests;
        private long writes;
        private long bytes;

        Counts(int namesMax) {
            clients = new FrequentNames(namesMax);
            paths = new FrequentNames(namesMax);
        }

        void add(Entry request) {
            String path = request.path();
            long size = request.bytes();
            requests++;
            writes += request.isWrite() ? 1 : 0;
            bytes += size;
            boolean isSampled = requests > COUNTED_EACH;
            if (isSampled && Long.remainderUnsigned((requests * GOLDEN_RATIO) >>> 32, SAMPLE) != 0) {
                return;
            }
            int weight = isSampled ? SAMPLE : 1;
            clients.add(request.client(), weight, request.isWrite(), weight * size);
            operations.add(request.operation(), weight, request.isWrite(), weight * size);
            if (!path.isEmpty()) {
                String name = path.length() > PATH_LENGTH_MAX ? path.substring(0, PATH_LENGTH_MAX) : path;
                paths.add(name, weight, request.isWrite(), weight * size);
            }
        }
    }

    /**
     * One request.
     *
     * @param client the session of a stream, a {@link UnarySession}, or the client address if there is no session
     * @param isWrite whether it asks for a change. A repeated write or {@code Lock} that has taken effect does not
     * @param path the request's path, or empty
     * @param bytes the request size
     */
    public record Entry(Object client, Operation operation, boolean isWrite, String path, long bytes) {
        private Entry shownAs(Object otherClient, String otherPath) {
            return new Entry(otherClient, operation, isWrite, otherPath, bytes);
        }
    }

    /** A session that unary calls name. It has no stream that could supply its client's address and user later. */
    public record UnarySession(SessionId id, String address, String user) {}

    /** The session of a {@link Share}'s cause; none if the cause is no session. */
    public static SessionId sessionOf(Object cause) {
        if (cause instanceof UnarySession unary) {
            return unary.id();
        }
        return cause instanceof SessionId id ? id : SessionId.NONE;
    }

    /**
     * The load from one client, path or operation.
     *
     * @param cause a client, as it was given to {@link #add}, a path, or an {@link Operation}
     * @param requests the estimated request count
     * @param writes how many of them are writes
     * @param bytes estimated memory of these requests
     * @param excess the maximum overestimate of the request count
     */
    public record Share(Object cause, long requests, long writes, long bytes, long excess) {}

    /**
     * The total load and its main causes.
     *
     * @param nanos the time in which the requests arrived
     * @param all all requests
     * @param clients the clients with most requests: sessions, and addresses of sessionless clients
     * @param paths the paths with most requests
     * @param operations the operations with most requests
     */
    public record Report(long nanos, Share all, List<Share> clients, List<Share> paths, List<Share> operations) {}

    /** Starts counting. */
    public synchronized void start(long nanos) {
        before = new Window(nanos);
        current = new Window(nanos);
    }

    /** Counts a request that arrived at this time. */
    public synchronized void add(Entry request, long nanos) {
        if (nanos - current.start >= WINDOW_NANOS) {
            rotateWindows(nanos);
        }
        current.all.add(request);
    }

    /** Counts a request for the member and for the affected tenants. */
    public void add(Caller caller, Entry request, long nanos) {
        add(request, nanos);
        addForTenants(caller, request);
    }

    /**
     * Counts a request for the session's tenant, omitting a path outside its subtree. Also counts it for the path's
     * tenant if the caller has a grant there, with the client address instead of a foreign session.
     */
    public void addForTenants(Caller caller, Entry request) {
        MachineState now = state.get();
        AccessTable policy = now.access();
        if (policy.tenants().isEmpty()) {
            return;
        }
        String path = request.path();
        String ownName = now.sessions().tenantOf(sessionOf(request.client()));
        Tenant own = ownName.isEmpty() ? null : policy.tenants().get(ownName);
        Tenant touched = policy.tenantAt(path);
        if (own == null && touched == null) {
            return;
        }
        boolean isOwnPath = own != null && own.equals(touched);
        int namesMax = Math.max(
                NAMES_MIN,
                Math.min(NAMES_MAX, NAMES_OF_TENANTS / policy.tenants().size()));
        if (own != null) {
            addFor(own, namesMax, request.shownAs(request.client(), isOwnPath ? path : ""));
        }
        if (touched != null && !isOwnPath && hasGrant(now.accessOf(caller), path)) {
            addFor(
                    touched,
                    namesMax,
                    request.shownAs(Owner.of(caller, Owner.ANY_CONNECTION).address(), path));
        }
    }

    private static boolean hasGrant(Access access, String path) {
        try {
            ZnodePath valid = new ZnodePath(path.endsWith("/") ? path + "0" : path);
            return Stream.of(Permission.values()).anyMatch(permission -> access.isGranted(permission, valid));
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private synchronized void addFor(Tenant tenant, int namesMax, Entry request) {
        current.byTenant
                .computeIfAbsent(TenantIncarnation.of(tenant), first -> new Counts(namesMax))
                .add(request);
    }

    /** Sets the source of the current state, which has the tenants. */
    public void follow(Supplier<MachineState> source) {
        state = source;
    }

    private void rotateWindows(long nanos) {
        before = nanos - current.start < 2 * WINDOW_NANOS ? current : new Window(nanos);
        current = new Window(nanos);
    }

    /** The causes of load now. */
    public Report report(long nanos) {
        return report(nanos, window -> Stream.of(window.all));
    }

    /** The causes of the load of these tenants. */
    public Report report(long nanos, List<Tenant> tenants) {
        return report(
                nanos,
                window -> tenants.stream()
                        .map(TenantIncarnation::of)
                        .map(window.byTenant::get)
                        .filter(Objects::nonNull));
    }

    private synchronized Report report(long nanos, Function<Window, Stream<Counts>> selection) {
        if (nanos - current.start >= WINDOW_NANOS) {
            rotateWindows(nanos);
        }
        List<Counts> parts = Stream.of(before, current).flatMap(selection).toList();
        return new Report(
                nanos - before.start,
                new Share(
                        "",
                        parts.stream().mapToLong(part -> part.requests).sum(),
                        parts.stream().mapToLong(part -> part.writes).sum(),
                        parts.stream().mapToLong(part -> part.bytes).sum(),
                        0),
                merged(parts, part -> part.clients),
                merged(parts, part -> part.paths),
                merged(parts, part -> part.operations));
    }

    private static List<Share> merged(List<Counts> parts, Function<Counts, FrequentNames> kind) {
        List<FrequentNames> lists = parts.stream().map(kind).toList();
        Map<Object, Share> shares = new HashMap<>();
        long lost = lists.stream().mapToLong(FrequentNames::lost).sum();
        for (FrequentNames list : lists) {
            for (Object name : list.names()) {
                FrequentNames.Entry entry = list.of(name);
                Share sum = shares.getOrDefault(name, new Share(name, lost, 0, 0, lost));
                long requests = sum.requests() + entry.requests() - entry.excess();
                shares.put(
                        name,
                        new Share(name, requests, sum.writes() + entry.writes(), sum.bytes() + entry.bytes(), lost));
            }
        }
        // List the top entries by writes as well as by requests, so that busy readers do not hide the busiest writers.
        return Stream.concat(
                        top(shares, Share::requests), top(shares, Share::writes).filter(share -> share.writes() > 0))
                .distinct()
                .sorted(Comparator.comparingLong(Share::requests).reversed())
                .toList();
    }

    private static Stream<Share> top(Map<Object, Share> shares, ToLongFunction<Share> count) {
        return shares.values().stream()
                .sorted(Comparator.comparingLong(count)
                        .reversed()
                        .thenComparing(share -> share.cause().toString()))
                .limit(SHOWN_MAX);
    }
}
