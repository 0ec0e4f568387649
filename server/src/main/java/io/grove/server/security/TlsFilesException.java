package io.grove.server.security;

/** Files of TLS can't be used. The message is one line for people: which file, and what is wrong with it. */
public final class TlsFilesException extends Exception {
    TlsFilesException(String message) {
        super(message);
    }

    /** With a line for people. */
    public TlsFilesException(String message, Throwable cause) {
        super(message, cause);
    }
}
