package io.grove.server.tenant;

import io.grove.access.Access;
import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.Denials;
import io.grove.machine.HeapBytes;
import io.grove.machine.MachineState;
import io.grove.server.read.QueryCost;
import io.grove.server.read.ReadGrants;
import io.grove.server.read.Viewer;
import io.grove.server.request.Query;
import io.grove.server.request.Request;
import io.grove.server.watch.Watch;
import io.grove.server.write.NumberedWrites;
import io.grove.session.RecordedWrite;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes what one request costs against the tenants' rate limits. Each of its parts is charged to the tenant whose
 * subtree it touches with a grant. A read without a grant, wherever it is, and a request without a path, is charged to
 * the tenant of the session, if there is one. A write without a grant is charged to its sender as a whole.
 */
public final class Billing {
    /** This many bytes that are read count as one more request. */
    private static final int BYTES_PER_REQUEST = 4 << 10;

    /** A written byte costs more: every member stores it on disk, and keeps it in memory for a while. */
    private static final int WRITTEN_BYTE_WEIGHT = 4;

    /** This many znodes that a read visits, or watches that are re-registered, count as one more request. */
    private static final int ZNODES_PER_REQUEST = 100;

    /** About the most data that one page returns. */
    private static final int PAGE_BYTES = 1 << 20;

    /**
     * For a denied write of a client without a tenant, this many bytes count as one more request. They are cheap,
     * because they are not written to the log.
     */
    private static final int DENIED_BYTES_PER_REQUEST = 64 << 10;

    private final MachineState state;
    private final Caller caller;
    private final @Nullable Tenant own;

    /**
     * The first tenant's charge. It is kept outside the map, because nearly every request concerns one tenant, or none.
     */
    private Bill.@Nullable Charge first;

    private @Nullable Map<String, Bill.Charge> others;
    private @Nullable Access access;

    private Billing(MachineState state, Caller caller, String ownTenant) {
        this.state = state;
        this.caller = caller;
        this.own = ownTenant.isEmpty() ? null : state.access().tenants().get(ownTenant);
    }

    /**
     * The bill of a request.
     *
     * @param ownTenant the tenant of the caller's session, empty if there is none
     */
    public static Bill of(MachineState state, Caller caller, String ownTenant, Request request) {
        Bill bill = withoutBarriers(state, caller, ownTenant, request);
        if (!(request instanceof Request.Write write) || write.owner() == null) {
            return bill;
        }
        long barriers = NumberedWrites.skipped(state, write.owner().sessionId(), write.number());
        return barriers == 0 ? bill : bill.plus(Math.min(barriers, NumberedWrites.SKIPPED_MAX));
    }

    /**
     * The bill of a unary request.
     *
     * @param verified the session that the request names with the right secret, or none
     */
    public static Bill ofUnary(
            MachineState state, Caller caller, String ownTenant, SessionId verified, Request request) {
        Bill first = of(state, caller, ownTenant, request);
        return request instanceof Request.Write write ? ofNumbered(state, verified, write.number(), first) : first;
    }

    /**
     * The bill of a write with a number in a session. If that number is already applied, the write was charged then,
     * and the request only reads its result. That is free, except for the data that a commit has read.
     *
     * @param first the bill of the write if it is new
     */
    public static Bill ofNumbered(MachineState state, SessionId id, long number, Bill first) {
        if (first.charges().isEmpty() || !state.sessions().hasApplied(id, number)) {
            return first;
        }
        RecordedWrite recorded =
                Objects.requireNonNull(state.sessions().find(id)).window().find(number);
        long requests = recorded == null ? 0 : bytesRead(recorded.result()) / BYTES_PER_REQUEST;
        return requests == 0
                ? first.waived()
                : new Bill(List.of(new Bill.Charge(first.charges().getFirst().tenant(), requests)), Bill.Kind.READ);
    }

    private static long bytesRead(Result result) {
        return switch (result) {
            case Result.Committed committed ->
                committed.results().stream().mapToLong(Billing::bytesRead).sum();
            case Result.DataRead _, Result.ChildrenRead _ -> HeapBytes.ofRecorded(result);
            case Result.Created _, Result.Deleted _, Result.DataSet _, Result.Added _, Result.TreeDeleted _ -> 0;
            case Result.AclSet _, Result.Accepted _, Result.StatRead _, Result.Checked _, Result.SessionAttached _ -> 0;
            case Result.Done _, Result.Failure _ -> 0;
        };
    }

    /** The bill of a request, excluding the no-op commands that fill any write numbers that it skips. */
    private static Bill withoutBarriers(MachineState state, Caller caller, String ownTenant, Request request) {
        if (request instanceof Request.Write write && Denials.isLikely(state, caller, write.command())) {
            return new Billing(state, caller, ownTenant).ofLikelyDenied(write.command());
        }
        if (state.access().tenants().isEmpty()) {
            return Bill.NONE;
        }
        Billing billing = new Billing(state, caller, ownTenant);
        switch (request) {
            case Request.Write write -> {
                return billing.ofWrite(write.command());
            }
            case Request.Read read -> billing.addQuery(read.query());
            case Request.AddWatch add -> billing.addWatch(add.watch(), 1);
            case Request.RearmWatches rearm ->
                rearm.watches().forEach(watch -> billing.addWatch(watch, 1.0 / ZNODES_PER_REQUEST));
            case Request.Sync _ -> billing.add(billing.own, 1);
            case Request.RemoveWatch _, Request.FindWatch _, Request.Elsewhere _, Request.WhoAmI _ -> {}
            case Request.Authenticate _, Request.Identified _, Request.Malformed _ -> {}
        }
        return billing.bill(Bill.Kind.READ);
    }

    /** The bill of a write that another member has accepted. */
    static Bill ofApplied(Applied applied) {
        Caller caller = applied.envelope().caller();
        Command command = applied.envelope().command();
        return applied.result() instanceof Result.Failure && Denials.isLikely(applied.next(), caller, command)
                ? Bill.NONE
                : new Billing(applied.next(), caller, "").ofWrite(command);
    }

    /**
     * The cost of a write that seems to lack a permission. If the caller's roles grant all that it needs, it may still
     * pass its dry run, so it is charged as usual.
     */
    private Bill ofLikelyDenied(Command command) {
        List<Bill.Charge> usual =
                Denials.hasGrants(access(), command) ? ofWrite(command).charges() : List.of();
        return usual.isEmpty()
                ? new Bill(ofDenied(command).charges(), Bill.Kind.DENIED, true)
                : new Bill(usual, Bill.Kind.WRITE, true);
    }

    /**
     * The cost of a denied write. For a session without a tenant, the tenant of the sender's roles is charged, but
     * never delays the sender: any tenant's owner can bind the sender to a role.
     */
    private Bill ofDenied(Command command) {
        long bytes = command.encodedBytesMax();
        if (own == null
                && (state.access().hasClosedPaths() || !state.access().tenants().isEmpty())) {
            Caller logged = state.access().withoutUnnamedGroups(caller);
            long loggedBytes =
                    CommandEnvelope.ofEnsemble(logged, new Command.Barrier()).encodedBytesMax();
            add(Bill.NO_TENANT, requests(loggedBytes, 0) + (double) bytes / DENIED_BYTES_PER_REQUEST);
        }
        add(own == null ? access().homeTenant() : own, requests(WRITTEN_BYTE_WEIGHT * bytes, 0));
        return bill(Bill.Kind.DENIED);
    }

    private Bill ofWrite(Command command) {
        List<? extends Command> parts = command instanceof Command.Multi multi ? multi.operations() : List.of(command);
        parts.forEach(this::addWrite);
        return bill(first != null && FreeDeletions.succeed(state.tree(), parts) ? Bill.Kind.FREE : Bill.Kind.WRITE);
    }

    private void addWrite(Command part) {
        Tenant tenant = state.access().tenantAt(part.target());
        if (tenant == null) {
            return;
        }
        long bytes = WRITTEN_BYTE_WEIGHT * part.encodedBytesMax();
        int requests = switch (part) {
            case Command.ReadData _ -> requests(bytes + measure(part, Znode::dataLength), 0);
            case Command.ReadChildren _ ->
                requests(bytes, measure(part, znode -> znode.children().size()));
            case Command.Create _, Command.Delete _, Command.DeleteTree _, Command.SetData _ -> requests(bytes, 0);
            case Command.Add _, Command.SetAcl _, Command.SetQuota _, Command.Multi _ -> requests(bytes, 0);
            case Command.Check _, Command.CheckNotExists _, Command.ReadStat _ -> requests(bytes, 0);
            case Command.OpenSession _, Command.AttachSession _, Command.CloseSession _ -> requests(bytes, 0);
            case Command.Linger _, Command.JoinTenant _, Command.Reap _, Command.PublishConfig _ -> requests(bytes, 0);
            case Command.ReplaceSessionSecret _, Command.Rejected _ -> requests(bytes, 0);
            case Command.RaiseFeatureLevel _, Command.ChangeAccess _, Command.Move _ -> requests(bytes, 0);
            case Command.MoveTenant _, Command.Barrier _ -> requests(bytes, 0);
        };
        add(tenant, requests);
    }

    /** A size of the znode that an operation reads; 0 if the znode is missing. */
    private long measure(Command read, ToLongFunction<Znode> size) {
        Znode znode = state.tree().find(((Command.OfPath) read).path());
        return znode == null ? 0 : size.applyAsLong(znode);
    }

    private void addQuery(Query query) {
        if (query instanceof Query.Batch batch) {
            batch.queries().forEach(this::addQuery);
            return;
        }
        if (!(query instanceof Query.OfPath one)) {
            add(own, 1);
            return;
        }
        ZnodePath path = one.path();
        Tenant tenant = state.access().tenantAt(path.value());
        if (tenant == null && own == null) {
            return;
        }
        if (!access().isGranted(Permission.READ, path)
                && (access().existsDenial(path) != null || ReadGrants.denial(access(), one) != null)) {
            add(own, 1);
            return;
        }
        long znodes = QueryCost.of(state, query, new Viewer(SessionId.NONE, caller));
        add(tenant, requests(dataBytes(query, path, znodes), znodes));
    }

    /** An estimate of the data that a query returns if it visits this number of znodes. */
    private long dataBytes(Query query, ZnodePath path, long znodes) {
        return switch (query) {
            case Query.Get _ -> {
                Znode znode = state.tree().find(path);
                yield znode == null ? 0 : znode.dataLength();
            }
            case Query.Scan scan -> scan.withData() ? dataBytesBelow(path, znodes) : 0;
            case Query.ListChildren list -> list.detail() == Query.Detail.DATA ? dataBytesBelow(path, znodes) : 0;
            case Query.Exists _, Query.CountDescendants _, Query.ChildNames _, Query.EphemeralPaths _ -> 0;
            case Query.LockHolders _, Query.GetAcl _, Query.GetQuota _, Query.ListQuotas _, Query.ListEphemerals _ -> 0;
            case Query.ListSessions _, Query.GetAccess _, Query.CheckPermission _, Query.CheckDuty _ -> 0;
            case Query.Batch _ -> 0;
        };
    }

    private long dataBytesBelow(ZnodePath path, long znodes) {
        Znode znode = state.tree().find(path);
        return znode == null ? 0 : Math.min(PAGE_BYTES, znode.descendantBytes() / (1 + znode.descendants()) * znodes);
    }

    private void addWatch(Watch watch, double requests) {
        Tenant tenant = state.access().tenantAt(watch.path().value());
        if (tenant != null || own != null) {
            add(watch.denial(access()) == null ? tenant : own, requests);
        }
    }

    private static int requests(long bytes, long znodes) {
        return (int) (1 + bytes / BYTES_PER_REQUEST + znodes / ZNODES_PER_REQUEST);
    }

    private void add(@Nullable Tenant tenant, double requests) {
        if (tenant == null) {
            return;
        }
        Bill.Charge charge = new Bill.Charge(tenant, requests);
        if (first == null || first.tenant().equals(tenant)) {
            first = first == null ? charge : first.plus(charge);
        } else {
            others = others == null ? new LinkedHashMap<>() : others;
            others.merge(tenant.name(), charge, Bill.Charge::plus);
        }
    }

    private Access access() {
        Access known = access == null ? state.accessOf(caller) : access;
        access = known;
        return known;
    }

    private Bill bill(Bill.Kind kind) {
        if (first == null) {
            return Bill.NONE;
        }
        return new Bill(
                others == null
                        ? List.of(first)
                        : Stream.concat(Stream.of(first), others.values().stream())
                                .toList(),
                kind);
    }
}
