package io.grove.tools;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** An unpacked archive of {@code deploy/release/record-data}: a release's files, and its own reports about them. */
record ReleasedData(Path directory) {
    /** What a report describes. */
    enum Subject {
        /** The replicated state, which is the same in the data directory and after a restore. */
        @SerializedName("state")
        STATE,

        /** What a restore drops, such as ephemerals and the history. */
        @SerializedName("member")
        MEMBER,

        /** A member's list of sessions or audit records, to which a restart adds entries. */
        @SerializedName("growing")
        GROWING,

        /** Files that a command reads without a member. */
        @SerializedName("files")
        FILES
    }

    /** A command, and the JSON objects that it printed in the release. */
    record Report(Subject subject, List<String> command, List<JsonObject> output) {}

    static ReleasedData unpack(Path archive, Path directory) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(archive);
                Stream<Path> entries = Files.walk(zip.getPath(""))) {
            for (Path entry : entries.filter(Files::isRegularFile).toList()) {
                Path file = directory.resolve(entry.toString());
                Files.createDirectories(file.getParent());
                Files.copy(entry, file);
            }
        }
        return new ReleasedData(directory);
    }

    Path dataDirectory() {
        return directory.resolve("data");
    }

    Path backup() {
        return directory.resolve("backup.grove");
    }

    /** The reports in their recorded order. The last one about the state writes, to show a sequence counter. */
    List<Report> reports(Subject subject) throws IOException {
        Gson gson = new Gson();
        return Files.readAllLines(directory.resolve("reports.jsonl")).stream()
                .map(line -> gson.fromJson(line, Report.class))
                .filter(report -> report.subject().equals(subject))
                .map(report -> new Report(
                        subject, report.command().stream().map(this::locate).toList(), report.output()))
                .toList();
    }

    private String locate(String argument) {
        return argument.startsWith("./")
                ? directory.resolve(argument.substring(2)).toString()
                : argument;
    }
}
