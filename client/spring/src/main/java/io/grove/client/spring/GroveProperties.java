package io.grove.client.spring;

import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import io.grove.client.Root;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings under {@code grove}. A bean of type {@code ClientConfig} replaces all but {@code root}.
 *
 * @param servers the members' addresses, as comma-separated {@code host:port}
 * @param sessionTimeout the session timeout
 * @param root the parent znode of this application's locks and elections, which require it; empty if it is not set
 * @param learnMembers whether the client also connects to members that it discovers from the ensemble
 * @param tls the TLS files; null for plaintext
 * @param tokenFile the file with this application's token, which is reread for each use; null for none
 * @param zone the zone whose members the client prefers; null for none
 */
@ConfigurationProperties("grove")
public record GroveProperties(
        String servers,
        Duration sessionTimeout,
        String root,
        boolean learnMembers,
        @Nullable Tls tls,
        @Nullable String tokenFile,
        @Nullable String zone) {

    /**
     * Settings under {@code grove.tls}: file paths, in the formats that {@link ClientTls} accepts.
     *
     * @param ca the CAs that sign the members' certificates
     * @param caPasswordFile a file with the password of {@code ca}, if that is a password-protected trust store
     * @param cert this application's certificate or key store
     * @param key the certificate's private key; by default it is read from {@code cert}
     * @param keyPasswordFile a file with the password of the key store or the encrypted key
     */
    public record Tls(
            String ca,
            @Nullable String caPasswordFile,
            @Nullable String cert,
            @Nullable String key,
            @Nullable String keyPasswordFile) {
        /** Throws {@link IllegalArgumentException} if {@code ca} is missing. */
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

    /** The constructor that Spring uses. It accepts the servers as a list, and as comma-separated text. */
    @ConstructorBinding
    GroveProperties(
            @DefaultValue List<String> servers,
            @DefaultValue("10s") Duration sessionTimeout,
            @DefaultValue("") String root,
            @DefaultValue("true") boolean learnMembers,
            @Nullable Tls tls,
            @Nullable String tokenFile,
            @Nullable String zone) {
        this(String.join(",", servers), sessionTimeout, root, learnMembers, tls, tokenFile, zone);
    }

    /** Throws {@link SetupException} for an invalid setting. */
    ClientConfig clientConfig() {
        ClientConfig addressed = SetupException.check("grove.servers", () -> ClientConfig.of(servers));
        ClientConfig timed =
                SetupException.check("grove.session-timeout", () -> addressed.withSessionTimeout(sessionTimeout));
        ClientConfig config = SetupException.check("grove.zone", () -> timed.withZone(zone == null ? "" : zone))
                .withLearnMembers(learnMembers);
        if (tokenFile != null && !tokenFile.isBlank()) {
            config = config.withTokenFile(Path.of(tokenFile.strip()));
        }
        return tls == null ? config : config.withTls(SetupException.check("grove.tls", tls::files));
    }

    /**
     * Throws {@link SetupException} if the root is missing or wrong. It has no default, because applications that share
     * a root skip each other's jobs.
     */
    Root requireRoot() {
        if (root.isBlank()) {
            throw new SetupException("grove.root is missing or empty; set it to a path that only this application uses"
                    + " for its locks and elections, such as /billing. If instances already run without the setting,"
                    + " they use /spring");
        }
        return SetupException.check("grove.root", () -> new Root(Settings.resolved(root)));
    }

    /** The path of a znode below the root, such as {@code /locks}. Throws {@link SetupException} for a wrong root. */
    String path(String relative) {
        return requireRoot().whole(relative);
    }

    String electionPath(String election) {
        if (election.isEmpty()) {
            throw new SetupException("the name in @LeaderOnly is empty, so the election would have no path");
        }
        if (election.contains("${")) {
            throw new SetupException("the name in @LeaderOnly(\"" + election + "\") has a placeholder; write a fixed"
                    + " name, and separate deployments by grove.root");
        }
        return SetupException.check(
                "the name in @LeaderOnly(\"" + election + "\")", () -> path("/leaders/" + election));
    }
}
