package io.grove.server.pipeline.stream;

import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.access.Tenant;
import io.grove.server.pipeline.checks.AdmissionController;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.session.SessionConnection;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Bill;
import io.grove.server.tenant.Billing;
import io.grove.server.tenant.Tenants;
import io.grove.server.tenant.Ticket;
import io.grove.server.watch.Watch;
import io.grove.tree.Caller;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The tenant of one attached stream, and the stream's requests that wait for a rate limit. */
final class StreamTenant {
    private final LocalState state;
    private final Tenants tenants;
    private final SessionConnection connection;
    private final AdmissionController.Share share;

    /** Guarded by the state lock. */
    private final Set<Ticket> tickets = new LinkedHashSet<>(0);

    /**
     * The policy version at which the session's tenant was determined; -1 while the session is joining a tenant. The
     * tenant stays the same at this version, unless the session joins one.
     */
    private volatile long settledVersion = -1;

    private volatile Home home = new Home(-1, Caller.ANONYMOUS, null);

    /**
     * Caches the caller's home tenant (the one that contains all paths that it may write) at a policy version, because
     * every read of a session without a tenant needs it.
     */
    private record Home(
            long version, Caller caller, @Nullable Tenant tenant) {}

    /** A request's wait for a rate limit. */
    final class Wait {
        private final Ticket ticket;

        private Wait(Ticket ticket) {
            this.ticket = ticket;
        }

        /** See {@link Ticket#isHopeless}. */
        boolean isHopeless() {
            return ticket.isHopeless();
        }

        /**
         * Sets the continuation, which runs under the state lock and receives null if the request passes, or the
         * rejection.
         */
        void then(Consumer<Reply.@Nullable Rejection> step) {
            ticket.then(rejection -> {
                tickets.remove(ticket);
                step.accept(rejection);
            });
        }
    }

    /** Guarded by the state lock. */
    StreamTenant(LocalState state, Tenants tenants, SessionConnection connection, AdmissionController.Share share) {
        this.state = state;
        this.tenants = tenants;
        this.connection = connection;
        this.share = share;
        Tenant attached = state.current().access().tenants().get(follow());
        if (attached != null) {
            tenants.throttle().countSession(attached);
        }
    }

    /** Charges the stream's resources to its session's current tenant, and returns that tenant's name. */
    private String follow() {
        long version = state.current().access().version();
        if (version == settledVersion) {
            return connection.owner().tenant();
        }
        boolean isJoining = tenants.sessions().isJoining(connection.sessionId());
        String tenant = tenants.sessions().tenantOf(connection.sessionId());
        if (!tenant.equals(connection.owner().tenant())) {
            state.locked(() -> {
                connection.moveTo(tenant);
                share.moveTo(tenant);
                state.watches().ownerChanged(connection);
            });
        }
        settledVersion = isJoining ? -1 : version;
        return tenant;
    }

    /** What a request costs against the tenants' rate limits. Needs no lock. */
    Bill bill(Request request) {
        return Billing.of(state.current(), connection.caller(), follow(), request);
    }

    /** The bill of a write that the client may have resent; see {@link Billing#ofNumbered}. Needs no lock. */
    Bill unlessApplied(long writeNumber, Bill first) {
        return connection.kind().repeatsRequests()
                ? Billing.ofNumbered(state.current(), connection.sessionId(), writeNumber, first)
                : first;
    }

    /**
     * The cost of a watch that the client resumes on a new stream. It is never rejected, because the client would
     * reattach forever. Needs no lock.
     */
    Bill billOfResumed(Watch watch) {
        return new Bill(bill(new Request.RearmWatches(0, List.of(watch))).charges(), Bill.Kind.FREE);
    }

    /** Assigns the session to a tenant if this request decides it; returns null, or the rejection. Needs no lock. */
    Reply.@Nullable Rejection join(Request request, Bill bill) {
        if (bill.charges().isEmpty() || !connection.owner().tenant().isEmpty()) {
            return null;
        }
        Tenant tenant = request instanceof Request.Write write
                ? tenants.sessions().tenantJoinedBy(write.command(), connection.caller())
                : homeTenantIn(bill);
        if (tenant == null) {
            return null;
        }
        Reply.Rejection rejection = tenants.sessions().join(connection.sessionId(), connection.caller(), tenant, bill);
        if (rejection == null) {
            settledVersion = -1;
            follow();
        } else if (connection.kind().repeatsRequests() || !connection.isOverTenantLimit()) {
            connection.overTenantLimit(); // Counted only once for a ZooKeeper client, despite retries.
            tenants.throttle().countRejection(tenant);
        }
        return rejection;
    }

    private @Nullable Tenant homeTenantIn(Bill bill) {
        AccessTable policy = state.current().access();
        Caller caller = connection.caller();
        if (home.version() != policy.version() || !home.caller().equals(caller)) {
            home = new Home(policy.version(), caller, Access.of(policy, caller).homeTenant());
        }
        for (Bill.Charge charge : bill.charges()) {
            if (charge.tenant().equals(home.tenant())) {
                return charge.tenant();
            }
        }
        return null;
    }

    /** Tries to serve a request that need not wait, and counts it if that succeeds. Needs no lock. */
    boolean servedImmediately(Bill bill, BooleanSupplier serves) {
        boolean isServed = tenants.throttle().isFree(bill) && serves.getAsBoolean();
        if (isServed) {
            tenants.throttle().count(bill);
        }
        return isServed;
    }

    /**
     * Charges an admitted request to the rate limits, and returns its wait; null if it need not wait. Guarded by the
     * state lock.
     */
    @Nullable Wait pass(Bill bill) {
        boolean mayWaitIndefinitely =
                !connection.kind().repeatsRequests() || bill.tenant().isEmpty();
        Ticket ticket = tenants.throttle().pass(bill, connection.owner(), mayWaitIndefinitely);
        if (ticket == null) {
            return null;
        }
        tickets.add(ticket);
        return new Wait(ticket);
    }

    /** Withdraws the waiting requests of an ended stream. Guarded by the state lock. */
    void release() {
        tickets.forEach(tenants.throttle()::withdraw);
        tickets.clear();
    }
}
