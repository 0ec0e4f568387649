package io.grove.ratis.inside;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/**
 * A channel for Ratis's open log file, in which short appends bypass the page cache. The file's bytes are the same, and
 * so is what a power failure can leave of them: either way the disk gets whole blocks, and the first block begins with
 * its previous content.
 *
 * <p>Position and size are tracked here. Asking the kernel for the size makes the next write update the file's
 * modification time, which the file system then has to write too.
 *
 * <p>Long appends and preallocated zeros go through the page cache, as does everything until the next fsync, so
 * that no block is pending on both paths. A failure closes the file, because Ratis would write part of its buffer
 * again.
 *
 * <p>Not thread-safe, like Ratis's writer.
 */
final class DirectLogFile extends FileChannel {
    /** Direct writes begin and end at multiples of this, in the file and in memory. */
    static final int BLOCK_BYTES = 4 << 10;

    private static final byte[] ZEROS = new byte[BLOCK_BYTES];

    private final FileChannel cached;
    private final FileChannel direct;

    /**
     * The buffer for direct writes. It begins with the bytes between the last block boundary and the position, unless
     * the page cache was used since.
     */
    private final ByteBuffer blocks;

    private long position;
    private long size;
    private boolean isCacheUsed = true;

    /**
     * Continues at the file's current position, after which it contains only zeros. Takes ownership of both channels.
     *
     * @param cached the file, open for reading and writing
     * @param direct the same file, open for writes that bypass the cache and return when they are on the disk
     * @param blocks a buffer from {@link #newBlocks}, which nothing else uses until this file is closed
     */
    DirectLogFile(FileChannel cached, FileChannel direct, ByteBuffer blocks) throws IOException {
        this.cached = cached;
        this.direct = direct;
        this.blocks = blocks;
        this.position = cached.position();
        this.size = cached.size();
    }

    /** Aligned memory for the longest direct write, a multiple of {@link #BLOCK_BYTES}. */
    static ByteBuffer newBlocks(int bytes) {
        return ByteBuffer.allocateDirect(bytes + BLOCK_BYTES - 1).alignedSlice(BLOCK_BYTES);
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        int before = (int) (position % BLOCK_BYTES);
        long length = (before + (long) source.remaining() + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
        // After a write through the page cache, the next sync is needed anyway, and covers this write too.
        boolean isDirect = !isCacheUsed && length <= blocks.capacity() && position - before + length <= size;
        int count = isDirect ? orClosed(() -> writeDirectly(source, before, (int) length)) : write(source, position);
        position += count;
        return count;
    }

    private int writeDirectly(ByteBuffer source, int before, int length) throws IOException {
        int count = source.remaining();
        int end = before + count;
        blocks.clear().put(before, source, source.position(), count).put(end, ZEROS, 0, length - end);
        blocks.limit(length);
        while (blocks.hasRemaining()) {
            direct.write(blocks, position - before + blocks.position());
        }
        int rest = end % BLOCK_BYTES;
        if (end >= BLOCK_BYTES) {
            blocks.put(0, blocks, end - rest, rest);
        }
        source.position(source.limit());
        return count;
    }

    @Override
    public int write(ByteBuffer source, long at) throws IOException {
        isCacheUsed = true;
        int count = orClosed(() -> cached.write(source, at));
        size = Math.max(size, at + count);
        return count;
    }

    /** Syncs what was written through the page cache, and reads the block in which the next write begins. */
    private void leaveCache() throws IOException {
        if (isCacheUsed) {
            int before = (int) (position % BLOCK_BYTES);
            cached.force(false);
            blocks.clear().limit(before);
            while (blocks.hasRemaining()) {
                if (cached.read(blocks, position - before + blocks.position()) < 0) {
                    throw new EOFException("the log file is shorter than the " + position + " bytes written to it");
                }
            }
            isCacheUsed = false;
        }
    }

    /** A no-op after direct writes, which are already durable. */
    @Override
    public void force(boolean withMetadata) throws IOException {
        if (withMetadata) {
            throw unused();
        }
        orClosed(() -> {
            leaveCache();
            return 0;
        });
    }

    private interface Step {
        int run() throws IOException;
    }

    private int orClosed(Step step) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        try {
            return step.run();
        } catch (IOException failure) {
            try {
                close();
            } catch (IOException also) {
                failure.addSuppressed(also);
            }
            throw failure;
        }
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public FileChannel truncate(long newSize) throws IOException {
        isCacheUsed = true;
        cached.truncate(newSize);
        size = Math.min(size, newSize);
        position = Math.min(position, newSize);
        return this;
    }

    @Override
    protected void implCloseChannel() throws IOException {
        try (cached) {
            direct.close();
        }
    }

    // The exception for the methods that Ratis's writer does not use.

    private static UnsupportedOperationException unused() {
        return new UnsupportedOperationException("the open log file is only appended to");
    }

    @Override
    public FileChannel position(long newPosition) {
        throw unused();
    }

    @Override
    public int read(ByteBuffer target) {
        throw unused();
    }

    @Override
    public int read(ByteBuffer target, long at) {
        throw unused();
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        throw unused();
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
        throw unused();
    }

    @Override
    public long transferTo(long at, long count, WritableByteChannel target) {
        throw unused();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long at, long count) {
        throw unused();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long at, long count) {
        throw unused();
    }

    @Override
    public FileLock lock(long at, long count, boolean isShared) {
        throw unused();
    }

    @Override
    public FileLock tryLock(long at, long count, boolean isShared) {
        throw unused();
    }
}
