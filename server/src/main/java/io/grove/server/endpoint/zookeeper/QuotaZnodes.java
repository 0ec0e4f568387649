package io.grove.server.endpoint.zookeeper;

import io.grove.command.Command;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.tree.Quota;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Emulates ZooKeeper's quota znodes. ZooKeeper clients set the quota of {@code /a} by writing
 * {@code /zookeeper/quota/a/zookeeper_limits}, and read the usage from its sibling {@code zookeeper_stats}. Such a
 * write is followed by a command that sets Grove's quota, and such a read is served from Grove's counts. The data has
 * the format of ZooKeeper's {@code StatsTrack}.
 */
public final class QuotaZnodes {
    private static final String PREFIX = SystemPaths.QUOTA.value();
    private static final String LIMITS = "/zookeeper_limits";
    private static final String STATS = "/zookeeper_stats";
    /** The most data that is parsed in a limits znode; enough for its four numbers. */
    private static final int BYTES_MAX = 1_000;

    private QuotaZnodes() {}

    /** Returns the same quota with its hard limits turned into soft limits, which only warn. */
    public static Command.SetQuota warning(Command.SetQuota set) {
        Quota quota = set.quota();
        return new Command.SetQuota(
                set.path(),
                new Quota(
                        lower(quota.softCount(), quota.hardCount()),
                        lower(quota.softBytes(), quota.hardBytes()),
                        OptionalLong.empty(),
                        OptionalLong.empty()));
    }

    private static OptionalLong lower(OptionalLong one, OptionalLong other) {
        return LongStream.concat(one.stream(), other.stream()).min();
    }

    /**
     * The commands that set the quotas which a write describes, in order.
     *
     * @param isEnforced whether hard limits reject writes instead of only warning
     */
    static List<Command> implied(Request request, boolean isEnforced) {
        if (!(request instanceof Request.Write write)) {
            return List.of();
        }
        List<? extends Command> commands =
                write.command() instanceof Command.Multi multi ? multi.operations() : List.of(write.command());
        return commands.stream()
                .map(QuotaZnodes::meant)
                .filter(Objects::nonNull)
                .<Command>map(set -> isEnforced ? set : warning(set))
                .toList();
    }

    private static Command.@Nullable SetQuota meant(Command command) {
        return switch (command) {
            case Command.Create create -> quota(create.target(), create.data());
            case Command.SetData set -> quota(set.target(), set.data());
            case Command.Delete delete -> quota(delete.target(), null);
            case Command.DeleteTree _, Command.Add _, Command.SetAcl _, Command.SetQuota _, Command.Multi _ -> null;
            case Command.Check _, Command.CheckNotExists _, Command.ReadStat _, Command.ReadData _ -> null;
            case Command.ReadChildren _, Command.OpenSession _, Command.AttachSession _, Command.CloseSession _ -> null;
            case Command.Linger _, Command.JoinTenant _, Command.Reap _, Command.PublishConfig _ -> null;
            case Command.ReplaceSessionSecret _, Command.Rejected _ -> null;
            case Command.RaiseFeatureLevel _, Command.ChangeAccess _, Command.Move _, Command.MoveTenant _ -> null;
            case Command.Barrier _ -> null;
        };
    }

    /**
     * Returns the command that sets the quota described by a znode; null if it is not a limits znode.
     * @param data the znode's data; null if it is deleted
     */
    public static Command.@Nullable SetQuota quota(String path, byte @Nullable [] data) {
        ZnodePath limited = limited(path, LIMITS);
        return limited == null ? null : new Command.SetQuota(limited, data == null ? Quota.NONE : quota(data));
    }

    /**
     * Returns the path that a quota znode with this name refers to; null if it is not such a znode, or the path is
     * invalid.
     */
    private static @Nullable ZnodePath limited(String path, String name) {
        if (!path.startsWith(PREFIX + "/")
                || !path.endsWith(name)
                || path.length() <= PREFIX.length() + name.length()) {
            return null;
        }
        try {
            return new ZnodePath(path.substring(PREFIX.length(), path.length() - name.length()));
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }

    /** Parses the limits. Negative and non-numeric values mean no limit. */
    private static Quota quota(byte[] data) {
        Map<String, OptionalLong> limits = new HashMap<>();
        String text = data.length > BYTES_MAX ? "" : new String(data, StandardCharsets.UTF_8);
        for (String limit : text.split("[,;]", -1)) {
            String[] parts = limit.split("=", -1);
            if (parts.length > 1 && parts[1].matches("\\d{1,18}")) {
                limits.put(parts[0], OptionalLong.of(Long.parseLong(parts[1])));
            }
        }
        return new Quota(
                limits.getOrDefault("count", OptionalLong.empty()),
                limits.getOrDefault("bytes", OptionalLong.empty()),
                limits.getOrDefault("countHardLimit", OptionalLong.empty()),
                limits.getOrDefault("byteHardLimit", OptionalLong.empty()));
    }

    /** Returns the path whose usage this znode reports; null if it is not a stats znode. */
    static @Nullable ZnodePath counted(ZnodePath path) {
        return limited(path.value(), STATS);
    }

    /** Formats the usage, whether or not a quota is set. A deleted znode's usage is zero. */
    static byte[] stats(Reply counted) {
        long count = counted instanceof Reply.Descendants below ? below.descendants() + 1 : 0;
        long bytes = counted instanceof Reply.Descendants below ? below.dataBytes() : 0;
        return ("count=" + count + ",bytes=" + bytes).getBytes(StandardCharsets.UTF_8);
    }
}
