package io.grove.client.recipe;

import io.grove.api.internal.lock.LockNote;
import io.grove.api.internal.lock.QueueEntry;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a contender asks for, and so for which others it waits.
 *
 * @param role decides the name of its znode, together with the naming
 * @param note how many may hold the lock together with it
 */
record Claim(Role role, Naming naming, LockNote note) {
    Claim {
        if (Objects.requireNonNull(naming, "naming") != Naming.GROVE && note.isPermit()) {
            throw new IllegalArgumentException(
                    "a semaphore cannot use the naming " + naming + ": that library implements semaphores differently");
        }
    }

    /** The claim of a contender that has its turn alone. */
    static Claim alone(Role role) {
        return new Claim(role, Naming.GROVE, LockNote.EXCLUSIVE);
    }

    Claim withNaming(Naming other) {
        return new Claim(role, other, note);
    }

    /** The name of its znode without the number. */
    String prefix() {
        return role.prefix(naming);
    }

    /** The data of a lock's znode. Curator fails on a znode without data when it lists the participants. */
    byte @Nullable [] data() {
        return naming == Naming.GROVE && note.equals(LockNote.EXCLUSIVE) ? null : note.data();
    }

    /**
     * How many first contenders have their turn, if that depends on their order alone: then the ensemble can say when
     * it is the turn of one. 0 for a reader.
     */
    int places() {
        return note.isShared() ? 0 : note.holders();
    }

    /**
     * The contender whose end this one has to wait for; empty when it is its turn. Throws BAD_ARGUMENTS when one of the
     * others belongs to another of Grove's recipes.
     *
     * @param earlier contenders before this one, each once
     */
    Optional<QueueEntry> awaitedAmong(List<QueueEntry> earlier, String queue) {
        String own = role == Role.CANDIDATE ? QueueEntry.ELECTION : note.kind();
        for (QueueEntry other : earlier) {
            String kind = other.kind().orElse(own);
            if (!kind.equals(own)) {
                throw new GroveException(
                        Reason.BAD_ARGUMENTS,
                        "the path " + queue + " is in use as " + kind + ", and cannot also be " + own,
                        GroveException.Facts.ofPath(queue));
            }
        }
        boolean hasFreeSlot = note.isPermit() && earlier.size() < note.holders();
        return earlier.stream()
                .filter(other -> !(note.isShared() && other.isReader()))
                .filter(other -> !(hasFreeSlot && other.prefix().equals(prefix())))
                .max(QueueEntry.ORDER);
    }
}
