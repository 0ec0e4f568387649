package io.grove.client.recipe;

import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Watch;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the members of a group after each change, one read at a time, and passes them to the listener. A read that
 * fails is repeated until it succeeds, the session has ended or the watch is removed, so that the listener does not
 * keep an old list. A watch that has lost its grant is added again in the same way.
 */
final class MemberWatch implements WatchListener {
    private static final Logger LOG = LoggerFactory.getLogger(MemberWatch.class);

    private final Supplier<CompletableFuture<List<String>>> members;
    private final Consumer<List<String>> listener;
    private final AtomicBoolean isReading = new AtomicBoolean();
    private final Retries retries = new Retries();
    private final Function<WatchListener, CompletableFuture<Watch>> add;
    private final AtomicReference<Watch> present = new AtomicReference<>();
    private volatile boolean removed;

    MemberWatch(
            Function<WatchListener, CompletableFuture<Watch>> add,
            Supplier<CompletableFuture<List<String>>> members,
            Consumer<List<String>> listener) {
        this.add = add;
        this.members = members;
        this.listener = listener;
    }

    /** Adds the watch, and reads for the first time. The removal of the watch also ends the reading. */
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
            LOG.warn("event=members_not_read reason=\"{}\"", why.getMessage());
            retries.later(this::addAgain);
        }
    }

    private void addAgain() {
        if (removed) {
            return;
        }
        var unused = begin().whenComplete((watch, failure) -> {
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

    /** A read without an answer at the time of an event reflects that change, too, so one read is enough. */
    private void changed() {
        if (isReading.compareAndSet(false, true)) {
            read();
        }
    }

    private void read() {
        var unused = members.get().whenComplete((names, failure) -> {
            if (failure == null) {
                isReading.set(false);
                retries.succeeded();
                pass(names);
            } else if (!removed && !Failures.isSessionOver(failure)) {
                if (!Failures.isTemporary(failure)) {
                    LOG.warn("event=members_not_read reason=\"{}\"", failure.getMessage());
                }
                retries.later(this::read);
            }
        });
    }

    private void pass(List<String> names) {
        if (!removed) {
            ProgramCode.run(() -> listener.accept(names));
        }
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
