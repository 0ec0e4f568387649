package io.grove.server;

import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A periodic task that writes to the data directory. A failed write is not a bug, and does not stop the member: it may
 * only lack a file descriptor, and the next run retries. The disk probe detects a disk that stays broken.
 */
final class DirectoryTask implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryTask.class);

    private final Runnable task;
    private boolean isFailing;

    DirectoryTask(Runnable task) {
        this.task = task;
    }

    @Override
    public void run() {
        try {
            task.run();
            isFailing = false;
        } catch (UncheckedIOException e) {
            if (!isFailing) {
                LOG.warn("event=folder_not_written cause=\"{}\"", String.valueOf(e.getCause()));
            }
            isFailing = true;
        }
    }
}
