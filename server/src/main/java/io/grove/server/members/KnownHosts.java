package io.grove.server.members;

import io.grove.replication.HostPort;
import io.grove.replication.Member;
import io.grove.replication.MembershipLog;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.MemberAddress;
import io.grove.server.security.MemberTls;
import io.grove.server.time.Ticker;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The hosts that TLS accepts as members: from the settings, from the log, and as reported by other members. A member
 * that was offline may know only an old member list, and without these reports would reject a new leader, its only
 * source of the new list. Thread-safe.
 */
public final class KnownHosts implements MemberTls.Hosts {
    private static final long ASK_AGAIN_NS = TimeUnit.SECONDS.toNanos(1);

    private final Member self;
    private final List<Member> configured;
    private final MembershipLog log;
    private final MemberCalls calls;
    private final Ticker ticker;
    private volatile List<Member> heard = List.of();
    private long heardIndex = -1;
    private long askedNanos;

    /** Starts with the members in the settings. */
    public KnownHosts(GroveConfig.Ensemble ensemble, MembershipLog log, MemberCalls calls, Ticker ticker) {
        this.self = ensemble.selfAddress().member();
        this.configured = ensemble.members().stream().map(MemberAddress::member).toList();
        this.log = log;
        this.calls = calls;
        this.ticker = ticker;
        this.askedNanos = ticker.nanos() - ASK_AGAIN_NS;
    }

    @Override
    public Collection<String> get() {
        return Stream.concat(known(), heard.stream())
                .map(member -> HostPort.parse(member.peerAddress()).host())
                .distinct()
                .toList();
    }

    private Stream<Member> known() {
        return Stream.concat(configured.stream(), log.membership().all());
    }

    @Override
    public void isUnknown() {
        synchronized (this) {
            if (ticker.nanos() - askedNanos < ASK_AGAIN_NS) {
                return;
            }
            askedNanos = ticker.nanos();
        }
        known().filter(member -> !member.id().equals(self.id()))
                .map(Member::peerAddress)
                .distinct()
                .forEach(address -> {
                    CompletableFuture<?> _ = calls.describe(address).thenAccept(this::hear);
                });
    }

    private synchronized void hear(Description description) {
        if (description.isWith(log) && description.membership().index() > heardIndex) {
            heardIndex = description.membership().index();
            heard = description.membership().all().toList();
        }
    }
}
