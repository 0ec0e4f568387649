package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.replication.Member;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.testing.Storages;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OtherRatisTest {
    @TempDir
    Path directory;

    @Test
    @SuppressWarnings("unchecked")
    void aMemberRejectsToStartBeforeItTouchesItsDirectory() throws Exception {
        Path other = directory.resolve("other");
        Files.createDirectories(other.resolve("org/apache/ratis/client"));
        Files.createFile(other.resolve("org/apache/ratis/client/RaftClient.class"));
        Files.writeString(other.resolve("ratis-version.properties"), "version=3.4.0");
        List<URL> classPath = new ArrayList<>(List.of(other.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }

        try (URLClassLoader loader =
                new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Object start =
                    loader.loadClass(Start.class.getName()).getConstructor().newInstance();

            assertThat(((Function<Path, String>) start).apply(directory.resolve("data")))
                    .startsWith("OTHER_RATIS: Grove runs only with Apache Ratis 3.3.1, but ratis-client 3.4.0")
                    .hasLineCount(1);
        }
        assertThat(directory.resolve("data")).doesNotExist();
    }

    /**
     * Starts a member in a directory, and returns the outcome. Public because it is instantiated through another class
     * loader.
     */
    public static final class Start implements Function<Path, String> {
        @Override
        public String apply(Path data) {
            Member self = TestPeers.next("n1");
            RatisSettings.Storage storage = Storages.in(data);
            TestMember member = new TestMember(new RatisSettings(
                    "test",
                    self.id(),
                    List.of(self),
                    "127.0.0.1",
                    storage,
                    RatisSettings.Timing.DEFAULT,
                    PeerTls.OFF,
                    PeerRoute.NONE));
            try {
                member.node.start();
                return "started";
            } catch (StartRejectedException e) {
                return e.reason() + ": " + e.getMessage();
            } finally {
                member.node.closeAbruptly();
            }
        }
    }
}
