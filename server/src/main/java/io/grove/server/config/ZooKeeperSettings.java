package io.grove.server.config;

import java.util.List;

/** The keys of the ports for ZooKeeper's clients. */
public final class ZooKeeperSettings {
    static final SettingRows ROWS = new SettingRows();

    public static final Setting<Integer> PORT = ROWS.add(ValueForms.count(
            "zookeeper.port",
            "0",
            0,
            65_535,
            "Port for clients of ZooKeeper 3.4 to 3.9, usually 2181. 0: none."
                    + " See [zookeeper.md](../start/zookeeper.md)."));

    public static final Setting<Integer> SECURE_PORT = ROWS.add(ValueForms.count(
            "zookeeper.secure.port", "0", 0, 65_535, "The same with TLS, with the files of `client.tls`. 0: none."));

    public static final Setting<Integer> REQUEST_BYTES_MAX = ROWS.add(ValueForms.bytes(
            "zookeeper.request.bytes.max",
            "1048575",
            1 << 10,
            17 << 20,
            "Largest request of a client of ZooKeeper. A client that sends a larger one is disconnected, as"
                    + " its library expects."));

    public static final Setting<List<String>> WORDS = ROWS.add(ValueForms.words(
            "zookeeper.words",
            "conf,isro,mntr,ruok,srvr",
            "\\*|[a-z]{4}",
            "four letter words, separated by commas, or *",
            "Monitoring commands that this port answers. `*`: all."));
    public static final Setting<Boolean> QUOTA_ENFORCED = ROWS.add(ValueForms.yesOrNo(
            "zookeeper.quota.enforced",
            "true",
            "Whether hard quotas that clients of ZooKeeper set refuse writes, with an error that clients before 3.7 do"
                    + " not know. `false`: they only warn."));

    public static final Setting<Boolean> READ_ONLY = ROWS.add(ValueForms.yesOrNo(
            "zookeeper.read.only",
            "true",
            "Whether a member without a leader serves [reads](../start/zookeeper.md#without-a-leader) to clients that"
                    + " allow it."));

    public static final Setting<Boolean> AFTER_MOVE = ROWS.add(ValueForms.yesOrNo(
            "zookeeper.ports.after.move",
            "false",
            "Whether the member opens these ports only when a [move](../start/move.md) has"
                    + " finished and they are free."));

    private ZooKeeperSettings() {}
}
