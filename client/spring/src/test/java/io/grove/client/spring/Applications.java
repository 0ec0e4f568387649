package io.grove.client.spring;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Starts Spring Boot applications for one test, closes them afterwards, and records what the starter logs. */
final class Applications extends AppenderBase<ILoggingEvent> implements BeforeEachCallback, AfterEachCallback {
    /** The environment variables of the next applications. */
    final Map<String, Object> variables = new HashMap<>();

    /** The starter's log lines, each with its level in front. */
    final List<String> log = new CopyOnWriteArrayList<>();

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.grove.client.spring");
    private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Empty {}

    /** Starts an application with this class as a bean. Settings have the form {@code name=value}. */
    ConfigurableApplicationContext run(Class<?> bean, String... settings) {
        StandardEnvironment environment = new StandardEnvironment();
        String source = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(source, new SystemEnvironmentPropertySource(source, variables));
        ConfigurableApplicationContext instance = new SpringApplicationBuilder(bean, Empty.class)
                .web(WebApplicationType.NONE)
                .environment(environment)
                .properties(settings)
                .run("--spring.main.banner-mode=off");
        instances.add(instance);
        return instance;
    }

    @Override
    protected void append(ILoggingEvent event) {
        log.add(event.getLevel() + " " + event.getFormattedMessage());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        // Spring Boot would reset the loggers at each start.
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
        start();
        logger.addAppender(this);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        instances.forEach(ConfigurableApplicationContext::close);
        logger.detachAppender(this);
    }
}
