package io.grove.client.recipe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.recipe.TreeCache.Change;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settings that many processes share, as one value of an application-defined type. Each setting is the text of a znode
 * below the configuration's path, and its key is the rest of its path, such as {@code database/host}. Thread-safe.
 *
 * <p>Settings that one {@code commit} changes take effect together. If the parser rejects the settings by throwing an
 * exception, the previous value stays in effect and the reason is logged.
 *
 * @param <T> the application's type, preferably an immutable record
 */
public final class SharedConfiguration<T> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SharedConfiguration.class);

    private final LastingClient client;
    private final String path;
    private final Function<Map<String, String>, T> parser;
    private final Consumer<T> listener;
    private final CompletableFuture<T> first = new CompletableFuture<>();
    private final TreeCache<String> settings;
    private volatile @Nullable T current;

    /** A configuration without a listener. */
    public SharedConfiguration(LastingClient client, String path, Function<Map<String, String>, T> parser) {
        this(client, path, parser, value -> {});
    }

    /**
     * Begins to read.
     *
     * @param path the znode above the settings, which need not exist
     * @param parser builds the value from the settings by key, which may be empty at first; throws an exception to
     *     reject the settings
     * @param listener receives the first value and each different one, in order; must not block
     */
    public SharedConfiguration(
            LastingClient client, String path, Function<Map<String, String>, T> parser, Consumer<T> listener) {
        this.client = client;
        this.path = path;
        this.parser = parser;
        this.listener = listener;
        Changes changes = new Changes();
        this.settings = new TreeCache<>(
                client, path, TreeCache.ifHasData(data -> new String(data, UTF_8)), changes, changes::publish);
        var _ = settings.loaded().exceptionally(failure -> {
            first.completeExceptionally(Failures.cause(failure));
            return null;
        });
    }

    private final class Changes implements TreeCache.Listener<String> {
        private final SortedMap<String, String> present = new TreeMap<>();
        private boolean isPublished;

        @Override
        public void changed(List<Change<String>> changes) {
            String prefix = RecipePaths.prefix(path);
            for (Change<String> change : changes) {
                if (change.path().length() > prefix.length()) {
                    String key = change.path().substring(prefix.length());
                    change.after().ifPresentOrElse(text -> present.put(key, text), () -> present.remove(key));
                }
            }
            isPublished = false;
        }

        /**
         * Parses and publishes the settings if that is still due. This includes an empty subtree, for which the cache
         * reports no change.
         */
        void publish() {
            if (!isPublished) {
                isPublished = true;
                accept(Map.copyOf(present));
            }
        }
    }

    private void accept(Map<String, String> now) {
        T value;
        boolean isNew;
        try {
            value = Objects.requireNonNull(parser.apply(now), "the function has returned null");
            isNew = !value.equals(current);
        } catch (Throwable e) { // Includes errors and checked exceptions, as in ApplicationCode.
            LOG.warn("event=configuration_refused path={} reason=\"{}\"", path, e.toString());
            first.completeExceptionally(
                    new GroveException(Reason.BAD_ARGUMENTS, "the configuration " + path + " is rejected: " + e));
            return;
        }
        if (isNew) {
            current = value;
            ApplicationCode.run(() -> listener.accept(value));
            first.complete(value);
        }
    }

    /**
     * The first value, as soon as it is read. Fails with BAD_ARGUMENTS when the parser rejects the first settings, and
     * otherwise like {@link TreeCache#loaded()}; the listener still receives what is read later.
     */
    public CompletableFuture<T> loaded() {
        return first.copy();
    }

    /** The current value. Throws {@link IllegalStateException} when there is none yet, see {@link #loaded()}. */
    public T get() {
        T value = current;
        if (value == null) {
            String problem =
                    client.client().connectionProblem().map(why -> "; " + why).orElse("");
            throw new IllegalStateException("the configuration " + path + " has no value yet" + problem);
        }
        return value;
    }

    /** False while changes to the settings may be missing; see {@link TreeCache#isCurrent()}. */
    public boolean isCurrent() {
        return settings.isCurrent();
    }

    /** Ends the updates; the last value stays. */
    @Override
    public void close() {
        settings.close();
    }
}
