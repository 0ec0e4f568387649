package io.grove.command;

/**
 * Where one copy of a write comes from. Several members may propose the same write number, and only the first copy is
 * applied, so only the log can tell whose copy that was, and what it requested.
 *
 * @param route how the write has reached the member
 * @param member the member that has proposed this copy; empty if that is unknown
 * @param checksum the checksum of the requested command, even if a {@link Command.Rejected} is logged in its place; 0
 *     if it is unknown, or if the client does not choose the write number
 */
public record WriteOrigin(Route route, String member, int checksum) {
    /** The origin of a command that has no session, or is in a member's own session, which names the member. */
    public static final WriteOrigin NONE = new WriteOrigin(Route.MEMBER, "", 0);

    /** How a write has reached its member. */
    public enum Route {
        /** The member sends it in its own name, or for a client without a session. */
        MEMBER,
        /** On a session stream of Grove's protocol. */
        STREAM,
        /** In a unary {@code Write} call. */
        WRITE_CALL,
        /** On a ZooKeeper connection. The write has ZooKeeper's semantics, and its client never resends it. */
        ZOOKEEPER
    }
}
