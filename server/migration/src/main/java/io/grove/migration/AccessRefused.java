package io.grove.migration;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** TLS or SASL with a server of ZooKeeper has failed. The message is a whole sentence that names the server. */
final class AccessRefused extends IOException {
    AccessRefused(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** What the innermost cause says. The outer ones name classes. */
    static String reason(Throwable failure) {
        Throwable inner = failure;
        while (inner.getCause() != null && inner.getCause().getMessage() != null) {
            inner = inner.getCause();
        }
        return String.valueOf(inner.getMessage()).strip();
    }
}
