package io.grove.migration.check;

import io.grove.migration.config.JvmFlags;
import io.grove.migration.config.ZooSettings;
import io.grove.server.config.Settings;
import java.util.List;
import java.util.Optional;

/** Says what replaces the interfaces that a site's tools use: the AdminServer, metrics, JMX and the audit log. */
public final class OperationsTranslation {
    private static final String PORT = "[1-9]\\d{0,4}";
    private static final String ADMIN_PORT = "8080";
    private static final String METRICS_PORT = "7000";
    private static final String PROMETHEUS = "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
    private static final List<String> WITHOUT_EXPORT = List.of(
            "org.apache.zookeeper.metrics.impl.DefaultMetricsProvider",
            "org.apache.zookeeper.metrics.impl.NullMetricsProvider");
    private static final String DEFAULT_AUDIT_LOGGER = "org\\.apache\\.zookeeper\\.audit\\.(Slf|Log)4jAuditLogger";

    private final ZooSettings zoo;
    private final MoveAdvice advice;

    public OperationsTranslation(ZooSettings zoo, MoveAdvice advice) {
        this.zoo = zoo;
        this.advice = advice;
    }

    /** Call this after {@link ServerList#translate}, which chooses the address that members bind. */
    public void translate(JvmFlags flags) {
        adminServer();
        metricsProvider();
        jmx(flags);
        audit();
    }

    /** Members do not take over the AdminServer's port, because ZooKeeper still holds it while they start. */
    private void adminServer() {
        String port = zoo.take("admin.serverPort").orElse(ADMIN_PORT);
        Optional<String> address = zoo.take("admin.serverAddress");
        Optional<String> path = zoo.take("admin.commandURL");
        boolean hasSnapshot = zoo.takeSwitch("admin.snapshot.enabled", true);
        boolean hasRestore = zoo.takeSwitch("admin.restore.enabled", true);
        boolean isUnified = zoo.takeSwitch("admin.portUnification");
        boolean needsCertificate = zoo.takeSwitch("admin.needClientAuth");
        boolean trustsProxies = zoo.takeSwitch("IPAuthenticationProvider.usexforwardedfor");
        if (!zoo.takeSwitch("admin.enableServer", true)) {
            return;
        }
        if (port.matches(PORT)) {
            advice.step("admin.serverPort: for tools that read /commands there, add " + Settings.ADMIN_PORT.key() + "="
                    + port + " when ZooKeeper has stopped");
        }
        address.ifPresent(host -> requireListenHost("admin.serverAddress", host));
        if (path.filter(prefix -> !prefix.equals("/commands")).isPresent()) {
            advice.step("admin.commandURL: members serve the commands only under /commands, so change your tools");
        }
        if (hasSnapshot) {
            advice.step("admin.snapshot.enabled (the default since 3.9): members do not serve /commands/snapshot, so"
                    + " change any backup job that calls it to 'grove backup'");
        }
        if (hasRestore) {
            advice.step("admin.restore.enabled (the default since 3.9): members do not serve /commands/restore, so"
                    + " change any recovery procedure that calls it to use restore.file");
        }
        if (isUnified) {
            advice.decide("admin.portUnification has no equivalent: a port uses either TLS or plaintext");
        }
        if (needsCertificate) {
            advice.decide("admin.needClientAuth has no equivalent: the admin port requests no client certificate; use"
                    + " admin.password");
        }
        if (trustsProxies) {
            advice.decide("IPAuthenticationProvider.usexforwardedfor has no equivalent: the admin port does not"
                    + " authenticate by address; use admin.password");
        }
    }

    private void metricsProvider() {
        Optional<String> provider = zoo.take("metricsProvider.className");
        Optional<String> address = zoo.take("metricsProvider.httpHost");
        String port = zoo.take("metricsProvider.httpPort")
                .filter(number -> number.matches(PORT))
                .orElse(METRICS_PORT);
        if (provider.isEmpty() || WITHOUT_EXPORT.contains(provider.get())) {
            return;
        }
        if (!provider.get().equals(PROMETHEUS)) {
            advice.decide("metricsProvider.className has no equivalent: members load no provider, and serve their"
                    + " metrics at /metrics on admin.port");
            return;
        }
        advice.step("metricsProvider.className: have Prometheus scrape /metrics on admin.port instead of port " + port
                + ". The metric names differ, so load the recording rules monitoring/zookeeper.yaml for your"
                + " alerts and dashboards");
        address.ifPresent(host -> requireListenHost("metricsProvider.httpHost", host));
    }

    /** A site that restricts an HTTP port to one address must not find it open on others. */
    private void requireListenHost(String name, String host) {
        String address = ServerList.address(host);
        if (!address.isEmpty() && !address.equals(advice.value(Settings.LISTEN_HOST))) {
            advice.decide(name + " has no equivalent: admin.port is bound to listen.host, as all ports are; protect it"
                    + " with admin.password");
        }
    }

    /** ZooKeeper's scripts always enable local JMX, so only a port or an agent shows that a site uses it. */
    private void jmx(JvmFlags flags) {
        for (String flag : List.of(JvmFlags.JMX_PORT, "-javaagent")) {
            if (flags.names().contains(flag)) {
                advice.step(flag + ": members have none of ZooKeeper's JMX beans, so move any monitoring that reads"
                        + " them to /metrics on admin.port");
            }
        }
    }

    private void audit() {
        Optional<String> logger = zoo.take("audit.impl.class");
        if (!zoo.takeSwitch("audit.enable")) {
            return;
        }
        advice.step("audit.enable: members keep an audit log in another format, so point its readers to audit.folder"
                + " or 'grove audit', and set audit.age.max and audit.bytes.max to the retention that you need");
        if (logger.filter(name -> !name.matches(DEFAULT_AUDIT_LOGGER)).isPresent()) {
            advice.decide("audit.impl.class has no equivalent: members write their audit log only to files");
        }
    }
}
