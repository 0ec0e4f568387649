package io.grove.server.config;

/** The settings of the past that a member keeps on its disk. */
public final class HistorySettings {
    static final SettingRows ROWS = new SettingRows();

    public static final Setting<Long> AGE_MAX = ROWS.add(ValueForms.duration(
            "history.age.max",
            "24h",
            0,
            31_536_000_000L,
            "How long the member keeps its [past](../operate/history.md), with deleted data. 0: not at all."));
    public static final Setting<Long> DISK_BYTES_MAX = ROWS.add(ValueForms.manyBytes(
            "history.disk.bytes.max",
            "1024MiB",
            0,
            1L << 40,
            "Size of the files that are kept for this; never more than a tenth of the volume. The oldest are deleted"
                    + " first."));

    private HistorySettings() {}
}
