package io.grove.migration;

import io.grove.tree.SystemPaths;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.zip.CRC32;
import org.apache.zookeeper.data.StatPersisted;

/** The digest of ZooKeeper's tree, as its servers compute it: the sum of one term for each znode. */
final class TreeDigest {
    /** The number with which transactions name this method. */
    static final int VERSION = 2;

    private static final int STAT_BYTES = 6 * Long.BYTES + 3 * Integer.BYTES;

    private TreeDigest() {}

    /** The term of a znode; the path of the root is empty. Servers change their own znodes without transactions. */
    static long term(String path, Charset encoding, ForeignZnode znode) {
        if (path.startsWith(SystemPaths.ZOOKEEPER.value() + "/")) {
            return 0;
        }
        StatPersisted stat = znode.stat;
        CRC32 sum = new CRC32();
        sum.update(path.getBytes(encoding));
        if (znode.data != null) {
            sum.update(znode.data);
        }
        sum.update(ByteBuffer.allocate(STAT_BYTES)
                .putLong(stat.getCzxid())
                .putLong(stat.getMzxid())
                .putLong(stat.getPzxid())
                .putLong(stat.getCtime())
                .putLong(stat.getMtime())
                .putInt(stat.getVersion())
                .putInt(stat.getCversion())
                .putInt(stat.getAversion())
                .putLong(stat.getEphemeralOwner())
                .array());
        return sum.getValue();
    }
}
