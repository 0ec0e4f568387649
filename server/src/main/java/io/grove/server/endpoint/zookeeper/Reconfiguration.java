package io.grove.server.endpoint.zookeeper;

import io.grove.access.Access;
import io.grove.access.Duty;
import io.grove.api.internal.health.SizedLimits;
import io.grove.machine.MachineState;
import io.grove.replication.Member;
import io.grove.replication.Membership;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.members.ChangeOrder;
import io.grove.server.members.ChangeRejectedException;
import io.grove.server.members.ConfigText;
import io.grove.server.members.MemberChange;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Reply.Rejection;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.jspecify.annotations.Nullable;

/**
 * Implements ZooKeeper's {@code reconfig} as a sequence of membership changes: first the joining members, then the
 * leaving members. The first rejected change ends the sequence, and earlier changes remain. It needs write permission
 * on {@code /zookeeper/config}, which by default only the superuser has, or a role with the duty MEMBERS. Thread-safe.
 */
final class Reconfiguration {
    private static final long PUBLISHED_MS = 50;
    private static final int CHECKS_MAX = 100;

    /**
     * Server id, host, the two ports between members, role, and the client address, which is ignored because the member
     * reports it itself.
     */
    private static final Pattern SERVER = Pattern.compile("(?:server\\.)?(\\d{1,9})=([^,;|]+?):(\\d{1,5}):(\\d{1,5})"
            + "(?::(participant|observer))?(?:;(?:[^,;|]+:)?\\d{1,5})?");

    private final EndpointServices services;

    Reconfiguration(EndpointServices services) {
        this.services = services;
    }

    /** Starts the reconfiguration. The reply is the resulting content of {@code /zookeeper/config}. */
    CompletableFuture<Reply> start(ReconfigRequest request, Caller caller) {
        long timeoutMs = services.config().get(Settings.REQUEST_TIMEOUT);
        RequestPipeline pipeline = services.core().pipeline();
        return OverloadRetries.submit(
                        services.scheduler(), timeoutMs, () -> pipeline.unary().awaitNewestPolicy(caller, timeoutMs))
                .thenComposeAsync(
                        synced -> synced.isRejected()
                                ? CompletableFuture.completedFuture(synced.reply())
                                : change(request, caller),
                        step -> services.scheduler().schedule(step, 0));
    }

    private CompletableFuture<Reply> change(ReconfigRequest request, Caller caller) {
        Znode config = config();
        if (request.getCurConfigId() != -1 && request.getCurConfigId() != config.mzxid()) {
            return rejected(RejectionReason.BAD_VERSION, "the configuration has the version " + config.mzxid());
        }
        Membership members = services.members().describe().membership();
        List<MemberChange> changes;
        try {
            changes = changes(request, members);
        } catch (RejectedException e) {
            return CompletableFuture.completedFuture(e.rejection());
        }
        MachineState state = services.core().state();
        Access access = state.accessOf(caller);
        if (!access.may(Permission.WRITE, SystemPaths.CONFIG, config.acl()) && access.roleWith(Duty.MEMBERS) == null) {
            return rejected(
                    RejectionReason.NO_AUTH,
                    "changing members needs WRITE on " + ConfigData.PATH + ", or a role with the duty " + Duty.MEMBERS);
        }
        long catchUpMs = SizedLimits.CATCH_UP_MAX.toMillis();
        CompletableFuture<Membership> done = CompletableFuture.completedFuture(members);
        for (MemberChange change : changes) {
            done = done.thenCompose(before -> services.audit()
                    .changing(caller, change, services.members().submit(new ChangeOrder(change, false, catchUpMs))));
        }
        return done.thenCompose(this::published).exceptionally(Reconfiguration::rejection);
    }

    private Znode config() {
        return Objects.requireNonNull(services.core().state().tree().find(SystemPaths.CONFIG), "a system znode");
    }

    private static CompletableFuture<Reply> rejected(RejectionReason reason, String message) {
        return CompletableFuture.completedFuture(Rejection.of(reason, message));
    }

    private static Reply rejection(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof ChangeRejectedException rejected
                ? rejected.rejection()
                : Rejection.of(RejectionReason.INTERNAL, String.valueOf(cause));
    }

    /**
     * Waits for the new config znode, which the leader writes shortly after the change. A removed member never sees
     * that write.
     */
    private CompletableFuture<Reply> published(Membership members) {
        if (!members.contains(services.members().describe().self().id())) {
            byte[] text = ConfigText.of(members).getBytes(StandardCharsets.UTF_8);
            return CompletableFuture.completedFuture(new Reply.Node(text, config().stat()));
        }
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        check(ConfigText.of(members) + "version=", CHECKS_MAX, reply);
        return reply;
    }

    private void check(String beginning, int checksLeft, CompletableFuture<Reply> reply) {
        Znode config = config();
        byte[] data = Objects.requireNonNullElseGet(config.data(), () -> new byte[0]);
        if (checksLeft == 0 || new String(data, StandardCharsets.UTF_8).startsWith(beginning)) {
            reply.complete(new Reply.Node(data, config.stat()));
        } else {
            services.scheduler().schedule(() -> check(beginning, checksLeft - 1, reply), PUBLISHED_MS);
        }
    }

    private static List<MemberChange> changes(ReconfigRequest request, Membership members) throws RejectedException {
        List<Member> known = Stream.concat(members.voters().stream(), members.listeners().stream())
                .toList();
        Map<String, Integer> numbers = ServerNumbers.of(
                known.stream().map(member -> member.id().value()).toList());
        // ZooKeeper's shell appends a version line to the servers from a file. ZooKeeper ignores it too.
        List<String> all = list(request.getNewMembers()).stream()
                .filter(line -> !line.startsWith("version="))
                .toList();
        if (!all.isEmpty()
                && !(list(request.getJoiningServers()).isEmpty()
                        && list(request.getLeavingServers()).isEmpty())) {
            throw new RejectedException(
                    Rejection.badArguments("give either all servers, or joining and leaving servers"));
        }
        List<String> joining = all.isEmpty() ? list(request.getJoiningServers()) : all;
        List<MemberChange> changes = new ArrayList<>();
        List<Integer> staying = new ArrayList<>();
        for (String server : joining) {
            Matcher parts = SERVER.matcher(server);
            if (!parts.matches()) {
                throw new RejectedException(
                        Rejection.badArguments("'" + server + "' is not server.N=host:port:port:part;port"));
            }
            staying.add(Integer.valueOf(parts.group(1)));
            MemberChange change = joining(parts, members, known, numbers);
            if (change != null) {
                changes.add(change);
            }
        }
        List<Integer> leaving = new ArrayList<>();
        for (String number : list(request.getLeavingServers())) {
            if (!number.matches("\\d{1,9}")) {
                throw new RejectedException(Rejection.badArguments("'" + number + "' is not a server id"));
            }
            leaving.add(Integer.valueOf(number));
        }
        for (Member member : known) {
            Integer number = numbers.get(member.id().value());
            if (!staying.contains(number) && (!all.isEmpty() || leaving.contains(number))) {
                changes.add(new MemberChange.Remove(member.id()));
            }
        }
        return changes;
    }

    private static List<String> list(@Nullable String text) {
        return Stream.of(Texts.orEmpty(text).split("[,\\s]+", -1))
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /**
     * Returns the change that makes a server a member as specified; null if none is needed. Rejects changes that Grove
     * cannot make to an existing member.
     */
    private static @Nullable MemberChange joining(
            Matcher parts, Membership members, List<Member> known, Map<String, Integer> numbers)
            throws RejectedException {
        String raftAddress = parts.group(2) + ":" + parts.group(3);
        boolean asVoter = !"observer".equals(parts.group(5));
        for (Member member : known) {
            boolean hasAddress = raftAddress.equals(member.raftAddress());
            boolean hasNumber = Integer.valueOf(parts.group(1))
                    .equals(numbers.get(member.id().value()));
            if (!hasAddress && !hasNumber) {
                continue;
            }
            boolean isListener = members.listeners().contains(member);
            if (!hasAddress || !hasNumber || !member.peerAddress().endsWith(":" + parts.group(4))) {
                throw unchangeable(member, "another id or address");
            }
            if (!asVoter && !isListener) {
                throw unchangeable(member, "the observer role");
            }
            return asVoter && isListener ? new MemberChange.Promote(member.id()) : null;
        }
        return new MemberChange.Add(
                new MemberChange.Applicant("", raftAddress, parts.group(2) + ":" + parts.group(4), ""), asVoter);
    }

    private static RejectedException unchangeable(Member member, String what) {
        return new RejectedException(Rejection.badArguments(
                "reconfig cannot give member " + member.id() + " " + what + ": remove it, and add it again"));
    }
}
