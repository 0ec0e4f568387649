package io.grove.server.pipeline.checks;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.access.Duty;
import io.grove.command.Command;
import io.grove.machine.Dispatch;
import io.grove.machine.MachineState;
import io.grove.server.read.ReadGrants;
import io.grove.server.request.Operation;
import io.grove.server.request.Query;
import io.grove.server.request.Request;
import io.grove.server.time.Ticker;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchMode;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds the requests that would be rejected, or would miss znodes, if the paths in REPORT mode (a dry run) became
 * closed paths, which require a role's grant. It reports each caller once a minute for each such path and permission.
 * Thread-safe; no other lock is taken under its lock.
 */
public final class GrantReports {
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int REMEMBERED_MAX = 10_000;

    private final Ticker ticker;
    private final Map<Long, Long> reportedNanos = new LinkedHashMap<>();
    private volatile Receiver receiver = (caller, session, operation, path, why) -> true;

    /** Records a request that lacks a grant. */
    @FunctionalInterface
    public interface Receiver {
        /** Returns false if there is no capacity for the record now. */
        boolean wouldReject(Caller caller, SessionId session, Operation operation, String path, String why);
    }

    public GrantReports(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Sets the receiver of the reports. */
    public void sendTo(Receiver other) {
        receiver = other;
    }

    /** Checks a request before it is executed. */
    public void check(MachineState state, Caller caller, SessionId session, Request request) {
        if (!state.access().hasReportedPaths()) {
            return;
        }
        RequestContext asked = new RequestContext(
                state.accessOf(caller), session, state.access().version());
        Access strict = asked.access().ifReportedWereClosed();
        switch (request) {
            case Request.Write write -> {
                Operation operation = Operation.of(write.command());
                report(
                        asked,
                        operation,
                        write.target(),
                        Dispatch.denial(strict, write.command()),
                        Dispatch.denial(asked.access(), write.command()));
                if (write.command() instanceof Command.SetQuota set
                        && strict.quotaDenial(set.path(), state.tree()) != null
                        && asked.access().quotaDenial(set.path(), state.tree()) == null) {
                    record(asked, operation, set.path().value(), lacks(Duty.QUOTAS));
                }
            }
            case Request.Read read -> {
                for (Query query :
                        read.query() instanceof Query.Batch batch ? batch.queries() : List.of(read.query())) {
                    if (query instanceof Query.OfPath one) {
                        report(
                                asked,
                                operation(one),
                                one.path().value(),
                                denial(strict, one),
                                denial(asked.access(), one));
                    }
                    if (query instanceof Query.ListSessions || query instanceof Query.GetAccess) {
                        checkDuty(state, caller, session, Duty.OBSERVE, operation(query));
                    }
                }
            }
            case Request.AddWatch add -> check(asked, strict, add.watch());
            case Request.RearmWatches rearm -> rearm.watches().forEach(watch -> check(asked, strict, watch));
            case Request.Sync _, Request.RemoveWatch _, Request.FindWatch _, Request.Elsewhere _, Request.WhoAmI _ -> {}
            case Request.Authenticate _, Request.Identified _, Request.Malformed _ -> {}
        }
    }

    /**
     * Checks a request that needs a duty (an administrative privilege), which administrators without a grant lose when
     * {@code /zookeeper} becomes a closed path.
     */
    public void checkDuty(MachineState state, Caller caller, SessionId session, Duty duty, Operation operation) {
        if (!state.access().hasReportedPaths()) {
            return;
        }
        Access access = state.accessOf(caller);
        if (access.has(duty, state.tree()) && !access.ifReportedWereClosed().has(duty, state.tree())) {
            record(
                    new RequestContext(access, session, state.access().version()),
                    operation,
                    SystemPaths.ZOOKEEPER.value(),
                    lacks(duty));
        }
    }

    private static String lacks(Duty duty) {
        return "no role has the duty " + duty;
    }

    private record RequestContext(Access access, SessionId session, long version) {}

    private void check(RequestContext asked, Access strict, Watch watch) {
        report(asked, Operation.ADD_WATCH, watch.path().value(), denial(strict, watch), denial(asked.access(), watch));
    }

    private static @Nullable Denial denial(Access access, Watch watch) {
        return watch.mode() == WatchMode.PERSISTENT_RECURSIVE
                ? access.ungrantedInTree(Permission.READ, watch.path())
                : watch.denial(access);
    }

    private static @Nullable Denial denial(Access access, Query.OfPath query) {
        boolean readsBelow = switch (query) {
            case Query.Scan _ -> true;
            case Query.ListChildren list -> list.detail() != Query.Detail.NAME;
            case Query.Exists _, Query.Get _, Query.CountDescendants _, Query.ChildNames _ -> false;
            case Query.LockHolders _, Query.GetAcl _, Query.GetQuota _, Query.ListQuotas _ -> false;
            case Query.ListEphemerals _, Query.ListSessions _, Query.CheckPermission _ -> false;
        };
        return readsBelow ? access.ungrantedInTree(Permission.READ, query.path()) : ReadGrants.denial(access, query);
    }

    private static Operation operation(Query query) {
        return switch (query) {
            case Query.Exists _ -> Operation.EXISTS;
            case Query.Get _ -> Operation.GET;
            case Query.ListChildren _, Query.ChildNames _ -> Operation.LIST_CHILDREN;
            case Query.Scan _ -> Operation.SCAN;
            case Query.CountDescendants _ -> Operation.COUNT_DESCENDANTS;
            case Query.LockHolders _ -> Operation.GET_HOLDERS;
            case Query.GetAcl _ -> Operation.GET_ACL;
            case Query.GetQuota _ -> Operation.GET_QUOTA;
            case Query.ListQuotas _ -> Operation.LIST_QUOTAS;
            case Query.ListEphemerals _, Query.EphemeralPaths _ -> Operation.LIST_EPHEMERALS;
            case Query.ListSessions _ -> Operation.LIST_SESSIONS;
            case Query.GetAccess _ -> Operation.GET_ACCESS;
            case Query.CheckPermission _, Query.CheckDuty _ -> Operation.CHECK_ACCESS;
            case Query.Batch _ -> Operation.BATCH_READ;
        };
    }

    private void report(
            RequestContext asked, Operation operation, String target, @Nullable Denial then, @Nullable Denial now) {
        if (then == null || now != null) {
            return;
        }
        record(
                asked,
                operation,
                target.isEmpty() ? then.path().value() : target,
                "no role grants " + then.permission() + " for this request at or below " + then.path());
    }

    private void record(RequestContext asked, Operation operation, String path, String why) {
        Caller caller = asked.access().caller();
        // A caller can have many long identities, so only a hash is kept.
        long key = (long) caller.hashCode() << Integer.SIZE
                | Integer.toUnsignedLong(List.of(why, asked.version()).hashCode());
        long nanos = ticker.nanos();
        if (isDue(key, nanos) && receiver.wouldReject(caller, asked.session(), operation, path, why)) {
            remember(key, nanos);
        }
    }

    private synchronized boolean isDue(long key, long nanos) {
        Long last = reportedNanos.get(key);
        return last == null || nanos - last >= PAUSE_NANOS;
    }

    private synchronized void remember(long key, long nanos) {
        reportedNanos.remove(key);
        reportedNanos.put(key, nanos);
        if (reportedNanos.size() > REMEMBERED_MAX) {
            reportedNanos.remove(reportedNanos.keySet().iterator().next());
        }
    }
}
