package io.grove.server.pipeline;

import io.grove.access.Access;
import io.grove.access.AccessEdit;
import io.grove.access.Tenant;
import io.grove.machine.MachineState;
import io.grove.server.request.Answer;
import io.grove.server.request.Credential;
import io.grove.server.request.Query;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.RequestWeight;
import io.grove.server.session.SecretHash;
import io.grove.server.shares.Owner;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Bill;
import io.grove.server.tenant.Billing;
import io.grove.server.tenant.Tenants;
import io.grove.server.tenant.Ticket;
import io.grove.session.Session;
import io.grove.tree.Caller;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Applies the limits of tenants to the requests outside of session streams, before {@link UnaryCalls} serves them. */
record TenantCalls(LocalState state, Tenants tenants, AdmissionController admission, UnaryCalls calls) {
    CompletableFuture<Answer> submit(Request request, UnaryCalls.Client sender, long timeoutMs) {
        Bill bill = Billing.of(state.current(), sender.caller(), "", request);
        if (bill.charges().isEmpty()) {
            return calls.submit(request, sender, timeoutMs);
        }
        UnaryCalls.Client client =
                new UnaryCalls.Client(sender.caller(), sender.owner().in(bill.tenant()));
        Reply.Refusal refusal = join(request, client.caller(), bill);
        if (refusal != null) {
            return answered(refusal);
        }
        if (tenants.throttle().isFree(bill)) {
            tenants.throttle().count(bill);
            return calls.submit(request, client, timeoutMs);
        }
        // A scan that is refused between two pages would have to begin again.
        boolean isScan = request instanceof Request.Read read && read.query() instanceof Query.Scan;
        refusal = isScan ? null : tenants.throttle().refusalAtOnce(bill);
        return refusal != null
                ? answered(refusal)
                : turn(bill, client.owner(), RequestWeight.of(request))
                        .thenCompose(late -> late == null ? calls.submit(request, client, timeoutMs) : answered(late));
    }

    /** Gives the session that a request names to its tenant. A session that is too new here joins with a later one. */
    private Reply.@Nullable Refusal join(Request request, Caller caller, Bill bill) {
        Credential named = request instanceof Request.Write write ? write.owner() : null;
        Session session = named == null ? null : state.current().sessions().find(named.sessionId());
        if (named == null || session == null || !SecretHash.matches(session.secretHash(), named.secret())) {
            return null;
        }
        Tenant tenant = tenants.sessions().tenantChangedBy(caller, ((Request.Write) request).command());
        Reply.Refusal refusal = tenant == null ? null : tenants.sessions().join(session.id(), caller, tenant, bill);
        if (tenant != null && refusal != null) {
            tenants.throttle().countRefusal(tenant);
        }
        return refusal;
    }

    /** Completes with null when the request may pass, or with the refusal. The request takes room meanwhile. */
    private CompletableFuture<Reply.@Nullable Refusal> turn(Bill bill, Owner owner, long bytes) {
        Reply.Refusal noRoom = admission.admit(owner, bytes);
        if (noRoom != null) {
            return CompletableFuture.completedFuture(noRoom);
        }
        CompletableFuture<Reply.@Nullable Refusal> turn = new CompletableFuture<>();
        Consumer<Reply.@Nullable Refusal> end = refusal -> {
            admission.release(owner, bytes);
            turn.complete(refusal);
        };
        state.locked(() -> {
            Ticket ticket = tenants.throttle().pass(bill, owner, false);
            if (ticket == null) {
                end.accept(null);
            } else {
                ticket.then(end);
            }
        });
        return turn;
    }

    /**
     * Counts a change of the policy by an owner of tenants; returns null, or the refusal. It counts for the tenant
     * whose role it changes, because the owner of any other tenant can make the caller an owner there.
     */
    Reply.@Nullable Refusal refusalOfPolicyChange(Caller caller, List<AccessEdit> edits) {
        MachineState current = state.current();
        Access access = current.accessOf(caller);
        List<Tenant> owned = access.isAdministrator(current.tree()) ? List.of() : access.ownedTenants();
        String role = edits.isEmpty() ? "" : edits.get(0).role();
        return owned.stream()
                .filter(tenant -> role.startsWith(tenant.rolePrefix()))
                .findFirst()
                .or(() -> owned.stream().findFirst())
                .map(tenants.throttle()::refusalOfPolicyChange)
                .orElse(null);
    }

    private CompletableFuture<Answer> answered(Reply reply) {
        return CompletableFuture.completedFuture(Answer.at(state.current().zxid(), reply));
    }
}
