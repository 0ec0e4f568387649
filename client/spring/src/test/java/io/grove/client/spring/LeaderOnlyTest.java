package io.grove.client.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.client.Acl;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.recipe.LeaderElection;
import io.grove.test.GroveTest;
import io.grove.test.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.PriorityOrdered;

/** A method with the annotation runs on the leader from its first call, and never on another instance. */
@GroveTest
@Timeout(120)
class LeaderOnlyTest {
    private static final String ELECTION = "/app/leaders/leader";
    private static final String INTERFACE_PROXIES = "spring.aop.proxy-target-class=false";

    @RegisterExtension
    final Applications applications = new Applications();

    private TestMember member;

    @BeforeEach
    void remember(TestMember running) {
        member = running;
    }

    private ConfigurableApplicationContext start(Class<?> bean, String... settings) {
        return applications.run(
                bean,
                Stream.concat(Stream.of("grove.servers=" + member.address(), "grove.root=/app"), Stream.of(settings))
                        .toArray(String[]::new));
    }

    private void letAnotherLead(String name) {
        new LeaderElection(member.connect(), ELECTION, name.getBytes(UTF_8))
                .campaign()
                .join();
    }

    @ParameterizedTest
    @CsvSource({
        "spring.main.lazy-initialization=false, /app",
        "spring.main.lazy-initialization=true, /app",
        "grove.root=/billing/, /billing",
        "grove.root=/, ''"
    })
    void theOnlyInstanceRunsTheFirstCallWithItsFencingToken(String setting, String root) throws Exception {
        Job job = start(Job.class, setting).getBean(Job.class);

        job.run();

        GroveClient client = member.connect();
        String election = root + "/leaders/leader";
        String leader = election + "/" + client.blocking().children(election).get(0);
        assertThat(job.tokens())
                .containsExactly(client.blocking().get(leader).stat().czxid());
        assertThatThrownBy(CurrentLeadership::get).isInstanceOf(IllegalStateException.class);
        assertThat(applications.log).isEmpty();
    }

    interface Counting extends Runnable {
        int runs();
    }

    /** Only a proxy of its interfaces can intercept it. */
    static class FinalMethod implements Counting {
        private final AtomicInteger runs = new AtomicInteger();

        @Override
        @LeaderOnly
        public final void run() {
            runs.incrementAndGet();
        }

        @Override
        public int runs() {
            return runs.get();
        }
    }

    @Test
    void aProxyOfInterfacesChecksTheImplementationsAnnotation() {
        Counting leader = start(FinalMethod.class, INTERFACE_PROXIES).getBean(Counting.class);
        Counting follower = start(FinalMethod.class, INTERFACE_PROXIES).getBean(Counting.class);

        leader.run();
        follower.run();

        assertThat(List.of(leader.runs(), follower.runs())).containsExactly(1, 0);
    }

    static class Scoped {
        @Bean
        @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
        Target job() {
            return new Target();
        }

        static class Target {
            @LeaderOnly
            public void run(Runnable work) {
                work.run();
            }
        }
    }

    @Test
    void aScopedBeanIsChecked() {
        AtomicInteger runs = new AtomicInteger();

        start(Scoped.class).getBean(Scoped.Target.class).run(runs::incrementAndGet);
        start(Scoped.class).getBean(Scoped.Target.class).run(runs::incrementAndGet);

        assertThat(runs).hasValue(1);
    }

    /** The bean has other advice already, as for a transaction or for ShedLock's lock. */
    static class OtherAdvice {
        final AtomicInteger calls = new AtomicInteger();

        @Bean
        Job job() {
            ProxyFactory proxy = new ProxyFactory(new Job());
            proxy.setProxyTargetClass(true);
            proxy.addAdvice((MethodBeforeAdvice) (method, arguments, target) -> calls.incrementAndGet());
            return (Job) proxy.getProxy();
        }
    }

    @Test
    void aFollowerDoesNotReachOtherAdvice() {
        letAnotherLead("other");
        ConfigurableApplicationContext follower = start(OtherAdvice.class);
        AtomicInteger calls = follower.getBean(OtherAdvice.class).calls;
        int before = calls.get();

        follower.getBean(Job.class).run();

        assertThat(calls).hasValue(before);
    }

    static final class FinalClass {
        @LeaderOnly
        public void run() {}
    }

    static class Closing implements AutoCloseable {
        @Override
        @LeaderOnly
        public void close() {}
    }

    static class PrivateMethod {
        @LeaderOnly
        @SuppressWarnings("UnusedMethod") // Spring's scheduler calls private methods.
        private void run() {}
    }

    static class StaticMethod {
        @LeaderOnly
        public static void run() {}
    }

    static class Result {
        @LeaderOnly
        public int run() {
            return 1;
        }
    }

    static class Initialization implements InitializingBean {
        @Override
        @LeaderOnly
        public void afterPropertiesSet() {
            throw new AssertionError("it has run");
        }
    }

    static class InitMethod {
        static class Migration {
            @LeaderOnly
            public void migrate() {}
        }

        @Bean(initMethod = "migrate")
        Migration migration() {
            return new Migration();
        }
    }

    static class OutsideTheInterface implements Runnable {
        @Override
        public void run() {}

        @LeaderOnly
        public void other() {}
    }

    @Import(Job.class)
    static class EarlyBean {
        interface EarlyProcessor extends BeanPostProcessor, PriorityOrdered {}

        @Bean
        static EarlyProcessor dependent(Job job) {
            return job::hashCode;
        }
    }

    static class UnnamedElection {
        @LeaderOnly("")
        public void run() {}
    }

    static class PlaceholderElection {
        @LeaderOnly("${election}")
        public void run() {}
    }

    static class OwnCall {
        public void tick() {
            run();
        }

        @LeaderOnly
        public void run() {
            throw new AssertionError("it has run");
        }
    }

    static class CallInInitialization implements InitializingBean {
        @Override
        public void afterPropertiesSet() {
            run();
        }

        @LeaderOnly
        public void run() {
            throw new AssertionError("it has run");
        }
    }

    static class CallInConstructor extends OwnCall {
        CallInConstructor() {
            tick();
        }
    }

    /** With a class proxy, the final method runs on the proxy, so its call is checked. */
    static class Template implements Runnable, Executor {
        @Override
        public final void execute(Runnable unused) {
            run();
        }

        @Override
        @LeaderOnly
        public void run() {
            throw new AssertionError("it has run");
        }
    }

    static class CallThroughProxy {
        @Autowired
        @Lazy
        private CallThroughProxy self;

        public void tick() {
            self.run();
        }

        @LeaderOnly
        public void run() {
            throw new AssertionError("it has run");
        }
    }

    @Test
    void aFollowerSkipsOwnCallsThatPassTheProxy() {
        letAnotherLead("other");

        start(CallThroughProxy.class).getBean(CallThroughProxy.class).tick();
        start(Template.class).getBean(Template.class).execute(() -> {});
    }

    @Test
    void anOwnCallIsFoundBeforeTheBeanIsCreated() {
        assertThatThrownBy(() -> start(OwnCall.class, "spring.main.lazy-initialization=true"))
                .hasMessageContaining("OwnCall.tick reaches it");
        assertThatThrownBy(() -> start(CallInConstructor.class))
                .rootCause()
                .hasMessageContaining("a constructor of LeaderOnlyTest$CallInConstructor reaches it");
    }

    @ParameterizedTest
    @CsvSource({
        "OwnCall, true, OwnCall.tick reaches it",
        "CallInInitialization, true, afterPropertiesSet reaches it",
        "Template, false, Template.execute reaches it",
        "PlaceholderElection, true, has a placeholder",
        "FinalMethod, true, final method",
        "PrivateMethod, true, private or static",
        "StaticMethod, true, private or static",
        "Result, true, must return void",
        "Initialization, true, initialization",
        "Closing, true, destruction",
        "FinalClass, true, final class",
        "InitMethod, true, initialization",
        "OutsideTheInterface, false, only the methods of its interfaces",
        "EarlyBean, true, before the post-processors",
        "UnnamedElection, true, the name in @LeaderOnly is empty"
    })
    void anAnnotationThatCannotBeEnforcedStopsTheApplication(String name, boolean proxiesClasses, String message)
            throws Exception {
        Class<?> bean = Class.forName(getClass().getName() + "$" + name);

        assertThatThrownBy(() -> start(bean, "spring.aop.proxy-target-class=" + proxiesClasses))
                .hasMessageContaining(message);
    }

    @Test
    void aRootThatIsNoPathStopsTheApplication() {
        assertThatThrownBy(() -> start(Job.class, "grove.root=billing")).hasMessageContaining("grove.root is invalid");
        assertThatThrownBy(() -> start(Job.class, "grove.root=/${undefined}")).hasMessageContaining("placeholder");
    }

    @Test
    void aWrongSecretStopsTheApplication() {
        assertThatThrownBy(() -> start(Job.class, "grove.auth=digest:app:grove-secret-wrong"))
                .hasMessageContaining("no user app");
    }

    @Test
    void aMissingPermissionIsLoggedAndMayBeGrantedLater() {
        GroveClient client = member.connect();
        client.create("/app", null, CreateOptions.persistent().withAcl(Acl.readOnly()))
                .join();

        Job job = start(Job.class).getBean(Job.class);

        assertThat(applications.log)
                .singleElement()
                .asString()
                .startsWith("ERROR")
                .contains(ELECTION, "does not allow CREATE");
        client.delete("/app").join();
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            job.run();
            assertThat(job.tokens()).isNotEmpty();
        });
        assertThat(applications.log).last().asString().contains("event=candidate_again");
    }

    @Test
    void anotherApplicationInTheElectionIsLoggedWithBothNames() {
        start(Job.class, "spring.application.name=billing");

        Job job = start(Job.class, "spring.application.name=shipping").getBean(Job.class);
        job.run();

        assertThat(job.tokens()).isEmpty();
        assertThat(applications.log)
                .singleElement()
                .asString()
                .startsWith("ERROR")
                .contains(ELECTION, "application=shipping", "other_application=billing", "grove.root");
    }

    /** The names of another instance, of an instance with an earlier starter, and of the command line's candidate. */
    @ParameterizedTest
    @ValueSource(strings = {"spring:billing", "spring", "host-7"})
    void otherCandidatesAreNoCollision(String name) {
        letAnotherLead(name);

        Job job = start(Job.class, "spring.application.name=billing").getBean(Job.class);
        job.run();

        assertThat(job.tokens()).isEmpty();
        assertThat(applications.log).isEmpty();
    }
}
