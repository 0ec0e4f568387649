package io.grove.migration.stop;

import io.grove.cli.ConnectionOptions;
import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.remote.QuorumAccess;
import io.grove.migration.source.Source;
import io.grove.server.time.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code grove move} stops and fences ZooKeeper by itself. */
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
            names = "--fence-command",
            paramLabel = "COMMAND",
            description = "A shell command that runs 'grove move-fence' for the server named by ZOOKEEPER_HOST and"
                    + " ZOOKEEPER_ID, such as 'ssh \"$ZOOKEEPER_HOST\" sudo grove move-fence"
                    + " /etc/zookeeper/conf/zoo.cfg'. It is run for each voter as soon as Grove serves. Default: fence"
                    + " the directories on this machine.")
    private @Nullable String fenceCommand;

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
        if (fenceCommand != null && fenceCommand.isBlank()) {
            return Optional.of("--fence-command is empty");
        }
        if (command == null) {
            return timeout == null ? Optional.empty() : Optional.of("--stop-timeout needs --stop-command");
        }
        return command.isBlank() ? Optional.of("--stop-command is empty") : Optional.empty();
    }

    /**
     * Checks the fence command, and prepares the fencing.
     *
     * @param local the fences on this machine by server id, which are used without a fence command
     * @param cancelled completes if the operator does not want to wait for the fence commands
     */
    public Fencing fencing(
            Voters voters,
            Map<Long, Fence> local,
            CompletableFuture<Void> cancelled,
            Ticker ticker,
            Consumer<String> progress)
            throws IOException, InterruptedException {
        if (fenceCommand == null) {
            return new Fencing(voters, new LocalFences(local, progress), progress);
        }
        OperatorCommand fencer = new OperatorCommand("fence command", fenceCommand, progress);
        fencer.check(voters.servers().values());
        RemoteFences remote = new RemoteFences(fencer, voters, ticker, progress);
        var _ = cancelled.thenRun(remote::cancel);
        return new Fencing(voters, remote, progress);
    }

    /** Checks the stop command, and prepares the switch. Null without a stop command. */
    public @Nullable AutomaticSwitch prepare(
            Source source, ZooCfg config, Voters voters, Ticker ticker, Consumer<String> progress)
            throws IOException, InterruptedException {
        if (command == null) {
            return null;
        }
        OperatorCommand stopper = new OperatorCommand("stop command", command, progress);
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
