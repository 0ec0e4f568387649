package io.grove.server.tenant;

import io.grove.access.AccessTable;
import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.shares.Owner;
import io.grove.server.state.AppliedObserver;
import io.grove.server.state.LocalState;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the tenants' rate limits. A request beyond a limit is delayed. It has already been admitted, so waiting
 * requests are bounded like all others. Guarded by the state lock, unless a method says otherwise.
 */
public final class Throttle implements AppliedObserver {
    /** A waiting request is rejected after this time, if its client can handle a rejection. */
    public static final long WAIT_MAX_MS = 3_000;

    /** This number of streams that receive the events of a write count as one request. */
    private static final double EVENTS_PER_REQUEST = 4;

    /** Opening and closing a session, with its connection, counts as this number of requests. So does attaching. */
    private static final int SESSION_REQUESTS = 10;

    private final LocalState state;
    private final Scheduler scheduler;
    private final Ticker ticker;
    private final Predicate<CommandEnvelope> wasCharged;
    private final Account ofNoTenant;

    /** An account for each tenant that has been active here. */
    private final Map<String, Account> accounts = new ConcurrentHashMap<>();

    /** The waiting requests, with the accounts in whose queues they are. */
    private final Map<Ticket, Account> waiting = new HashMap<>();

    /** The requests that can time out, oldest first. */
    private final Set<Ticket> withTimeout = new LinkedHashSet<>();

    private final Set<Account> backlogged = new LinkedHashSet<>();
    private boolean isStepDue;
    private long policyVersion;

    /** {@code wasCharged} returns whether a write needs no charge, such as one that this member has accepted. */
    public Throttle(LocalState state, Scheduler scheduler, Ticker ticker, Predicate<CommandEnvelope> wasCharged) {
        this.state = state;
        this.scheduler = scheduler;
        this.ticker = ticker;
        this.wasCharged = wasCharged;
        this.ofNoTenant = new Account(Bill.NO_TENANT, ticker);
    }

    /**
     * A tenant's rate limit account. Needs no lock: a missing account is created from the current policy, even if the
     * caller has an older state.
     */
    private Account account(Tenant tenant) {
        Account known = tenant.equals(Bill.NO_TENANT) ? ofNoTenant : accounts.get(tenant.name());
        return known != null ? known : state.computeLocked(() -> open(tenant));
    }

    private Account open(Tenant seen) {
        Tenant tenant = state.current().access().tenants().get(seen.name());
        return tenant == null
                ? new Account(unlimited(seen), ticker)
                : accounts.computeIfAbsent(tenant.name(), name -> new Account(tenant, ticker));
    }

    private static Tenant unlimited(Tenant removed) {
        return new Tenant(removed.name(), removed.root(), Tenant.Limits.NONE, false);
    }

    /** Whether a request would pass without waiting. Needs no lock. */
    public boolean isFree(Bill bill) {
        for (Bill.Charge charge : bill.charges()) {
            if (!account(charge.tenant()).isFree(bill.kind())) {
                return false;
            }
        }
        return true;
    }

    /** Counts a request that {@link #isFree} has let pass. Needs no lock. */
    public void count(Bill bill) {
        for (Bill.Charge charge : bill.charges()) {
            account(charge.tenant()).take(bill.kind(), charge.requests());
        }
    }

    /** Counts that a session has joined a tenant, or was reattached. */
    public void countSession(Tenant tenant) {
        account(tenant).takeAfterwards(SESSION_REQUESTS, 0);
    }

    /**
     * The rejection of a request that should not wait; null if it would pass now. It is also null while other requests
     * wait: they take every token, so that a rejected client would never get one.
     */
    public Reply.@Nullable Rejection immediateRejection(Bill bill) {
        for (Bill.Charge charge : bill.charges()) {
            Account account = account(charge.tenant());
            if (!account.isFree(bill.kind()) && !account.hasWaiting()) {
                return rejection(account, account.waitMs(bill.kind()));
            }
        }
        return null;
    }

    /**
     * Counts a request and returns null if it passes now; otherwise it waits with the returned ticket.
     *
     * @param mayWaitIndefinitely whether the request waits indefinitely, instead of timing out after
     *     {@link #WAIT_MAX_MS}
     */
    public @Nullable Ticket pass(Bill bill, Owner owner, boolean mayWaitIndefinitely) {
        if (bill.charges().isEmpty()) {
            return null;
        }
        Ticket ticket = new Ticket(bill, owner, ticker.nanos());
        Account first = account(ticket.charge().tenant());
        if (!mayWaitIndefinitely
                && ticket.kind() == Bill.Kind.WRITE
                && ticket.isLarge()
                && first.isBookedFor(WAIT_MAX_MS, ticket.charge().requests())) {
            // This large write cannot pass in time, so it is not queued. It is rejected only at its timeout, because an
            // early rejection would make its client resend the data more often.
            ticket.giveUp();
            scheduleStep();
        } else if (advances(ticket)) {
            return null;
        }
        if (!mayWaitIndefinitely) {
            withTimeout.add(ticket);
        }
        return ticket;
    }

    /**
     * Charges a request to its tenants' rate limits in turn, until one makes it wait; returns whether all are charged.
     */
    private boolean advances(Ticket ticket) {
        for (; !ticket.isPaid(); ticket.chargePaid()) {
            Account account = account(ticket.charge().tenant());
            if (account.isFree(ticket.kind())) {
                account.take(ticket.kind(), ticket.charge().requests());
            } else if (ticket.mayWait()) {
                account.add(ticket);
                waiting.put(ticket, account);
                backlogged.add(account);
                scheduleStep();
                return false;
            }
        }
        return true;
    }

    /** Forgets a request whose client is gone. Harmless when its wait is over. */
    public void withdraw(Ticket ticket) {
        Account account = waiting.remove(ticket);
        withTimeout.remove(ticket);
        if (account != null) {
            account.remove(ticket);
        }
    }

    /** Rejects a request whose client has left, as its timeout would later. Harmless when its wait is over. */
    public void abandon(Ticket ticket) {
        if (withTimeout.contains(ticket)) {
            reject(ticket);
        }
    }

    private void reject(Ticket ticket) {
        Account account = account(ticket.charge().tenant());
        withdraw(ticket);
        ticket.finish(rejection(account, account.waitMs(ticket.kind())));
    }

    private void scheduleStep() {
        if (!isStepDue) {
            isStepDue = true;
            scheduler.schedule(() -> state.locked(this::step), Account.STEP_MS);
        }
    }

    private void step() {
        isStepDue = false;
        for (Account account : List.copyOf(backlogged)) {
            for (Ticket ticket = account.next(); ticket != null; ticket = account.next()) {
                waiting.remove(ticket);
                ticket.chargePaid();
                if (advances(ticket)) {
                    withTimeout.remove(ticket);
                    ticket.finish(null);
                }
            }
        }
        rejectLate();
        backlogged.removeIf(account -> !account.hasWaiting());
        if (!backlogged.isEmpty() || !withTimeout.isEmpty()) {
            scheduleStep();
        }
    }

    private void rejectLate() {
        long lateNanos = ticker.nanos() - TimeUnit.MILLISECONDS.toNanos(WAIT_MAX_MS);
        while (!withTimeout.isEmpty()) {
            Ticket oldest = withTimeout.iterator().next();
            if (oldest.sinceNanos() - lateNanos > 0) {
                return;
            }
            reject(oldest);
        }
    }

    private static Reply.Rejection rejection(Account account, long retryAfterMs) {
        Tenant tenant = account.tenant();
        account.countRejection();
        if (tenant.equals(Bill.NO_TENANT)) {
            return Reply.Rejection.overloaded(Overload.REQUESTS, "too many writes without permission", retryAfterMs);
        }
        return Reply.Rejection.ofTenant(
                Overload.TENANT_REQUESTS,
                tenant.name(),
                tenant.limits().requestsPerSecond(),
                "requests per second",
                retryAfterMs);
    }

    /** Counts a change of the policy by an owner of a tenant; returns null, or the rejection. Needs no lock. */
    public Reply.@Nullable Rejection rejectionOfPolicyChange(Tenant tenant) {
        long waitMs = account(tenant).takePolicyChange();
        if (waitMs == 0) {
            return null;
        }
        countRejection(tenant);
        return Reply.Rejection.ofTenant(Overload.TENANT_REQUESTS, tenant.name(), 1, "role change per second", waitMs);
    }

    /** Counts a rejection for another limit of a tenant. Needs no lock. */
    public void countRejection(Tenant tenant) {
        account(tenant).countRejection();
    }

    /** A tenant's usage, with the given watch count. Needs no lock. */
    public TenantUse use(String tenant, long watches) {
        Account account = accounts.get(tenant);
        return account == null ? new TenantUse(watches, 0, 0, 0, 0) : account.use(watches);
    }

    @Override
    public void applied(Applied applied) {
        MachineState next = applied.next();
        restored(next);
        if (next.access().tenants().isEmpty()) {
            return;
        }
        Tenant changed = state.lastReceivers() == 0
                ? null
                : applied.changes().stream()
                        .map(change -> next.access().tenantAt(change.path().value()))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        if (changed != null) {
            account(changed).takeAfterwards(state.lastReceivers() / EVENTS_PER_REQUEST, 0);
        }

        if (applied.envelope().command() instanceof Command.OfClient
                && applied.isFirstExecution()
                && !wasCharged.test(applied.envelope())) {
            Bill bill = Billing.ofApplied(applied);
            bill.charges().forEach(charge -> account(charge.tenant()).takeAfterwards(0, charge.requests()));
        }
    }

    @Override
    public void restored(MachineState current) {
        AccessTable policy = current.access();
        if (policy.version() != policyVersion) {
            policyVersion = policy.version();
            accounts.forEach((name, account) -> {
                Tenant tenant = policy.tenants().get(name);
                account.follow(tenant == null ? unlimited(account.tenant()) : tenant);
            });
            accounts.keySet().removeIf(name -> !policy.tenants().containsKey(name));
        }
    }
}
