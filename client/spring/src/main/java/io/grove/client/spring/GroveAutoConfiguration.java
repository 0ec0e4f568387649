package io.grove.client.spring;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.SessionState;
import io.grove.client.recipe.LastingClient;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Connects an application that sets {@code grove.servers}. Provides a {@link LastingClient} and {@link LeaderOnly}
 * support and, if their libraries are on the classpath, a health indicator, metrics, and locks for Spring Integration
 * and ShedLock.
 */
@AutoConfiguration
public class GroveAutoConfiguration {

    @Bean
    static SetupCheck groveSetupCheck(ConfigurableListableBeanFactory beans, Environment environment) {
        return new SetupCheck(beans, new Settings(environment));
    }

    static final class IsOn implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return new Settings(context.getEnvironment()).isOn();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(IsOn.class)
    @EnableConfigurationProperties({GroveProperties.class, CredentialProperties.class})
    static class ClientConfiguration {
        @Bean
        ApplicationName groveApplicationName(Environment environment, ListableBeanFactory beans) {
            return ApplicationName.of(environment, beans);
        }

        @Bean
        @ConditionalOnMissingBean
        ClientConfig groveClientConfig(GroveProperties properties, CredentialProperties secrets, ApplicationName name) {
            return properties
                    .clientConfig()
                    .withCredentials(secrets.credentials())
                    .withClientName(name.toString());
        }

        @Bean(destroyMethod = "close")
        @ConditionalOnMissingBean
        LastingClient groveClient(ClientConfig config) {
            try {
                return new LastingClient(() -> Grove.connect(config));
            } catch (GroveException e) {
                throw new SetupException("the client cannot be created: " + e.getMessage(), e);
            }
        }

        @Bean
        static LeaderOnlyProcessor leaderOnlyProcessor(ConfigurableListableBeanFactory beans) {
            return new LeaderOnlyProcessor(
                    beans,
                    election -> new Candidacy(
                            beans.getBean(LastingClient.class),
                            beans.getBean(GroveProperties.class).electionPath(election),
                            beans.getBean(ApplicationName.class)));
        }

        /** Reports UP while the session is connected to a member. */
        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(HealthIndicator.class)
        static class HealthConfiguration {
            @Bean
            @ConditionalOnMissingBean(name = "groveHealthIndicator")
            HealthIndicator groveHealthIndicator(LastingClient client) {
                return () -> {
                    SessionState state = client.client().state();
                    return (state == SessionState.CONNECTED ? Health.up() : Health.down())
                            .withDetail("session", state)
                            .build();
                };
            }
        }

        /**
         * Reports the remaining lease: how long the session is certain to stay alive, or zero or less if that is not
         * certain.
         */
        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(MeterBinder.class)
        static class MetricsConfiguration {
            @Bean
            MeterBinder groveMetrics(LastingClient client) {
                return registry -> Gauge.builder(
                                "grove.client.lease.remaining",
                                () -> client.client().leaseRemaining().toMillis() / 1_000.0)
                        .baseUnit("seconds")
                        .description("How long the session certainly lives")
                        .register(registry);
            }
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(LockRegistry.class)
        @ConditionalOnMissingBean(LockRegistry.class)
        static class IntegrationConfiguration {
            /** Runs at startup even if beans are created lazily. */
            @Bean
            SmartInitializingSingleton groveLockRegistryCheck(GroveProperties properties) {
                return properties::requireRoot;
            }

            @Bean
            GroveLockRegistry groveLockRegistry(
                    LastingClient client, GroveProperties properties, ApplicationName name) {
                return new GroveLockRegistry(client, properties.path("/locks"), name);
            }
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(LockProvider.class)
        @ConditionalOnMissingBean(LockProvider.class)
        static class ShedLockConfiguration {
            /** Runs at startup even if beans are created lazily. */
            @Bean
            SmartInitializingSingleton groveLockProviderCheck(GroveProperties properties) {
                return properties::requireRoot;
            }

            @Bean
            GroveLockProvider groveLockProvider(
                    LastingClient client, GroveProperties properties, ApplicationName name) {
                return new GroveLockProvider(client, properties.path("/jobs"), name);
            }
        }
    }
}
