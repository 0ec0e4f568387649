package io.grove.tools.snapshot;

import picocli.CommandLine.Command;

/** {@code grove snapshot}: checks and prints backups and snapshots, without an ensemble. */
@Command(
        name = "snapshot",
        description = {
            "Checks and prints a backup, or a snapshot of a member, without an ensemble.",
            "Verifies checksums, invariants and digest of the whole file, and needs as much memory as a member."
        },
        subcommands = {VerifyCommand.class, InspectCommand.class})
public final class SnapshotCommand {}
