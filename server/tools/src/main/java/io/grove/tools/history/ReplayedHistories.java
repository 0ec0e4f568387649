package io.grove.tools.history;

import io.grove.cli.past.Histories;
import io.grove.cli.past.Past;
import io.grove.cli.past.PastBackups;
import io.grove.client.ClientConfig;
import io.grove.history.History;
import io.grove.tools.history.MemberHistory.Freshness;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Opens and purges the histories of Grove members and backups, for the history commands. */
public final class ReplayedHistories implements Histories {
    @Override
    public Past ofEnsemble(ClientConfig config, boolean isStale, Consumer<String> remarks) {
        MemberHistory history = new MemberHistory(config, isStale ? Freshness.STALE : Freshness.LINEARIZABLE, remarks);
        return new ReplayedHistoryView(history, history::close, remarks);
    }

    @Override
    public Past ofFiles(Path source, Consumer<String> remarks) {
        return new ReplayedHistoryView(files(source, remarks), () -> {}, remarks);
    }

    /** The history in a continuous backup, or in a single one. */
    static History files(Path source, Consumer<String> remarks) {
        return Files.isDirectory(source) ? new BackupChainHistory(source, remarks) : new BackupHistory(source, remarks);
    }

    @Override
    public PastBackups backups() {
        return new ReplayedBackups();
    }

    @Override
    public List<String> purge(ClientConfig config, boolean replacesBackups, Consumer<String> remarks) {
        return EnsemblePurge.run(config, replacesBackups, remarks);
    }
}
