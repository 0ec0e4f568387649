package io.grove.server.write;

import io.grove.codec.LogCodec;
import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Identifies one copy of a numbered write in the log. Several members may propose the same write number, and only the
 * first copy is applied, so only the log can tell whose copy that was and what it requested.
 *
 * <p>Released members reject unknown fields in the log, so the origin is the caller's last identity, {@code
 * world:via/MEMBER/CHECKSUM}. Members of every version ignore it: no ACL or role can name it, and identities of this
 * scheme are not proven, so it is neither expanded from an {@code auth} entry nor shown as a user.
 *
 * @param member the member that received the write and proposed this copy
 * @param checksum the checksum of the requested command, which may differ from the logged one: a denied write, for
 *     example, is logged as a substitute
 */
public record WriteOrigin(String member, String checksum) {
    private static final String PREFIX = "via/";

    /**
     * The checksum of a command. It is computed from the log format, which is the same in all versions. It only has to
     * detect mistakes: a client that forges a collision deceives only itself.
     */
    static String checksumOf(Command command) {
        CRC32C crc = new CRC32C();
        crc.update(LogCodec.encode(new Batch(0, List.of(CommandEnvelope.ofEnsemble(Caller.ANONYMOUS, command)))));
        return Long.toHexString(crc.getValue());
    }

    /** The origin of a logged command; null if it is no numbered write, or an earlier version has proposed it. */
    public static @Nullable WriteOrigin of(CommandEnvelope envelope) {
        List<Identity> identities = envelope.caller().identities();
        if (identities.isEmpty()) {
            return null;
        }
        Identity last = identities.getLast();
        if (!last.scheme().equals(Identity.WORLD) || !last.id().startsWith(PREFIX)) {
            return null;
        }
        int slash = last.id().lastIndexOf('/');
        return slash < PREFIX.length()
                ? null
                : new WriteOrigin(
                        last.id().substring(PREFIX.length(), slash), last.id().substring(slash + 1));
    }

    /** The caller to log for a write of this origin. */
    Caller addedTo(Caller caller) {
        return caller.with(new Identity(Identity.WORLD, PREFIX + member + "/" + checksum));
    }
}
