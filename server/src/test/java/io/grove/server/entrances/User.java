package io.grove.server.entrances;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.server.security.Sha256;
import java.util.Base64;

/** A user's credential. */
record User(String name, String secret) {
    static final User ROOT = new User("root", "secret");

    static User named(String name) {
        return new User(name, "grove-secret-" + name + "x".repeat(43 - name.length()));
    }

    byte[] credential() {
        return (name + ":" + secret).getBytes(UTF_8);
    }

    String authorization() {
        return "Basic " + Base64.getEncoder().encodeToString(credential());
    }

    /** The hash of the secret, as the policy stores it. */
    String hash() {
        return Base64.getEncoder().encodeToString(Sha256.of(secret.getBytes(UTF_8)));
    }
}
