package io.grove.comparison;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects when files of one kind, such as snapshots, are created or become longer. Not thread-safe. */
final class GrowingFiles {
    private final List<Path> directories;
    private final Pattern name;
    private Map<File, Long> seen;

    /** Observes the files below these directories whose names match a regular expression. */
    GrowingFiles(List<Path> directories, String name) {
        this.directories = directories;
        this.name = Pattern.compile(name);
        this.seen = sizes();
    }

    /** Whether a file has grown since the last call. */
    boolean haveGrown() {
        Map<File, Long> before = seen;
        seen = sizes();
        return seen.entrySet().stream().anyMatch(file -> file.getValue() > before.getOrDefault(file.getKey(), 0L));
    }

    private Map<File, Long> sizes() {
        return directories.stream()
                .flatMap(directory -> below(directory.toFile(), name))
                .collect(Collectors.toMap(Function.identity(), File::length));
    }

    /** Lists matching files recursively, and tolerates files that are deleted meanwhile. */
    static Stream<File> below(File file, Pattern name) {
        File[] children = file.listFiles();
        return children == null
                ? Stream.of(file).filter(one -> name.matcher(one.getName()).matches())
                : Stream.of(children).flatMap(child -> below(child, name));
    }
}
