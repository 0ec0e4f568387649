package io.grove.api.internal.text;

import java.nio.charset.CharacterCodingException;

/** A text file is not in UTF-8. */
public final class NotUtf8Exception extends CharacterCodingException {
    /** The cause and the remedy, as the rest of a sentence that begins with the file name. */
    public static final String PROBLEM = "is not UTF-8 text; save it as UTF-8";

    @Override
    public String getMessage() {
        return "it " + PROBLEM;
    }
}
