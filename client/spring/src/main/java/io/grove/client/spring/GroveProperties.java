package io.grove.client.spring;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings under {@code grove}. A bean of type {@code ClientConfig} replaces them, for example for TLS.
 *
 * @param servers addresses of members, {@code host:port} separated by commas
 * @param sessionTimeout the session timeout
 * @param root the znode below which locks and elections of this application are
 * @param learnMembers whether the client also connects to the members that the ensemble names
 */
@ConfigurationProperties("grove")
public record GroveProperties(
        String servers,
        @DefaultValue("10s") Duration sessionTimeout,
        @DefaultValue("/spring") String root,
        @DefaultValue("true") boolean learnMembers) {

    /** The constructor that Spring uses. */
    @ConstructorBinding
    public GroveProperties {}

    /** Settings with which the client learns the members. */
    public GroveProperties(String servers, Duration sessionTimeout, String root) {
        this(servers, sessionTimeout, root, true);
    }
}
