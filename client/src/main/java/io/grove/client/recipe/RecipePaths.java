package io.grove.client.recipe;

import io.grove.api.internal.text.PathSyntax;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Validates the paths and names from which recipes build other paths. The client cannot do that, because it sees only
 * the result: an empty path with a name appended is a valid path.
 */
final class RecipePaths {
    private RecipePaths() {}

    /** Returns the path; throws BAD_ARGUMENTS if it is invalid. */
    static String checked(String path) {
        try {
            PathSyntax.check(path);
            return path;
        } catch (IllegalArgumentException e) {
            throw new GroveException(Reason.BAD_ARGUMENTS, String.valueOf(e.getMessage()));
        }
    }

    /** What the paths of this znode's descendants start with. */
    static String prefix(String path) {
        return path.equals("/") ? path : path + "/";
    }

    /** Makes the call if the name is that of a single znode, and fails with BAD_ARGUMENTS otherwise. */
    static <T> CompletableFuture<T> ifName(String name, Supplier<CompletableFuture<T>> call) {
        return name.isEmpty() || name.contains("/")
                ? CompletableFuture.failedFuture(new GroveException(
                        Reason.BAD_ARGUMENTS, "the name '" + name + "' must not be empty or contain '/'"))
                : call.get();
    }
}
