package io.grove.machine;

import io.grove.collection.PersistentSortedMap;
import io.grove.session.Session;
import java.util.Map;
import java.util.TreeMap;

/**
 * The heap size of the results that sessions remember, by owner. Each tenant is an owner. So are the client sessions
 * without a tenant together, and the members' internal sessions together. Immutable.
 */
public final class OwnedResults {
    /** No results. */
    public static final OwnedResults NONE = new OwnedResults(PersistentSortedMap.empty(), 0);

    /** This is no valid name of a tenant. */
    private static final String INTERNAL = "(internal)";

    /** An owner without results has no entry. */
    private final PersistentSortedMap<String, Long> byOwner;

    private final long bytes;

    private OwnedResults(PersistentSortedMap<String, Long> byOwner, long bytes) {
        this.byOwner = byOwner;
        this.bytes = bytes;
    }

    /** The size of all results. */
    public long bytes() {
        return bytes;
    }

    /** The size of the results of all sessions that have the same owner as this session. */
    public long bytesOfOwner(Session session) {
        Long owned = byOwner.get(owner(session));
        return owned == null ? 0 : owned;
    }

    /** These results with more bytes in a session, or fewer if the number is negative. */
    public OwnedResults plus(Session session, long added) {
        if (added == 0) {
            return this;
        }
        long owned = bytesOfOwner(session) + added;
        String owner = owner(session);
        return new OwnedResults(owned == 0 ? byOwner.minus(owner) : byOwner.plus(owner, owned), bytes + added);
    }

    private static String owner(Session session) {
        return session.isInternal() ? INTERNAL : session.tenant();
    }

    private Map<String, Long> toMap() {
        Map<String, Long> map = new TreeMap<>();
        byOwner.forEach((owner, owned) -> map.put(owner, owned));
        return map;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OwnedResults results && toMap().equals(results.toMap());
    }

    @Override
    public int hashCode() {
        return Long.hashCode(bytes);
    }

    @Override
    public String toString() {
        return toMap().toString();
    }
}
