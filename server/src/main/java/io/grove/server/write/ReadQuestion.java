package io.grove.server.write;

import io.grove.replication.Witness;
import io.grove.tree.SessionId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A member asks the leader which zxid its linearizable reads have to wait for.
 *
 * @param round the number that the answer repeats; later rounds have larger ones
 * @param readers the sessions of these reads, which the leader renews first
 * @param witness the asking member in its term after the reads have arrived, unless it is the leader itself
 */
public record ReadQuestion(
        long round, Set<SessionId> readers, @Nullable Witness witness) {}
