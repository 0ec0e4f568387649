package io.grove.client.recipe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.OperationResult;
import io.grove.client.ReadOptions;
import io.grove.client.SetOptions;
import io.grove.client.Znode;
import java.util.concurrent.CompletableFuture;

/**
 * A counter shared by many clients; each change is applied exactly once. The znode stores the value as text.
 * Thread-safe.
 *
 * <p>A change is one write; see {@link GroveClient#add}.
 */
public final class DistributedCounter {
    private final GroveClient client;
    private final String path;

    /**
     * @param path the counter's znode; if it is missing, the value is 0, and the first change creates it with its
     *     parents
     */
    public DistributedCounter(GroveClient client, String path) {
        this.client = client.patient();
        this.path = path;
    }

    /**
     * Adds to the number and returns the sum. Fails with BAD_ARGUMENTS when the znode has no number or the sum is out
     * of the range of {@code long}. When it fails with SESSION_EXPIRED or CLOSED, the exception reports whether the
     * number may have been changed.
     */
    public CompletableFuture<Long> add(long summand) {
        return client.add(path, summand).thenApply(OperationResult.Added::value).exceptionallyCompose(failure -> {
            if (Failures.is(failure, Reason.NO_NODE)) {
                return begin(summand);
            }
            // Falls back to read-and-set after BAD_ARGUMENTS, because this class parses more number formats than
            // the ensemble, such as the digits of other scripts.
            return Failures.is(failure, Reason.BAD_ARGUMENTS)
                    ? readAndSet(summand)
                    : CompletableFuture.failedFuture(failure);
        });
    }

    private CompletableFuture<Long> readAndSet(long summand) {
        return client.get(path, ReadOptions.session())
                .thenCompose(znode -> {
                    long sum = sum(number(znode), summand);
                    return client.set(
                                    path,
                                    text(sum),
                                    SetOptions.ifMzxid(znode.stat().mzxid()))
                            .thenApply(updated -> sum);
                })
                .exceptionallyCompose(failure -> {
                    if (Failures.is(failure, Reason.BAD_VERSION)) {
                        return readAndSet(summand);
                    }
                    return Failures.is(failure, Reason.NO_NODE)
                            ? begin(summand)
                            : CompletableFuture.failedFuture(failure);
                });
    }

    private CompletableFuture<Long> begin(long number) {
        return client.create(path, text(number), CreateOptions.persistent().withParents(CreateParents.PERSISTENT))
                .thenApply(created -> number)
                .exceptionallyCompose(failure -> Failures.is(failure, Reason.NODE_EXISTS)
                        ? add(number)
                        : CompletableFuture.failedFuture(failure));
    }

    /** The current value, including all previously acknowledged changes. */
    public CompletableFuture<Long> get() {
        return client.get(path, ReadOptions.linearizable())
                .thenApply(this::number)
                .exceptionally(failure -> Failures.without(Reason.NO_NODE, failure, 0L));
    }

    private static byte[] text(long number) {
        return Long.toString(number).getBytes(UTF_8);
    }

    private long sum(long number, long summand) {
        try {
            return Math.addExact(number, summand);
        } catch (ArithmeticException e) {
            throw rejected(number + " + " + summand + " is out of range");
        }
    }

    private long number(Znode znode) {
        byte[] data = znode.data();
        String text = data == null
                ? ""
                : new String(data, UTF_8).replaceFirst("^\uFEFF", "").strip();
        try {
            return text.isEmpty() ? 0 : Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw rejected("'" + text + "' is not a number");
        }
    }

    private GroveException rejected(String why) {
        return new GroveException(
                Reason.BAD_ARGUMENTS, "the counter " + path + ": " + why, GroveException.Facts.ofPath(path));
    }
}
