package io.grove.migration;

import io.grove.cli.BaseCommand;
import io.grove.cli.GroveCli;
import io.grove.cli.OutputOptions;
import io.grove.migration.check.ClientNeeds;
import io.grove.migration.check.MoveAdvice;
import io.grove.migration.check.OperationsTranslation;
import io.grove.migration.check.RemainingSettings;
import io.grove.migration.check.SecurityTranslation;
import io.grove.migration.check.ServerList;
import io.grove.migration.check.SourceLoad;
import io.grove.migration.check.Translation;
import io.grove.migration.check.TreeNeeds;
import io.grove.migration.config.JvmFlags;
import io.grove.migration.config.ServerConfig;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.config.ZooSettings;
import io.grove.migration.file.DataDirectory;
import io.grove.migration.file.MissingLogs;
import io.grove.migration.tree.ForeignTree;
import io.grove.migration.tree.Remarks;
import io.grove.server.config.ConfigException;
import io.grove.server.config.ConfigLoader;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.TlsSettings;
import io.grove.server.sasl.Mechanisms;
import io.grove.server.sasl.SaslSetupException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove move-check}: reports what members need to replace a ZooKeeper. */
@Command(
        name = "move-check",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the Grove configuration that replaces a ZooKeeper ensemble.",
            "It reads the settings and data of one server, asks all running servers for their watches and connections,"
                    + " and changes nothing. Comments in the output give the heap size, each setting without an"
                    + " equivalent, and each znode that Grove would reject as a write."
        },
        footer = {"", "Exit codes: 1 something needs a decision (DECIDE in the output), or can't be read; 2 usage."})
public final class MoveCheckCommand extends BaseCommand {
    private static final int ID_BYTES_MAX = 100;
    private static final List<String> USUAL_KEYS = List.of("dataDir", "tickTime", "clientPort", "initLimit");

    @Parameters(index = "0", paramLabel = "ZOO.CFG", description = "A ZooKeeper server's configuration file.")
    private Path file = Path.of("");

    @Option(
            names = "--jvm-flags",
            paramLabel = "FLAGS",
            description =
                    "The server's JVM flags, separated by spaces. Default: those in zookeeper-env.sh and java.env next"
                            + " to ZOO.CFG")
    private @Nullable String jvmFlags;

    @Option(
            names = "--data",
            paramLabel = "FOLDER",
            description = "ZooKeeper's dataDir, or a copy. Default: as in ZOO.CFG")
    private @Nullable Path data;

    @Option(
            names = "--logs",
            paramLabel = "FOLDER",
            description = "ZooKeeper's dataLogDir. Default: --data, or as in ZOO.CFG")
    private @Nullable Path logs;

    @Option(names = "--settings-only", description = "Does not read the data, and queries no server.")
    private boolean isSettingsOnly;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Override
    public Integer call() throws AccessDeniedException {
        if (!Files.isRegularFile(file)) {
            throw wrongUsage("there is no file " + file);
        }
        if (isSettingsOnly && (data != null || logs != null)) {
            throw wrongUsage("--settings-only reads neither --data nor --logs");
        }
        try {
            MoveAdvice advice = new MoveAdvice();
            long heapBytes = check(ZooCfg.read(file), advice);
            String heap = (heapBytes >> 20) + "m";
            output.output().result(advice.json(heap), heap, advice.lines(heap));
            if (advice.decisions() > 0) {
                printRemark("grove: points that need a decision: " + advice.decisions());
            }
            return advice.decisions() == 0 ? 0 : GroveCli.REFUSED;
        } catch (AccessDeniedException e) {
            throw e; // The message is only a path; the error handler shared by all commands adds the explanation.
        } catch (IOException | IllegalArgumentException e) {
            printRemark("grove: " + e.getMessage());
            return GroveCli.REFUSED;
        }
    }

    /** Adds the findings to {@code advice}, and returns the recommended heap size of a member in bytes. */
    private long check(ZooCfg config, MoveAdvice advice) throws IOException {
        // Rejects a file that is not a zoo.cfg: its lines may be secret, and must not be printed as unknown keys.
        if (USUAL_KEYS.stream().allMatch(key -> config.get(key).isEmpty())) {
            throw new IOException(
                    file + " is not a ZooKeeper configuration: it has none of " + String.join(", ", USUAL_KEYS));
        }
        Optional<ServerConfig> directories = directories(config);
        JvmFlags flags = flags(advice);
        ZooSettings zoo = new ZooSettings(config, flags);
        int members = ServerList.translate(
                zoo, directories.isEmpty() ? "" : myId(directories.get().snapshots()), advice);
        Translation translation = new Translation(zoo, advice);
        translation.limits();
        new SecurityTranslation(zoo, advice).translate(flags);
        new OperationsTranslation(zoo, advice).translate(flags);
        TreeNeeds needs = new TreeNeeds();
        SourceLoad load = new SourceLoad();
        if (isSettingsOnly) {
            advice.remark("the data was not read, so heap and sizes may be too small");
            advice.remark("the watches and connections are unknown, because --settings-only queries no server");
        } else {
            ServerConfig server = directories.orElseThrow(
                    () -> new IOException(file + " names no dataDir: specify it with --data, or pass --settings-only"));
            load = SourceLoad.measure(config, List.of());
            ForeignTree tree = read(server.snapshots(), logs == null ? server.logs() : logs, load);
            Optional<String> doubt = tree.digest().doubt();
            if (tree.digest().differs()) {
                advice.decide(
                        "grove move and grove import would reject this directory, and say: " + doubt.orElseThrow());
            } else if (doubt.isPresent()) {
                advice.remark("no digest verifies the logs across an election. grove move needs none while it follows a"
                        + " leader; this directory needs grove move --ignore-digest or grove import"
                        + " --ignore-digest");
            }
            Remarks.aboutAdministrators(tree).ifPresent(advice::step);
            advice.limitPause(tree);
            needs.measure(tree);
        }
        ClientNeeds clients = new ClientNeeds(load, needs, members);
        load.gaps().forEach(advice::step);
        if (load.isMeasured()) {
            advice.remark(clients.summary());
        }
        long heapBytes = needs.advise(translation.number("jute.maxbuffer").orElse(0), clients, advice);
        RemainingSettings.report(zoo, advice);
        tryOut(advice, heapBytes);
        return heapBytes;
    }

    /** An embedded server, such as Solr's, may have no dataDir in its configuration. */
    private Optional<ServerConfig> directories(ZooCfg config) throws IOException {
        if (data != null) {
            return Optional.of(new ServerConfig(data, data));
        }
        return config.get("dataDir").isEmpty() ? Optional.empty() : Optional.of(ServerConfig.of(config));
    }

    private JvmFlags flags(MoveAdvice advice) throws IOException {
        JvmFlags flags = jvmFlags == null ? JvmFlags.beside(file) : JvmFlags.of(jvmFlags, "--jvm-flags");
        flags.doubts().forEach(doubt -> advice.decide(doubt + ": pass the running server's flags with --jvm-flags"));
        advice.remark(
                flags.origins().isEmpty()
                        ? "no JVM flags were found; if the server has any, such as jute.maxbuffer, pass them with"
                                + " --jvm-flags"
                        : "the JVM flags are from " + String.join(" and ", flags.origins()));
        return flags;
    }

    private static String myId(Path snapshots) throws IOException {
        Path id = snapshots.resolve("myid");
        if (!Files.isRegularFile(id) || !Files.isReadable(id)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(id)) {
            return new String(in.readNBytes(ID_BYTES_MAX), StandardCharsets.ISO_8859_1).strip();
        }
    }

    private ForeignTree read(Path snapshots, Path logDirectory, SourceLoad load) throws IOException {
        for (Path needed : new Path[] {snapshots, logDirectory}) {
            if (!Files.isDirectory(needed)) {
                throw new IOException("there is no directory " + needed
                        + ": specify it with --data or --logs, or pass --settings-only");
            }
        }
        if (load.isUnused() && DataDirectory.looksUnused(snapshots, logDirectory)) {
            return DataDirectory.readUnused(snapshots, this::printRemark);
        }
        try {
            return DataDirectory.read(snapshots, logDirectory, this::printRemark);
        } catch (MissingLogs e) {
            throw new IOException(e.getMessage() + ". Specify the logs with --logs, or pass --settings-only", e);
        }
    }

    /** Reads the settings and the JAAS file as a member does. */
    private static void tryOut(MoveAdvice advice, long heapBytes) {
        try {
            // A missing peer.tls.mode is checked last, so that it hides no other problem, and is reported only once.
            Map<String, String> withoutMtls = Map.of("GROVE_PEER_TLS_MODE", "off");
            readJaasFile(
                    ConfigLoader.load(advice.flags(), withoutMtls, heapBytes).config(), advice);
            if (!advice.asksAbout(TlsSettings.PEER_TLS_MODE)) {
                var _ = ConfigLoader.load(advice.flags(), Map.of(), heapBytes);
            }
        } catch (ConfigException e) {
            e.problems().forEach(problem -> advice.decide("a member would not start: " + problem));
        }
    }

    private static void readJaasFile(GroveConfig config, MoveAdvice advice) {
        try {
            var _ = Mechanisms.read(config);
        } catch (SaslSetupException e) {
            advice.decide("a member would not start on this machine: " + e.getMessage());
        }
    }
}
