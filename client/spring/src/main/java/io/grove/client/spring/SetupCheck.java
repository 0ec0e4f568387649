package io.grove.client.spring;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Keeps a mistake in the settings from going unnoticed. Without {@code grove.servers} nothing enforces
 * {@link LeaderOnly}, so an application that has such methods does not start, unless it turns the starter off.
 */
final class SetupCheck implements BeanPostProcessor, SmartInitializingSingleton {
    private static final Logger LOG = LoggerFactory.getLogger(SetupCheck.class);

    private final ConfigurableListableBeanFactory beans;
    private final boolean isUnenforced;
    private final boolean hasServers;
    private final List<String> present;

    /** Throws {@link SetupException} for a misspelled setting. */
    SetupCheck(ConfigurableListableBeanFactory beans, Settings settings) {
        this.beans = beans;
        // The settings alone do not show this, because they may have changed since the conditions were evaluated.
        this.isUnenforced =
                !settings.isOff() && beans.getBeanNamesForType(LeaderOnlyProcessor.class, false, false).length == 0;
        this.hasServers = settings.isOn();
        this.present = settings.present();
        if (!settings.isOff()) {
            settings.rejectMisspellings();
            settings.unknown()
                    .forEach(name -> LOG.warn(
                            "event=unknown_setting name={}: the starter ignores it, and knows {}",
                            name,
                            String.join(", ", Settings.KNOWN)));
        }
    }

    /** Runs before the bean's own initialization, which may already call the method. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (isUnenforced) {
            LeaderOnlyMethod.of(name, bean).forEach(this::reject);
        }
        return bean;
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (isUnenforced) {
            LeaderOnlyMethod.ofAll(beans).forEach(this::reject);
        }
    }

    private void reject(LeaderOnlyMethod method) {
        if (hasServers) {
            throw method.unenforceable(
                    "grove.servers was not set yet when Spring chose its configuration; set it earlier,"
                            + " and with Spring AOT also during the build");
        }
        String problem = present.isEmpty()
                ? "the application has no grove.* setting, for example because a profile is not active"
                : "the application sets " + String.join(", ", present) + ", but not grove.servers";
        throw method.unenforceable(
                problem + "; set grove.servers, or set grove.enabled=false to run such methods on every instance");
    }
}
