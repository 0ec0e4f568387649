package io.grove.cli.access;

import io.grove.api.internal.text.SavedText;
import io.grove.cli.ConnectedCommand;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.ExposureOption;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.cli.TextTable;
import io.grove.cli.history.BackupDestination;
import io.grove.cli.history.DirectoryBackup;
import io.grove.cli.policy.Texts;
import io.grove.cli.tenant.TenantMover;
import io.grove.client.ClientConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code grove tenant} that move a tenant to another ensemble. */
abstract class TenantMoveCommand extends ConnectedCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The tenant.", converter = Texts.Name.class)
    String name = "";

    abstract int run(TenantMover moves) throws InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
        if (!(source() instanceof GroveCli)) {
            throw wrongUsage("this command does not run in 'grove shell'");
        }
        try {
            return run(new TenantMover(name, output()::remark));
        } catch (IllegalArgumentException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
    }

    static ClientConfig reached(ConnectionOptions options) {
        options.requireReachable();
        return options.configWithoutSession();
    }

    final int print(JsonLine fields, String text) {
        output().result(fields.put("tenant", name), "", text);
        return 0;
    }

    final int print(TenantMover.Arrival arrival, String location) {
        arrival.omissions().forEach(output()::incomplete);
        return print(
                new JsonLine().put("znodes", arrival.znodes()).put("finished_before", arrival.znodes() == 0),
                name + " is served " + location
                        + (arrival.znodes() == 0
                                ? " already; nothing was copied now."
                                : ", with " + arrival.znodes() + " znodes."));
    }

    /** Runs all steps of a move. */
    @Command(
            name = "move",
            description = {
                "Moves a tenant to another ensemble, with its znodes, roles, users and limits.",
                "Its sessions are closed, and it is unavailable during the copy. After a failure, repeat the command."
            })
    static final class Move extends TenantMoveCommand {
        @Option(names = "--to", required = true, paramLabel = "CONTEXT", description = "The destination's context.")
        private String context = "";

        @Option(names = "--dry-run", description = "Only checks, and lists the roles and users that would stay behind.")
        private boolean isDryRun;

        @Option(names = "--leave-behind", description = "Moves the tenant even if roles or users stay behind.")
        private boolean mayLeaveBehind;

        @Mixin
        private final ExposureOption exposureOption = new ExposureOption();

        @Override
        int run(TenantMover moves) throws InterruptedException {
            ClientConfig destination = reached(ownConnection().ofContext(context));
            TenantMover.Options options = new TenantMover.Options(
                    isDryRun, mayLeaveBehind, output()::incomplete, exposureOption.consent(output()));
            TenantMover.Arrival arrival = moves.move(reached(connection()), destination, options);
            return isDryRun && arrival.znodes() > 0
                    ? print(new JsonLine().put("dry_run", true), name + " can move; nothing was changed.")
                    : print(arrival, "by " + context);
        }
    }

    /** Step 1 of a manual move: stops serving the tenant. */
    @Command(
            name = "freeze",
            description = "Stops serving a tenant before its final backup. Closes its sessions, and all sessions with"
                    + " ephemeral znodes in its subtree.")
    static final class Freeze extends TenantMoveCommand {
        @Override
        int run(TenantMover moves) {
            int ended = moves.freeze(reached(connection()));
            return print(new JsonLine().put("sessions", ended), name + " is frozen; sessions ended: " + ended + ".");
        }
    }

    /** Aborts a move. */
    @Command(name = "unfreeze", description = "Serves a frozen tenant again. Make sure no other ensemble serves it.")
    static final class Unfreeze extends TenantMoveCommand {
        @Option(names = "--force", description = "Unfreezes it even if 'grove tenant move' froze it.")
        private boolean isForced;

        @Override
        int run(TenantMover moves) throws InterruptedException {
            moves.unfreeze(reached(connection()), isForced);
            return print(new JsonLine(), name + " is served here.");
        }
    }

    /** Step 2 of a manual move: backs up the tenant. */
    @Command(name = "backup", description = "Backs up one tenant, without its ephemerals. Requires the backup duty.")
    static final class Backup extends TenantMoveCommand {
        @Parameters(
                index = "1",
                paramLabel = "FILE",
                description = "A new file, a pipe, or - for standard output. A name ending in .gz is compressed.")
        private Path file = Path.of("");

        @Override
        int run(TenantMover moves) {
            BackupDestination target = new BackupDestination(file);
            target.obstacle().ifPresent(obstacle -> {
                throw wrongUsage(obstacle);
            });
            target.remark().ifPresent(output()::remark);
            TenantMover.Backup backup = moves.backup(reached(connection()));
            long bytes = DirectoryBackup.write(target, backup.content());
            Output output = target.resultOutput(output());
            backup.omissions().forEach(output::incomplete);
            output.result(
                    new JsonLine()
                            .put("tenant", name)
                            .put("file", file.toString())
                            .put("zxid", backup.zxid())
                            .put("znodes", backup.znodes())
                            .put("bytes", bytes),
                    backup.zxid(),
                    new TextTable("file", file.toString())
                            .row("zxid", backup.zxid())
                            .row("znodes", backup.znodes())
                            .row("bytes", bytes));
            return 0;
        }
    }

    /** Step 3 of a manual move: restores the tenant at the destination. */
    @Command(
            name = "restore",
            description = "Restores a tenant into a running ensemble that lacks it. Repeat it after a failure.")
    static final class Restore extends TenantMoveCommand {
        @Parameters(index = "1", paramLabel = "FILE", description = "A tenant or ensemble backup, or - for stdin.")
        private Path file = Path.of("");

        @Option(
                names = "--force",
                description = "Even if the tenant was not frozen for the backup, or had moved. Confirms that no other"
                        + " ensemble serves it.")
        private boolean isForced;

        @Mixin
        private final ExposureOption exposureOption = new ExposureOption();

        @Override
        int run(TenantMover moves) throws InterruptedException {
            try {
                return print(
                        moves.restore(file, reached(connection()), exposureOption.consent(output()), isForced), "here");
            } catch (IOException e) {
                output().failure("UNREADABLE", file + " cannot be read: " + SavedText.fault(e), Optional.empty());
                return GroveCli.REFUSED;
            }
        }
    }

    /** The last step of a move: deletes the tenant at the source. */
    @Command(
            name = "discard",
            description = "Deletes a tenant that has moved, or an incomplete copy, with its znodes, quotas and roles."
                    + " Its users remain, and its root stays a closed path.")
    static final class Discard extends TenantMoveCommand {
        @Option(
                names = "--force",
                description = "Even if its move did not finish. Make sure another ensemble serves it.")
        private boolean isForced;

        @Override
        int run(TenantMover moves) {
            boolean existed = moves.discard(reached(connection()), isForced);
            return print(
                    new JsonLine().put("existed", existed),
                    existed ? name + " is discarded." : "There is no tenant " + name + "; nothing was deleted.");
        }
    }
}
