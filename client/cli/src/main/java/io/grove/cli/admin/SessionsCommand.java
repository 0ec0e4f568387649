package io.grove.cli.admin;

import io.grove.Grove;
import io.grove.cli.ConnectedCommand;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.Listing;
import io.grove.cli.OutputFormat;
import io.grove.cli.policy.Texts;
import io.grove.cli.thread.DaemonThreads;
import io.grove.cli.znode.ReaderCommand;
import io.grove.client.EphemeralsOptions;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.GroveReader;
import io.grove.client.Page;
import io.grove.client.SessionDescription;
import io.grove.client.SessionsOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove sessions}: lists and closes the sessions of clients, for administrators. */
@Command(
        name = "sessions",
        description = "Lists and kills client sessions. Requires an administrator, or the observe duty to list and"
                + " the sessions duty to kill. A tenant's owner can list that tenant's sessions.",
        subcommands = {SessionsCommand.Ls.class, SessionsCommand.Ephemerals.class, SessionsCommand.Kill.class})
public final class SessionsCommand {
    private SessionsCommand() {}

    /** A command for administrators. */
    public abstract static class AdminCommand extends ConnectedCommand {
        protected abstract int run(GroveAdmin admin);

        @Override
        public Integer call() {
            connection().requireReachable();
            try (GroveAdmin admin = Grove.admin(connection().clientConfig())) {
                return run(admin);
            } catch (IllegalArgumentException e) {
                throw wrongUsage(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Lists the sessions. */
    @Command(name = "list", aliases = "ls", description = "Lists the sessions. EPOCH counts a client's connections.")
    static final class Ls extends AdminCommand {
        @Option(names = "--tenant", paramLabel = "NAME", description = "Only the sessions of this tenant.")
        private String tenant = "";

        @Override
        protected int run(GroveAdmin admin) {
            List<SessionDescription> sessions = sessions(admin);
            Map<Long, SessionDescription> connected = connections(sessions);
            boolean hasTenants =
                    sessions.stream().anyMatch(session -> !session.tenant().isEmpty());
            String heads =
                    "SESSION TIMEOUT EPHEMERALS EPOCH ADDRESS USER CLIENT LABELS" + (hasTenants ? " TENANT" : "");
            Listing listing = output().listing(heads.split(" "));
            sessions.forEach(
                    session -> add(listing, session, connected.getOrDefault(session.id(), session), hasTenants));
            listing.end();
            return 0;
        }

        /**
         * Each session as described by the member that its client is connected to, by session id. Only that member
         * knows the client's address and user.
         */
        private Map<Long, SessionDescription> connections(List<SessionDescription> sessions) {
            Map<Long, SessionDescription> connected = new TreeMap<>();
            if (output().format() != OutputFormat.VALUE
                    && !sessions.stream().allMatch(SessionDescription::isConnectedHere)) {
                try (EachMember members = new EachMember(connection().clientConfig(), connection())) {
                    members
                            .ask(admin -> CompletableFuture.supplyAsync(
                                    () -> sessions(admin), DaemonThreads.named("grove-sessions")))
                            .stream()
                            .flatMap(List::stream)
                            .filter(SessionDescription::isConnectedHere)
                            .forEach(session -> connected.put(session.id(), session));
                    members.printMissing(output(), "clients' addresses and users");
                } catch (GroveException e) {
                    output().incomplete("addresses and users are missing: " + e.getMessage());
                }
            }
            return connected;
        }

        private List<SessionDescription> sessions(GroveAdmin admin) {
            List<SessionDescription> sessions = new ArrayList<>();
            SessionsOptions options = SessionsOptions.first().ofTenant(tenant);
            Page<SessionDescription> page;
            do {
                page = await(admin.sessions(options));
                sessions.addAll(page.items());
                options = options.after(page.nextPageToken());
            } while (page.hasNextPage());
            return sessions;
        }

        private static void add(
                Listing listing, SessionDescription session, SessionDescription connection, boolean hasColumn) {
            JsonLine labels = new JsonLine();
            new TreeMap<>(session.labels()).forEach(labels::put);
            List<Object> cells = new ArrayList<>(List.of(
                    session.id(),
                    session.timeout().toMillis() + "ms",
                    session.ephemerals(),
                    session.attachEpoch(),
                    TopCommand.orDash(connection.address()),
                    TopCommand.orDash(connection.user()),
                    session.clientName(),
                    session.labels().isEmpty() ? "-" : new TreeMap<>(session.labels())));
            if (hasColumn) {
                cells.add(TopCommand.orDash(session.tenant()));
            }
            listing.add(
                    new JsonLine()
                            .put("session", session.id())
                            .put("client_name", session.clientName())
                            .put("labels", labels)
                            .put("timeout_ms", session.timeout().toMillis())
                            .put("ephemerals", session.ephemerals())
                            .put("attach_epoch", session.attachEpoch())
                            .put("connected_here", session.isConnectedHere())
                            .put("tenant", session.tenant())
                            .put("address", connection.address())
                            .put("user", connection.user()),
                    session.id(),
                    cells.toArray());
        }
    }

    /** Lists the ephemerals of a session. */
    @Command(name = "ephemerals", description = "Lists a session's ephemeral znodes.")
    static final class Ephemerals extends ReaderCommand {
        @Parameters(index = "0", paramLabel = "SESSION", description = "Its ID.", converter = Texts.SessionNumber.class)
        private long session;

        @Override
        protected int run(GroveReader reader) throws Exception {
            if (reader.root().isNone()) {
                return print(reader);
            }
            // Reads without the client root (chroot), because the session may have ephemerals outside it.
            try (GroveReader whole =
                    Grove.reader(connection().configWithoutSession().withRoot("/"))) {
                return print(whole);
            }
        }

        private int print(GroveReader reader) throws InterruptedException {
            EphemeralsOptions options = EphemeralsOptions.of(session);
            Page<String> page;
            do {
                page = reader.blocking().ephemerals(options);
                page.items().forEach(path -> output().result(new JsonLine().put("path", path), path, path));
                options = options.after(page.nextPageToken());
            } while (page.hasNextPage());
            return 0;
        }
    }

    /** Closes a session. */
    @Command(
            name = "kill",
            description = {
                "Expires a session, which deletes its ephemeral znodes.",
                "Waits until the client has confirmed or its lease has ended, which can take a session timeout."
            })
    static final class Kill extends AdminCommand {
        @Parameters(index = "0", paramLabel = "SESSION", description = "Its ID.", converter = Texts.SessionNumber.class)
        private long session;

        @Option(
                names = "--now",
                description = "Does not wait for the lease, so the client may still be working when another one gets"
                        + " its lock.")
        private boolean isNow;

        @Override
        protected int run(GroveAdmin admin) {
            try {
                long zxid = await(isNow ? admin.killSessionNow(session) : admin.killSession(session));
                output().result(new JsonLine().put("session", session).put("zxid", zxid), "", "");
                return 0;
            } catch (GroveException e) {
                if (e.reason() != Reason.SESSION_EXPIRED) {
                    throw e;
                }
                output().failure(e); // The session to kill has expired, not ours: exit as for a rejection.
                return GroveCli.REFUSED;
            }
        }
    }
}
