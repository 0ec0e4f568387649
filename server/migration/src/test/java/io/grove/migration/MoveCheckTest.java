package io.grove.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grove.cli.GroveCli;
import io.grove.differential.EmbeddedZooKeeper;
import io.grove.migration.check.ClientNeeds;
import io.grove.migration.check.MoveAdvice;
import io.grove.migration.check.ServerList;
import io.grove.migration.check.SourceLoad;
import io.grove.migration.check.TreeNeeds;
import io.grove.migration.config.JvmFlags;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.config.ZooSettings;
import io.grove.migration.tree.ForeignTree;
import io.grove.migration.tree.ForeignZnode;
import io.grove.migration.tree.Remarks;
import io.grove.server.config.ConfigException;
import io.grove.server.config.ConfigLoader;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.SaslSettings;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.StatPersisted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code move-check} on realistic configuration files. */
final class MoveCheckTest {
    private static final String PROMETHEUS =
            "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
    private static final String SECURED = """
            tickTime=400
            initLimit=10
            maxClientCnxns=0
            snapCount=50000
            autopurge.snapRetainCount=1
            admin.serverPort=8080
            admin.forceHttps=true
            4lw.commands.whitelist=stat, ruok, hash
            enforceQuota=true
            skipACL=no
            dynamicConfigFile=zoo.cfg.dynamic
            secureClientPort=2281
            secureClientPortAddress=b
            ssl.clientAuth=want
            ssl.keyStore.location=/tls/key #1.jks
            ssl.keyStore.password=SECRET
            ssl.trustStore.location=/tls/trust.jks
            ssl.trustStore.passwordPath=/tls/password
            sslQuorum=true
            ssl.quorum.keyStore.location=/tls/peer.p12
            ssl.quorum.keyStore.password=SECRET
            ssl.quorum.trustStore.location=/tls/ca.pem
            authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
            sessionRequireClientSASLAuth=true
            kerberos.removeHostFromPrincipal=true
            kerberos.removeRealmFromPrincipal=true
            superUser.1=admin
            security.auth_to_local=RULE:[1:$1@$0](.*@A\\\\.COM)s/@.*// DEFAULT
            """;

    @TempDir
    private Path directory;

    private StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void theOutputIsAConfigurationThatMembersAccept() throws Exception {
        assertThat(check(secured(), "--settings-only")).as(out::toString).isZero();

        GroveConfig config = loaded();
        assertThat(out.toString())
                .contains(
                        "members=m1=a:4101:4102:4103,m2=b:4101:4102:4103,m3=b:4201:4202:4203",
                        "GROVE_HEAP=528m",
                        "client.tls.client.auth=optional",
                        "peer.tls.mode=required",
                        "TO DO: add super.digest",
                        "TO DO: server.4, an observer,");
        assertThat(out + " " + err).doesNotContain("SECRET");
        assertThat(config.get(Settings.MEMBER)).isEqualTo("m2");
        assertThat(config.get(ZooKeeperSettings.PORT)).isEqualTo(2182);
        assertThat(config.get(Settings.SESSION_TIMEOUT_MIN)).isEqualTo(800);
        assertThat(config.get(Settings.SESSION_TIMEOUT_MAX)).isEqualTo(8_000);
        assertThat(config.get(Settings.DATA_BYTES_MAX)).isEqualTo(10 << 20);
        assertThat(config.get(Settings.AUTHENTICATION_REQUIRED)).isTrue();
        assertThat(config.get(ZooKeeperSettings.WORDS)).containsExactly("stat", "ruok");
        assertThat(config.get(ZooKeeperSettings.READ_ONLY)).isTrue();
        assertThat(config.get(ZooKeeperSettings.WATCH_REPLAY)).isFalse();
        assertThat(config.get(SaslSettings.JAAS_FILE)).contains(directory.resolve("jaas.conf"));
        assertThat(config.get(SaslSettings.RULES)).isEqualTo("RULE:[1:$1@$0](.*@A\\.COM)s/@.*// DEFAULT");
    }

    @Test
    void onlyADigestThatDiffersNeedsADecision() throws Exception {
        Path data = directory.resolve("data");
        ZooKeeperHistory without = new ZooKeeperHistory(new Random(0), 3, false, directory);
        without.write(data, 1, 20, Map.of("snapshot.0", without.snapshot(0), "log.100000001", without.log(1, 20)));
        assertThat(check("")).as(out::toString).isZero();
        assertThat(out.toString()).containsPattern("# Note: no digest .*grove import --ignore-digest");

        ZooKeeperHistory with = new ZooKeeperHistory(new Random(0), 3, true, directory);
        with.write(data, 1, 20, Map.of("log.100000001", with.log(1, 5), "log.200000001", with.log(15, 20)));
        assertThat(check("")).isEqualTo(GroveCli.REFUSED);
        assertThat(out.toString()).containsPattern("# DECIDE: .*differs from ZooKeeper's digest");
    }

    /** Solr sets the directory and the port of its embedded server when it starts. */
    @Test
    void aConfigurationNeedsNoDataDirIfAnOptionReplacesIt() throws Exception {
        Path data = directory.resolve("zoo_data");
        ZooKeeperHistory history = new ZooKeeperHistory(new Random(0), 3, true, directory);
        history.write(data, 1, 20, Map.of("snapshot.0", history.snapshot(0), "log.100000001", history.log(1, 20)));
        String embedded = "tickTime=2000\ninitLimit=10\nsyncLimit=5\n";

        assertThat(checkFile(embedded, "--data=" + data)).as(err::toString).isZero();
        assertThat(out.toString())
                .contains("there is no clientPort", "# TO DO: the watches and connections of server 1");
        assertThat(checkFile(embedded, "--settings-only")).as(err::toString).isZero();
        assertThat(out.toString()).contains("# Note: the watches and connections are unknown");
        assertThat(checkFile(embedded)).isEqualTo(GroveCli.REFUSED);
        assertThat(err.toString()).contains("names no dataDir", "--data");
    }

    @Test
    void contentsOfANonConfigurationFileAreNotPrinted() throws Exception {
        assertThat(checkFile("SECRET\n", "--settings-only")).isEqualTo(GroveCli.REFUSED);

        assertThat(out + " " + err).contains("is not a ZooKeeper configuration").doesNotContain("SECRET");
    }

    @Test
    void theAdminPortDoesNotClashWithZooKeepersAdminPort() throws Exception {
        assertThat(check("clientPort=2181\nadmin.serverPort=9990\n", "--settings-only"))
                .isZero();
        assertThat(loaded().get(Settings.ADMIN_PORT)).isEqualTo(Settings.ADMIN_PORT.defaultValue());
        assertThat(out.toString()).contains("admin.port=9990", "zookeeper.ports.after.move=true");

        assertThat(check("admin.serverPort=9990\nadmin.enableServer=false\n", "--settings-only"))
                .isZero();
        assertThat(out.toString()).doesNotContain("9990");
    }

    @Test
    void aStandaloneServersBindAddressBecomesTheMemberAddress() throws Exception {
        assertThat(check("clientPort=2181\nclientPortAddress=127.0.0.2\n", "--settings-only"))
                .isZero();

        assertThat(out.toString()).contains("members=m1=127.0.0.2:4101", "listen.host=127.0.0.2");
    }

    @Test
    void aStandaloneServersClientsStillConnectFromOtherHosts() throws Exception {
        assertThat(check("clientPort=2181\n", "--settings-only")).isZero();

        assertThat(loaded().listenHost()).isEqualTo("0.0.0.0");
    }

    @Test
    void aPlaintextPortBesideRequiredCertificatesStaysOpen() throws Exception {
        String config = secured()
                .replace("sessionRequireClientSASLAuth=true", "")
                .replace("ssl.clientAuth=want", "ssl.clientAuth=need");

        assertThat(check(config, "--settings-only")).as(out::toString).isZero();

        assertThat(out.toString()).contains("client.tls.client.auth=required", "authentication.required=false");
    }

    @Test
    void wordsThatZooKeeperIgnoresAreLeftOut() throws Exception {
        assertThat(check("4lw.commands.whitelist=ruok, telnet close, stats,mntr\n", "--settings-only"))
                .isZero();

        assertThat(loaded().get(ZooKeeperSettings.WORDS)).containsExactly("ruok", "mntr");
        assertThat(out.toString()).contains("not four-letter words");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "clientPort=2181 clientPortAddress=127.0.0.1 secureClientPort=2281 | secureClientPortAddress",
                "clientPort=2181 admin.serverAddress=127.0.0.1 | admin.serverAddress",
                "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider | JAAS",
                "sessionRequireClientSASLAuth=true | JAAS",
                "server.1=a:1:2 server.7=b:1:2:observer | myid"
            })
    void settingsThatWouldChangeClientAccessNeedADecision(String lines, String named) throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve("data")).resolve("myid"), "7");

        check(lines.replace(' ', '\n'), "--settings-only");

        assertThat(out.toString().lines()).anyMatch(line -> line.startsWith("# DECIDE: ") && line.contains(named));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tickTime=2000 | TO DO: admin.snapshot.enabled",
                "tickTime=2000 | TO DO: admin.restore.enabled",
                "tickTime=2000 | TO DO: admin.serverPort",
                "admin.commandURL=/zk | TO DO: admin.commandURL",
                "admin.needClientAuth=true | DECIDE: admin.needClientAuth",
                "admin.portUnification=true | DECIDE: admin.portUnification",
                "IPAuthenticationProvider.usexforwardedfor=true | DECIDE: IPAuthenticationProvider",
                "audit.enable=true | TO DO: audit.enable",
                "audit.enable=true audit.impl.class=com.example.Logger | DECIDE: audit.impl.class",
                "metricsProvider.className=com.example.Provider | DECIDE: metricsProvider.className",
                PROMETHEUS + " | monitoring/zookeeper.yaml",
                PROMETHEUS + " metricsProvider.httpHost=127.0.0.1 | DECIDE: metricsProvider.httpHost",
                PROMETHEUS + " metricsProvider.ssl.need.client.auth=true | DECIDE: metricsProvider.ssl",
                "forceSync=no | TO DO: forceSync",
                "fips-mode=true | TO DO: fips-mode",
                "ssl.protocol=TLSv1.3 | DECIDE: ssl.protocol",
                "ssl.clientHostnameVerification=true | DECIDE: ssl.clientHostnameVerification",
                "serverCnxnFactory=com.example.Factory | DECIDE: serverCnxnFactory",
                "watchManagerName=com.example.Manager | DECIDE: watchManagerName",
                "admin.future=1 | DECIDE: admin.future is not known",
                "leaderFuture=1 | DECIDE: leaderFuture is not known",
                "quorum.auth.future=1 | DECIDE: quorum.auth.future is not known",
                "ssl.keyStore.future=1 | DECIDE: ssl.keyStore.future is not known"
            })
    void settingsThatASiteMayRelyOnAreReported(String lines, String finding) throws IOException {
        int exitCode = check(lines.replace(' ', '\n'), "--settings-only");

        assertThat(out.toString()).contains(finding);
        assertThat(exitCode).isEqualTo(finding.startsWith("DECIDE") ? GroveCli.REFUSED : 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "admin.enableServer=false admin.snapshot.enabled=true admin.needClientAuth=true | admin.",
                "admin.snapshot.enabled=false | admin.snapshot",
                "admin.restore.enabled=false | admin.restore",
                "admin.commandURL=/commands | admin.commandURL",
                "audit.enable=false audit.impl.class=com.example.Logger | audit",
                "metricsProvider.className=org.apache.zookeeper.metrics.impl.DefaultMetricsProvider | metricsProvider",
                "clientPortAddress=127.0.0.1 admin.serverAddress=127.0.0.1 | admin.serverAddress",
                "forceSync=yes | forceSync",
                "fips-mode=false | fips-mode",
                "ssl.protocol=TLSv1.2 | ssl.protocol"
            })
    void settingsWithoutAnEffectNeedNoAction(String lines, String named) throws IOException {
        assertThat(check(lines.replace(' ', '\n'), "--settings-only")).isZero();

        assertThat(steps()).noneMatch(step -> step.contains(named));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "JMXPORT=9010 | TO DO: -Dcom.sun.management.jmxremote.port",
                "JVMFLAGS=-Dcom.sun.management.jmxremote.port=$PORT | TO DO: -Dcom.sun.management.jmxremote.port",
                "JVMFLAGS=-javaagent:$LIB/exporter.jar=7071:SECRET | TO DO: -javaagent",
                "JVMFLAGS=-Djavax.net.ssl.trustStorePassword=SECRET | GROVE_JAVA_OPTS: -Djavax.net.ssl.trustStore",
                "JVMFLAGS=-Dcom.sun.net.ssl.checkRevocation=true | DECIDE: com.sun.net.ssl.checkRevocation"
            })
    void jvmFlagsThatASiteMayRelyOnAreReported(String script, String finding) throws IOException {
        Files.writeString(directory.resolve("java.env"), script);

        int exitCode = check("", "--settings-only");

        assertThat(out.toString()).contains(finding).doesNotContain("SECRET");
        assertThat(exitCode).isEqualTo(finding.startsWith("DECIDE") ? GroveCli.REFUSED : 0);
    }

    @Test
    void theFlagsThatZooKeepersScriptAlwaysSetsNeedNoAction() throws IOException {
        String flags = "-Dzookeeper.log.dir=/logs -Dzookeeper.log.file=zookeeper.log -XX:+HeapDumpOnOutOfMemoryError"
                + " -Xmx1000m -Dcom.sun.management.jmxremote -Dcom.sun.management.jmxremote.local.only=false";

        assertThat(check("", "--settings-only", "--jvm-flags=" + flags)).isZero();

        assertThat(steps()).noneMatch(step -> step.contains("JMX") || step.contains("GROVE_JAVA_OPTS"));
    }

    @ParameterizedTest
    @CsvSource({"'', true", "ssl.clientAuth=need, true", "ssl.clientAuth=want, false", "ssl.clientAuth=none, false"})
    void commandsNeedACertificateIfClientsDo(String line, boolean isNeeded) throws IOException {
        String tls = "secureClientPort=2281\nssl.keyStore.location=/key.jks\nssl.trustStore.location=/trust.jks\n";

        assertThat(check(tls + line, "--settings-only")).isEqualTo(GroveCli.REFUSED);

        assertThat(out.toString()).contains("--tls-ca", "DECIDE: a member would not start: peer.tls.mode is missing");
        assertThat(out.toString().contains("--tls-cert")).isEqualTo(isNeeded);
    }

    @ParameterizedTest
    @CsvSource({
        "server.1=a:1:2;2181 server.2=b:1:2;2181 server.3=c:1:2;2181, true",
        "server.1=a:1:2;2181 standaloneEnabled=false, true",
        "server.1=a:1:2 server.2=b:1:2 server.3=c:1:2 clientPort=2181, false",
        "server.1=a:1:2;2181, false"
    })
    void curatorIsMentionedIfItLearnsAddressesFromTheServers(String lines, boolean isMentioned) throws IOException {
        assertThat(check(lines.replace(' ', '\n'), "--settings-only")).isZero();

        assertThat(steps().stream().anyMatch(step -> step.contains("Curator"))).isEqualTo(isMentioned);
    }

    @Test
    void observerLinesThatAnnounceMembersChangeNoSetting() throws IOException {
        String voters = "server.1=a:1:2;2181\nserver.2=b:1:2;2181\nserver.3=c:1:2;2181\n";
        check(voters, "--settings-only");
        List<String> without = settings();

        assertThat(check(voters + "server.101=grove-1.example:2888:3888:observer;2181", "--settings-only"))
                .isZero();

        assertThat(settings()).isEqualTo(without);
        assertThat(steps()).anyMatch(step -> step.contains("server.101") && step.contains("only announces"));
    }

    @Test
    void aHostNamedObserverStillVotes() throws IOException {
        check("server.1=a:1:2;2181\nserver.2=b:1:2|observer-b:1:2;2181\nserver.3=c:1:2;2181", "--settings-only");

        assertThat(out.toString()).contains("m2=b").doesNotContain("an observer");
    }

    @Test
    void theManualDocumentsEveryTranslatedSetting() throws IOException {
        check(secured(), "--settings-only", "-o", "json");
        List<String> rows = new ArrayList<>(Files.readAllLines(Path.of("../../docs/reference/zookeeper-migration.md")));
        rows.addAll(Files.readAllLines(Path.of("../../docs/operate/sasl.md")));

        List<JsonElement> settings = JsonParser.parseString(out.toString())
                .getAsJsonObject()
                .getAsJsonArray("settings")
                .asList();
        assertThat(settings).hasSizeGreaterThan(30).allSatisfy(element -> {
            JsonObject setting = element.getAsJsonObject();
            String key = setting.get("key").getAsString();
            String source = setting.get("reason").getAsString().split("[:,]", 2)[0];
            // Checks only reasons that name a ZooKeeper setting; the others contain a space.
            if (!source.contains(" ")) {
                Pattern row = Pattern.compile(
                        "\\|[^|]*" + Pattern.quote(source) + "`[^|]*\\|.*`" + Pattern.quote(key) + "`.*");
                assertThat(rows.stream().anyMatch(row.asMatchPredicate()))
                        .as("a row for %s and %s", source, key)
                        .isTrue();
            }
        });
    }

    @Test
    void untranslatableSettingsNeedADecision() throws Exception {
        String settings = """
                skipACL=yes
                client.portUnification=true
                ssl.crl=true
                weight.1=0
                localSessionsEnabled=true
                authProvider.2=com.example.Provider
                enforce.auth.enabled=true
                enforce.auth.schemes=digest
                maxSessionTimeout=2000000000
                tickTime=soon
                jute.maxbuffer=5000000
                ssl.keyStoer.password=SECRET
                odd\\u001b\\nkey=1
                """;
        Files.writeString(
                directory.resolve("java.env"), "JVMFLAGS=\"$(cat flags) -Djava.security.auth.login.config=/none\"");

        assertThat(check(settings, "--settings-only")).isEqualTo(GroveCli.REFUSED);

        assertThat(out.toString()
                        .lines()
                        .filter(line -> line.startsWith("# DECIDE: "))
                        .map(line -> line.split("[ :,]+", 4)[2]))
                .contains(
                        "skipACL",
                        "client.portUnification",
                        "ssl.crl",
                        "weight.1",
                        "localSessionsEnabled",
                        "authProvider.2",
                        "enforce.auth.schemes",
                        "maxSessionTimeout",
                        "tickTime",
                        "ssl.keyStoer.password");
        assertThat(out.toString())
                .contains("cannot compute", "sasl.jaas.file /none can't be used", "Note: jute.maxbuffer is left out")
                .doesNotContain("SECRET", "\u001b");
        out.append("peer.tls.mode=off\n");
        assertThat(loaded().get(Settings.DATA_BYTES_MAX)).isEqualTo(1 << 20);
    }

    @Test
    void theDataIsReadWhileZooKeeperServes() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory.resolve("data"))) {
            ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.port(), 30_000, event -> {});
            try {
                client.create("/mine", new byte[10], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                client.exists("/mine", true);
                assertThat(check("clientPortAddress=127.0.0.1\nclientPort=" + server.port()))
                        .as(err::toString)
                        .isZero();
                assertThat(out.toString())
                        .contains(
                                "GROVE_HEAP=512m", "sessions: 1)", "# Note: ZooKeeper has 1 watches and 1 connections");
                assertThat(out.toString())
                        .contains("the shortest session timeout is " + client.getSessionTimeout() + " ms");
                check("", "-o", "json");
                assertThat(out.toString()).contains("\"shortest_session_timeout_ms\":" + client.getSessionTimeout());

                List<ACL> users = new ArrayList<>();
                while (users.size() <= 1_000) {
                    users.add(new ACL(1, new Id("digest", "u" + users.size() + ":x")));
                }
                client.create("/users", null, users, CreateMode.PERSISTENT);
                assertThat(check("")).isEqualTo(GroveCli.REFUSED);
                assertThat(out.toString()).contains("# DECIDE: /users has an ACL of 1001 entries");
            } finally {
                client.close();
            }
        }
        assertThat(check("", "--data=" + directory.resolve("none"))).isEqualTo(GroveCli.REFUSED);
        assertThat(err.toString()).contains("there is no directory");
    }

    @Test
    void theShortestSessionTimeoutLimitsThePause() {
        ForeignTree tree = ForeignTree.initial();
        assertThat(Remarks.aboutMove(tree)).isEmpty();

        tree.openSession(1, 30_000);
        tree.openSession(2, 6_000);
        tree.openSession(3, 18_000);

        assertThat(Remarks.aboutMove(tree)).singleElement().asString().contains("is 6000 ms, which limits the pause");
    }

    @Test
    void sizesAndHeapFollowTheData() throws Exception {
        ForeignTree tree = ForeignTree.initial();
        byte[] data = new byte[16 << 20];
        for (int i = 0; i < 10; i++) {
            tree.load("/" + i, new ForeignZnode(data, ForeignTree.OPEN, new StatPersisted(1, 1, 0, 0, 0, 0, 0, 0, 1)));
        }
        TreeNeeds needs = new TreeNeeds();
        needs.measure(tree);
        MoveAdvice advice = new MoveAdvice();
        ServerList.translate(new ZooSettings(new ZooCfg(directory, Map.of()), JvmFlags.of("", "")), "", advice);

        long heapBytes = needs.advise(0, new ClientNeeds(new SourceLoad(), needs, 1), advice);

        GroveConfig config =
                ConfigLoader.load(advice.flags(), Map.of(), heapBytes).config();
        assertThat(config.get(Settings.DATA_BYTES_MAX)).isEqualTo(data.length);
        assertThat(config.get(Settings.STATE_BYTES_MAX)).isBetween(250L << 20, heapBytes / 5);
        assertThat(advice.decisions()).isZero();
    }

    private String secured() throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve("data")).resolve("myid"), "2\r\n");
        Files.writeString(directory.resolve("zoo.cfg.dynamic"), """
                server.1=a:2888:3888:participant;2181
                server.2=b:2888:3888:participant;b:2182
                server.3=b:2889:3889;0.0.0.0:2183
                server.4=[::1]:2888:3888:observer;2181
                version=100000000
                """);
        Files.writeString(
                directory.resolve("jaas.conf"),
                "Own { org.apache.zookeeper.server.auth.DigestLoginModule required user_a=\"SECRET\"; };");
        Files.writeString(directory.resolve("zookeeper-env.sh"), """
                # JVMFLAGS=-Dzookeeper.skipACL=yes
                CLIENT_JVMFLAGS="-Dzookeeper.client.secure=true"
                export SERVER_JVMFLAGS="-Djute.maxbuffer=0xa00000 -Dreadonlymode.enabled=true \\
                  -Djava.security.auth.login.config=$ZOOCFGDIR/jaas.conf -Dzookeeper.sasl.serverconfig=Own"
                """.replace("\n", "\r\n"));
        Files.writeString(directory.resolve("java.env"), """
                DIGEST='-Dzookeeper.DigestAuthenticationProvider'
                JVMFLAGS="${JVMFLAGS:-} -Xmx${HEAP}m $DIGEST.superDigest=super:SECRET $DIGEST.digestAlg=SHA1"
                JVMFLAGS+=" -Dznode.container.checkIntervalMs=1000 -Dlog.dir=$LOGS" # one more
                """);
        return SECURED;
    }

    private int check(String settings, String... options) throws IOException {
        return checkFile("\uFEFFdataDir=" + directory.resolve("data") + "\r\n" + settings, options);
    }

    private int checkFile(String text, String... options) throws IOException {
        Path config = Files.writeString(directory.resolve("zoo.cfg"), text, UTF_8);
        List<String> arguments = new ArrayList<>(List.of("move-check", config.toString()));
        arguments.addAll(List.of(options));
        out = new StringWriter();
        return GroveCli.commandLine(new MoveCheckCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments.toArray(String[]::new));
    }

    private List<String> settings() {
        return out.toString().lines().filter(line -> !line.startsWith("#")).toList();
    }

    private List<String> steps() {
        return out.toString()
                .lines()
                .filter(line -> line.startsWith("# TO DO: "))
                .toList();
    }

    private GroveConfig loaded() throws IOException, ConfigException {
        Path file = Files.writeString(directory.resolve("grove.properties"), out.toString());
        return ConfigLoader.load(List.of("--config=" + file), Map.of(), 528L << 20)
                .config();
    }
}
