package io.grove.server;

import io.grove.command.FeatureLevel;
import io.grove.ratis.RatisNode;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.replication.MemberId;
import io.grove.replication.Recognition;
import io.grove.server.check.CheckMonitor;
import io.grove.server.config.ConfigSource;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.MemberAddress;
import io.grove.server.config.OpenPort;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.digest.MemberReports;
import io.grove.server.endpoint.ConnectionLimit;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.EndpointTls;
import io.grove.server.pipeline.checks.CorePorts;
import io.grove.server.security.Authenticator;
import io.grove.server.security.CertificateMonitor;
import io.grove.server.security.SessionSecret;
import io.grove.server.security.TlsFilesException;
import io.grove.server.time.ClockSkew;
import io.grove.server.time.SystemTicker;
import io.grove.server.time.ThreadScheduler;
import io.grove.server.time.Ticker;
import io.grove.server.time.Workers;
import io.grove.server.token.IssuersException;
import io.grove.server.token.Tokens;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member. It connects four parts, {@link Observation}, {@link Replication}, {@link Peers} and
 * {@link ClientEndpoints}, and starts and stops them in order.
 *
 * <p>The start order, in which each step needs the previous ones: check that the ports are free and the certificates
 * usable; admin HTTP, so that probes get responses from the beginning; the log, which restores the state; the core,
 * which processes requests; the peer port, since other members may send commands as soon as this one leads; the client
 * endpoints last, when everything they need is running. With an empty data directory, the log starts when the other
 * members have responded.
 *
 * <p>The stop order: report not ready; transfer leadership; accept no new calls; stop the core, which ends all streams
 * so that clients connect to other members; the client endpoints; the log; finally the shared parts. All this is
 * limited to a few seconds.
 */
public final class GroveServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroveServer.class);

    private final GroveConfig config;
    private final Ticker ticker = new SystemTicker();
    private final ThreadScheduler scheduler = new ThreadScheduler("grove-ticker");
    private final ThreadScheduler heartbeatScheduler = new ThreadScheduler("grove-life");
    private final Workers batcher = Workers.essential("grove-batcher");
    /**
     * The threads for expensive reads. They use at most half of the processors, so that cheap requests continue
     * meanwhile.
     */
    private final Workers reads =
            Workers.inBackground("grove-reads", Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

    private final CertificateMonitor certificates = new CertificateMonitor(ticker);
    private final @Nullable EndpointTls tls;
    private final Tokens tokens;
    private final Observation observation;
    private final Peers peers;
    private final Replication replication;
    private final CheckMonitor checks;
    private final EndpointServices services;
    private final ClientEndpoints endpoints;
    private EarlyPorts earlyPorts = new EarlyPorts();
    private boolean isStopped;

    /**
     * Creates a member; nothing runs and no port is bound yet.
     *
     * @param failStop receives the reason why this member cannot continue; the process should then exit
     */
    public GroveServer(GroveConfig config, Consumer<MemberEnd> failStop) {
        this(config, failStop, FeatureLevel.KNOWN);
    }

    /**
     * Creates a member that supports feature levels only up to the given one, to act like a member of another version.
     */
    public GroveServer(GroveConfig config, Consumer<MemberEnd> failStop, int knownFeatureLevel) {
        this(config, () -> config, failStop, knownFeatureLevel);
    }

    /**
     * Creates a member whose settings may change before its next start.
     *
     * @param nextConfig read by the member's checks; the running member keeps {@code config}
     */
    public GroveServer(
            GroveConfig config, ConfigSource nextConfig, Consumer<MemberEnd> failStop, int knownFeatureLevel) {
        this(
                config,
                nextConfig,
                failStop,
                knownFeatureLevel,
                ConnectionLimit.maxOfProcess(Runtime.getRuntime().maxMemory()));
    }

    /** Creates a member with a connection limit that does not depend on the heap or the open file limit. */
    GroveServer(
            GroveConfig config,
            ConfigSource nextConfig,
            Consumer<MemberEnd> failStop,
            int knownFeatureLevel,
            long connectionsMax) {
        this.config = config;
        ClockSkew skew = new ClockSkew(ticker);
        tokens = new Tokens(config, ticker, skew, scheduler);
        observation = new Observation(config, ticker);
        peers = new Peers(config, this::log, certificates, ticker, scheduler);
        Authenticator authenticator = Authenticator.load(
                        config.get(Settings.DIGEST_ALGORITHM), config.get(Settings.SUPER_DIGEST))
                .withTokens(tokens)
                .withOperators(peers.operators());
        CorePorts ports = new CorePorts(
                ticker,
                scheduler,
                heartbeatScheduler,
                batcher,
                reads,
                peers.forwarder(),
                SessionSecret::create,
                authenticator);
        replication = new Replication(config, ports, peers, observation, skew, failStop, knownFeatureLevel);
        peers.connect(replication, ticker);
        NextStart nextStart = new NextStart(
                config, nextConfig, () -> replication.core().state().footprint().bytes(), ticker, knownFeatureLevel);
        MemberChecks own = new MemberChecks(config, peers.tls(), nextStart, replication.log(), certificates);
        checks = new CheckMonitor(own::run, own::verifyData, scheduler);
        services = new EndpointServices(
                config,
                replication.core(),
                authenticator,
                replication.log(),
                this::notReadyReason,
                this::openPorts,
                replication::backupProblem,
                replication::replaceBackups,
                checks,
                replication.digests(),
                replication.membership().administration(),
                replication.membership().newcomer()::init,
                replication::ensemble,
                replication.log()::history,
                observation.meters(),
                observation.audit(replication.core()),
                observation.spans(),
                ticker,
                scheduler);
        GroveConfig.Tls files = config.clientTls();
        tls = files == null ? null : new EndpointTls(files, certificates);
        endpoints = new ClientEndpoints(services, peers.calls(), tls, connectionsMax);
        new MemberGauges(replication.core()).register(observation.meters(), replication, certificates);
        MemberGauges.registerEnsemble(observation.meters(), config, replication.membership(), skew);
        MemberGauges.registerChecks(observation.meters(), checks);
    }

    RatisNode log() {
        return replication.log();
    }

    Recognition recognition() {
        return log().recognition();
    }

    /**
     * Starts the member. It serves when this method returns, and is ready as soon as it has found a leader.
     *
     * @throws ServerStartException when it cannot start; nothing is left running
     */
    public void start() throws ServerStartException {
        start(EarlyPorts.hold(config));
    }

    /** Like {@link #start()}, but takes over ports that were bound before this object was created. */
    void start(EarlyPorts held) throws ServerStartException {
        earlyPorts = held;
        try (held) {
            PlatformCheck.OF_THIS_SYSTEM.require(config);
            startCore();
            listen();
        } catch (StartRejectedException | TlsFilesException e) {
            close();
            throw new ServerStartException(String.valueOf(e.getMessage()), e);
        } catch (ServerStartException e) {
            close();
            throw e;
        }
        MemberAddress self = config.ensemble().selfAddress();
        LOG.info(
                "event=member_started member={} cluster={} client={} peer={} raft={} admin={} zookeeper={},{}",
                self.id(),
                config.ensemble().cluster(),
                self.clientAddress(),
                self.peerPort(),
                self.raftPort(),
                adminPort(),
                config.get(ZooKeeperSettings.PORT),
                config.get(ZooKeeperSettings.SECURE_PORT));
        reportOpenPorts();
    }

    /** Reloads the TLS files soon, and updates the metrics that report rejected files. */
    void reloadCertificates() {
        certificates.reload();
        checks.refresh();
    }

    /** The first half of the start: the admin port, the Raft log, and the core that applies the log. */
    void startCore() throws ServerStartException, StartRejectedException, TlsFilesException {
        Port.requireFree(config, earlyPorts::holds);
        certificates.start();
        openIssuers();
        endpoints.open();
        // The admin port opens before the Raft log is read, which may take minutes: a starting member must be reported
        // as alive.
        observation.start(services, replication.readiness()::probe, endpoints.commands(), tls);
        replication.start(observation.audit());
        peers.operators().writeSecret();
        tokens.start();
    }

    private void openIssuers() throws ServerStartException {
        try {
            tokens.open();
        } catch (IssuersException e) {
            throw new ServerStartException(String.valueOf(e.getMessage()), e);
        }
        MemberGauges.registerIssuers(observation.meters(), tokens);
    }

    /** The second half of the start: the ports for members and clients, and what needs them. */
    void listen() throws ServerStartException {
        peers.start(replication, endpoints.grpc());
        replication.peerPortOpened();
        endpoints.start(replication.readiness(), earlyPorts);
        checks.start();
    }

    private List<OpenPort> openPorts() {
        return OpenPort.of(config, adminPort());
    }

    private void reportOpenPorts() {
        for (OpenPort open : openPorts()) {
            if (open.protection() == OpenPort.Protection.NONE) {
                LOG.warn("event=open_port {}", open);
            } else {
                LOG.info("event=open_port {}", open);
            }
        }
    }

    /** The port of metrics and probes; 0 before the start. */
    public int adminPort() {
        return observation.adminPort();
    }

    /** Whether this member is ready for clients. */
    public boolean isReady() {
        return replication.readiness().check().isGood();
    }

    String notReadyReason() {
        return replication.readiness().notReadyReason();
    }

    /** The feature levels that the members' versions support, see {@link MemberReports#knownFeatureLevels}. */
    Map<MemberId, Integer> knownFeatureLevels() {
        return replication.digests().reports().knownFeatureLevels();
    }

    /**
     * Delays shutdown, for at most half a minute, until the members whose pods a StatefulSet scale-down deletes are
     * removed from the ensemble.
     */
    void linger() {
        replication.membership().linger();
    }

    /** Stops the member, within a few seconds unless its disk stalls. May be called repeatedly. */
    @Override
    public synchronized void close() {
        if (isStopped) {
            return;
        }
        isStopped = true;
        checks.close();
        // Leadership is transferred first, while everything works, so that the next leader immediately serves the
        // clients of all members.
        replication.handOver();
        endpoints.drain();
        replication.core().stop();
        endpoints.close();
        certificates.close();
        tokens.close();
        peers.close();
        replication.close();
        observation.drain();
        batcher.close();
        reads.close();
        scheduler.close();
        heartbeatScheduler.close();
        observation.close();
        LOG.info("event=member_stopped member={}", config.ensemble().self());
    }
}
