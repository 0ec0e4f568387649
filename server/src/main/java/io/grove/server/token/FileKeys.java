package io.grove.server.token;

import java.io.IOException;
import java.nio.file.Path;

/** Keys in a JWKS file of this machine. */
record FileKeys(String issuer, Path file) implements KeySource {
    @Override
    public String origin() {
        return issuer + " " + file;
    }

    @Override
    public KeySet open() throws IOException {
        KeySet found = fetch();
        if (found.keys().isEmpty()) {
            throw new IOException(
                    file + " has no usable signing key: RSA with at least 2048 bits, P-256, P-384 or P-521");
        }
        return found;
    }

    @Override
    public KeySet fetch() throws IOException {
        return KeySet.of(issuer, Documents.object(Documents.read(file), file.toString()), file.toString());
    }
}
