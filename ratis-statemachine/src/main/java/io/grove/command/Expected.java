package io.grove.command;

import io.grove.tree.Znode;
import java.util.OptionalLong;

/**
 * The condition on a znode for a command to take effect.
 *
 * @param version the version that it must have, if given
 * @param mzxid the mzxid that it must have, if given; unlike a version, it never repeats after the znode was deleted
 *     and created again
 */
public record Expected(OptionalLong version, OptionalLong mzxid) {
    /** No condition. */
    public static final Expected ANY = new Expected(OptionalLong.empty(), OptionalLong.empty());

    /** This version, if given. */
    public static Expected version(OptionalLong version) {
        return new Expected(version, OptionalLong.empty());
    }

    /** Whether a znode meets the condition. */
    public boolean isMetBy(Znode znode) {
        return version.orElse(znode.version()) == znode.version() && mzxid.orElse(znode.mzxid()) == znode.mzxid();
    }
}
