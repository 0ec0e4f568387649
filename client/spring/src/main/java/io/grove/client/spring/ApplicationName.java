package io.grove.client.spring;

import io.grove.api.internal.lock.LockNote;
import io.grove.api.internal.text.Escapes;
import io.grove.client.Child;
import io.grove.client.GroveClient;
import io.grove.client.ListOptions;
import io.grove.client.ListOptions.Detail;
import io.grove.client.ListOptions.Filter;
import io.grove.client.PageOptions;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The name of this application in sessions, elections and locks, by which it recognizes other applications that use
 * the same znodes. Thread-safe.
 */
final class ApplicationName {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationName.class);

    /** The name of an unknown application. Earlier starters gave it to all instances, so it shows no collision. */
    private static final String UNKNOWN = "spring";

    private static final String PREFIX = UNKNOWN + ":";
    private static final int LENGTH_MAX = 190;
    private static final PageOptions CONTENDERS = PageOptions.first(1_000)
            .withList(ListOptions.names().withFilter(Filter.EPHEMERAL).withDetail(Detail.DATA));

    private final String name;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    /** @param application empty if it is unknown */
    ApplicationName(String application) {
        String line = Escapes.LOG.line(application.strip());
        this.name = line.isEmpty() ? UNKNOWN : PREFIX + line.substring(0, Math.min(line.length(), LENGTH_MAX));
    }

    /** The name from {@code spring.application.name}, or else that of the {@code @SpringBootApplication} class. */
    static ApplicationName of(Environment environment, ListableBeanFactory beans) {
        String configured = environment.getProperty("spring.application.name", "");
        return new ApplicationName(configured.isBlank() ? mainClass(beans) : configured);
    }

    private static String mainClass(ListableBeanFactory beans) {
        return Arrays.stream(beans.getBeanDefinitionNames())
                .filter(bean -> beans.findAnnotationOnBean(bean, SpringBootConfiguration.class, false) != null)
                .findFirst()
                .map(bean -> beans.getType(bean, false))
                .map(type -> ClassUtils.getUserClass(type).getName())
                .orElse("");
    }

    /** Reads the contenders of a lock or an election, and logs an error once for each other application among them. */
    CompletableFuture<List<Child>> inspect(GroveClient session, String path) {
        return session.childrenPage(path, CONTENDERS).thenApply(page -> {
            page.children()
                    .forEach(contender ->
                            compare(path, LockNote.of(contender.data()).name()));
            return page.children();
        });
    }

    private void compare(String path, String other) {
        if (name.startsWith(PREFIX) && other.startsWith(PREFIX) && !other.equals(name) && reported.add(path + other)) {
            LOG.error(
                    "event=path_shared_with_other_application path={} application={} other_application={}: only one of"
                            + " them runs its jobs; give each application its own grove.root",
                    path,
                    name.substring(PREFIX.length()),
                    Escapes.LOG.line(other.substring(PREFIX.length())));
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
