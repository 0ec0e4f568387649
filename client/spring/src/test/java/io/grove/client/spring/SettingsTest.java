package io.grove.client.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import io.grove.client.Credential;
import io.grove.client.recipe.LastingClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockProvider;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;

/** Which settings turn the starter on, leave it off, or stop the application. No test here connects. */
class SettingsTest {
    @RegisterExtension
    final Applications applications = new Applications();

    @TempDir
    Path directory;

    /** Beans are created lazily, so that there is no client: the addresses are not real. */
    private ClientConfig config(String... settings) {
        applications.variables.put("SPRING_MAIN_LAZYINITIALIZATION", "true");
        applications.variables.put("GROVE_ROOT", "/billing");
        ConfigurableApplicationContext application = applications.run(Applications.Empty.class, settings);
        assertThat(application.getBeanFactory().containsSingleton("groveClient"))
                .isFalse();
        return application.getBean(ClientConfig.class);
    }

    private static AbstractStringAssert<?> assertFailure(Runnable start) {
        Throwable failure = catchThrowable(start::run);
        assertThat(failure).as("the failure of the startup").isNotNull();
        return assertThat(failure + " " + NestedExceptionUtils.getMostSpecificCause(failure));
    }

    @Test
    void theServersMayBeAListInAnySource() throws Exception {
        Path file =
                Files.writeString(directory.resolve("list.properties"), "grove.servers[0]=a:1\ngrove.servers[1]=b:2/x");
        ClientConfig expected = ClientConfig.of("a:1,b:2/x");

        ClientConfig fromFile = config("spring.config.location=" + file.toUri());
        ClientConfig fromText = config("grove.servers=a:1, b:2/x");
        applications.variables.put("GROVE_SERVERS_0", "a:1");
        applications.variables.put("GROVE_SERVERS_1", "b:2/x");
        ClientConfig fromVariables = config();

        assertThat(new ClientConfig[] {fromFile, fromText, fromVariables}).allSatisfy(config -> {
            assertThat(config.members()).isEqualTo(expected.members());
            assertThat(config.root()).isEqualTo(expected.root());
        });
        assertThat(applications.log).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "grove.server=a:1, did you mean grove.servers?",
        "grove.hosts=a:1, 'sets grove.hosts, but not grove.servers'",
        "grove.root=/billing, 'sets grove.root, but not grove.servers'",
        "spring.grove.servers[0]=a:1, 'sets spring.grove.servers, but not grove.servers'",
        "grove.enabled=true, 'sets grove.enabled, but not grove.servers'",
        "grove.enabled=flase, flase",
        "grove.servers=, host:port"
    })
    void anApplicationWithAJobAndIncompleteSettingsDoesNotStart(String setting, String message) {
        assertFailure(() -> applications.run(Job.class, setting)).contains(message);
    }

    @Test
    void aListOverridesTheValueFalse() {
        applications.variables.put("GROVE_SERVERS_0", "a:1");

        assertThat(config("grove.servers=false").members()).hasToString("[a:1]");
    }

    @Test
    void credentialsMayBeAList() {
        ClientConfig config = config("grove.servers=a:1", "grove.auth[0]=digest:ann:a", "grove.auth[1]=digest:bob:b");

        assertThat(config.identity().credentials())
                .containsExactly(Credential.digest("ann", "a"), Credential.digest("bob", "b"));
    }

    @Import(Job.class)
    static class LateServers {
        @Bean
        static BeanFactoryPostProcessor servers(ConfigurableEnvironment environment) {
            return beans -> environment
                    .getPropertySources()
                    .addFirst(new MapPropertySource("late", Map.of("grove.servers", "a:1")));
        }
    }

    @Test
    void serversThatAreSetAfterTheConditionsStopTheApplication() {
        assertFailure(() -> applications.run(LateServers.class)).contains("not set yet");
    }

    @Test
    void aLazyBeanIsCheckedAtStartup() {
        assertFailure(() -> applications.run(Job.class, "grove.root=/billing", "spring.main.lazy-initialization=true"))
                .contains("Job.run");
    }

    @ParameterizedTest
    @CsvSource({"GROVE_SERVER, did you mean grove.servers?", "GROVE_TOKEN_FILE, sets grove.token-file"})
    void environmentVariablesAreSettingsToo(String variable, String message) {
        applications.variables.put(variable, "a:1");

        assertFailure(() -> applications.run(Job.class)).contains(message);
    }

    @Test
    void anApplicationWithAJobAndNoSettingsDoesNotStart() {
        for (String other : new String[] {"GROVE_HOME", "GROVE_PORT", "GROVE_SERVICE_HOST", "GROVE_JAVA_OPTS"}) {
            applications.variables.put(other, "x");
        }

        assertFailure(() -> applications.run(Job.class))
                .contains("Job.run", "no grove.* setting", "grove.enabled=false");
    }

    /** With its own locks, an application needs the root only for elections. */
    static class OwnLocks {
        @Bean
        LockRegistry<Lock> registry() {
            return new DefaultLockRegistry();
        }

        @Bean
        LockProvider provider() {
            return _ -> Optional.empty();
        }
    }

    @Import({OwnLocks.class, Job.class})
    static class OnlyElections {}

    @Test
    void locksAndElectionsRequireARoot() {
        applications.variables.put("SPRING_MAIN_LAZYINITIALIZATION", "true");
        String servers = "grove.servers=a:1";

        assertFailure(() -> applications.run(OnlyElections.class, servers)).contains("grove.root is missing");
        assertFailure(() -> applications.run(Applications.Empty.class, servers)).contains("grove.root is missing");
        assertFailure(() -> applications.run(Job.class, servers, "grove.root=")).contains("grove.root is missing");
        assertThat(applications.run(OwnLocks.class, servers).isActive()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "grove.enabled=false",
                "grove.servers=false",
                "spring.autoconfigure.exclude=io.grove.client.spring.GroveAutoConfiguration"
            })
    void aStarterThatIsTurnedOffIsSilent(String setting) {
        assertThat(applications.run(Job.class, setting, "grove.root=/billing").getBeanNamesForType(LastingClient.class))
                .isEmpty();
        assertThat(applications.log).isEmpty();
    }

    @Test
    void anApplicationWithoutJobsStartsWithoutServers() {
        assertThat(applications
                        .run(Applications.Empty.class, "grove.root=/billing")
                        .getBeanNamesForType(LastingClient.class))
                .isEmpty();
        assertThat(applications.log).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "grove.sesion-timeout=1s, did you mean grove.session-timeout?",
        "grove.session.timeout=1s, did you mean grove.session-timeout?",
        "grove.zones=east, did you mean grove.zone?",
        "grove.tls.ca[0]=ca.crt, did you mean grove.tls.ca?",
        "grove.session-timeout=10, grove.session-timeout is invalid",
        "grove.auth-file=no-such-file, no-such-file: there is no such file",
        "grove.auth=digest:billing:${undefined}, placeholder",
        "grove.auth=billing:grove-secret-x, digest:NAME:SECRET"
    })
    void aWrongSettingStopsTheApplication(String setting, String message) {
        assertFailure(() -> config("grove.servers=a:1", setting))
                .contains(message)
                .doesNotContain("grove-secret-x");
    }

    @Test
    void theApplicationsOwnSettingsOnlyGetAWarning() {
        ClientConfig config = config("grove.host=a", "grove.server=${grove.host}:1", "grove.servers=${grove.server}");

        assertThat(config.members()).hasToString("[a:1]");
        assertThat(applications.log).hasSize(2).allMatch(line -> line.startsWith("WARN event=unknown_setting"));
    }

    @Test
    void everySettingReachesTheClient() throws Exception {
        Path token = Files.writeString(directory.resolve("token"), "a.b.c");
        Path secret = Files.writeString(directory.resolve("billing.auth"), "digest:billing:grove-secret-x\r\n");
        applications.variables.put("GROVE_SESSION_TIMEOUT", "1m");

        ClientConfig config = config(
                "grove.servers=a:1",
                "grove.enabled=true",
                "grove.zone=East",
                "grove.learnMembers=false",
                "grove.tls.ca=ca",
                "grove.tls.cert=p12",
                "grove.tls.key-password-file=pw",
                "grove.token-file=" + token + " ",
                "grove.auth=digest:ann:a,b",
                "grove.auth-file=" + secret,
                "spring.application.name=billing");

        assertThat(config.sessionTimeout()).hasMinutes(1);
        assertThat(config)
                .extracting(ClientConfig::learnMembers, ClientConfig::zone, ClientConfig::clientName)
                .containsExactly(false, "east", "spring:billing");
        assertThat(config.tls())
                .isEqualTo(ClientTls.trusting(Path.of("ca"))
                        .showing(Path.of("p12"))
                        .withKeyPasswordFile(Path.of("pw")));
        assertThat(config.identity().token().orElseThrow().token()).isEqualTo("a.b.c");
        assertThat(config.identity().credentials())
                .containsExactly(Credential.digest("ann", "a,b"), Credential.digest("billing", "grove-secret-x"));
        assertThat(applications.log).isEmpty();
    }
}
