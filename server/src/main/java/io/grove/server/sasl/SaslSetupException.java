package io.grove.server.sasl;

/** The settings or files of SASL cannot be used. The message is one human-readable line, without any password. */
public final class SaslSetupException extends Exception {
    SaslSetupException(String message) {
        super(message);
    }
}
