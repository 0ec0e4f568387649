package io.grove.migration;

import io.grove.api.internal.file.PartFile;
import io.grove.cli.ExposureOption;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.cli.OutputFormat;
import io.grove.cli.RefusedException;
import io.grove.cli.state.AccessValues;
import io.grove.cli.state.PolicyChange;
import io.grove.cli.subtree.Exposure;
import io.grove.cli.subtree.Grants;
import io.grove.file.PrivateFiles;
import io.grove.machine.MachineState;
import io.grove.migration.file.SnapshotFile;
import io.grove.migration.file.ZnodeLine;
import io.grove.migration.tree.ExportedTree;
import io.grove.migration.tree.Remarks;
import io.grove.tree.TreeWalk;
import io.grove.tree.ZnodePath;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove export}: converts a backup, or the data of a stopped ensemble, to other formats. */
@Command(
        name = "export",
        description = {
            "Converts a backup to JSON or to a ZooKeeper data directory.",
            "Writes one JSON object per znode and line, with data in Base64, or a ZooKeeper data directory without"
                    + " ephemeral znodes. 'grove import' reads both. Neither includes the access policy, so the"
                    + " export fails if closed paths protect znodes more than their ACLs do.",
            "To go back to ZooKeeper, stop the members, and pass their data directories instead of a backup."
        })
public final class ExportCommand extends SnapshotFileCommand {
    private static final String ALLOW_INCOMPLETE = "--allow-incomplete";

    private static final String GIVE_ACLS =
            "an export has no closed paths, so first give these znodes ACLs that name only their clients";

    @Parameters(
            index = "1..*",
            paramLabel = "DIR",
            description =
                    "If FILE is a stopped member's data directory: the directories of the other members, or copies."
                            + " A majority of the voters is required, and the newest data is exported.")
    private List<Path> others = new ArrayList<>();

    @Option(
            names = "--zookeeper",
            paramLabel = "FOLDER",
            description =
                    "Writes a data directory for a new ZooKeeper instead. It must not exist, or contain only a myid"
                            + " file. All servers of an ensemble need the same data.")
    private @Nullable Path zookeeper;

    @Option(
            names = ALLOW_INCOMPLETE,
            description = "With --zookeeper, accepts a source that may lack acknowledged writes: a backup, or the"
                    + " directories of members that were running or have crashed.")
    private boolean isIncompleteAllowed;

    @Mixin
    private final ExposureOption exposureOption = new ExposureOption();

    @Override
    public Integer call() throws IOException {
        if (isIncompleteAllowed && zookeeper == null) {
            throw wrongUsage(ALLOW_INCOMPLETE + " needs --zookeeper");
        }
        if (others.isEmpty() && !Files.isDirectory(file())) {
            return super.call();
        }
        StoppedEnsemble ensemble;
        try {
            ensemble = StoppedEnsemble.read(
                    Stream.concat(Stream.of(file()), others.stream()).toList());
        } catch (RefusedException e) {
            return rejected(e.reason(), String.valueOf(e.getMessage()));
        }
        if (!accepts(ensemble.doubt()) || !export(ensemble.newest().state())) {
            return GroveCli.REFUSED;
        }
        if (ensemble.doubt().isEmpty()) {
            output().remark("The export has all acknowledged writes, from the newest data of "
                    + String.join(", ", ensemble.voters()) + ".");
            if (zookeeper != null) {
                output().remark("Move the members' data directories aside, so that they cannot serve again.");
            }
        }
        return 0;
    }

    @Override
    protected int run(MachineState state, long bytes) throws IOException {
        Optional<String> doubt =
                zookeeper == null ? Optional.empty() : Optional.of("a backup lacks the writes that followed it");
        return accepts(doubt) && export(state) ? 0 : GroveCli.REFUSED;
    }

    /** Reports why writes may be missing, and returns whether the export may continue. */
    private boolean accepts(Optional<String> doubt) {
        if (doubt.isEmpty()) {
            return true;
        }
        String problem = "acknowledged writes may be missing: " + doubt.get();
        if (zookeeper == null || isIncompleteAllowed) {
            output().warning(problem);
            return true;
        }
        rejected(
                "REFUSED",
                "nothing was exported, because " + problem + ". To lose nothing, stop the members, and then copy and"
                        + " export their data directories. For a rehearsal, or if that is impossible, add "
                        + ALLOW_INCOMPLETE);
        return false;
    }

    /** Exports a state, or reports why it cannot. Returns whether it was exported. */
    private boolean export(MachineState state) throws IOException {
        Exposure exposure = new Exposure(Set.of());
        if (state.access().hasClosedPaths()) {
            new PolicyChange(Grants.of(AccessValues.policy(state.access())), _ -> Grants.Holders.EVERYONE)
                    .addTo(exposure, state.tree().walk(ZnodePath.ROOT));
        }
        Optional<String> obstacle = exposure.obstacle(exposureOption.consent(output()), GIVE_ACLS);
        if (obstacle.isPresent()) {
            rejected("BAD_ARGUMENTS", "nothing was exported: " + obstacle.get());
            return false;
        }
        Remarks.aboutLost(state.access()).ifPresent(output()::incomplete);
        state.access().tenants().forEach((name, tenant) -> {
            if (tenant.moveState().isAway()) {
                output().incomplete(tenant.whyFrozen() + ", but the export has its znodes at " + tenant.root());
            }
        });
        if (zookeeper != null) {
            write(state, zookeeper);
        } else {
            print(state);
        }
        return true;
    }

    private void print(MachineState state) {
        Output output = output();
        if (output.format() == OutputFormat.TEXT) {
            output = new Output(output.out(), output.err(), OutputFormat.JSON);
        }
        for (TreeWalk walk = state.tree().walk(ZnodePath.ROOT); walk.advance(); ) {
            output.result(
                    ZnodeLine.write(walk.path(), walk.znode(), state.quotas()),
                    walk.path().value(),
                    "");
        }
    }

    private void write(MachineState state, Path directory) throws IOException {
        PrivateFiles.ensureDirectoryAndParents(directory);
        try (Stream<Path> files = Files.list(directory)) {
            if (files.anyMatch(file -> !file.endsWith("myid"))) {
                throw wrongUsage(directory + " is not empty");
            }
        }
        ExportedTree tree = ExportedTree.of(state);
        Path file = PrivateFiles.ensureDirectory(directory.resolve("version-2"))
                .resolve("snapshot." + Long.toHexString(tree.zxid()));
        Path stem = file.resolveSibling("export");
        try (PartFile part = PartFile.create(stem, PrivateFiles.fileAttributes(file))) {
            OutputStream out = new BufferedOutputStream(part.out(), 1 << 16);
            SnapshotFile.write(tree, out);
            out.flush();
            var _ = part.complete(file.getFileName().toString());
        }
        List<String> remarks = Remarks.about(state).lines();
        List<String> text = Stream.concat(
                        remarks.stream(),
                        Stream.of("Wrote " + file + ". Start a ZooKeeper with dataDir=" + directory.toAbsolutePath()))
                .toList();
        output().result(
                        new JsonLine().put("file", file.toString()).put("remarks", String.join("; ", remarks)),
                        file,
                        text);
    }
}
