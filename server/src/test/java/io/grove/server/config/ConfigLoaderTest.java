package io.grove.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.api.internal.text.HomeDirectory;
import io.grove.replication.MemberId;
import io.grove.replication.PeerTls;
import io.grove.server.security.ClientAuth;
import io.grove.server.security.TlsFiles;
import io.grove.server.testing.RepositoryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigLoaderTest {
    private static final String MEMBERS = "m1=h1:2281:2282:2283,m2=h2:2281:2282:2283,m3=[::1]:2281:2282:2283";
    private static final List<String> REQUIRED = List.of("--member=m1", "--members=" + MEMBERS, "--data=/tmp/x");

    @TempDir
    Path directory;

    @Test
    void requiredKeysAndDefaultsMakeAConfiguration() throws ConfigException {
        GroveConfig config = load(REQUIRED, Map.of());

        assertThat(config.ensemble().cluster()).isEqualTo("grove");
        assertThat(config.ensemble().selfAddress().clientAddress()).isEqualTo("h1:2281");
        assertThat(config.ensemble().address(new MemberId("m3")).raftAddress()).isEqualTo("[::1]:2283");
        assertThat(config.get(Settings.DATA_BYTES_MAX)).isEqualTo(1 << 20);
        assertThat(config.get(Settings.TICK)).isEqualTo(250);
        assertThat(config.get(Settings.BOOTSTRAP)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "tick=250ms, 2000, 4000",
        "session.timeout.max=3s, 2000, 3000",
        "session.timeout.min=1s, 1000, 1000",
        "session.timeout.min=2s, 2000, 2000",
        "session.timeout.min=5s, 5000, 5000"
    })
    void onlyTheDefaultMinimumSessionTimeoutDependsOnTheProtocol(String setting, long grpcMs, long zooKeeperMs)
            throws ConfigException {
        GroveConfig config = load(with("--" + setting), Map.of());

        assertThat(config.get(Settings.SESSION_TIMEOUT_MIN)).isEqualTo(grpcMs);
        assertThat(config.zooKeeperSessionTimeoutMinMs()).isEqualTo(zooKeeperMs);
    }

    @Test
    void anEmptyValueDoesNotSelectADefaultThatMatters() throws Exception {
        List<String> flags = with("--config=" + file("client.tls.certificate.file="), "--backup.folder=");

        assertThatThrownBy(() -> load(flags, Map.of("GROVE_ADMIN_PASSWORD", "")))
                .hasMessageContainingAll(
                        "client.tls.certificate.file is empty", "backup.folder is empty", "admin.password is empty");
        assertThat(load(REQUIRED, Map.of("GROVE_ZONE", "")).get(Settings.ZONE)).isEmpty();
    }

    @Test
    void flagsWinOverEnvironmentAndEnvironmentOverFile() throws Exception {
        Path file = file("# comment", "", "cluster = from-file", "tick=100ms", "session.timeout.max=30s");
        List<String> flags = with("--config=" + file, "--cluster=from-flag");

        GroveConfig config = load(flags, Map.of("GROVE_CLUSTER", "from-environment", "GROVE_TICK", "200ms"));

        assertThat(config.ensemble().cluster()).isEqualTo("from-flag");
        assertThat(config.get(Settings.TICK)).isEqualTo(200);
        assertThat(config.get(Settings.SESSION_TIMEOUT_MAX)).isEqualTo(30_000);
    }

    /** The file has a byte order mark, Windows line endings, spaces and uppercase letters. */
    @Test
    void aFileIsReadAsEditorsWriteIt() throws Exception {
        String text = String.join(
                "\r\n",
                "\uFEFF# Grove",
                "Cluster = prod",
                "TICK = 100 MS",
                "digest.algorithm=sha256",
                "bootstrap=TRUE",
                "zookeeper.words = ruok, mntr, STAT",
                "data.bytes.max=2 mib");
        Path file = Files.writeString(directory.resolve("grove.conf"), text);

        GroveConfig config = load(with("--config=" + file), Map.of());

        assertThat(config.ensemble().cluster()).isEqualTo("prod");
        assertThat(config.get(Settings.TICK)).isEqualTo(100);
        assertThat(config.get(Settings.DIGEST_ALGORITHM)).isEqualTo("SHA-256");
        assertThat(config.get(Settings.BOOTSTRAP)).isTrue();
        assertThat(config.get(ZooKeeperSettings.WORDS)).containsExactlyInAnyOrder("ruok", "mntr", "stat");
        assertThat(config.get(Settings.DATA_BYTES_MAX)).isEqualTo(2 << 20);
    }

    /** Text copied from web pages and documents has Unicode spaces that look like normal spaces or are invisible. */
    @Test
    void unicodeSpacesAreTreatedAsWhitespace() throws Exception {
        Path file = file(
                "\u00A0member\u00A0=\u00A0m1\u200B",
                "members = m1=h1:1:2:3,\u00A0m2=h2:1:2:3,\u2003m3=h3:1:2:3",
                "data = /tmp/x\u00A0");

        GroveConfig config = load(List.of("--config=" + file), Map.of());

        assertThat(config.ensemble().members()).hasSize(3);
        assertThat(config.get(Settings.DATA)).isEqualTo(Path.of("/tmp/x"));
    }

    @Test
    void aPathMayBeginWithTheHomeDirectory() throws Exception {
        List<String> flags = List.of("--member=m1", "--members=" + MEMBERS, "--data=~/grove");

        GroveConfig config = load(flags, Map.of("GROVE_RESTORE_FILE", "~x"));

        assertThat(config.get(Settings.DATA))
                .isEqualTo(HomeDirectory.of(System.getenv()).orElseThrow().resolve("grove"));
        assertThat(config.get(Settings.RESTORE_FILE)).contains(Path.of("~x"));
    }

    @Test
    void aFileThatCannotBeReadIsTheOnlyProblem() throws Exception {
        Path file = Files.write(directory.resolve("latin.conf"), "data=/tmp/\u00E9".getBytes(ISO_8859_1));

        assertThat(problems(List.of("--config=" + file), Map.of()))
                .singleElement()
                .asString()
                .contains(file.toString(), "not UTF-8 text; save it as UTF-8");
    }

    @Test
    void variablesMayEndWithANewlineAsInAConfigMap() throws Exception {
        String members = "m1=h1:1:2:3,\n  m2=h2:1:2:3,\n  m3=h3:1:2:3,\n";

        GroveConfig config =
                load(List.of(), Map.of("GROVE_MEMBER", "m1\n", "GROVE_MEMBERS", members, "GROVE_DATA", "/tmp/x\n"));

        assertThat(config.ensemble().members()).hasSize(3);
        assertThat(config.get(Settings.DATA)).isEqualTo(Path.of("/tmp/x"));
    }

    /** Files, Compose environment lists and {@code docker --env-file} keep the quotes that a shell would remove. */
    @Test
    void quotesAroundAValueAreStripped() throws Exception {
        Path file = file("tick=\"100ms\"", "cluster = 'prod'", "admin.password=\"'it's me' \"", "request.timeout=\"");
        Map<String, String> environment =
                Map.of("GROVE_CONFIG", "\"" + file + "\"", "GROVE_DATA", "\"/tmp/x\"\n", "GROVE_MEMBER", "'m1'");

        List<String> problems = problems(List.of("--members=\"" + MEMBERS + "\""), environment);
        GroveConfig config = load(List.of("--members=\"" + MEMBERS + "\"", "--request.timeout='20s'"), environment);

        assertThat(problems).singleElement().asString().startsWith("request.timeout=\" is not allowed");
        assertThat(config.get(Settings.TICK)).isEqualTo(100);
        assertThat(config.ensemble().cluster()).isEqualTo("prod");
        assertThat(config.get(Settings.ADMIN_PASSWORD)).isEqualTo("'it's me' ");
        assertThat(config.get(Settings.DATA)).isEqualTo(Path.of("/tmp/x"));
        assertThat(config.ensemble().members()).hasSize(3);
    }

    @Test
    void aBackslashAtTheEndContinuesALine() throws Exception {
        Path file = file(
                "# the members are \\",
                "members = m1=h1:1:2:3, \\",
                "          m2=h2:1:2:3, \\",
                "          m3=h3:1:2:3",
                "tick=fast \\");

        assertThat(problems(List.of("--member=m1", "--data=/tmp/x", "--config=" + file), Map.of()))
                .containsExactly("tick=fast \\ is not allowed; allowed: 10ms to 10s; from: file " + file + " line 5");
    }

    @ParameterizedTest
    @CsvSource({"SHA1,SHA-1", "sha-1,SHA-1", "SHA512,SHA-512", "sha3-256,SHA3-256", "SHA384,SHA-384"})
    void aHashMayBeSpelledAsByZooKeeper(String given, String algorithm) throws Exception {
        assertThat(load(with("--digest.algorithm=" + given), Map.of()).get(Settings.DIGEST_ALGORITHM))
                .isEqualTo(algorithm);
    }

    @Test
    void theEffectiveConfigurationHasTheGivenSettingsWithTheirOrigins() throws Exception {
        Path file = file("tick=100ms");

        List<String> effective = ConfigLoader.load(
                        with(), Map.of("GROVE_CONFIG", file.toString(), "GROVE_CLUSTER", "c"))
                .effective();

        assertThat(effective)
                .hasSize(with().size() + 2)
                .noneMatch(line -> line.endsWith("(default)"))
                .contains(
                        "member=m1 (flag --member)",
                        "cluster=c (environment GROVE_CLUSTER)",
                        "tick=100ms (file " + file + " line 1)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tick=fast                 | 10ms to 10s",
                "tick=1h                   | 10ms to 10s",
                "tick=1000                 | 10ms to 10s",
                "tick=-1s                  | 10ms to 10s",
                "tick=1s                   | at most a quarter of session.timeout.min",
                "data.bytes.max=1GiB       | 1KiB to 16MiB",
                "request.bytes.max=1MiB    | at least data.bytes.max plus 1MiB, which is 2MiB",
                "outbox.bytes.max=1MiB     | at least request.bytes.max, which is 4MiB",
                "bytes.in.flight.max=4MiB  | at least twice request.bytes.max, which is 8MiB",
                "bootstrap=yes             | true or false",
                "admin.port=70000          | 0 to 65535",
                "admin.port=2282           | a port that this member does not already use, in members or another"
                        + " setting",
                "client.tls.client.auth=sure | none, optional, required",
                "client.tls.client.auth=required | none, unless client.tls.certificate.file is given",
                "client.tls.trust.file=ca  | empty, because client.tls.client.auth is none",
                "client.tls.key.file=key   | empty, unless client.tls.certificate.file is given",
                "client.tls.certificate.file=crt | empty, unless client.tls.key.file is given",
                "client.tls.reload.interval=1ms  | 100ms to 1h",
                "cluster=a b               | 1 to 63 letters, digits, '-' and '_'",
                "snapshots.kept=9999999999999999999 | 2 to 100",
                "session.timeout.min=2m    | at most session.timeout.max",
                "election.timeout.max=400ms| more than election.timeout.min"
            })
    void rejectsAValueWithOneLineThatListsAllowedValues(String setting, String allowed) {
        String key = setting.substring(0, setting.indexOf('='));

        assertThat(problems(with("--" + setting), Map.of()))
                .containsExactly(setting + " is not allowed; allowed: " + allowed + "; from: flag --" + key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"c:4318", "grpc://c", "http://", "http://c d", "http://c:70000"})
    void rejectsACollectorThatIsNoPlainUrl(String url) {
        rejectsAValueWithOneLineThatListsAllowedValues("tracing.endpoint=" + url, Settings.TRACING_ENDPOINT.allowed());
    }

    @ParameterizedTest
    @CsvSource({
        "http://c:4318, http://c:4318/v1/traces",
        "https://[::1]/, https://[::1]/v1/traces",
        "http://c/otlp/spans, http://c/otlp/spans"
    })
    void collectorUrlWithoutAPathGetsTheDefaultPath(String given, String url) throws ConfigException {
        GroveConfig config = load(with("--tracing.endpoint=" + given), Map.of());

        assertThat(config.get(Settings.TRACING_ENDPOINT).orElseThrow()).hasToString(url);
    }

    @Test
    void rejectsClientAuthWithoutATrustFile() {
        assertThat(problems(
                        with(
                                "--client.tls.certificate.file=crt",
                                "--client.tls.key.file=key",
                                "--client.tls.client.auth=optional"),
                        Map.of()))
                .containsExactly("client.tls.client.auth=optional is not allowed; allowed: none, unless"
                        + " client.tls.trust.file is given; from: flag --client.tls.client.auth");
    }

    @Test
    void theClientPortIsEncryptedWhenACertificateIsGiven() throws ConfigException {
        GroveConfig.Tls tls = load(
                        with(
                                "--client.tls.certificate.file=crt",
                                "--client.tls.key.file=key",
                                "--client.tls.trust.file=ca",
                                "--client.tls.client.auth=required",
                                "--peer.tls.mode=required"),
                        Map.of())
                .clientTls();

        assertThat(tls)
                .isEqualTo(new GroveConfig.Tls(
                        new TlsFiles(Path.of("crt"), Path.of("key"), Path.of("ca"), null, null),
                        ClientAuth.REQUIRED,
                        10_000));
        assertThat(load(with(), Map.of()).clientTls()).isNull();
    }

    @Test
    void peerTlsDefaultsToTheClientTlsFiles() throws ConfigException {
        List<String> clients = with(
                "--client.tls.certificate.file=crt",
                "--client.tls.key.file=key",
                "--client.tls.trust.file=ca",
                "--client.tls.client.auth=optional",
                "--peer.tls.mode=accept");
        assertThat(load(clients, Map.of()).peerPorts())
                .isEqualTo(new GroveConfig.PeerPorts(
                        PeerTls.Mode.ACCEPT,
                        new TlsFiles(Path.of("crt"), Path.of("key"), Path.of("ca"), null, null),
                        10_000));

        List<String> own = new ArrayList<>(clients);
        own.addAll(
                List.of("--peer.tls.certificate.file=crt2", "--peer.tls.key.file=key2", "--peer.tls.trust.file=ca2"));
        assertThat(load(own, Map.of()).peerPorts().files())
                .isEqualTo(new TlsFiles(Path.of("crt2"), Path.of("key2"), Path.of("ca2"), null, null));
    }

    @Test
    void rejectsTlsWithoutFiles() {
        assertThat(problems(with("--peer.tls.mode=required", "--peer.tls.key.file=key", "--admin.tls=true"), Map.of()))
                .hasSize(3)
                .anyMatch(line -> line.startsWith("peer.tls.mode=required is not allowed"))
                .anyMatch(line -> line.startsWith("peer.tls.certificate.file= is not allowed"))
                .anyMatch(line -> line.startsWith("admin.tls=true is not allowed"));
    }

    @Test
    void thePasswordOfTheAdminPortIsNeverShown() throws ConfigException {
        ConfigLoader.Loaded loaded = ConfigLoader.load(with("--admin.password=correct horse"), Map.of());
        assertThat(loaded.effective()).contains("admin.password=(hidden) (flag --admin.password)");
        assertThat(problems(with("--admin.password=horse"), Map.of()))
                .singleElement()
                .asString()
                .startsWith("admin.password=(hidden) is not allowed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--tracing.endpoint=http://ann:hunter2@c",
                "--tracing.endpoint=http://c/?key=hunter2",
                "--tick=ann:hunter2@c",
                "--ssl.keyStore.password=hunter2",
                "--admin.password:hunter2=",
                "hunter2"
            })
    void noProblemRepeatsAMisplacedSecret(String argument) throws IOException {
        Path file = Files.writeString(directory.resolve("member.properties"), argument.replaceFirst("^--", ""));

        assertThat(problems(with(argument), Map.of()))
                .singleElement()
                .asString()
                .doesNotContain("hunter2");
        assertThat(problems(with("--config=" + file), Map.of()))
                .singleElement()
                .asString()
                .doesNotContain("hunter2");
    }

    @Test
    void rejectsUnknownKeysAndMalformedArguments() {
        assertThat(problems(with("--sesion.timeout.min=2s", "--colour=blue", "tick=1s", "--tick"), Map.of()))
                .containsExactly(
                        "sesion.timeout.min is not a known key; did you mean session.timeout.min?"
                                + " from: flag --sesion.timeout.min",
                        "colour is not a known key; see docs/reference/configuration.md for the valid keys;"
                                + " from: flag --colour",
                        "argument " + (with().size() + 3) + " is not allowed; allowed: --key=value; from: flag",
                        "argument '--tick' is not allowed; allowed: --key=value; from: flag");
    }

    @Test
    void rejectsAFileThatDoesNotExist() {
        assertThat(problems(with("--config=/no/such/file"), Map.of()))
                .containsExactly("config=/no/such/file is not allowed; allowed: a file that exists;"
                        + " from: --config or GROVE_CONFIG");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "m1=h:1:2:3,m2=h:4:5:6            | 1, 3 or 5 members when bootstrap is true",
                "m1=h:1:2:3,m1=h:4:5:6,m3=h:7:8:9 | each id once",
                "m1=h:1:2:3,m2=h:3:5:6,m3=h:7:8:9 | each host and port once"
            })
    void rejectsMembersThatDoNotFit(String members, String allowed) {
        List<String> flags = List.of("--member=m1", "--members=" + members, "--data=/tmp/x", "--bootstrap=true");

        assertThat(problems(flags, Map.of()))
                .containsExactly(
                        "members=" + members + " is not allowed; allowed: " + allowed + "; from: flag --members");
    }

    /** Once a member has data, its {@code members} setting may list any number of members. */
    @Test
    void acceptsAnyNumberOfMembersAfterBootstrap() throws ConfigException {
        List<String> flags = List.of("--member=m1", "--members=m1=h:1:2:3,m2=h:4:5:6", "--data=/tmp/x");

        assertThat(ConfigLoader.load(flags, Map.of()).config().ensemble().members())
                .hasSize(2);
    }

    @Test
    void rejectsBootstrapCombinedWithJoin() {
        List<String> flags =
                List.of("--member=m1", "--members=m1=h:1:2:3", "--data=/tmp/x", "--bootstrap=true", "--join=true");

        assertThat(problems(flags, Map.of()))
                .containsExactly(
                        "join=true is not allowed; allowed: false when bootstrap is true; from: flag --join",
                        "members=m1=h:1:2:3 is not allowed; allowed: this member and at least one existing member when"
                                + " join is true;"
                                + " from: flag --members");
    }

    @Test
    void rejectsAMemberThatIsNotInTheList() {
        assertThat(problems(List.of("--member=m4", "--members=m1=h:1:2:3", "--data=/tmp/x"), Map.of()))
                .containsExactly("member=m4 is not allowed; allowed: one of the ids in members, which are m1;"
                        + " from: flag --member");
    }

    @ParameterizedTest
    @CsvSource({"m1", "m1=h", "m1=h:1:2", "m1=h:0:2:3", "m1=h:1:2:70000", "m 1=h:1:2:3", "m1=::1:1:2:3", "''"})
    void rejectsMalformedMembers(String members) {
        List<String> flags = List.of("--member=m1", "--members=" + members, "--data=/tmp/x");

        assertThat(problems(flags, Map.of()))
                .singleElement()
                .asString()
                .startsWith("members=" + members + " is not allowed; allowed: id=host:client-port:peer-port:raft-port")
                .endsWith("from: flag --members");
    }

    @Test
    void reportsMissingSettings() {
        assertThat(problems(List.of(), Map.of()))
                .hasSize(3)
                .anyMatch(line -> line.startsWith("member is missing;") && line.contains("GROVE_MEMBER"))
                .anyMatch(line -> line.startsWith("members is missing;"))
                .anyMatch(line -> line.startsWith("data is missing;"));
    }

    @Test
    void findsAllProblemsAtOnce() {
        assertThat(problems(with("--tick=x", "--bootstrap=x", "--nonsense=1"), Map.of()))
                .hasSize(3);
    }

    @Test
    void rejectsAKeyThatIsGivenTwice() throws Exception {
        Path file = file("tick=100ms", "tick=200ms");

        assertThat(problems(with("--config=" + file, "--cluster=a", "--cluster=b"), Map.of()))
                .containsExactlyInAnyOrder(
                        "cluster=b is not allowed; allowed: each key once; from: flag --cluster",
                        "tick=200ms is not allowed; allowed: each key once, but it is already on line 1; from: file "
                                + file + " line 2");
    }

    @Test
    void rejectsALineThatIsNoSetting() throws Exception {
        Path file = file("tick 100ms");

        assertThat(problems(with("--config=" + file), Map.of()))
                .containsExactly("a line is not allowed; allowed: key=value, or # and a comment; from: file " + file
                        + " line 1");
    }

    @Test
    void rejectsACommentAfterAValue() throws Exception {
        Path file =
                file("data=/tmp/x # fast disk", "restore.file=  # none", "admin.password='my #1 word'", "cluster=a#b");

        assertThat(problems(List.of("--member=m1", "--members=" + MEMBERS, "--config=" + file), Map.of()))
                .hasSize(4)
                .anyMatch(line ->
                        line.startsWith("data has a comment after its value; allowed: a comment on a separate line"))
                .anyMatch(line -> line.startsWith("restore.file has a comment after its value"))
                .anyMatch(line -> line.startsWith("restore.file is empty"))
                .anyMatch(line -> line.startsWith("cluster=a#b is not allowed"));
    }

    @Test
    void noRejectionShowsAPassword() throws Exception {
        Path file = file("admin.password=topsecret", "admin.password=topsecret", "admin.pasword=topsecret");
        List<String> flags = with("--config=" + file, "--admin.password=topsecret", "--admin.password=topsecret");

        assertThat(problems(flags, Map.of())).hasSize(3).noneMatch(line -> line.contains("topsecret"));
    }

    @Test
    void rejectsMisspeltVariablesButIgnoresUnrelatedVariables() {
        Map<String, String> environment = Map.of(
                "GROVE_MEMBRE", "m1", "GROVE_SERVICE_HOST", "10.0.0.1", "GROVE_PORT_2281_TCP", "tcp://", "HOME", "/");

        assertThat(problems(with(), environment))
                .containsExactly("GROVE_MEMBRE is not a known variable; did you mean GROVE_MEMBER? from: environment"
                        + " GROVE_MEMBRE");
    }

    @Test
    void variablesThatResembleTheZoneAreNoMisspellings() {
        Map<String, String> environment = Map.of(
                "GROVE_HOME", "/opt/grove", "GROVE_NODE", "a", "GROVE_ROLE", "b", "GROVE_ZONES", "c", "GROVE_TIK", "1");

        assertThat(problems(with(), environment)).singleElement().asString().startsWith("GROVE_TIK ");
    }

    @Test
    void documentedSettingsTableMatchesTheCode() throws IOException {
        RepositoryFiles.assertContains("docs/reference/configuration.md", SettingTables.markdown());
    }

    @Test
    void everyDefaultIsAllowed() {
        for (Setting<?> setting : Settings.ALL) {
            if (setting.byDefault() != null) {
                assertThat(setting.parser().apply(setting.byDefault()))
                        .as(setting.key())
                        .isNotNull();
            }
        }
    }

    @Test
    void memberAddressesAreReadAsTheyAreWritten() {
        MemberAddress address = MemberAddress.parse("m-1_a=node.example:1:2:65535");

        assertThat(MemberAddress.parse(address.toString())).isEqualTo(address);
        assertThatThrownBy(() -> MemberAddress.parse("m=h:1:2:65536")).isInstanceOf(IllegalArgumentException.class);
    }

    private static List<String> with(String... more) {
        List<String> flags = new ArrayList<>(REQUIRED);
        flags.addAll(List.of(more));
        return flags;
    }

    private static GroveConfig load(List<String> flags, Map<String, String> environment) throws ConfigException {
        return ConfigLoader.load(flags, environment).config();
    }

    private static List<String> problems(List<String> flags, Map<String, String> environment) {
        try {
            ConfigLoader.load(flags, environment);
            return List.of();
        } catch (ConfigException e) {
            return e.problems();
        }
    }

    private Path file(String... lines) throws IOException {
        return Files.write(directory.resolve("grove.conf"), List.of(lines));
    }
}
