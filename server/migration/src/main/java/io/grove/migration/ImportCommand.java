package io.grove.migration;

import io.grove.api.internal.file.PartFile;
import io.grove.cli.BaseCommand;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.OutputOptions;
import io.grove.cli.file.UserPath;
import io.grove.file.PrivateFiles;
import io.grove.machine.MachineState;
import io.grove.migration.check.SourceLoad;
import io.grove.migration.config.ServerConfig;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.file.DataDirectory;
import io.grove.migration.file.ExportFile;
import io.grove.migration.file.MissingLogs;
import io.grove.migration.remote.ClientPortOptions;
import io.grove.migration.remote.QuorumAccess;
import io.grove.migration.remote.RunningEnsemble;
import io.grove.migration.tree.ForeignTree;
import io.grove.migration.tree.ImportedState;
import io.grove.migration.tree.Remarks;
import io.grove.server.time.SystemTicker;
import io.grove.snapshot.BackupInput;
import io.grove.snapshot.SnapshotReader;
import io.grove.snapshot.SnapshotSummary;
import io.grove.snapshot.SnapshotWriter;
import io.grove.tree.ZnodePath;
import java.io.BufferedOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove import}: creates a Grove backup from ZooKeeper's data, or from an export. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description = {
            "Converts the data of ZooKeeper 3.4 to 3.9 into a backup for a new ensemble.",
            "Versions, zxids, timestamps, ACLs and quotas are kept; sessions and ephemeral znodes are not.",
            "It also reads the output of 'grove export', and rejects it if a znode is missing."
        },
        footer = {
            "",
            "Later writes to ZooKeeper are not included. The directory may be a copy; a running server's directory can"
                    + " change while it is read. Before clients switch to Grove, stop ZooKeeper, and run"
                    + " 'grove move-fence' for each server.",
            "Exit codes: 1 FROM is unreadable or incomplete, or the backup can't be written, 2 usage."
        })
public final class ImportCommand extends BaseCommand {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final String SERVER = "(\\[[^/\\],]+]|[^/:,]+):\\d{1,5}";
    private static final Pattern SERVERS = Pattern.compile(SERVER + "(," + SERVER + ")*");

    @Parameters(
            index = "0",
            paramLabel = "FROM",
            description = {
                "ZooKeeper's dataDir, or the zoo.cfg that names it. For running servers, HOST:PORT,... with their"
                        + " quorum ports: the first port of each server.N line, usually 2888.",
                "Or a file with the output of 'grove export', optionally gzipped; - reads standard input."
            })
    private String from = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The backup to write. It must not exist.")
    private Path file = Path.of("");

    @Option(names = "--logs", paramLabel = "FOLDER", description = "ZooKeeper's dataLogDir. Default: its dataDir")
    private @Nullable Path logs;

    @Option(names = "--snapshot-only", description = "Reads only the snapshot, and ignores the transaction logs.")
    private boolean isSnapshotOnly;

    @Option(
            names = "--ignore-digest",
            description =
                    "Continues even if ZooKeeper's digests differ from the tree, or are missing at an epoch change."
                            + " Data may then be missing.")
    private boolean isDigestIgnored;

    @Option(
            names = "--config",
            paramLabel = "ZOO.CFG",
            description = "A server's zoo.cfg, if the quorum ports require TLS or SASL.")
    private @Nullable Path config;

    @Mixin
    private final ClientPortOptions clientPort = new ClientPortOptions();

    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Override
    public Integer call() throws AccessDeniedException {
        if (Files.exists(file)) {
            throw wrongUsage(file + " exists");
        }
        String conflict = clientPort.conflict();
        if (conflict != null) {
            throw wrongUsage(conflict);
        }
        if (config != null && (clientPort.isChosen() || !SERVERS.matcher(from).matches())) {
            throw wrongUsage("--config applies only to quorum ports");
        }
        try {
            List<String> remarks = new ArrayList<>();
            SnapshotSummary source =
                    write(!clientPort.isChosen() && isExport() ? ofExport(remarks) : ofZooKeeper(remarks));
            compareBackup(source);
            remarks.forEach(this::printRemark);
            printResult(source);
            return 0;
        } catch (AccessDeniedException e) {
            throw e; // The message is only a path; the error handler shared by all commands adds the explanation.
        } catch (IOException | IllegalArgumentException e) {
            printRemark("grove: " + e.getMessage());
            return GroveCli.REFUSED;
        }
    }

    /** Whether the source is an export. A pipe can be read only once, so it is always treated as an export. */
    private boolean isExport() throws IOException {
        Path source = UserPath.of(from);
        return from.equals("-")
                || (Files.isRegularFile(source)
                        ? ExportFile.isExport(source)
                        : Files.exists(source) && !Files.isDirectory(source));
    }

    private MachineState ofExport(List<String> remarks) throws IOException {
        rejectOptionsOfDirectories();
        // Not Files.newInputStream, whose available() fails for a pipe; buffered streams call it.
        try (InputStream in = from.equals("-")
                ? System.in
                : new FileInputStream(UserPath.of(from).toFile())) {
            return ExportFile.read(in, remarks::add);
        } catch (IllegalArgumentException e) {
            throw new IOException(from + ": " + e.getMessage(), e);
        }
    }

    private MachineState ofZooKeeper(List<String> remarks) throws IOException {
        ForeignTree tree;
        if (clientPort.isChosen()) {
            tree = ofClientPort(remarks);
        } else {
            tree = SERVERS.matcher(from).matches() ? ofServers() : ofDirectory();
        }
        if (!isDigestIgnored) {
            tree.digest().requireNoDoubt();
        }
        long nowMs = new SystemTicker().wallMillis();
        remarks.addAll(Remarks.about(tree, nowMs).lines());
        return ImportedState.of(tree, nowMs);
    }

    private void rejectOptionsOfDirectories() {
        if (logs != null || isSnapshotOnly) {
            throw wrongUsage("--logs and --snapshot-only apply only to a dataDir");
        }
    }

    private ForeignTree ofClientPort(List<String> remarks) throws IOException {
        rejectOptionsOfDirectories();
        int slash = from.indexOf('/');
        String servers = slash < 0 ? from : from.substring(0, slash);
        if (!SERVERS.matcher(servers).matches()) {
            throw wrongUsage("with --client-port, FROM is HOST:PORT,...[/chroot]");
        }
        ZnodePath top = slash < 0 ? ZnodePath.ROOT : new ZnodePath(from.substring(slash));
        return clientPort.read(addresses(servers), top, this::printRemark, remarks::add);
    }

    private ForeignTree ofServers() throws IOException {
        rejectOptionsOfDirectories();
        List<InetSocketAddress> servers = addresses(from);
        QuorumAccess access = config == null ? QuorumAccess.PLAIN : QuorumAccess.of(readConfig(config));
        try {
            return RunningEnsemble.read(servers, access, this::printRemark);
        } catch (IOException e) {

            boolean hasResponded = Stream.of(e.getSuppressed())
                    .anyMatch(one -> !(one instanceof ConnectException || one instanceof UnknownHostException));
            if (config == null && hasResponded) {
                printRemark("quorum ports with TLS or SASL need --config, and a client port needs --client-port");
            }
            throw e;
        }
    }

    private ZooCfg readConfig(Path named) throws IOException {
        if (!Files.exists(named) || Files.isDirectory(named)) {
            throw wrongUsage("there is no file " + named);
        }
        return ZooCfg.read(named);
    }

    private List<InetSocketAddress> addresses(String list) {
        List<InetSocketAddress> servers = new ArrayList<>();
        for (String server : list.split(",", -1)) {
            int colon = server.lastIndexOf(':');
            int port = Integer.parseInt(server.substring(colon + 1));
            if (port > 65_535) {
                throw wrongUsage(port + " is not a valid port");
            }
            servers.add(new InetSocketAddress(server.substring(0, colon), port));
        }
        return servers;
    }

    private ForeignTree ofDirectory() throws IOException {
        Path directory = UserPath.of(from);
        Path logDirectory = logs == null ? directory : logs;
        ZooCfg zoo = Files.isRegularFile(directory) ? ZooCfg.read(directory) : null;
        if (zoo != null) {
            ServerConfig server = ServerConfig.of(zoo);
            directory = server.snapshots();
            logDirectory = logs == null ? server.logs() : logs;
        }
        for (Path needed : new Path[] {directory, logDirectory}) {
            if (!Files.isDirectory(needed)) {
                throw wrongUsage("there is no directory " + needed);
            }
        }
        if (isSnapshotOnly) {
            return ofSnapshot(directory);
        }
        if (zoo != null
                && DataDirectory.looksUnused(directory, logDirectory)
                && SourceLoad.measure(zoo, List.of()).isUnused()) {
            return DataDirectory.readUnused(directory, this::printRemark);
        }
        try {
            return DataDirectory.read(directory, logDirectory, this::printRemark);
        } catch (MissingLogs e) {
            throw new IOException(
                    e.getMessage() + ". Specify the logs with --logs, or pass --snapshot-only if you can accept losing"
                            + " any later writes",
                    e);
        }
    }

    private ForeignTree ofSnapshot(Path directory) throws IOException {
        ForeignTree tree = DataDirectory.read(directory, null, this::printRemark);
        if (tree.zxid() < DataDirectory.newestSnapshotZxid(directory)) {
            throw new IOException(
                    "the newest snapshot is damaged: remove it from " + directory + " to use an older one");
        }
        return tree;
    }

    /**
     * Writes the backup. The file gets its name only when it is complete and on disk, so that no reader sees half of
     * it.
     */
    private SnapshotSummary write(MachineState state) throws IOException {
        Path parent = file.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            throw new IOException("there is no directory " + parent);
        }
        try (PartFile part = PartFile.create(file, PrivateFiles.fileAttributes(file))) {
            OutputStream out = new BufferedOutputStream(part.out(), BUFFER_BYTES);
            SnapshotWriter.write(state, out);
            out.flush();
            part.complete(String.valueOf(file.getFileName()));
        }
        return SnapshotSummary.of(state);
    }

    /**
     * Reads the backup as a member would, and deletes it unless it matches the source. Compares summaries, because the
     * source's tree is no longer in the heap.
     */
    private void compareBackup(SnapshotSummary source) throws IOException {
        try (InputStream in = BackupInput.open(file.toAbsolutePath())) {
            if (!SnapshotSummary.of(SnapshotReader.read(in)).equals(source)) {
                throw new IOException("it differs from the source");
            }
        } catch (IOException e) {
            Files.delete(file);
            throw new IOException("the backup could not be restored, and was deleted: " + e.getMessage(), e);
        }
    }

    private void printResult(SnapshotSummary summary) {
        String digest = HexFormat.of().toHexDigits(summary.digest());
        JsonLine fields = new JsonLine()
                .put("file", file.toString())
                .put("znodes", summary.znodes())
                .put("data_bytes", summary.dataBytes())
                .put("quotas", summary.quotas())
                .put("zxid", summary.zxid())
                .put("digest", digest);
        String text = "%s: %,d znodes, %,d bytes of data, %,d quotas, zxid %d, digest %s"
                .formatted(file, summary.znodes(), summary.dataBytes(), summary.quotas(), summary.zxid(), digest);
        String next = "Try it: grove up --data NEW-FOLDER --set restore.file=" + file.toAbsolutePath();
        output.output().result(fields, summary.zxid(), List.of(text, next));
    }
}
