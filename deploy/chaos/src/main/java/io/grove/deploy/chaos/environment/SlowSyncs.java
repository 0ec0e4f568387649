package io.grove.deploy.chaos.environment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.MemberEnvironment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Delays the members' syncs to disk, by preloading {@code slow_syncs.c}. A member's delay survives its restarts.
 * Thread-safe.
 */
public final class SlowSyncs implements MemberEnvironment {
    private static final String SOURCE = "slow_syncs.c";
    private static final String LIBRARY = "slow_syncs.so";
    private static final int STALLED = -1;

    private final Path directory;
    private final Map<String, ByteBuffer> settings = new ConcurrentHashMap<>();

    private SlowSyncs(Path directory) {
        this.directory = directory;
    }

    /** Whether this machine has a C compiler. */
    public static boolean arePossible() {
        return Tool.has("cc");
    }

    /** Compiles the library into this directory, which also holds a file with each member's delay. */
    public static SlowSyncs in(Path directory) throws EnsembleException {
        Path absolute = directory.toAbsolutePath();
        String library = absolute.resolve(LIBRARY).toString();
        // The dynamic linker would ignore the library with only a warning, because LD_PRELOAD has no quoting.
        if (library.contains(" ") || library.contains(":")) {
            throw new EnsembleException("syncs cannot be delayed: the path " + absolute + " has a space or a colon");
        }
        try {
            Files.createDirectories(absolute);
            Tool.feed(librarySource(), "cc", "-O2", "-shared", "-fPIC", "-o", library, "-x", "c", "-", "-ldl");
        } catch (IOException e) {
            throw new EnsembleException("syncs cannot be delayed: " + e.getMessage());
        }
        return new SlowSyncs(absolute);
    }

    /** Returns the library's C source code. */
    static String librarySource() throws IOException {
        try (InputStream source = Objects.requireNonNull(SlowSyncs.class.getResourceAsStream(SOURCE), SOURCE)) {
            return new String(source.readAllBytes(), UTF_8);
        }
    }

    /** Adds the library to those that the member already preloads. */
    @Override
    public ProcessBuilder around(String id, ProcessBuilder member) {
        settings.computeIfAbsent(id, this::map);
        member.environment()
                .merge("LD_PRELOAD", directory.resolve(LIBRARY).toString(), (others, own) -> others + ":" + own);
        member.environment().put("SLOW_SYNCS_FILE", file(id).toString());
        return member;
    }

    /** Makes each of a member's syncs take this much longer, at most 35 minutes. */
    public void slow(String id, Duration each) {
        if (each.isNegative()) {
            throw new IllegalArgumentException("negative delay: " + each);
        }
        set(id, Math.toIntExact(TimeUnit.MICROSECONDS.convert(each)));
    }

    /** Blocks a member's syncs until {@link #restore} or {@link #slow}. */
    public void stall(String id) {
        set(id, STALLED);
    }

    /** Stops delaying a member's syncs. Those that are waiting continue within a few milliseconds. */
    public void restore(String id) {
        set(id, 0);
    }

    private void set(String id, int micros) {
        settings.computeIfAbsent(id, this::map).putInt(0, micros);
    }

    private ByteBuffer map(String id) {
        try (FileChannel channel = FileChannel.open(file(id), CREATE, READ, WRITE)) {
            // An interrupted run may have left a delay in the file.
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, Integer.BYTES)
                    .order(ByteOrder.nativeOrder())
                    .putInt(0, 0);
        } catch (IOException e) {
            throw new IllegalStateException("can't write to " + directory, e);
        }
    }

    private Path file(String id) {
        return directory.resolve(id + ".delay");
    }
}
