package io.grove.client.spring;

import io.grove.client.ClientTls;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings under {@code grove}. A bean of type {@code ClientConfig} replaces them, for example for passwords.
 *
 * @param servers addresses of members, {@code host:port} separated by commas
 * @param sessionTimeout the session timeout
 * @param root the znode below which locks and elections of this application are
 * @param learnMembers whether the client also connects to the members that the ensemble names
 * @param tls the files for TLS; null for plain text
 * @param tokenFile the file with the token of this application, which is read again for each use; null for none
 * @param zone the zone whose members the client prefers; null for none
 */
@ConfigurationProperties("grove")
public record GroveProperties(
        String servers,
        @DefaultValue("10s") Duration sessionTimeout,
        @DefaultValue("/spring") String root,
        @DefaultValue("true") boolean learnMembers,
        @Nullable Tls tls,
        @Nullable String tokenFile,
        @Nullable String zone) {

    /**
     * Settings under {@code grove.tls}: paths of files, in the forms that {@link ClientTls} takes.
     *
     * @param ca the authorities that sign members' certificates
     * @param caPasswordFile has the password of that file, if it is a trust store that needs one
     * @param cert the certificate of this application, or its key store
     * @param key the private key of that certificate; by default it is in the same file
     * @param keyPasswordFile has the password of the key store or the encrypted key
     */
    public record Tls(
            String ca,
            @Nullable String caPasswordFile,
            @Nullable String cert,
            @Nullable String key,
            @Nullable String keyPasswordFile) {
        /** Throws {@link IllegalArgumentException} without an authority. */
        public Tls {
            if (ca == null || ca.isBlank()) {
                throw new IllegalArgumentException("the settings under grove.tls need grove.tls.ca");
            }
        }

        ClientTls files() {
            Path ownKey = path(key);
            return new ClientTls(
                    Path.of(ca.strip()),
                    path(cert),
                    ownKey == null ? path(cert) : ownKey,
                    path(caPasswordFile),
                    path(keyPasswordFile));
        }

        private static @Nullable Path path(@Nullable String text) {
            return text == null || text.isBlank() ? null : Path.of(text.strip());
        }
    }

    /** The constructor that Spring uses. */
    @ConstructorBinding
    public GroveProperties {}

    /** Settings without a zone. */
    public GroveProperties(
            String servers,
            Duration sessionTimeout,
            String root,
            boolean learnMembers,
            @Nullable Tls tls,
            @Nullable String tokenFile) {
        this(servers, sessionTimeout, root, learnMembers, tls, tokenFile, null);
    }

    /** Settings without a token. */
    public GroveProperties(
            String servers, Duration sessionTimeout, String root, boolean learnMembers, @Nullable Tls tls) {
        this(servers, sessionTimeout, root, learnMembers, tls, null);
    }

    /** Settings without TLS. */
    public GroveProperties(String servers, Duration sessionTimeout, String root, boolean learnMembers) {
        this(servers, sessionTimeout, root, learnMembers, null);
    }

    /** Settings with which the client learns the members. */
    public GroveProperties(String servers, Duration sessionTimeout, String root) {
        this(servers, sessionTimeout, root, true);
    }
}
