package io.grove.server.config;

import java.util.List;

/** The settings of the ZooKeeper client ports. */
public final class ZooKeeperSettings {
    static final SettingRows ROWS = new SettingRows();

    public static final Setting<Integer> PORT = ROWS.add(ValueForms.count(
            "zookeeper.port",
            "0",
            0,
            65_535,
            "Port for [ZooKeeper clients](zookeeper-migration.md#zookeeper-clients) 3.4 to 3.9,"
                    + " usually 2181. 0 disables it."));

    public static final Setting<Integer> SECURE_PORT = ROWS.add(ValueForms.count(
            "zookeeper.secure.port", "0", 0, 65_535, "ZooKeeper TLS port, using `client.tls`. 0 disables it."));

    public static final Setting<Integer> REQUEST_BYTES_MAX = ROWS.add(ValueForms.bytes(
            "zookeeper.request.bytes.max",
            "1048575",
            1 << 10,
            17 << 20,
            "Maximum request size of a ZooKeeper client. A larger request fails with BADARGUMENTS."));

    public static final Setting<List<String>> WORDS = ROWS.add(ValueForms.words(
            "zookeeper.words",
            "conf,isro,mntr,ruok,srvr",
            "\\*|[a-z]{4}",
            "four-letter words, separated by commas, or *",
            "The enabled four-letter commands. `*`: all."));
    public static final Setting<Boolean> QUOTA_ENFORCED = ROWS.add(ValueForms.yesOrNo(
            "zookeeper.quota.enforced",
            "true",
            "Enforces hard quotas set by ZooKeeper clients, with an error code unknown to clients before 3.7."
                    + " `false`: only warns."));

    public static final Setting<Boolean> READ_ONLY = ROWS.add(ValueForms.yesOrNo(
            "zookeeper.read.only",
            "true",
            "Lets a member without a leader serve [reads](zookeeper-migration.md#without-a-leader) to clients"
                    + " that allow read-only mode."));

    public static final Setting<Boolean> WATCH_REPLAY = ROWS.add(ValueForms.yesOrNo(
            "zookeeper.watch.replay",
            "false",
            "After a reconnect, sends persistent and recursive watches an event for each znode that"
                    + " [has changed](../develop/watches.md#zookeeper-clients)."
                    + " `false`: sends none, as in ZooKeeper."));

    public static final Setting<Boolean> AFTER_MOVE = ROWS.add(ValueForms.yesOrNo(
            "zookeeper.ports.after.move",
            "false",
            "Opens the ZooKeeper ports only when a [move](../start/move-from-zookeeper.md) has finished"
                    + " and they are free."));

    private ZooKeeperSettings() {}
}
