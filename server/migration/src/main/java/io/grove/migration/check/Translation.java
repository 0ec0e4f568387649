package io.grove.migration.check;

import io.grove.migration.config.ZooSettings;
import io.grove.server.config.Setting;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Translates ZooKeeper's limits and switches. */
public final class Translation {
    private static final int TICK_MS = 3_000;
    private static final int TICKS_MIN = 2;
    private static final int TICKS_MAX = 20;
    private static final int TICKS_IN_TIMEOUT = 4;
    private static final Set<String> UNKNOWN_WORDS = Set.of("gtmk", "stmk", "hash");

    private final ZooSettings zoo;
    private final MoveAdvice advice;

    public Translation(ZooSettings zoo, MoveAdvice advice) {
        this.zoo = zoo;
        this.advice = advice;
    }

    public void limits() {
        timeouts();
        same("maxClientCnxns", Settings.CONNECTIONS_PER_ADDRESS_MAX);
        same("snapCount", Settings.SNAPSHOT_ENTRIES);
        // ZooKeeper raises a lower number to 3.
        number("autopurge.snapRetainCount")
                .ifPresent(kept -> advice.set(Settings.SNAPSHOTS_KEPT, Math.max(3, kept), "autopurge.snapRetainCount"));
        number("znode.container.checkIntervalMs")
                .ifPresent(
                        ms -> advice.set(Settings.CONTAINER_EMPTY_MAX, ms + "ms", "znode.container.checkIntervalMs"));
        zoo.take("4lw.commands.whitelist").ifPresent(this::words);
        advice.set(ZooKeeperSettings.QUOTA_ENFORCED, zoo.takeSwitch("enforceQuota"), "enforceQuota");
        advice.set(ZooKeeperSettings.READ_ONLY, zoo.takeSwitch("readonlymode.enabled"), "readonlymode.enabled");
        if (zoo.take("forceSync").filter("no"::equals).isPresent()) {
            advice.step("forceSync: members fsync each write, so check that their disks give the write latency that"
                    + " your clients need");
        }
    }

    private void same(String name, Setting<?> setting) {
        zoo.take(name).ifPresent(value -> advice.set(setting, value, name));
    }

    /** A number, which may be hexadecimal as in {@code 0xfffff}. */
    public Optional<Integer> number(String name) {
        try {
            return zoo.take(name).map(text -> text.matches("\\d+") ? Integer.valueOf(text) : Integer.decode(text));
        } catch (NumberFormatException e) {
            advice.decide(name + " is not a number, and is left out");
            return Optional.empty();
        }
    }

    private void timeouts() {
        long tickMs = number("tickTime").orElse(TICK_MS);
        long minMs = number("minSessionTimeout")
                .filter(ms -> ms != -1)
                .map(Integer::longValue)
                .orElse(TICKS_MIN * tickMs);
        long maxMs = number("maxSessionTimeout")
                .filter(ms -> ms != -1)
                .map(Integer::longValue)
                .orElse(TICKS_MAX * tickMs);
        advice.set(Settings.SESSION_TIMEOUT_MIN, minMs + "ms", "minSessionTimeout, or 2 times tickTime");
        if (minMs / TICKS_IN_TIMEOUT < Settings.TICK.defaultValue()) {
            advice.set(Settings.TICK, minMs / TICKS_IN_TIMEOUT + "ms", "minSessionTimeout, or 2 times tickTime");
        }
        advice.set(Settings.SESSION_TIMEOUT_MAX, maxMs + "ms", "maxSessionTimeout, or 20 times tickTime");
    }

    private void words(String list) {
        List<String> words = new ArrayList<>(Arrays.asList(list.strip().split("\\s*,\\s*", -1)));
        words.removeIf(String::isEmpty);
        if (words.removeIf(word -> !word.matches("\\*|[a-z]{4}"))) {
            advice.remark(
                    "4lw.commands.whitelist: entries that are not four-letter words are ignored, as in ZooKeeper");
        }
        if (words.removeAll(UNKNOWN_WORDS)) {
            advice.remark("4lw.commands.whitelist: members do not answer gtmk, stmk and hash");
        }
        advice.set(
                ZooKeeperSettings.WORDS,
                words.contains("*") ? "*" : words.isEmpty() ? "srvr" : String.join(",", words),
                "4lw.commands.whitelist");
    }
}
