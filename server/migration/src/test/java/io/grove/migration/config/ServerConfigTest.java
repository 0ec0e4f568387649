package io.grove.migration.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerConfigTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-8"})
    void readsPropertiesAsZooKeeperDoes(String encoding) throws Exception {
        String text = "# Müller\r\ndataDir : /var/\\\r\n  z\\u006b \r\n";
        Path file = Files.writeString(directory.resolve("zoo.cfg"), text, Charset.forName(encoding));

        assertThat(ServerConfig.read(file)).isEqualTo(new ServerConfig(Path.of("/var/zk"), Path.of("/var/zk")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE"})
    void rejectsUtf16(String encoding) throws Exception {
        Path file = Files.write(directory.resolve("zoo.cfg"), "dataDir=/var/zk".getBytes(Charset.forName(encoding)));

        assertThatIOException().isThrownBy(() -> ServerConfig.read(file)).withMessageContaining("UTF-16");
    }

    @Test
    void findsARelativeDirectoryUnlessThereAreTwo() throws Exception {
        Path conf = Files.createDirectory(directory.resolve("conf"));
        Path file = Files.writeString(conf.resolve("zoo.cfg"), "dataDir=./zk-data");
        Path data = Files.createDirectory(directory.resolve("zk-data"));

        assertThat(ServerConfig.read(file).snapshots()).isEqualTo(data.toRealPath());

        Files.createDirectory(conf.resolve("zk-data"));
        assertThatIOException().isThrownBy(() -> ServerConfig.read(file)).withMessageContaining("which may be");
    }
}
