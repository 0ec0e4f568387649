package io.grove.testing;

import io.grove.ratis.directory.RatisSettings.Disk;
import io.grove.ratis.directory.RatisSettings.History;
import io.grove.ratis.directory.RatisSettings.Log;
import io.grove.ratis.directory.RatisSettings.Snapshots;
import io.grove.ratis.directory.RatisSettings.Storage;
import java.nio.file.Path;

/** Settings of data directories. */
public final class Storages {
    private Storages() {}

    /** The defaults, for a directory that may be initialised. */
    public static Storage in(Path directory) {
        return new Storage(directory, Disk.DEFAULT, Log.DEFAULT, Snapshots.DEFAULT, null, 0, History.OFF);
    }
}
