package io.grove.client.recipe;

import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException.Reason;
import io.grove.client.OperationResult.Created;
import io.grove.client.ReadOptions;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes an ephemeral of this client. A failed request proves nothing about the znode, so the deletion is repeated
 * until the znode is known to be gone or the session has ended.
 *
 * <p>Numbers of sequential znodes start again when their parent was deleted. So a znode of the same name may belong to
 * another client; this class does not delete it.
 */
final class Removal {
    private static final Logger LOG = LoggerFactory.getLogger(Removal.class);

    private final GroveClient client;
    private final Created created;
    private final CompletableFuture<Void> gone;
    private final Retries retries = new Retries();

    /**
     * Prepares the removal of one znode.
     *
     * @param gone completes when the znode is gone; fails with NO_AUTH when its deletion is not allowed, which does not
     *     end the attempts
     */
    Removal(GroveClient client, Created created, CompletableFuture<Void> gone) {
        this.client = client;
        this.created = created;
        this.gone = gone;
    }

    void begin() {
        delete(created.zxid());
    }

    private void delete(long mzxid) {
        var _ = client.delete(created.path(), DeleteOptions.ifMzxid(mzxid)).whenComplete((deleted, failure) -> {
            if (failure == null || Failures.is(failure, Reason.NO_NODE) || Failures.isSessionOver(failure)) {
                gone.complete(null);
            } else {
                again(failure);
            }
        });
    }

    private void again(Throwable failure) {
        if (Failures.is(failure, Reason.NO_AUTH) && gone.completeExceptionally(Failures.cause(failure))) {
            LOG.warn("event=delete_retried path={} reason=\"{}\"", created.path(), failure.getMessage());
        }
        retries.later(Failures.is(failure, Reason.BAD_VERSION) ? this::check : this::begin);
    }

    /**
     * Rereads the znode and retries the deletion with its current mzxid, because setting the znode's data makes the
     * conditional delete fail.
     */
    private void check() {
        var _ = client.exists(created.path(), ReadOptions.session()).whenComplete((existence, failure) -> {
            if (failure != null && !Failures.isSessionOver(failure)) {
                again(failure);
                return;
            }
            var stat = failure == null ? existence.stat().filter(s -> s.czxid() == created.zxid()) : null;
            if (stat == null || stat.isEmpty()) {
                gone.complete(null);
            } else {
                delete(stat.get().mzxid());
            }
        });
    }
}
