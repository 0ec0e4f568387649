package io.grove.cli.admin;

import io.grove.Grove;
import io.grove.api.internal.health.SizedLimits;
import io.grove.cli.ConnectedCommand;
import io.grove.cli.JsonLine;
import io.grove.cli.Listing;
import io.grove.cli.admin.SessionsCommand.AdminCommand;
import io.grove.cli.time.DurationOption;
import io.grove.client.ChangeOptions;
import io.grove.client.ClientConfig;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveReader;
import io.grove.client.MemberDescription;
import io.grove.client.NewMember;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove members}: lists and changes the members of the ensemble. */
@Command(
        name = "members",
        description = "Lists and changes the ensemble's members. Changes require an administrator or the members duty.",
        subcommands = {
            MembersCommand.Ls.class,
            MembersCommand.Add.class,
            MembersCommand.Promote.class,
            MembersCommand.Remove.class,
            MembersCommand.Replace.class,
            MembersCommand.Transfer.class
        })
public final class MembersCommand {
    private MembersCommand() {}

    /** Lists the members. */
    @Command(name = "list", aliases = "ls", description = "Lists the members. LAG is counted in log entries.")
    static final class Ls extends AdminCommand {
        @Override
        protected int run(GroveAdmin admin) {
            print(this, await(admin.members()));
            return 0;
        }
    }

    /** A command that changes the membership. */
    abstract static class Change extends ConnectedCommand {
        private static final Duration BEYOND_CATCH_UP = Duration.ofSeconds(45);
        private static final Duration LEADERLESS_MAX = Duration.ofSeconds(30);
        private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

        @Option(
                names = "--catch-up",
                paramLabel = "SECONDS",
                description = "Timeout for a new member to catch up. Default: 1h. A silent member fails after 30s.",
                converter = DurationOption.Seconds.class)
        private Duration catchUp = SizedLimits.CATCH_UP_MAX;

        @Option(
                names = "--force",
                description = "Proceeds even if the running voters would lose their majority. The ensemble is then"
                        + " unavailable until enough voters run.")
        private boolean isForced;

        abstract CompletableFuture<List<MemberDescription>> change(GroveAdmin admin, ChangeOptions options);

        @Override
        public Integer call() {
            connection().requireReachable();
            ClientConfig config = connection().clientConfig();
            Duration leaderless = connection().timeoutOr(LEADERLESS_MAX);
            try (GroveAdmin admin = Grove.admin(config.withRequestTimeout(catchUp.plus(BEYOND_CATCH_UP)));
                    GroveReader probe = Grove.reader(config.withRequestTimeout(leaderless))) {
                CompletableFuture<List<MemberDescription>> changed =
                        change(admin, new ChangeOptions(catchUp, isForced));
                print(this, await(LeaderProbe.guard(changed, probe::sync, PROBE_INTERVAL)));
                return 0;
            } catch (IllegalArgumentException e) {
                throw wrongUsage(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Adds a member. */
    @Command(name = "add", description = "Adds a member started with --join=true. It has no vote until promoted.")
    static final class Add extends Change {
        @Parameters(index = "0", paramLabel = "MEMBER", description = "host:peer-port, or an entry as in 'members'.")
        private String member = "";

        @Option(names = "--promote", description = "Promotes the member to a voter as soon as it has caught up.")
        private boolean promote;

        @Override
        CompletableFuture<List<MemberDescription>> change(GroveAdmin admin, ChangeOptions options) {
            return admin.addMember(NewMember.parse(member), promote, options);
        }
    }

    /** Gives a member a vote. */
    @Command(name = "promote", description = "Promotes a member to a voter once it has caught up.")
    static final class Promote extends Change {
        @Parameters(index = "0", paramLabel = "ID", description = "The member's ID.")
        private String id = "";

        @Override
        CompletableFuture<List<MemberDescription>> change(GroveAdmin admin, ChangeOptions options) {
            return admin.promoteMember(id, options);
        }
    }

    /** Removes a member. */
    @Command(name = "remove", aliases = "rm", description = "Removes a member. A running member exits with code 6.")
    static final class Remove extends Change {
        @Parameters(index = "0", paramLabel = "ID", description = "The member's ID.")
        private String id = "";

        @Override
        CompletableFuture<List<MemberDescription>> change(GroveAdmin admin, ChangeOptions options) {
            return admin.removeMember(id, options);
        }
    }

    /** Replaces a member. */
    @Command(name = "replace", description = "Adds a new member and, once it has caught up, removes an old one.")
    static final class Replace extends Change {
        @Parameters(index = "0", paramLabel = "ID", description = "The ID of the member to remove, running or not.")
        private String id = "";

        @Parameters(index = "1", paramLabel = "MEMBER", description = "The new member, as for 'members add'.")
        private String member = "";

        @Override
        CompletableFuture<List<MemberDescription>> change(GroveAdmin admin, ChangeOptions options) {
            return admin.replaceMember(id, NewMember.parse(member), options);
        }
    }

    /** Transfers leadership to another member. */
    @Command(name = "transfer", description = "Transfers leadership to a member, by default the most up-to-date one.")
    static final class Transfer extends AdminCommand {
        @Parameters(index = "0", arity = "0..1", paramLabel = "ID", description = "The ID of a voter.")
        private String id = "";

        @Override
        protected int run(GroveAdmin admin) {
            String leader = await(admin.transferLeadership(id));
            output().result(new JsonLine().put("leader", leader), leader, leader);
            return 0;
        }
    }

    private static void print(ConnectedCommand command, List<MemberDescription> members) {
        Listing listing =
                command.output().listing("MEMBER", "PART", "CLIENT", "PEER", "RAFT", "REACHABLE", "LAG", "ZONE");
        for (MemberDescription member : members) {
            listing.add(
                    fields(member),
                    member.id(),
                    member.id(),
                    part(member),
                    member.clientAddress(),
                    member.peerAddress(),
                    member.raftAddress(),
                    member.isReachable().map(yes -> yes ? "yes" : "no").orElse("-"),
                    member.lag().isPresent() ? member.lag().getAsLong() : "-",
                    member.zone().isEmpty() ? "-" : member.zone());
        }
        listing.end();
    }

    private static String part(MemberDescription member) {
        if (member.isLeader()) {
            return "leader";
        }
        return member.isVoter() ? "voter" : "listener";
    }

    private static JsonLine fields(MemberDescription member) {
        JsonLine line = new JsonLine()
                .put("member", member.id())
                .put("voter", member.isVoter())
                .put("leader", member.isLeader())
                .put("client_address", member.clientAddress())
                .put("peer_address", member.peerAddress())
                .put("raft_address", member.raftAddress());
        member.isReachable().ifPresent(reachable -> line.put("reachable", reachable));
        member.lag().ifPresent(lag -> line.put("lag", lag));
        return member.zone().isEmpty() ? line : line.put("zone", member.zone());
    }
}
