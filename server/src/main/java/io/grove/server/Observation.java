package io.grove.server;

import io.grove.server.admin.AdminGuard;
import io.grove.server.admin.AdminHttp;
import io.grove.server.admin.AdminPages;
import io.grove.server.admin.AdminPassword;
import io.grove.server.admin.Probe;
import io.grove.server.audit.AuditLog;
import io.grove.server.audit.AuditedChanges;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.AuditedRequests;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.EndpointTls;
import io.grove.server.http.HttpReply;
import io.grove.server.http.PageGuard;
import io.grove.server.metrics.RecentEvents;
import io.grove.server.metrics.ServerMeter;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.time.Ticker;
import io.grove.server.time.Workers;
import io.grove.server.tracing.MemberSpans;
import io.grove.server.tracing.Spans;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of a member that provides observability: meters, traces, the audit trail and the admin port. */
final class Observation implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroveServer.class);

    private final GroveConfig config;
    private final Ticker ticker;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final ServerMeters meters = new ServerMeters(registry);
    private final Workers auditWriter = Workers.inBackground("grove-audit", 1);
    private final Workers auditSearches = Workers.inBackground("grove-audit-search", 1);
    private final AuditLog audit;
    private final @Nullable Spans spans;
    private final Liveness liveness;
    private @Nullable AdminHttp admin;
    private Runnable endAudit = () -> {};
    private boolean wasReady;

    Observation(GroveConfig config, Ticker ticker) {
        this.config = config;
        this.ticker = ticker;
        audit = new AuditLog(config, ticker, auditWriter, auditSearches);
        spans = MemberSpans.of(config, ServerVersion.read(), meters);
        liveness = new Liveness(ticker);
        meters.counter(ServerMeter.AUDIT_LOST, audit::lost);
    }

    MeterRegistry registry() {
        return registry;
    }

    ServerMeters meters() {
        return meters;
    }

    AuditLog audit() {
        return audit;
    }

    @Nullable Spans spans() {
        return spans;
    }

    /**
     * Records a core's changes and wrong passwords in the audit trail; returns the entry point for auditing requests.
     */
    AuditedRequests audit(MemberCore core) {
        String self = config.ensemble().self().value();
        if (audit.isEnabled()) {
            AuditedChanges observer = new AuditedChanges(self, core::isOwnSession, audit);
            core.observe(observer);
            core.observeProposals(observer::proposed);
            endAudit = observer::stopped;
        }
        audit.follow(core::state);
        AuditedRequests requests = new AuditedRequests(audit, self, core::state, ticker);
        core.passwords().onWrong(requests::wrongPassword);
        if (audit.isEnabled()) {
            core.grantReports().sendTo(requests::wouldReject);
        }
        return requests;
    }

    /** Opens the admin port, and begins to monitor the member. */
    void start(
            EndpointServices services,
            Probe readiness,
            @Nullable Function<String, HttpReply> commands,
            @Nullable EndpointTls tls)
            throws ServerStartException {
        AdminPages pages = new AdminPages(
                () -> registry.scrape() + TenantMetrics.scrape(services.core()), liveness, readiness, commands);
        AdminGuard guard = new AdminGuard(
                config.get(Settings.ADMIN_TLS) ? tls : null,
                PageGuard.of(config),
                new AdminPassword(
                        config.get(Settings.ADMIN_PASSWORD),
                        services.core().passwords(),
                        services.audit()::rejectedPage));
        Port.ADMIN.bind(config, () -> admin = AdminHttp.start(Port.ADMIN.address(config), pages, guard));
        services.scheduler().repeat(() -> watchOver(readiness), config.get(Settings.TICK));
        meters.load().start(ticker.nanos());
        meters.load().follow(services.core()::state);
        meters.recent().sample(ticker.nanos());
        services.scheduler().repeat(() -> meters.recent().sample(ticker.nanos()), RecentEvents.PERIOD_MS);
    }

    private void watchOver(Probe readiness) {
        liveness.beat();
        Probe.Finding finding = readiness.check();
        if (finding.isGood() != wasReady) {
            wasReady = finding.isGood();
            LOG.info(
                    "event=readiness_changed ready={}: grove member {} {}",
                    finding.isGood(),
                    config.ensemble().self(),
                    finding.reason());
        }
    }

    /** Makes the liveness probe fail from now on. */
    void failed(String reason) {
        liveness.failed(reason);
    }

    int adminPort() {
        AdminHttp bound = admin;
        return bound == null ? 0 : bound.port();
    }

    /** Writes the last spans and audit records. The admin port still responds. */
    void drain() {
        if (spans != null) {
            spans.close();
        }
        endAudit.run();
        audit.close();
        auditWriter.closeAndWait();
        auditSearches.close();
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close();
        }
        meters.close();
        registry.close();
    }
}
