package io.grove.migration.file;

import java.io.IOException;

/** The transaction logs that belong to a snapshot were not found. Each command adds its own remedy. */
public final class MissingLogs extends IOException {
    private static final long serialVersionUID = 1L;

    MissingLogs(String message) {
        super(message);
    }
}
