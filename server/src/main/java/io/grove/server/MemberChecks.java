package io.grove.server;

import io.grove.ratis.RatisNode;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.Recognition;
import io.grove.server.NextStart.Outcome;
import io.grove.server.NextStart.Setup;
import io.grove.server.check.CheckReport;
import io.grove.server.check.CheckReport.Link;
import io.grove.server.check.StartProblem;
import io.grove.server.check.StartProblem.Cause;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.MemberAddress;
import io.grove.server.config.Settings;
import io.grove.server.security.CertificateMonitor;
import io.grove.server.security.MemberTls;
import io.grove.thread.Daemons;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The checks of a member: a dry run of its next start, and probes of its links (connections to the other members). If
 * the settings or certificates on disk differ from those in use, it probes each link with both. The work runs on
 * temporary threads.
 */
final class MemberChecks {
    private static final long READ_MS = 4_000;
    private static final Outcome STALLED = new Outcome(
            List.of(new StartProblem(Cause.FILES, "reading its settings and files takes more than 4 s")),
            Optional.empty());

    private final Setup running;
    private final NextStart nextStart;
    private final Recognition recognition;
    private final Supplier<List<Member>> replicated;
    private final CertificateMonitor certificates;
    private volatile CompletableFuture<Outcome> dryRun = CompletableFuture.completedFuture(STALLED);

    MemberChecks(
            GroveConfig config,
            MemberTls peerTls,
            NextStart nextStart,
            RatisNode log,
            CertificateMonitor certificates) {
        this.running = new Setup(config, peerTls);
        this.nextStart = nextStart;
        this.recognition = log.recognition();
        this.replicated = () -> log.directory().lastMembers();
        this.certificates = certificates;
    }

    /** Runs everything but {@link #verifyData}; one run at a time. */
    CompletableFuture<CheckReport> run() {
        // Starts no new dry run while the last one still runs, so that a hung disk does not make threads pile up.
        if (!dryRun.isDone()) {
            return probeLinks(STALLED);
        }
        dryRun = onNewThread(nextStart::check);
        return dryRun.copy()
                .completeOnTimeout(STALLED, READ_MS, TimeUnit.MILLISECONDS)
                .thenCompose(this::probeLinks);
    }

    CompletableFuture<List<StartProblem>> verifyData() {
        return onNewThread(nextStart::verifyData);
    }

    private static <T> CompletableFuture<T> onNewThread(Supplier<T> work) {
        return CompletableFuture.supplyAsync(
                work, task -> Daemons.create("grove-checks", task).start());
    }

    private CompletableFuture<CheckReport> probeLinks(Outcome outcome) {
        List<CompletableFuture<Link>> links =
                targets().stream().map(member -> link(member, outcome.setup())).toList();
        return CompletableFuture.allOf(links.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> report(
                        outcome, links.stream().map(CompletableFuture::join).toList()));
    }

    /**
     * The members to probe. A voter probes all others, because it may become the leader. Listeners never call each
     * other.
     */
    private List<Member> targets() {
        Membership membership = recognition.membership();
        MemberId self = running.config().ensemble().self();
        if (!membership.contains(self)) {
            return List.of();
        }
        return (membership.hasVoter(self) ? membership.all() : membership.voters().stream())
                .filter(member -> !member.id().equals(self))
                .toList();
    }

    private CompletableFuture<Link> link(Member member, Optional<Setup> next) {
        CompletableFuture<Optional<String>> afterRestart = next.filter(setup -> connectsDifferently(setup, member))
                .map(setup -> probe(setup).problem(addressIn(setup, member)).thenApply(Optional::of))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
        return probe(running).problem(member).thenCombine(afterRestart, (now, later) -> new Link(member, now, later));
    }

    private boolean connectsDifferently(Setup next, Member member) {
        return next.peerTls().mode() != running.peerTls().mode()
                || !next.peerTls().material().equals(running.peerTls().material())
                || !CoreSettings.route(next.config()).equals(CoreSettings.route(running.config()))
                || !addressIn(next, member).equals(member);
    }

    /**
     * The member with the addresses that this setup would use. Addresses in the settings take precedence over those in
     * the replicated membership.
     */
    private Member addressIn(Setup setup, Member member) {
        return find(named(setup), member.id())
                // If the member was removed from the members setting, its addresses in the replicated membership apply
                // again.
                .or(() -> find(named(running), member.id()).flatMap(old -> find(replicated.get(), member.id())))
                .orElse(member);
    }

    private static List<Member> named(Setup setup) {
        return setup.config().ensemble().members().stream()
                .map(MemberAddress::member)
                .toList();
    }

    private static Optional<Member> find(List<Member> members, MemberId id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    private LinkProbe probe(Setup setup) {
        GroveConfig config = setup.config();
        return new LinkProbe(
                running.config().ensemble().cluster(),
                setup.peerTls(),
                CoreSettings.route(config),
                recognition,
                config.get(Settings.ELECTION_TIMEOUT_MAX));
    }

    /**
     * Whether this member would be unreachable at its current addresses after a restart. A member that only gets a new
     * host name still responds at the old one, if its certificate covers both.
     */
    private boolean leavesItsAddresses(Setup next) {
        MemberAddress now = running.config().ensemble().selfAddress();
        MemberAddress later = next.config().ensemble().selfAddress();
        if (now.raftPort() != later.raftPort()
                || now.peerPort() != later.peerPort()
                || now.clientPort() != later.clientPort()) {
            return true;
        }
        if (now.host().equals(later.host())) {
            return false;
        }
        boolean coversOldHost = next.peerTls()
                .material()
                .map(material -> material.isFor(now.host()))
                .orElse(true);
        return !coversOldHost
                || !next.config().listenHost().equals(running.config().listenHost());
    }

    private CheckReport report(Outcome outcome, List<Link> links) {
        List<StartProblem> problems = new ArrayList<>(outcome.problems());
        for (Link link : links) {
            String later = link.problemAfterRestart().orElse("");
            if (!link.isBroken() && !later.isEmpty()) {
                problems.add(new StartProblem(
                        Cause.LINKS,
                        "with the settings and certificates on disk, it does not reach "
                                + link.to().id() + ": " + later));
            }
        }
        Optional<Member> moved = outcome.setup()
                .filter(this::leavesItsAddresses)
                .map(setup -> setup.config().ensemble().selfAddress().member());
        return new CheckReport(links, problems, moved, certificates.expiries(), false);
    }
}
