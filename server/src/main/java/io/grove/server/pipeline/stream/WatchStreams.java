package io.grove.server.pipeline.stream;

import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.read.ContactMonitor;
import io.grove.server.read.ReadGate;
import io.grove.server.request.Consistency;
import io.grove.server.request.Overload;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Reply;
import io.grove.server.shares.FailoverReserve;
import io.grove.server.shares.Usage;
import io.grove.server.tenant.Bill;
import io.grove.server.tenant.Throttle;
import io.grove.server.tenant.Ticket;
import io.grove.tree.SessionId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Admits the watch streams of this member, and tracks the open streams. Guarded by the state lock. */
final class WatchStreams {
    private static final long RETRY_AFTER_MS = 1_000;

    private final WatchLimits watchLimits;
    private final ReadGate gate;
    private final ContactMonitor contact;
    private final GroveConfig config;
    private final Set<WatchStream> open = new LinkedHashSet<>();
    private final Usage usage = new Usage();
    private final FailoverReserve streams;

    WatchStreams(WatchLimits watchLimits, ReadGate gate, ContactMonitor contact, GroveConfig config) {
        this.watchLimits = watchLimits;
        this.gate = gate;
        this.contact = contact;
        this.config = config;
        this.streams = new FailoverReserve(config.get(Settings.SESSIONS_MAX), usage::total);
    }

    FailoverReserve streams() {
        return streams;
    }

    WatchLimits watchLimits() {
        return watchLimits;
    }

    List<WatchStream> all() {
        return List.copyOf(open);
    }

    /** Starts a stream once the rate limit allows it, or ends it with a rejection. */
    void begin(WatchStream stream, OptionalLong fromZxid, Bill bill) {
        Throttle throttle = watchLimits.throttle();
        Reply.Rejection rejection = rejectionOfStream(stream, fromZxid.isEmpty());
        rejection = rejection == null ? throttle.immediateRejection(bill) : rejection;
        if (rejection != null) {
            stream.end(rejection);
            return;
        }
        open.add(stream);
        usage.add(stream.owner(), 1);
        streams.restored(fromZxid.isPresent() ? 1 : 0);
        Ticket ticket = throttle.pass(bill, stream.owner(), false);
        if (ticket == null) {
            watch(stream, fromZxid, null);
        } else {
            ticket.then(late -> watch(stream, fromZxid, late));
            stream.waitsForRateLimit(() -> throttle.abandon(ticket));
        }
    }

    private Reply.@Nullable Rejection rejectionOfStream(WatchStream stream, boolean isNew) {
        if (!contact.isInContact()) {
            return ContactMonitor.BEHIND;
        }
        long streamsMax = isNew ? streams.admissionLimit() : streams.limit();
        if (usage.allowsNearlyAll(stream.owner(), 1, streamsMax - open.size())) {
            return null;
        }
        Reply.Rejection rejection = Reply.Rejection.overloaded(
                Overload.WATCH_STREAMS,
                "this member has " + open.size() + " of " + streams.limit() + " watch streams (sessions.max), and"
                        + " reserves the rest for a failover and for clients with few streams",
                RETRY_AFTER_MS);
        return watchLimits.logged(stream, SessionId.NONE, stream.watch(), rejection);
    }

    private void watch(WatchStream stream, OptionalLong fromZxid, Reply.@Nullable Rejection late) {
        if (late != null) {
            reject(stream, late);
            return;
        }
        Consumer<MachineState> begin = root -> {
            Reply.Rejection noCapacity = watchLimits.check(stream, fromZxid.isEmpty());
            if (noCapacity == null) {
                FailoverReserve memory = watchLimits.memory();
                long bytesBefore = memory.used();
                stream.begin(root, fromZxid);
                memory.restored(fromZxid.isPresent() ? memory.used() - bytesBefore : 0);
            } else {
                reject(stream, noCapacity);
            }
        };
        ReadOptions options = new ReadOptions(Consistency.STALE, fromZxid.orElse(0));
        long timeoutMs = config.get(Settings.REQUEST_TIMEOUT);
        // If the policy denies the watch, catch up with the leader and check again: a denial is final, so it must not
        // rest on an outdated policy.
        Consumer<MachineState> beginIfCertain = root -> {
            if (stream.watch().denial(root.accessOf(stream.caller())) == null) {
                begin.accept(root);
            } else {
                gate.pass(new ReadOptions(Consistency.LINEARIZABLE, 0), timeoutMs, begin, stream::end);
            }
        };
        gate.pass(options, timeoutMs, beginIfCertain, stream::end);
    }

    private void reject(WatchStream stream, Reply.Rejection rejection) {
        stream.end(rejection);
        closed(stream);
    }

    void closed(WatchStream stream) {
        if (open.remove(stream)) {
            usage.add(stream.owner(), -1);
        }
    }
}
