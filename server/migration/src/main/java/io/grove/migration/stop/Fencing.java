package io.grove.migration.stop;

import io.grove.migration.config.Voters;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Keeps ZooKeeper from forming a quorum again, once Grove serves. Until then, a restart is the way to recover. */
public final class Fencing {
    private final Voters voters;
    private final Method method;
    private final Consumer<String> progress;

    /** A way to place a {@link Fence} on servers. */
    interface Method {
        /** The ids of the servers that it can be expected to fence. */
        Set<Long> reach() throws IOException;

        /** Fences as many servers as possible, reports each failure, and returns the ids of the fenced servers. */
        Set<Long> fence() throws InterruptedException;
    }

    Fencing(Voters voters, Method method, Consumer<String> progress) {
        this.voters = voters;
        this.method = method;
        this.progress = progress;
    }

    /** Why fencing cannot succeed; empty if it may. Changes nothing. */
    public Optional<String> obstacle() throws IOException {
        Set<Long> reach = method.reach();
        return isEnough(reach)
                ? Optional.empty()
                : Optional.of("the command cannot keep ZooKeeper from starting again, because it cannot write to the"
                        + " live data directories of the servers " + without(reach));
    }

    /** Fences the servers. Returns what is wrong if ZooKeeper can still form a quorum. */
    public Optional<String> run() throws InterruptedException {
        Set<Long> fenced = method.fence();
        List<Long> others = without(fenced);
        if (others.isEmpty()) {
            return Optional.empty();
        }
        String problem = "the servers " + others + " are not known to be fenced. Run 'grove move-fence ZOO.CFG' on each"
                + " of their hosts";
        if (!isEnough(fenced)) {
            return Optional.of(problem);
        }
        progress.accept("warning: although they cannot form a quorum, " + problem);
        return Optional.empty();
    }

    private boolean isEnough(Set<Long> fenced) {
        return voters.isSingle() ? without(fenced).isEmpty() : !voters.mayCommitWithout(fenced);
    }

    private List<Long> without(Set<Long> numbers) {
        return voters.orStandalone().stream()
                .map(Voters.Server::number)
                .filter(number -> !numbers.contains(number))
                .toList();
    }
}
