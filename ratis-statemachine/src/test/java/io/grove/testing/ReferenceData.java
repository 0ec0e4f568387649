package io.grove.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.grove.tree.NodeKind;
import io.grove.tree.Stat;
import java.math.BigInteger;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The data and metadata of znodes, for {@link ReferenceModel}. */
final class ReferenceData {
    private ReferenceData() {}

    static int length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    /** Returns empty if the data is not a number, or if the number or the sum is out of range. */
    static OptionalLong sum(byte @Nullable [] data, long delta) {
        String text = data == null ? "" : new String(data, ISO_8859_1).replaceAll("^\\s+|\\s+\\z", "");
        if (!text.matches("([+-]?[0-9]+)?")) {
            return OptionalLong.empty();
        }
        BigInteger number = text.isEmpty() ? BigInteger.ZERO : new BigInteger(text);
        BigInteger sum = number.add(BigInteger.valueOf(delta));
        return number.bitLength() < Long.SIZE && sum.bitLength() < Long.SIZE
                ? OptionalLong.of(sum.longValue())
                : OptionalLong.empty();
    }

    static byte[] text(long number) {
        return Long.toString(number).getBytes(ISO_8859_1);
    }

    static Stat counted(Stat old, int written, int children, int acls) {
        return new Stat(
                old.czxid(),
                old.mzxid(),
                old.pzxid(),
                old.ctimeMs(),
                old.mtimeMs(),
                old.version() + written,
                old.cversion() + children,
                old.aversion() + acls,
                old.ephemeralOwner(),
                old.dataLength(),
                old.numChildren(),
                old.kind(),
                old.ttlMs());
    }

    /** The stat after a write, which may make a container persistent. */
    static Stat written(Stat old, long mzxid, long mtimeMs, int dataLength, boolean persists) {
        return new Stat(
                old.czxid(),
                mzxid,
                old.pzxid(),
                old.ctimeMs(),
                mtimeMs,
                old.version(),
                old.cversion(),
                old.aversion(),
                old.ephemeralOwner(),
                dataLength,
                old.numChildren(),
                persists && old.kind() == NodeKind.CONTAINER ? NodeKind.PERSISTENT : old.kind(),
                old.ttlMs());
    }
}
