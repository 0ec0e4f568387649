package io.grove.client.recipe;

import io.grove.api.internal.lock.LockNote;
import io.grove.api.internal.lock.QueueEntry;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The kind of lock that a contender requests, which determines the contenders it waits for.
 *
 * @param role what the contender wants; together with {@code naming}, it determines the znode's name
 * @param note how the lock is shared: exclusively, among readers, or by permits
 */
record Claim(Role role, Naming naming, LockNote note) {
    Claim {
        if (Objects.requireNonNull(naming, "naming") != Naming.GROVE && note.isPermit()) {
            throw new IllegalArgumentException(
                    "a semaphore cannot use the naming " + naming + ": that library implements semaphores differently");
        }
    }

    /** The claim of an exclusive contender. */
    static Claim alone(Role role) {
        return new Claim(role, Naming.GROVE, LockNote.EXCLUSIVE);
    }

    Claim withNaming(Naming other) {
        return new Claim(role, other, note);
    }

    /** The contender's znode name without the sequence number. */
    String prefix() {
        return role.prefix(naming);
    }

    /**
     * The data of the contender's znode; null only for an exclusive lock with Grove's naming, because Curator fails on
     * a znode without data when it lists the participants.
     */
    byte @Nullable [] data() {
        return naming == Naming.GROVE && note.equals(LockNote.EXCLUSIVE) ? null : note.data();
    }

    /**
     * How the contender's znode is created. A kazoo lock creates its path only once, and fails for good if it is
     * deleted, so a path that is shared with kazoo is persistent.
     */
    CreateOptions options() {
        return CreateOptions.ephemeralSequential()
                .withParents(naming == Naming.KAZOO ? CreateParents.PERSISTENT : CreateParents.CONTAINER);
    }

    /**
     * How many contenders at the head of the queue hold the lock, if that depends only on their order; the server can
     * then notify a contender that it has the lock. 0 for a reader.
     */
    int permits() {
        return note.isShared() ? 0 : note.holders();
    }

    /**
     * The contender to wait for; empty if this contender has the lock. Throws BAD_ARGUMENTS if an earlier contender
     * belongs to a different Grove recipe.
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
