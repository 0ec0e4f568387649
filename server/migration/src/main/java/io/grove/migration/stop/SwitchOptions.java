package io.grove.migration.stop;

import io.grove.cli.ConnectionOptions;
import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.remote.QuorumAccess;
import io.grove.migration.source.Source;
import io.grove.server.time.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code grove move} stops ZooKeeper by itself. */
public final class SwitchOptions {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    @Option(
            names = "--stop-command",
            paramLabel = "COMMAND",
            description = "A shell command that permanently stops the server named by the environment variables"
                    + " ZOOKEEPER_HOST and ZOOKEEPER_ID, such as 'ssh \"$ZOOKEEPER_HOST\" sudo systemctl stop"
                    + " zookeeper'. As soon as Grove has caught up, it is run for each server in the right order."
                    + " ZOOKEEPER_SPARE is true if ZooKeeper keeps serving without that server.")
    private @Nullable String command;

    @Option(
            names = "--stop-timeout",
            paramLabel = "TIME",
            converter = ConnectionOptions.Time.class,
            description = "How long the stop of one server may take. Default: 60s.")
    private @Nullable Duration timeout;

    @Option(
            names = "--ignore-client-addresses",
            description = "Runs the stop command even if Curator clients would not find Grove, for a site that has no"
                    + " such clients.")
    private boolean areAddressesIgnored;

    public boolean isAutomatic() {
        return command != null;
    }

    public boolean areAddressesIgnored() {
        return areAddressesIgnored;
    }

    /** What is wrong with the options, if anything. */
    public Optional<String> mistake() {
        if (command == null) {
            return timeout == null ? Optional.empty() : Optional.of("--stop-timeout needs --stop-command");
        }
        return command.isBlank() ? Optional.of("--stop-command is empty") : Optional.empty();
    }

    /** Checks the stop command, and prepares the switch. Null without a stop command. */
    public @Nullable AutomaticSwitch prepare(
            Source source, ZooCfg config, Voters voters, Ticker ticker, Consumer<String> progress)
            throws IOException, InterruptedException {
        if (command == null) {
            return null;
        }
        StopCommand stopper = new StopCommand(command, progress);
        stopper.check(voters.withObservers());
        QuorumAccess access = voters.observers().isEmpty() ? QuorumAccess.PLAIN : QuorumAccess.of(config);
        return new AutomaticSwitch(
                new WatchedServers(source, config, voters, access),
                stopper,
                Objects.requireNonNullElse(timeout, DEFAULT_TIMEOUT),
                ticker,
                progress);
    }
}
