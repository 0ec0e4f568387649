package io.grove.ratis.inside;

import static io.grove.ratis.inside.DirectLogFile.BLOCK_BYTES;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses ordinary channels for both cached and direct writes, so that the test runs on every file system. */
class DirectLogFileTest {
    private static final int DIRECT_BYTES_MAX = 4 * BLOCK_BYTES;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void fileContentMatchesOrdinaryChannel(int seed) throws IOException {
        Random random = new Random(seed);
        byte[] beginning = bytes(random, random.nextInt(2 * BLOCK_BYTES));
        try (FileChannel ordinary = begun("ordinary", beginning);
                FileChannel file = over(begun("log", beginning), open("log"))) {
            for (int step = 0; step < 100; step++) {
                byte[] entry = bytes(random, length(random, ordinary.position()));
                int zeros = random.nextInt(8 * BLOCK_BYTES);
                boolean isForced = random.nextBoolean();
                append(ordinary, entry, zeros, isForced);
                append(file, entry, zeros, isForced);

                assertThat(file.position()).isEqualTo(ordinary.position());
                assertThat(file.size()).isEqualTo(ordinary.size());
                assertSameFiles();
            }
            ordinary.truncate(ordinary.position());
            file.truncate(file.position());
        }
        assertSameFiles();
    }

    /** Returns a length that is short, ends at a block boundary, or may be too long for a direct write. */
    private static int length(Random random, long position) {
        return switch (random.nextInt(6)) {
            case 0 -> BLOCK_BYTES - (int) (position % BLOCK_BYTES) + BLOCK_BYTES * random.nextInt(5);
            case 1 -> 1 + random.nextInt(2 * DIRECT_BYTES_MAX);
            default -> 1 + random.nextInt(600);
        };
    }

    @Test
    void shortAppendWritesOnlyWholeAlignedBlocks() throws IOException {
        byte[] beginning = bytes(new Random(1), BLOCK_BYTES + 10);
        byte[] entry = bytes(new Random(2), BLOCK_BYTES);
        try (FileChannel file = over(begun("log", beginning), open("direct"))) {
            file.write(ByteBuffer.allocate(5 * BLOCK_BYTES), file.size());
            file.force(false);
            append(file, entry, 0, true);
        }

        ByteBuffer blocks = ByteBuffer.allocate(3 * BLOCK_BYTES).position(BLOCK_BYTES);
        blocks.put(beginning, BLOCK_BYTES, 10).put(entry);
        assertThat(directory.resolve("direct")).hasBinaryContent(blocks.array());
        assertThat(directory.resolve("log")).hasBinaryContent(Arrays.copyOf(beginning, 6 * BLOCK_BYTES + 10));
    }

    /** A direct write would be a second sync, after that of the preallocated zeros. */
    @Test
    void appendThatPreallocatesNeedsOneSync() throws IOException {
        try (FileChannel file = over(begun("log", new byte[] {1}), open("direct"))) {
            append(file, new byte[] {2}, 4 * BLOCK_BYTES, true);
        }

        assertThat(directory.resolve("direct")).isEmptyFile();
    }

    @Test
    void afterAFailedWriteNothingMoreIsWritten() throws IOException {
        FileChannel cached = begun("log", new byte[] {1});
        FileChannel direct = open("log");
        FileChannel file = over(cached, direct);
        file.write(ByteBuffer.allocate(4 * DIRECT_BYTES_MAX), 1);
        file.force(false);
        direct.close();

        assertThatThrownBy(() -> file.write(ByteBuffer.wrap(new byte[] {2}))).isInstanceOf(IOException.class);

        assertThat(cached.isOpen()).isFalse();
        assertThat(file.position()).isOne();
        assertThatThrownBy(() -> file.force(false)).isInstanceOf(ClosedChannelException.class);
    }

    /** Appends as Ratis does: preallocates zeros when the entry does not fit. */
    private static void append(FileChannel file, byte[] entry, int moreZeros, boolean isForced) throws IOException {
        if (file.position() + entry.length > file.size()) {
            file.write(ByteBuffer.allocate(entry.length + moreZeros), file.size());
        }
        ByteBuffer source = ByteBuffer.wrap(entry);
        assertThat(file.write(source)).isEqualTo(entry.length);
        assertThat(source.hasRemaining()).isFalse();
        if (isForced) {
            file.force(false);
        }
    }

    private void assertSameFiles() throws IOException {
        assertThat(Files.mismatch(directory.resolve("log"), directory.resolve("ordinary")))
                .as("the first byte that differs")
                .isEqualTo(-1);
    }

    private static FileChannel over(FileChannel cached, FileChannel direct) throws IOException {
        return new DirectLogFile(cached, direct, DirectLogFile.newBlocks(DIRECT_BYTES_MAX));
    }

    private FileChannel begun(String name, byte[] beginning) throws IOException {
        Files.write(directory.resolve(name), beginning);
        return open(name).position(beginning.length);
    }

    private FileChannel open(String name) throws IOException {
        return FileChannel.open(directory.resolve(name), CREATE, READ, WRITE);
    }

    private static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
