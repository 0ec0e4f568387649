package io.grove.deploy.system;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.Objects;

/** One member's volume, into which the test injects faults. */
final class FaultyDisk {
    private static final String PYTHON = "/usr/bin/python3";
    private static final String SCRIPT = "/faults/faultydisk.py";

    private final Path mountPoint;
    private final Path control;
    private final Process process;

    /** The disk's condition. */
    enum Health {
        GOOD,
        /** Writes block until the condition changes. */
        STALL,
        /** Writes fail with an I/O error. */
        BROKEN,
        READONLY,
        /** No space is left. */
        FULL
    }

    private FaultyDisk(Path mountPoint, Path control, Process process) {
        this.mountPoint = mountPoint;
        this.control = control;
        this.process = process;
    }

    /** Skips the test, with a reason, if this machine cannot mount a faulty disk. */
    static void requirePossible() throws IOException, InterruptedException {
        assumeTrue(System.getProperty("user.name").equals("root"), "root is needed to mount a file system");
        assumeTrue(Files.isWritable(Path.of("/dev/fuse")), "/dev/fuse is needed");
        assumeTrue(
                Files.isExecutable(Path.of(PYTHON)) && run(PYTHON, "-c", "import fusepy") == 0,
                "fusepy is needed, Debian's package python3-fusepy");
    }

    /** Mounts a faulty disk at {@code mountPoint}, with its backing files in {@code beside}. */
    static FaultyDisk mount(Path mountPoint, Path beside) throws Exception {
        Files.createDirectories(mountPoint);
        Path files = Files.createDirectories(beside.resolve("files"));
        Path control = beside.resolve("control");
        Path script = beside.resolve("faultydisk.py");
        try (InputStream in = Objects.requireNonNull(FaultyDisk.class.getResourceAsStream(SCRIPT), SCRIPT)) {
            Files.copy(in, script);
        }
        Process process = new ProcessBuilder(
                        PYTHON, script.toString(), files.toString(), mountPoint.toString(), control.toString())
                .redirectErrorStream(true)
                .redirectOutput(beside.resolve("log").toFile())
                .start();
        FaultyDisk disk = new FaultyDisk(mountPoint, control, process);
        Object store = Files.getFileStore(mountPoint.getParent());
        Distribution.longDeadline().await("a mounted disk", () -> disk.isMountedOver(store));
        return disk;
    }

    private boolean isMountedOver(Object store) {
        try {
            return !Files.getFileStore(mountPoint).equals(store);
        } catch (IOException e) {
            return false;
        }
    }

    void set(Health health) throws IOException {
        String word = health.name().toLowerCase(Locale.ROOT);
        Path next = Files.writeString(control.resolveSibling("control.next"), word);
        Files.move(next, control, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Unmounts the disk and keeps its backing files. */
    void unmount() throws IOException, InterruptedException {
        set(Health.GOOD);
        run("umount", "-l", mountPoint.toString());
        process.destroy();
        process.waitFor();
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }
}
