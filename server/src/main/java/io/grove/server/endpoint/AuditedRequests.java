package io.grove.server.endpoint;

import io.grove.machine.MachineState;
import io.grove.server.audit.AuditLog;
import io.grove.server.audit.AuditRecord;
import io.grove.server.audit.AuditRecord.Client;
import io.grove.server.audit.ProtectedRecords;
import io.grove.server.audit.TenantRecords;
import io.grove.server.members.ChangeRejectedException;
import io.grove.server.members.MemberChange;
import io.grove.server.pipeline.checks.PasswordRejections;
import io.grove.server.read.Visibility;
import io.grove.server.request.Operation;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.time.Ticker;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Audits the events that {@link io.grove.server.audit.AuditedChanges} cannot see, because they are not commands in the
 * log: permission denials, successful authentications, and member administration. Thread-safe.
 */
public final class AuditedRequests {
    /**
     * The audited rejection reasons: missing permission and failed authentication. All other rejections are client
     * mistakes or overload.
     */
    private static final Set<String> FORBIDDEN = Set.of(
            RejectionReason.NO_AUTH.name(), RejectionReason.AUTH_FAILED.name(), RejectionReason.WRONG_SECRET.name());

    /**
     * Rejections cost a client nothing. Beyond this rate they are only counted, so that they cannot push out other
     * records.
     */
    private static final int REJECTIONS_PER_SECOND = 100;

    /** Each tenant is guaranteed this many rejection records per second, whatever other clients do. */
    private static final int REJECTIONS_OF_TENANT = 10;

    private final AuditLog log;
    private final String member;
    private final Supplier<MachineState> state;
    private final Ticker ticker;

    private long second;
    private int rejections;
    private final Map<String, Integer> rejectionsByTenant = new HashMap<>();

    /**
     * Creates a recorder that writes to this log.
     *
     * @param member id of this member
     * @param state the current state
     */
    public AuditedRequests(AuditLog log, String member, Supplier<MachineState> state, Ticker ticker) {
        this.log = log;
        this.member = member;
        this.state = state;
        this.ticker = ticker;
    }

    public AuditLog log() {
        return log;
    }

    /** Records that a session's request was rejected without a command in the log. */
    public void rejected(Caller caller, SessionId session, Operation operation, Rejection rejection) {
        if (isForbidden(rejection.reason().name())) {
            String path = rejection.metadata().getOrDefault("path", "");
            rejected(
                    client(caller, session),
                    operation.label(),
                    path,
                    rejection.reason().name(),
                    rejection.message());
        }
    }

    /** Records a wrong password or credential. */
    public void wrongPassword(Caller caller, SessionId session) {
        rejected(caller, session, Operation.AUTHENTICATE, PasswordRejections.WRONG);
    }

    /**
     * Records that a request lacks a role grant at a path in the mode REPORT (a dry run of a closed path). Returns
     * false if the rate limit drops the record.
     */
    public boolean wouldReject(Caller caller, SessionId session, Operation operation, String path, String why) {
        if (!isWithinRateLimit(caller)) {
            log.countDropped();
            return false;
        }
        add(client(caller, session), operation.label(), List.of(path), AuditRecord.WOULD_REJECT, why);
        return true;
    }

    /** Whether rejections for this reason are recorded. */
    public boolean isForbidden(String reason) {
        return log.isEnabled() && FORBIDDEN.contains(reason);
    }

    /** Records a rejection that has an audited reason and no command in the log. */
    public void rejected(Client client, String operation, String path, String reason, String message) {
        if (isWithinRateLimit(client.caller())) {
            add(client, operation, path.isEmpty() ? List.of() : List.of(path), reason, message);
        } else {
            log.countDropped();
        }
    }

    private boolean isWithinRateLimit(Caller caller) {
        return isWithinRateLimit(Visibility.shareOf(state.get(), caller));
    }

    private synchronized boolean isWithinRateLimit(String tenant) {
        long now = TimeUnit.NANOSECONDS.toSeconds(ticker.nanos());
        if (now != second) {
            rejectionsByTenant.clear();
        }
        rejections = now == second ? rejections + 1 : 1;
        second = now;
        boolean isWithinTenantShare =
                !tenant.isEmpty() && rejectionsByTenant.merge(tenant, 1, Integer::sum) <= REJECTIONS_OF_TENANT;
        return isWithinTenantShare || rejections <= REJECTIONS_PER_SECOND;
    }

    /** A caller in a session, or in none, as its records name it. */
    public Client client(Caller caller, SessionId session) {
        Session known = session.isNone() ? null : state.get().sessions().find(session);
        return new Client(caller, session, known == null ? "" : known.clientName(), false);
    }

    /** Records a successful operation that has no command in the log. */
    public void done(Caller caller, SessionId session, Operation operation) {
        add(client(caller, session), operation.label(), List.of(), AuditRecord.OK, "");
    }

    /** Records a successful operation on these znodes that has no command in the log. */
    public void done(Caller caller, Operation operation, List<String> paths) {
        add(Client.of(caller), operation.label(), paths, AuditRecord.OK, "");
    }

    private void add(Client client, String operation, List<String> paths, String outcome, String detail) {
        MachineState now = state.get();
        AuditRecord record =
                new AuditRecord(ticker.wallMillis(), now.zxid(), member, client, operation, paths, outcome, detail);
        log.add(TenantRecords.marked(ProtectedRecords.marked(record, now), now, client.session()));
    }

    /** Records the outcome of a membership change. Returns a future of the change's result. */
    public <T> CompletableFuture<T> changing(Caller caller, MemberChange change, CompletableFuture<T> result) {
        return result.whenComplete((done, failure) -> add(
                Client.of(caller),
                operation(change).label(),
                List.of(),
                failure == null ? AuditRecord.OK : reason(failure),
                about(change)));
    }

    private static String about(MemberChange change) {
        return switch (change) {
            case MemberChange.Add add -> name(add.applicant());
            case MemberChange.Promote promote -> promote.id().value();
            case MemberChange.Remove remove -> remove.id().value();
            case MemberChange.Replace replace -> replace.id() + " by " + name(replace.applicant());
            case MemberChange.Lead lead ->
                lead.successor().map(id -> "to " + id).orElse("");
        };
    }

    private static String name(MemberChange.Applicant applicant) {
        return applicant.id().isEmpty() ? applicant.peerAddress() : applicant.id();
    }

    private static Operation operation(MemberChange change) {
        return switch (change) {
            case MemberChange.Add _ -> Operation.ADD_MEMBER;
            case MemberChange.Promote _ -> Operation.PROMOTE_MEMBER;
            case MemberChange.Remove _ -> Operation.REMOVE_MEMBER;
            case MemberChange.Replace _ -> Operation.REPLACE_MEMBER;
            case MemberChange.Lead _ -> Operation.TRANSFER_LEADERSHIP;
        };
    }

    private static String reason(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return (cause instanceof ChangeRejectedException rejected
                        ? rejected.rejection().reason()
                        : RejectionReason.INTERNAL)
                .name();
    }

    /** Records a request to the admin port with a wrong or missing password. */
    public void rejectedPage(String address, String page) {
        if (log.isEnabled()) {
            Client client = Client.of(Caller.ANONYMOUS.with(new Identity(Identity.IP, address)));
            rejected(client, AuditRecord.ADMIN_PAGE, "", RejectionReason.AUTH_FAILED.name(), page);
        }
    }
}
