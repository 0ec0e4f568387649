package io.grove.tools.snapshot;

import picocli.CommandLine.Command;

/** {@code grove snapshot}: checks and prints backups and snapshots, without an ensemble. */
@Command(
        name = "snapshot",
        description = {
            "Verifies and inspects backup and snapshot files. No ensemble is needed.",
            "Checks the whole file's checksums, invariants and digest, and needs as much memory as a member."
        },
        subcommands = {VerifyCommand.class, InspectCommand.class})
public final class SnapshotCommand {}
