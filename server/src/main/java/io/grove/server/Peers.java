package io.grove.server;

import io.grove.ratis.RatisNode;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.PeerTls;
import io.grove.server.config.GroveConfig;
import io.grove.server.endpoint.grpc.GrpcEndpoint;
import io.grove.server.members.KnownHosts;
import io.grove.server.peer.ConnectionGrpcService;
import io.grove.server.peer.ConsoleGrpcService;
import io.grove.server.peer.PeerCalls;
import io.grove.server.peer.PeerDialer;
import io.grove.server.peer.PeerForwarder;
import io.grove.server.peer.PeerGrpcService;
import io.grove.server.peer.PeerServer;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.security.CertificateCheck;
import io.grove.server.security.CertificateMonitor;
import io.grove.server.security.MemberTls;
import io.grove.server.security.TlsFiles;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.server.write.PeerLink;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The part of a member that calls other members, and serves them at the peer port. */
final class Peers implements AutoCloseable {
    private final GroveConfig config;
    private final MemberTls tls;
    private final PeerDialer dialer;
    private final PeerForwarder forwarder;
    private final PeerCalls calls;
    private final Operators operators;
    private @Nullable PeerGrpcService service;
    private @Nullable PeerServer server;

    /**
     * Takes a supplier of the Raft log, because creating the log needs this object. The supplier is not used before the
     * first call to a peer.
     */
    Peers(
            GroveConfig config,
            Supplier<RatisNode> log,
            CertificateMonitor certificates,
            Ticker ticker,
            Scheduler scheduler) {
        this.config = config;
        GroveConfig.PeerPorts ports = config.peerPorts();
        tls = new MemberTls(ports.mode(), ticker);
        TlsFiles files = ports.files();
        if (ports.mode() != PeerTls.Mode.OFF && files != null) {
            certificates.add(
                    files,
                    ports.reloadMs(),
                    CertificateCheck.forMembers(config.ensemble().selfAddress().host()),
                    tls::use);
        }
        dialer = new PeerDialer(tls, CoreSettings.route(config), () -> log.get().recognition());
        forwarder = new PeerForwarder(config, id -> member(log.get(), id), dialer, scheduler, ticker);
        calls = new PeerCalls(config.ensemble().cluster(), dialer);
        operators = new Operators(config, () -> log.get().membership(), calls);
    }

    private static Member member(RatisNode log, MemberId id) {
        return log.membership().find(id).orElseThrow(() -> new IllegalStateException("no member " + id));
    }

    /**
     * Connects the command forwarder and the peer TLS to the Raft log and the core, which are created after this
     * object.
     */
    void connect(Replication replication, Ticker ticker) {
        RatisNode log = replication.log();
        forwarder.onLoss(replication.core().peerInbox());
        forwarder.onLeaderLoss(log);
        forwarder.openWith(log.streams());
        forwarder.onRejection(replication.membership().removal()::rejected);
        tls.letIn(new KnownHosts(config.ensemble(), log, calls, ticker));
    }

    MemberTls tls() {
        return tls;
    }

    PeerDialer dialer() {
        return dialer;
    }

    PeerLink forwarder() {
        return forwarder;
    }

    PeerCalls calls() {
        return calls;
    }

    Operators operators() {
        return operators;
    }

    /**
     * Opens the peer port. Other members' consoles query it for the status and audit records that {@code clients}
     * provides.
     */
    void start(Replication replication, GrpcEndpoint clients) throws ServerStartException {
        RatisNode log = replication.log();
        MemberCore core = replication.core();
        service = new PeerGrpcService(
                config.ensemble(),
                core.peerInbox(),
                log,
                log,
                replication.membership().administration());
        server = new PeerServer(
                config,
                tls,
                log.recognition(),
                service,
                replication.digestService(),
                operators.service(),
                new ConnectionGrpcService(core::connectionsHere),
                new ConsoleGrpcService(clients::status, clients::auditRecords));
        log.streams().accept(service::serviceFor);
        Port.PEER.bind(config, server::start);
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
        if (service != null) {
            service.close();
        }
        forwarder.close();
        calls.close();
    }
}
