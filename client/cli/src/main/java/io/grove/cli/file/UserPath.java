package io.grove.cli.file;

import io.grove.api.internal.text.HomeDirectory;
import java.nio.file.Path;

/**
 * Expands {@code ~/} in user-typed paths to the home directory. A shell expands it only at the start of a word: not in
 * {@code --file=~/a}, in variables, or in {@code grove shell} commands.
 */
public final class UserPath {
    private UserPath() {}

    /** The path that this text means. */
    public static Path of(String text) {
        return HomeDirectory.expand(text, System.getenv());
    }
}
