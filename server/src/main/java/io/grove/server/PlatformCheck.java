package io.grove.server;

import io.grove.file.Fsync;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;

/**
 * Lets only a development member start on a system that can lose acknowledged writes.
 *
 * @param syncsDirectories see {@link Fsync#syncsDirectories}
 */
record PlatformCheck(boolean syncsDirectories) {
    static final PlatformCheck OF_THIS_SYSTEM = new PlatformCheck(Fsync.syncsDirectories());

    void require(GroveConfig config) throws ServerStartException {
        if (!syncsDirectories && !config.get(Settings.DEVELOPMENT)) {
            throw new ServerStartException(
                    "on Windows, a power failure can lose acknowledged writes, because Java cannot sync a directory"
                            + " there: run this member on Linux, or set development=true if its data is disposable",
                    null);
        }
    }
}
