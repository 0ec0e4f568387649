package io.grove.machine;

import io.grove.command.Result;
import io.grove.tree.Stat;
import org.jspecify.annotations.Nullable;

/** Adds a result to a fingerprint: a tag for its kind, then its fields. */
final class ResultFingerprint {
    private ResultFingerprint() {}

    static void add(Fingerprint fingerprint, Result result) {
        switch (result) {
            case Result.Created created ->
                addStat(
                        fingerprint
                                .add(1)
                                .add(created.path())
                                .add(created.outcome().name()),
                        created.stat());
            case Result.Deleted _ -> fingerprint.add(2);
            case Result.DataSet(Stat stat) -> addStat(fingerprint.add(3), stat);
            case Result.Checked _ -> fingerprint.add(4);
            case Result.Committed committed -> {
                fingerprint.add(5).add(committed.results().size());
                committed.results().forEach(each -> add(fingerprint, each));
            }
            case Result.SessionAttached attached ->
                fingerprint
                        .add(6)
                        .add(attached.sessionId().value())
                        .add(attached.attachEpoch())
                        .add(attached.timeoutMs())
                        .add(attached.lastWriteNumber());
            case Result.Done _ -> fingerprint.add(7);
            case Result.Failure failure ->
                fingerprint
                        .add(8)
                        .add(failure.code().name())
                        .add(failure.path())
                        .add(failure.failedOperation());
            case Result.TreeDeleted(int count) -> fingerprint.add(9).add(count);
            case Result.AclSet(Stat stat) -> addStat(fingerprint.add(10), stat);
            case Result.Accepted _ -> fingerprint.add(11);
            case Result.StatRead read -> addStat(fingerprint.add(12), read.stat());
            case Result.DataRead read -> addStat(fingerprint.add(13).add(read.data()), read.stat());
            case Result.ChildrenRead read -> {
                fingerprint.add(14).add(read.names().size());
                read.names().forEach(fingerprint::add);
                addStat(fingerprint, read.stat());
            }
            case Result.Added(long value, Stat stat) ->
                addStat(fingerprint.add(15).add(value), stat);
        }
    }

    private static void addStat(Fingerprint fingerprint, @Nullable Stat stat) {
        if (stat == null) {
            fingerprint.add(-1);
            return;
        }
        fingerprint
                .add(stat.czxid())
                .add(stat.mzxid())
                .add(stat.pzxid())
                .add(stat.ctimeMs())
                .add(stat.mtimeMs())
                .add(stat.version())
                .add(stat.cversion())
                .add(stat.aversion())
                .add(stat.ephemeralOwner().value())
                .add(stat.dataLength())
                .add(stat.numChildren())
                .add(stat.kind().name())
                .add(stat.ttlMs());
    }
}
