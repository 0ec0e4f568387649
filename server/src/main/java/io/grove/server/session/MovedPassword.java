package io.grove.server.session;

import io.grove.command.Command;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Random;

/**
 * The passwords of a session that was moved from ZooKeeper. It arrives with the password that ZooKeeper derives from
 * its id, and a member offers its client a random replacement.
 *
 * <p>A connect response can be lost, so a session can be offered several replacements, and only its client knows which
 * one has arrived. The ensemble therefore stores no offers. Instead, a replacement ends with a checksum, which tells it
 * from a wrong password, and the first replacement that is used becomes the session's password. Anyone can make up a
 * replacement until then, but anyone can also compute the derived password.
 */
public final class MovedPassword {
    /** ZooKeeper seeds the passwords of sessions with their ids and this number. */
    private static final long SEED = 0xB3415C00L;

    private static final int BYTES = 16;
    private static final int RANDOM_BYTES = 12;

    private MovedPassword() {}

    /** The password that ZooKeeper gives to the session with this id. */
    public static byte[] derived(SessionId id) {
        byte[] password = new byte[BYTES];
        new Random(id.value() ^ SEED).nextBytes(password);
        return password;
    }

    /** Whether the session's password follows from its id. */
    public static boolean isDerived(Session session) {
        return SecretHash.matches(session.secretHash(), derived(session.id()));
    }

    /** A replacement that begins with the first of these random bytes. */
    public static byte[] replacement(SessionId id, byte[] random) {
        byte[] start = Arrays.copyOf(random, RANDOM_BYTES);
        byte[] checksum = SecretHash.of(ByteBuffer.allocate(RANDOM_BYTES + Long.BYTES)
                .put(start)
                .putLong(id.value())
                .array());
        return ByteBuffer.allocate(BYTES)
                .put(start)
                .put(checksum, 0, BYTES - RANDOM_BYTES)
                .array();
    }

    /** Whether the session still has its derived password, and this password can replace it. */
    public static boolean canReplace(Session session, byte[] password) {
        return MessageDigest.isEqual(password, replacement(session.id(), password)) && isDerived(session);
    }

    /** Whether a client that reconnects with this password may continue the session, moved or not. */
    public static boolean resumes(Session session, byte[] password) {
        return SecretHash.matches(session.secretHash(), password) || canReplace(session, password);
    }

    /** The command that makes a replacement the session's only password. */
    public static Command replacing(SessionId id, byte[] replacement) {
        return new Command.ReplaceSessionSecret(id, SecretHash.of(derived(id)), SecretHash.of(replacement));
    }
}
