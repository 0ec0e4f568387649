package io.grove.migration.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * All settings of a ZooKeeper server by their names in {@code zoo.cfg}, that is, without the prefix of its system
 * properties. Each is consumed once; those that remain have no translation.
 */
public final class ZooSettings {
    private static final String PREFIX = "zookeeper.";

    /**
     * The system properties that lack the prefix. ZooKeeper adds the prefix to the keys in its config file, so these
     * have no effect there.
     */
    private static final Pattern FLAGS_ONLY = Pattern.compile("jute\\..+|znode\\.container\\..+|readonlymode\\.enabled"
            + "|java\\.security\\.(auth\\.login\\.config|krb5\\.conf)|com\\.sun\\.net\\.ssl\\.checkRevocation");

    private final ZooCfg config;
    private final SortedMap<String, String> left = new TreeMap<>();
    private final List<String> ignored = new ArrayList<>();

    public ZooSettings(ZooCfg config, JvmFlags flags) throws IOException {
        this.config = config;
        flags.properties().forEach((name, value) -> {
            if (isRelevant(name)) {
                left.put(name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name, value);
            }
        });
        new TreeMap<>(config.settings()).forEach((key, value) -> {
            if (isRelevant(key)) {
                ignored.add(key);
            } else {
                left.put(key, value);
            }
        });
        Optional<String> dynamic = take("dynamicConfigFile");
        if (dynamic.isPresent()) {
            Path file = config.find(dynamic.get());
            if (!Files.isRegularFile(file)) {
                throw new IOException(config.file() + " names the dynamicConfigFile " + file + ", which is not a file");
            }
            left.putAll(ZooCfg.read(file).settings());
            left.remove("version");
        }
    }

    /** Whether a system property can change what a server does. */
    public static boolean isRelevant(String property) {
        return property.startsWith(PREFIX) || FLAGS_ONLY.matcher(property).matches();
    }

    /** The value of a setting, unless it is missing or empty. */
    public Optional<String> take(String name) {
        return Optional.ofNullable(left.remove(name)).filter(value -> !value.isEmpty());
    }

    /** Whether a setting that was not taken yet has a value. */
    public boolean has(String name) {
        return !left.getOrDefault(name, "").isEmpty();
    }

    /** Whether a switch is on. */
    public boolean takeSwitch(String name) {
        return takeSwitch(name, false);
    }

    /** Whether a switch with this default is on. */
    public boolean takeSwitch(String name, boolean byDefault) {
        return take(name).map(Boolean::parseBoolean).orElse(byDefault);
    }

    /** All settings whose names match. */
    public SortedMap<String, String> takeAll(String pattern) {
        Pattern names = Pattern.compile(pattern);
        SortedMap<String, String> taken = new TreeMap<>(left);
        taken.keySet().removeIf(name -> !names.matcher(name).matches());
        left.keySet().removeAll(taken.keySet());
        return taken;
    }

    /** The keys in the config file that ZooKeeper reads only as JVM flags. */
    public List<String> ignored() {
        return List.copyOf(ignored);
    }

    /** The absolute path of a file that a value names. */
    public String path(String value) throws IOException {
        return config.find(value).toAbsolutePath().normalize().toString();
    }
}
