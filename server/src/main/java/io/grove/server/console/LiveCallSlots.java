package io.grove.server.console;

import io.grove.server.shares.Owner;
import io.grove.server.shares.Shares;
import org.jspecify.annotations.Nullable;

/**
 * Limits the answers that last: live changes and searches. When all slots are taken, an answer of the largest holder
 * ends. Thread-safe.
 */
final class LiveCallSlots {
    static final int MAX = 200;

    /** Guarded by this object. */
    private final Shares<Holder> slots = new Shares<>(MAX, Holder::isResumable);

    /** An answer that lasts. */
    interface Holder {
        /** Whether the browser can continue later without a loss. */
        boolean isResumable();

        /** Ends the answer with OVERLOADED. Called on any thread. */
        void giveWay();
    }

    /** Gives a slot to an answer, or makes it give way at once and returns false. */
    boolean take(Owner owner, Holder holder) {
        Holder loser = add(owner, holder);
        if (loser != null) {
            loser.giveWay();
        }
        return !holder.equals(loser);
    }

    private synchronized @Nullable Holder add(Owner owner, Holder holder) {
        return slots.add(owner, holder);
    }

    /** Frees the slot of an answer. May be called repeatedly. */
    synchronized void release(Holder holder) {
        slots.remove(holder);
    }
}
