package io.grove.ratis.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Makes the leader's snapshot and its member list take effect together, although they are two files (RB-44). The list
 * waits in a file of its own during the installation, and replaces Ratis's member list file once the snapshot is in
 * place.
 */
public final class ReceivedList {
    private ReceivedList() {}

    /** Stores the list of a snapshot that is about to be installed. Its index must not exceed the snapshot's. */
    public static void keep(Path groupDirectory, LogEntryProto list) throws IOException {
        DurableFiles.replace(file(groupDirectory), list.toByteArray());
    }

    /** Adopts the waiting list if its snapshot was installed, and discards it otherwise. */
    public static void settle(Path groupDirectory) throws IOException {
        Path received = file(groupDirectory);
        if (!Files.exists(received)) {
            return;
        }
        Path stored = StorageCheck.configurationFile(groupDirectory.resolve("current"));
        long index = listIndex(received);
        boolean isInstalled = SnapshotName.list(List.of(groupDirectory.resolve("sm"))).stream()
                .anyMatch(snapshot -> snapshot.index() >= index);
        if (isInstalled && index > listIndex(stored)) {
            // The new name of the snapshot's directory must reach the disk before the list does.
            DurableFiles.force(groupDirectory);
            DurableFiles.rename(received, stored);
        } else {
            Files.delete(received);
        }
    }

    private static Path file(Path groupDirectory) {
        return groupDirectory.resolve("current").resolve("grove.list");
    }

    private static long listIndex(Path file) throws IOException {
        return Files.exists(file)
                ? StorageCheck.configurationIndex(Files.readAllBytes(file)).orElse(-1)
                : -1;
    }
}
