package io.grove.deploy.migration;

import io.grove.server.config.Setting;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.tree.AclEntry;
import io.grove.tree.AclSchemes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Names the znodes of a ZooKeeper that members with default settings would serve, but refuse to write again. */
final class BeyondLimits {
    private static final int MIB = 1 << 20;

    /** What a request to set data has besides path and data. */
    private static final int REQUEST_BYTES = 20;

    private final int requestBytesMax = ZooKeeperSettings.REQUEST_BYTES_MAX.defaultValue();
    private final List<String> lines = new ArrayList<>();
    private int neededMib;

    void check(String path, ForeignZnode znode) {
        int bytes = znode.data == null ? 0 : znode.data.length;
        if (bytes + path.getBytes(StandardCharsets.UTF_8).length + REQUEST_BYTES > requestBytesMax) {
            int mib = (bytes + MIB - 1) / MIB;
            boolean isPossible = allows(Settings.DATA_BYTES_MAX, mib + "MiB");
            neededMib = isPossible ? Math.max(neededMib, Math.max(1, mib)) : neededMib;
            lines.add(path + " has " + bytes + " bytes of data, "
                    + (isPossible ? "too many for the default settings" : "more than any setting lets a client write"));
        }
        if (!ForeignTree.OPEN.equals(znode.acl)) {
            checkList(path, ImportedState.acl(znode.acl).entries());
        }
    }

    private void checkList(String path, List<AclEntry> entries) {
        if (entries.size() > AclSchemes.ENTRIES_MAX) {
            lines.add(path + " has a list of " + entries.size() + " entries; a client can set at most "
                    + AclSchemes.ENTRIES_MAX);
        }
        entries.stream()
                .filter(entry -> !AclSchemes.isValid(entry.identity(), true))
                .map(entry -> entry.identity().scheme())
                .distinct()
                .forEach(scheme -> lines.add(
                        path + " has a list with an entry of the scheme " + scheme + " that no client can set"));
    }

    private static boolean allows(Setting<Integer> setting, String value) {
        try {
            return setting.parser().apply(value) > 0;
        } catch (IllegalArgumentException outOfRange) {
            return false;
        }
    }

    /** One sentence for each znode, and the settings that the large ones need. */
    List<String> lines() {
        List<String> all = new ArrayList<>(lines);
        if (neededMib > 0) {
            all.add("give the members data.bytes.max=%dMiB request.bytes.max=%dMiB zookeeper.request.bytes.max=%dMiB"
                    .formatted(
                            neededMib,
                            Math.max(2 * neededMib, Settings.REQUEST_BYTES_MAX.defaultValue() / MIB),
                            neededMib + 1));
        }
        return all;
    }
}
