package io.grove.cli.document;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;

/** Fills the whole buffer at each read, because the YAML scanner can mistake a pipe's short read for the end. */
final class FullReader extends FilterReader {
    FullReader(Reader text) {
        super(text);
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int filled = 0;
        while (filled < length) {
            int count = in.read(buffer, offset + filled, length - filled);
            if (count < 0) {
                return filled == 0 ? -1 : filled;
            }
            filled += count;
        }
        return filled;
    }
}
