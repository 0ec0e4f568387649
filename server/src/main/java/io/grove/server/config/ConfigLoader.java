package io.grove.server.config;

import static java.util.Objects.requireNonNull;

import io.grove.api.internal.health.InitialMembers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Loads the configuration. The order of precedence is flags, environment, file, defaults. Reports all problems
 * together.
 */
public final class ConfigLoader {
    private ConfigLoader() {}

    /**
     * A configuration and where each value came from.
     *
     * @param config the configuration
     * @param effective one line per key that was given: {@code key=value (origin)}
     */
    public record Loaded(GroveConfig config, List<String> effective) {
        /** Copies the list. */
        public Loaded {
            effective = List.copyOf(effective);
        }
    }

    /**
     * Loads the configuration from the flags, the process's environment and, if one of them names it, a file.
     *
     * @param arguments flags of the form {@code --key=value}; {@code --config=path} names a file
     * @throws ConfigException when anything is missing, unknown or not allowed
     */
    public static Loaded load(List<String> arguments) throws ConfigException {
        return load(arguments, System.getenv());
    }

    /** Loads the configuration with the given environment, such as the one that a deployment would set. */
    public static Loaded load(List<String> arguments, Map<String, String> environment) throws ConfigException {
        return load(arguments, environment, Runtime.getRuntime().maxMemory());
    }

    /** Loads the configuration, and checks that the largest requests fit into a heap of the given size. */
    public static Loaded load(List<String> arguments, Map<String, String> environment, long heapBytes)
            throws ConfigException {
        Values values = new Values();
        Sources sources = new Sources(values);
        sources.readFlags(arguments);
        sources.readEnvironment(environment);
        if (!sources.readFile()) {
            rejectIfAny(values); // Stops now, so that the unreadable file's settings are not reported as missing.
        }

        Map<String, Object> read = new HashMap<>();
        for (Setting<?> setting : Settings.ALL) {
            Object value = values.read(setting);
            if (value != null) {
                read.put(setting.key(), value);
            }
        }
        rejectIfAny(values);
        HeapShare.raiseAutoTotal(Settings.BYTES_IN_FLIGHT_MAX, Settings.REQUEST_BYTES_MAX, values, read);
        HeapShare.raiseAutoTotal(Settings.OUTBOXES_BYTES_MAX, Settings.OUTBOX_BYTES_MAX, values, read);
        if (!values.isGiven(Settings.SESSION_TIMEOUT_MIN)) {
            read.remove(Settings.SESSION_TIMEOUT_MIN.key()); // GroveConfig then picks a default per client protocol.
        }
        GroveConfig config = new GroveConfig(read);
        checkTogether(config, values, heapBytes);
        rejectIfAny(values);
        PortProtection.check(config, values);
        rejectIfAny(values);
        return new Loaded(config, effective(values));
    }

    /**
     * Returns a source of the configuration that a restart with the same flags and environment would load.
     * @param loaded the configuration loaded at startup
     */
    public static ConfigSource source(List<String> arguments, GroveConfig loaded) {
        Sources sources = new Sources(new Values());
        sources.readFlags(arguments);
        sources.readEnvironment(System.getenv());
        return sources.isFileReadOnce() ? () -> loaded : () -> load(arguments).config();
    }

    private static void rejectIfAny(Values values) throws ConfigException {
        if (!values.problems().isEmpty()) {
            throw new ConfigException(values.problems());
        }
    }

    /** Checks the constraints between settings. */
    private static void checkTogether(GroveConfig config, Values values, long heapBytes) {
        List<MemberAddress> members = config.get(Settings.MEMBERS);
        List<String> ids = members.stream().map(member -> member.id().value()).toList();
        boolean bootstraps = config.get(Settings.BOOTSTRAP);
        if (bootstraps && !InitialMembers.isValidCount(members.size())) {
            values.reject(Settings.MEMBERS, InitialMembers.COUNTS + " members when bootstrap is true");
        }
        if (bootstraps && config.get(Settings.JOIN)) {
            values.reject(Settings.JOIN, "false when bootstrap is true");
        }
        if (config.get(Settings.JOIN) && members.size() == 1) {
            values.reject(Settings.MEMBERS, "this member and at least one existing member when join is true");
        }
        if (Set.copyOf(ids).size() != ids.size()) {
            values.reject(Settings.MEMBERS, "each id once");
        }
        List<String> addresses = new ArrayList<>();
        members.forEach(member ->
                addresses.addAll(List.of(member.clientAddress(), member.peerAddress(), member.raftAddress())));
        if (Set.copyOf(addresses).size() != addresses.size()) {
            values.reject(Settings.MEMBERS, "each host and port once");
        }
        if (!ids.contains(config.get(Settings.MEMBER))) {
            values.reject(Settings.MEMBER, "one of the ids in members, which are " + String.join(", ", ids));
        }
        members.stream()
                .filter(member -> member.id().value().equals(config.get(Settings.MEMBER)))
                .forEach(self -> checkPorts(self, config, values));
        if (config.get(Settings.SESSION_TIMEOUT_MIN) > config.get(Settings.SESSION_TIMEOUT_MAX)) {
            values.reject(Settings.SESSION_TIMEOUT_MIN, "at most session.timeout.max");
        }
        if (config.get(Settings.ELECTION_TIMEOUT_MIN) >= config.get(Settings.ELECTION_TIMEOUT_MAX)) {
            values.reject(Settings.ELECTION_TIMEOUT_MAX, "more than election.timeout.min");
        }
        if (config.get(Settings.TICK) * 4 > config.get(Settings.SESSION_TIMEOUT_MIN)) {
            values.reject(Settings.TICK, "at most a quarter of session.timeout.min");
        }
        RequestSizes.check(config, values, heapBytes);
        TlsSettings.check(config, values);
        TokenSettings.check(config, values);
        TracingEndpoint.check(config, values);
    }

    private static void checkPorts(MemberAddress self, GroveConfig config, Values values) {
        List<Integer> taken = new ArrayList<>(List.of(self.clientPort(), self.peerPort(), self.raftPort()));
        for (Setting<Integer> setting : List.of(
                Settings.ADMIN_PORT, ZooKeeperSettings.PORT, ZooKeeperSettings.SECURE_PORT, Settings.CONSOLE_PORT)) {
            int port = config.get(setting);
            if (port != 0 && taken.contains(port)) {
                values.reject(setting, "a port that this member does not already use, in members or another setting");
            }
            taken.add(port);
        }
    }

    private static List<String> effective(Values values) {
        List<String> lines = new ArrayList<>();
        for (Setting<?> setting : Settings.ALL) {
            if (values.isGiven(setting)) {
                Values.Given given = requireNonNull(values.given(setting));
                lines.add(setting.key() + "=" + setting.shown(given.text()) + " (" + given.origin() + ")");
            }
        }
        return lines;
    }
}
