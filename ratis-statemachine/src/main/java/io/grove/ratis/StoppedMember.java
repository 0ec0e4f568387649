package io.grove.ratis;

import io.grove.machine.MachineState;
import io.grove.ratis.directory.DirectoryRejectedException;
import io.grove.replication.EnsembleId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The content of a stopped member's data directory.
 *
 * @param cluster name of its ensemble; empty if unknown
 * @param ensemble id of its ensemble; empty if unknown
 * @param member its id; empty if unknown
 * @param state its newest snapshot with the log after it. The last entries may never have been acknowledged: only other
 *     members, which may be gone, know whether a majority had them
 * @param term term of its last entry. Of several members, the one with the highest term has everything that was
 *     acknowledged among them; with equal terms, the one with the highest zxid
 * @param index index of its last entry
 * @param committedZxid zxid of the last command that this member knew as committed
 * @param damage faults that keep the rest of the data from being read; empty if there are none
 * @param remarks other facts about the directory, each a sentence without a full stop
 */
public record StoppedMember(
        String cluster,
        Optional<EnsembleId> ensemble,
        String member,
        MachineState state,
        long term,
        long index,
        long committedZxid,
        Optional<String> damage,
        List<String> remarks) {

    /** Reads the directory. This needs as much memory as the member, and writes nothing. */
    public static StoppedMember read(Path directory) throws DirectoryRejectedException {
        return DirectoryReader.read(directory);
    }
}
