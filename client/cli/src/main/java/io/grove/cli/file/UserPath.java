package io.grove.cli.file;

import io.grove.api.internal.text.HomeFolder;
import java.nio.file.Path;

/**
 * Paths as users type them: {@code ~/} is their home folder. A shell replaces it only at the beginning of a word, so
 * not in {@code --file=~/a}, and no shell replaces it in variables and in the commands of {@code grove shell}.
 */
public final class UserPath {
    private UserPath() {}

    /** The path that this text means. */
    public static Path of(String text) {
        return HomeFolder.expand(text, System.getenv());
    }
}
