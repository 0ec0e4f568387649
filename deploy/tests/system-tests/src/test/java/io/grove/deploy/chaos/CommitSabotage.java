package io.grove.deploy.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.chaos.environment.Tool;
import io.grove.deploy.system.Distribution;
import io.grove.ensemble.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;

/**
 * Source edits that each break one safety rule of early commits, in which a follower commits an entry without waiting
 * for the leader's commit index.
 */
@SuppressWarnings("ImmutableEnumChecker") // The map is immutable.
enum CommitSabotage {
    /** Breaks early commit condition 2: the leader announces entries that it has not synced. */
    UNSYNCED_LEADER(Map.of(
            "SyncedLog", new Edit("Math.min(limit, leader.getRaftLog().getFlushIndex())", "limit"),
            "SyncNotices", new Edit("Math.min(lastIndex, appender.getRaftLog().getFlushIndex())", "lastIndex"))),
    /** Breaks early commit condition 4: an entry is committed when only two of five voters have it. */
    MINORITY(Map.of("EarlyCommit", new Edit("size() <= 3", "size() <= 5"))),
    /**
     * Breaks the rule for linearizable reads: the leader reads at its own commit index, which may be behind a
     * follower's.
     */
    LEADERS_COMMIT_INDEX(Map.of("SyncedLog", new Edit("newest.getTerm() == term ?", "false ?")));

    private static final Path SOURCES = Path.of("../../../ratis-statemachine/src/main/java/io/grove/ratis/transport");

    private final Map<String, Edit> editsByClass;

    private record Edit(String from, String to) {}

    CommitSabotage(Map<String, Edit> editsByClass) {
        this.editsByClass = editsByClass;
    }

    /** Copies the distribution into a new directory, with the edited classes. */
    Launcher install(Path directory) throws Exception {
        Path original = Distribution.launcher().script().getParent().getParent();
        Path classes = Files.createDirectories(directory.resolve("classes"));
        for (String part : List.of("bin", "conf", "lib")) {
            Tool.run("cp", "-r", original.resolve(part).toString(), directory.toString());
        }
        Tool.run("find", directory.toString(), "-name", "*.jsa", "-delete");
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path")));
        for (String name : editsByClass.keySet()) {
            arguments.add(edited(name, directory).toString());
        }
        run("javac", arguments);
        String jar = original.getFileName().toString().replace("grove-", "lib/grove-ratis-statemachine-") + ".jar";
        run("jar", List.of("--update", "--file", directory.resolve(jar).toString(), "-C", classes.toString(), "."));
        return new Launcher(directory.resolve("bin/grove")).shortLived();
    }

    private Path edited(String name, Path directory) throws IOException {
        Edit edit = editsByClass.get(name);
        String source = Files.readString(SOURCES.resolve(name + ".java"));
        assertThat(source).as("adapt the edit of %s", this).containsOnlyOnce(edit.from());
        return Files.writeString(directory.resolve(name + ".java"), source.replace(edit.from(), edit.to()));
    }

    private static void run(String tool, List<String> arguments) {
        int exitCode = ToolProvider.findFirst(tool)
                .orElseThrow()
                .run(System.out, System.err, arguments.toArray(String[]::new));
        assertThat(exitCode).as("exit code of %s", tool).isZero();
    }
}
