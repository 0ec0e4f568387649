package io.grove.server.token;

/** The settings of issuers, or a file that they name, cannot be used. The message is one line. */
public final class IssuersException extends Exception {
    IssuersException(String message) {
        super(message);
    }
}
