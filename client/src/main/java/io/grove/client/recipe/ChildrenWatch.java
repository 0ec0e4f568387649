package io.grove.client.recipe;

import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Watch;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a value after each change of a znode's children, one read at a time, and passes it to the listener if its
 * version is new. A read that fails is repeated until it succeeds, the session has ended or the watch is removed, so
 * that the listener does not keep an old value. A watch whose permission was revoked is re-added with the same retries.
 *
 * @param <T> the value, such as the members of a group
 */
final class ChildrenWatch<T> implements WatchListener {
    private static final Logger LOG = LoggerFactory.getLogger(ChildrenWatch.class);

    private final Supplier<CompletableFuture<T>> reading;
    private final ToLongFunction<T> versionOf;
    private final Consumer<T> listener;
    /** The number of changes since the current read began; 0 while no read is in progress. */
    private final AtomicLong changes = new AtomicLong();

    private final Retries retries = new Retries();
    private final Function<WatchListener, CompletableFuture<Watch>> add;
    private final AtomicReference<Watch> present = new AtomicReference<>();
    private volatile boolean removed;
    private volatile @Nullable Long passedVersion;

    ChildrenWatch(
            Function<WatchListener, CompletableFuture<Watch>> add,
            Supplier<CompletableFuture<T>> reading,
            ToLongFunction<T> versionOf,
            Consumer<T> listener) {
        this.add = add;
        this.reading = reading;
        this.versionOf = versionOf;
        this.listener = listener;
    }

    /** Adds the watch, and does the first read. Removing the watch also stops the reads. */
    CompletableFuture<Watch> begin() {
        return add.apply(this).thenApply(watch -> {
            present.set(watch);
            changed();
            return new Removable(watch);
        });
    }

    @Override
    public void ended(GroveException why) {
        if (why.reason() == Reason.NO_AUTH) {
            LOG.warn("event=children_not_read reason=\"{}\"", why.getMessage());
            retries.later(this::addAgain);
        }
    }

    private void addAgain() {
        if (removed) {
            return;
        }
        var _ = begin().whenComplete((watch, failure) -> {
            if (failure == null && removed) {
                var unusedRemoval = watch.remove();
            } else if (failure != null && !Failures.isSessionOver(failure)) {
                retries.later(this::addAgain);
            }
        });
    }

    @Override
    public void changed(WatchEvent event) {
        if (event.type() != WatchEvent.Type.DATA_CHANGED) {
            changed();
        }
    }

    private void changed() {
        if (changes.getAndIncrement() == 0) {
            read();
        }
    }

    /**
     * A change during a read triggers another read: the event may follow the response on the stream, yet be handled
     * before this thread has seen that response.
     */
    private void read() {
        long covered = changes.get();
        var _ = reading.get().whenComplete((value, failure) -> {
            if (failure == null) {
                retries.succeeded();
                Long version = versionOf.applyAsLong(value);
                if (!removed && !version.equals(passedVersion)) {
                    passedVersion = version;
                    ApplicationCode.run(() -> listener.accept(value));
                }
                if (!changes.compareAndSet(covered, 0)) {
                    read();
                }
            } else if (!removed && !Failures.isSessionOver(failure)) {
                if (!Failures.isTemporary(failure)) {
                    LOG.warn("event=children_not_read reason=\"{}\"", failure.getMessage());
                }
                retries.later(this::read);
            }
        });
    }

    private final class Removable implements Watch {
        private final Watch watch;

        Removable(Watch watch) {
            this.watch = watch;
        }

        @Override
        public String path() {
            return watch.path();
        }

        @Override
        public WatchMode mode() {
            return watch.mode();
        }

        @Override
        public CompletableFuture<Void> remove() {
            removed = true;
            return Objects.requireNonNullElse(present.get(), watch).remove();
        }
    }
}
