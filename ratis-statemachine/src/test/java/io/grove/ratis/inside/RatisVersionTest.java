package io.grove.ratis.inside;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RatisVersionTest {
    @TempDir
    Path directory;

    @Test
    void theBuildHasTheTestedVersion() {
        assertThat(RatisVersion.objection()).isEmpty();
    }

    @Test
    void firstVersionOnClassPathIsCheckedForEachArtifact() throws IOException {
        URL tested = jar("tested.jar", shaded(RatisVersion.TESTED));
        for (RatisVersion.Artifact artifact : RatisVersion.ARTIFACTS) {
            URL other = jar(artifact.name() + ".jar", files(artifact, "3.3.0"));

            assertThat(objection(tested, other)).isEmpty();
            assertThat(objection(other, tested))
                    .contains("Grove runs only with Apache Ratis 3.3.1, but " + artifact.name()
                            + " 3.3.0 is loaded from jar:" + other + "!/");
        }
    }

    @Test
    void shadedJarWithoutMavenMetadataIsCheckedByRatisVersionFile() throws IOException {
        Map<String, String> files = classesAlone();

        files.put("ratis-version.properties", "version=" + RatisVersion.TESTED);
        assertThat(objection(jar("tested.jar", files))).isEmpty();

        files.put("ratis-version.properties", "version=3.2.2");
        assertThat(objection(jar("other.jar", files))).get().asString().contains("ratis-server 3.2.2 is loaded");
    }

    @Test
    void unknownVersionIsRejectedRegardlessOfOtherJars() throws IOException {
        assertThat(objection(jar("bare.jar", classesAlone()), jar("tested.jar", shaded(RatisVersion.TESTED))))
                .get()
                .asString()
                .contains("the version of ratis-server is unknown", "bare.jar", "pom.properties");
    }

    @Test
    void aMissingArtifactIsNamed() throws IOException {
        assertThat(objection()).get().asString().endsWith("ratis-server is not on the class path");
    }

    private static Optional<String> objection(URL... classPath) throws IOException {
        try (URLClassLoader loader = new URLClassLoader(classPath, null)) {
            return RatisVersion.objection(loader);
        }
    }

    private static Map<String, String> files(RatisVersion.Artifact artifact, String version) {
        String ofMaven = "META-INF/maven/org.apache.ratis/" + artifact.name() + "/pom.properties";
        return Map.of(artifact.classFile(), "", ofMaven, "version=" + version);
    }

    private static Map<String, String> shaded(String version) {
        Map<String, String> files = new HashMap<>();
        RatisVersion.ARTIFACTS.forEach(artifact -> files.putAll(files(artifact, version)));
        return files;
    }

    private static Map<String, String> classesAlone() {
        Map<String, String> files = new HashMap<>();
        RatisVersion.ARTIFACTS.forEach(artifact -> files.put(artifact.classFile(), ""));
        return files;
    }

    private URL jar(String name, Map<String, String> files) throws IOException {
        Path jar = directory.resolve(name);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar.toUri().toURL();
    }
}
