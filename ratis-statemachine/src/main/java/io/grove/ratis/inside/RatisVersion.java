package io.grove.ratis.inside;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Checks for the only version of Ratis with which Grove is safe. Another version may link and run, and yet lose
 * acknowledged writes, because Grove's workarounds for Ratis's races depend on which thread does what under which lock.
 */
public final class RatisVersion {
    /** The root {@code pom.xml} enforces the same version. {@code docs/internals/ratis.md} says how to change it. */
    static final String TESTED = "3.3.1";

    static final List<Artifact> ARTIFACTS = List.of(
            new Artifact("ratis-server", "org/apache/ratis/server/impl/RaftServerImpl.class"),
            new Artifact("ratis-server-api", "org/apache/ratis/server/RaftServer.class"),
            new Artifact("ratis-common", "org/apache/ratis/protocol/RaftPeer.class"),
            new Artifact("ratis-proto", "org/apache/ratis/proto/RaftProtos.class"),
            new Artifact("ratis-client", "org/apache/ratis/client/RaftClient.class"),
            new Artifact("ratis-metrics-api", "org/apache/ratis/metrics/MetricRegistries.class"));

    /** An artifact of Ratis, and one of its classes. */
    record Artifact(String name, String classFile) {}

    private RatisVersion() {}

    /** One line that names an artifact with a different or unknown version; empty if all have the tested version. */
    public static Optional<String> objection() {
        return objection(RatisVersion.class.getClassLoader());
    }

    static Optional<String> objection(ClassLoader loader) {
        return ARTIFACTS.stream()
                .flatMap(artifact -> objection(loader, artifact).stream())
                .findFirst()
                .map(found -> "Grove runs only with Apache Ratis " + TESTED + ", but " + found);
    }

    private static Optional<String> objection(ClassLoader loader, Artifact artifact) {
        URL loaded = loader.getResource(artifact.classFile());
        if (loaded == null) {
            return Optional.of(artifact.name() + " is not on the class path");
        }
        String jar = loaded.toString().replace(artifact.classFile(), "");
        // The version is read from Maven's file, because a shaded jar has the application's manifest, and only one
        // ratis-version.properties for all artifacts.
        String ofMaven = "META-INF/maven/org.apache.ratis/" + artifact.name() + "/pom.properties";
        try {
            String version = version(loader, jar, ofMaven);
            version = version == null ? version(loader, jar, "ratis-version.properties") : version;
            if (version == null) {
                return Optional.of("the version of " + artifact.name() + " is unknown: " + jar + " lacks " + ofMaven);
            }
            return version.equals(TESTED)
                    ? Optional.empty()
                    : Optional.of(artifact.name() + " " + version + " is loaded from " + jar);
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of("the version of " + artifact.name() + " in " + jar + " cannot be read: " + e);
        }
    }

    /** The version in a file of this jar; other jars on the class path may have a file of the same name. */
    private static @Nullable String version(ClassLoader loader, String jar, String file) throws IOException {
        for (URL found : Collections.list(loader.getResources(file))) {
            if (found.toString().equals(jar + file)) {
                URLConnection connection = found.openConnection();
                // A cached jar would stay open.
                connection.setUseCaches(false);
                try (InputStream text = connection.getInputStream()) {
                    Properties properties = new Properties();
                    properties.load(text);
                    return properties.getProperty("version");
                }
            }
        }
        return null;
    }
}
