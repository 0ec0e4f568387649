package io.grove.client.spring;

import io.grove.client.recipe.LeaderElection.Leadership;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * Gives a {@link LeaderOnly} method the leadership under which it was called, for its fencing token.
 *
 * <pre>{@code
 * long token = CurrentLeadership.get().fencingToken();
 * }</pre>
 */
public final class CurrentLeadership {
    private static final ScopedValue<Leadership> CURRENT = ScopedValue.newInstance();

    private CurrentLeadership() {}

    /**
     * The leadership of the innermost {@link LeaderOnly} method that this thread is running. It stays the same for the
     * whole call, even if the instance loses it and is elected again. Closing it resigns.
     *
     * @throws IllegalStateException if this thread has not passed a leadership check
     */
    public static Leadership get() {
        return CURRENT.orElseThrow(() -> new IllegalStateException(
                "this thread is not running a @LeaderOnly method that has passed the leadership check"));
    }

    static @Nullable Object proceed(MethodInvocation call, Leadership leadership) throws Throwable {
        return ScopedValue.where(CURRENT, leadership).call(call::proceed);
    }
}
