package io.grove.server.pipeline.unary;

import io.grove.access.Access;
import io.grove.access.AccessEdit;
import io.grove.access.Tenant;
import io.grove.machine.MachineState;
import io.grove.server.request.Query;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.RequestWeight;
import io.grove.server.request.ServerResponse;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Bill;
import io.grove.server.tenant.Billing;
import io.grove.server.tenant.Tenants;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies tenant limits to unary requests, before {@link UnaryCalls} serves them. */
final class TenantCalls {

    private final LocalState state;
    private final Tenants tenants;
    private final UnarySteps steps;
    private final UnaryCalls calls;

    TenantCalls(LocalState state, Tenants tenants, UnarySteps steps, UnaryCalls calls) {
        this.state = state;
        this.tenants = tenants;
        this.steps = steps;
        this.calls = calls;
    }

    /** {@code session} is the verified session that the request names, or none. */
    CompletableFuture<ServerResponse> submit(Request request, SessionId session, UnaryClient sender, long timeoutMs) {
        Bill bill = Billing.ofUnary(
                state.current(), sender.caller(), tenants.sessions().tenantOf(session), session, request);
        if (bill.charges().isEmpty() || bill.kind() == Bill.Kind.DENIED) {
            return calls.submit(request, sender, timeoutMs);
        }
        UnaryClient client = sender.in(bill.tenant());
        // Joining is charged afterwards. Otherwise a small burst would reject the first write of every session.
        boolean isFree = tenants.throttle().isFree(bill);
        Reply.Rejection rejection = join(request, session, client.caller(), bill);
        if (rejection != null) {
            return steps.completedWith(rejection);
        }
        if (isFree) {
            tenants.throttle().count(bill);
            return calls.submit(request, client, timeoutMs);
        }
        // A scan waits for the rate limit instead of being rejected, because after a rejection between two pages it
        // would have to begin again.
        boolean isScan = request instanceof Request.Read read && read.query() instanceof Query.Scan;
        rejection = isScan ? null : tenants.throttle().immediateRejection(bill);
        Supplier<CompletableFuture<ServerResponse>> call = () -> calls.submit(request, client, timeoutMs);
        return rejection != null
                ? steps.completedWith(rejection)
                : steps.afterRateLimit(bill, client, RequestWeight.of(request), call);
    }

    /**
     * Assigns the session that a request names to its tenant. A session that this member does not know yet joins with a
     * later request.
     */
    private Reply.@Nullable Rejection join(Request request, SessionId session, Caller caller, Bill bill) {
        if (session.isNone() || !(request instanceof Request.Write write)) {
            return null;
        }
        Tenant tenant = tenants.sessions().tenantJoinedBy(write.command(), caller);
        Reply.Rejection rejection = tenant == null ? null : tenants.sessions().join(session, caller, tenant, bill);
        if (tenant != null && rejection != null) {
            tenants.throttle().countRejection(tenant);
        }
        return rejection;
    }

    /**
     * Applies the rate limit to a policy change by a tenant's owner; returns null, or the rejection. It is charged to
     * the tenant whose role it changes, not to just any that the caller owns, because another tenant's owner can make
     * the caller an owner at will.
     */
    Reply.@Nullable Rejection rejectionOfPolicyChange(Caller caller, List<AccessEdit> edits) {
        MachineState current = state.current();
        Access access = current.accessOf(caller);
        List<Tenant> owned = access.hasAdminPermission(current.tree()) ? List.of() : access.ownedTenants();
        String role = edits.isEmpty() ? "" : edits.getFirst().role();
        return owned.stream()
                .filter(tenant -> role.startsWith(tenant.rolePrefix()))
                .findFirst()
                .or(() -> owned.stream().findFirst())
                .map(tenants.throttle()::rejectionOfPolicyChange)
                .orElse(null);
    }
}
