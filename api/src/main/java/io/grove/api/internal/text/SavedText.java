package io.grove.api.internal.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decodes text as editors and shells save it: in UTF-8, or in the encoding that its byte order mark indicates, such as
 * PowerShell's UTF-16. Anything else fails with {@link CharacterCodingException}, because a replaced character would be
 * stored as data.
 */
public final class SavedText {
    private static final String MARK = "\uFEFF";
    private static final List<Charset> ENCODINGS =
            List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

    private SavedText() {}

    /** Returns a reader that skips the byte order mark. */
    public static BufferedReader reader(InputStream in) throws IOException {
        BufferedInputStream bytes = new BufferedInputStream(in);
        Charset encoding = StandardCharsets.UTF_8;
        for (Charset candidate : ENCODINGS) {
            if (skipMark(bytes, candidate)) {
                encoding = candidate;
                break;
            }
        }
        return new BufferedReader(new InputStreamReader(bytes, encoding.newDecoder()));
    }

    /** Decodes these bytes, without the byte order mark. */
    public static String of(byte[] bytes) throws IOException {
        StringWriter text = new StringWriter();
        reader(new ByteArrayInputStream(bytes)).transferTo(text);
        return text.toString();
    }

    /**
     * Decodes another application's file, which may also be in ISO-8859-1, as Java properties files are. The fallback
     * applies only to lines that are not valid UTF-8, so an old comment does not change the meaning of another line.
     * NUL characters are dropped, so that ASCII can also be read from UTF-16 without a byte order mark.
     */
    public static String orLatin1(byte[] bytes) {
        try {
            return of(bytes).replace("\0", "");
        } catch (IOException notAllOfIt) {
            return new String(bytes, StandardCharsets.ISO_8859_1)
                    .replace("\0", "")
                    .lines()
                    .map(SavedText::decodedIfUtf8)
                    .collect(Collectors.joining("\n"));
        }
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

    private static String decodedIfUtf8(String latin1) {
        ByteBuffer bytes = StandardCharsets.ISO_8859_1.encode(latin1);
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString().replace(MARK, "");
        } catch (CharacterCodingException e) {
            return latin1;
        }
    }

    /**
     * Skips this encoding's byte order mark, and returns whether it was there. Reads only as far as the mark matches:
     * in a pipe, the next byte may come much later.
     */
    private static boolean skipMark(BufferedInputStream in, Charset encoding) throws IOException {
        in.mark(MARK.length() * 3);
        for (byte expected : MARK.getBytes(encoding)) {
            if (in.read() != (expected & 0xFF)) {
                in.reset();
                return false;
            }
        }
        return true;
    }
}
