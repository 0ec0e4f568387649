package io.grove.server.token;

/** The settings of issuers, or a file that they name, cannot be used. The message is one line. */
public final class IssuersException extends Exception {
    private static final long serialVersionUID = 1L;

    IssuersException(String message) {
        super(message);
    }
}
