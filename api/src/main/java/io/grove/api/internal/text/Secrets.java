package io.grove.api.internal.text;

import java.util.regex.Pattern;

/** Recognizes secrets in text that a user has put in the wrong place, so that no message repeats them. */
public final class Secrets {
    /** What a message shows in place of such text. */
    public static final String HIDDEN = "(hidden)";

    private static final Pattern FORMS = Pattern.compile(String.join(
            "|",
            "grove-secret-[\\w-]{16}", // A user's secret.
            "eyJ[\\w-]+\\.", // A JWT.
            "-----BEGIN ", // PEM text.
            "(^|[\\s,=\"'])(digest:[^:]*|x-[\\w-]+):", // A credential.
            "(^|[,=])[\\w.%+-]+:[^\\[\\\\].*@", // The user and password before a host, with or without a URL's scheme.
            "\\?.*=", // A URL's query.
            "(?i:password|passwd|pwd|secret|token)\\s*="));

    private Secrets() {}

    /** Whether the text has the form of a credential, a token or a key, or of an address that includes one. */
    public static boolean mayBeIn(String text) {
        return FORMS.matcher(text).find();
    }

    /** The text for a message, or {@link #HIDDEN} if it may contain a secret. */
    public static String shown(String text) {
        return mayBeIn(text) ? HIDDEN : text;
    }
}
