package io.grove.cli.file;

import java.io.IOException;
import java.io.OutputStream;

/** The content of a backup. */
public interface BackupWriter {
    /** Writes the backup; the stream stays open. */
    void write(OutputStream out) throws IOException;
}
