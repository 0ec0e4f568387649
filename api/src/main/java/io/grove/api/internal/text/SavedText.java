package io.grove.api.internal.text;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/**
 * Decodes text files, which are UTF-8 with or without a byte order mark. Anything else fails with
 * {@link NotUtf8Exception}, because a replaced character would be stored as data.
 */
public final class SavedText {
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private SavedText() {}

    /** Returns a reader that skips the byte order mark. */
    public static BufferedReader reader(InputStream in) throws IOException {
        BufferedReader text = new BufferedReader(new StrictReader(in));
        text.mark(1);
        if (text.read() != BYTE_ORDER_MARK) {
            text.reset();
        }
        return text;
    }

    /** Decodes these bytes, without the byte order mark. */
    public static String of(byte[] bytes) throws IOException {
        return reader(new ByteArrayInputStream(bytes)).readAllAsString();
    }

    /** Strips the quotes around a value: unlike a shell, {@code docker --env-file} and Compose keep them. */
    public static String withoutQuotes(String text) {
        String bare = text.strip();
        int last = bare.length() - 1;
        boolean isQuoted = last > 0 && "\"'".indexOf(bare.charAt(0)) >= 0 && bare.charAt(0) == bare.charAt(last);
        return isQuoted ? bare.substring(1, last) : text;
    }

    /** Why a file could not be used. The JDK's message is often only the file's name. */
    public static String fault(IOException e) {
        if (e instanceof NoSuchFileException) {
            return "there is no such file or directory";
        }
        return e instanceof AccessDeniedException ? "permission denied" : String.valueOf(e.getMessage());
    }

    /** Also rejects NUL, because ASCII text in UTF-16 without a byte order mark is valid UTF-8. */
    private static final class StrictReader extends InputStreamReader {
        StrictReader(InputStream in) {
            super(in, StandardCharsets.UTF_8.newDecoder());
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int count;
            try {
                count = super.read(buffer, offset, length);
            } catch (CharacterCodingException _) {
                throw new NotUtf8Exception();
            }
            if (count > 0 && String.valueOf(buffer, offset, count).contains("\0")) {
                throw new NotUtf8Exception();
            }
            return count;
        }
    }
}
