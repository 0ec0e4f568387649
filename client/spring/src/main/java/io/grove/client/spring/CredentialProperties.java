package io.grove.client.spring;

import io.grove.client.Credential;
import io.grove.client.internal.CredentialLines;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.Delimiter;

/**
 * The settings for credentials, in the formats of the command line. They are separate from {@link GroveProperties},
 * which applications may log.
 *
 * @param auth credentials, such as {@code digest:billing:SECRET}. Text is not split, because a password may have commas
 * @param authFile a file with one credential per line; null for none
 */
@ConfigurationProperties("grove")
record CredentialProperties(
        @DefaultValue @Delimiter(Delimiter.NONE) List<String> auth,
        @Nullable String authFile) {
    /** The credentials of both settings. Throws {@link SetupException} if one is invalid. */
    List<Credential> credentials() {
        List<Credential> all = new ArrayList<>();
        for (String text : auth) {
            if (!text.isBlank()) {
                all.add(SetupException.check("grove.auth", () -> Credential.parse(Settings.resolved(text.strip()))));
            }
        }
        if (authFile != null && !authFile.isBlank()) {
            Logger log = LoggerFactory.getLogger(CredentialProperties.class);
            all.addAll(SetupException.check(
                    "grove.auth-file", () -> CredentialLines.read(Path.of(authFile.strip()), log::warn)));
        }
        return List.copyOf(all);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "CredentialProperties[authFile=" + authFile + "]";
    }
}
