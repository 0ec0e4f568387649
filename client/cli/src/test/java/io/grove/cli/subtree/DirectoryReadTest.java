package io.grove.cli.subtree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.grove.client.Acl;
import io.grove.client.CreateOptions;
import io.grove.client.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reading real-world directories, with links, special files and Kubernetes volumes. */
class DirectoryReadTest {
    private static final CreateOptions OPEN = CreateOptions.persistent().withAcl(Acl.open());
    private static final DirectoryRead.Choice USUAL = new DirectoryRead.Choice(List.of(), OPEN);

    @TempDir
    private Path directory;

    private Path write(String name, String content) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), content);
    }

    private void link(String name, String target) throws IOException {
        Files.createSymbolicLink(directory.resolve(name), Path.of(target));
    }

    private static List<String> znodes(DirectoryRead read) {
        return read.operations().stream()
                .map(operation -> {
                    byte[] data = ((Operation.Create) operation).data();
                    return operation.path() + (data == null ? "" : "=" + new String(data, UTF_8));
                })
                .toList();
    }

    /** Updates the volume as a kubelet does. */
    private void publish(int version) {
        try {
            write("..v" + version + "/a", "" + version);
            write("..v" + version + "/sub/b", "" + version);
            write("..v" + version + "/sub/c", "" + version);
            link("..data_tmp", "..v" + version);
            Files.move(directory.resolve("..data_tmp"), directory.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
            Files.deleteIfExists(directory.resolve("..v" + (version - 1) + "/sub/c"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aVolumeOfKubernetesIsReadInOneVersion() throws Exception {
        publish(1);
        link("a", "..data/a");
        link("sub", "..data/sub");
        link("removed", "..data/removed");
        write("mounted", "x");
        AtomicInteger version = new AtomicInteger(1);
        Runnable swapOnce = () -> {
            if (version.get() % 2 == 1) {
                publish(version.incrementAndGet());
            }
        };

        DirectoryRead whole = DirectoryRead.of(directory, "/t", USUAL, swapOnce);
        assertThat(znodes(whole)).containsExactly("/t", "/t/a=2", "/t/mounted=x", "/t/sub", "/t/sub/b=2", "/t/sub/c=2");
        assertThat(whole.losses()).isEmpty();

        publish(version.incrementAndGet());
        assertThat(znodes(DirectoryRead.of(directory.resolve("sub"), "/t", USUAL, swapOnce)))
                .containsExactly("/t", "/t/b=4", "/t/c=4");
        assertThatIOException()
                .isThrownBy(() -> DirectoryRead.of(directory, "/t", USUAL, () -> publish(version.incrementAndGet())))
                .withMessageContaining("was replaced");
    }

    @Test
    void linksAreFollowedButNotInACircle() throws Exception {
        write("other/x", "1");
        write("top/f", "2");
        link("top/file", "f");
        link("top/folder", "../other");
        link("top/self", ".");
        link("top/up", "..");
        link("other/back", "../top");

        DirectoryRead read = DirectoryRead.of(directory.resolve("top"), "/t", USUAL);

        assertThat(znodes(read)).containsExactly("/t", "/t/f=2", "/t/file=2", "/t/folder", "/t/folder/x=1");
        assertThat(read.losses()).singleElement().asString().contains("circular", "folder/back", "self", "up");
    }

    @Test
    void onlySpecialFilesAndExcludedNamesAreLeftOut() throws Exception {
        for (String name : List.of(".git/HEAD", "lost+found/1", "a~", ".a.swp", ".env")) {
            write(name, "");
        }
        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(directory.resolve("s")));
        }

        DirectoryRead read = DirectoryRead.of(directory, "/t", USUAL);
        assertThat(znodes(read)).contains("/t/.git/HEAD=", "/t/lost+found/1=", "/t/a~=", "/t/.a.swp=", "/t/.env=");
        assertThat(read.losses()).singleElement().asString().contains("sockets");
        var visible = new DirectoryRead.Choice(List.of(name -> name.toString().startsWith(".")), OPEN);
        assertThat(znodes(DirectoryRead.of(directory, "/t", visible)))
                .containsExactly("/t", "/t/a~=", "/t/lost+found", "/t/lost+found/1=");
    }

    @Test
    void missingContentAndImpossibleNamesAreRejected() throws Exception {
        write("one/line\nbreak", "");
        write("emoji/\uD83D\uDE00", "");
        write("two/a", "");
        link("two/b", "gone");

        assertThatIOException()
                .isThrownBy(() -> DirectoryRead.of(directory.resolve("one"), "/t", USUAL))
                .withMessageContainingAll("no znode can have the name", "break");
        assertThatIOException().isThrownBy(() -> DirectoryRead.of(directory.resolve("emoji"), "/t", USUAL));
        assertThatIOException()
                .isThrownBy(() -> DirectoryRead.of(directory.resolve("two"), "/t", USUAL))
                .withMessageContaining("b is a link to gone");
    }

    @Test
    void privateFilesAndTheContentOfPrivateDirectoriesAreFound() throws Exception {
        Map<Path, String> modes = Map.of(
                write("all/key", "1"), "rw-r-----",
                write("all/plain", "1"), "rw-r--r--",
                write("all/keys/plain", "1"), "rw-r--r--",
                directory.resolve("all/keys"), "rwxr-xr--",
                directory.resolve("all"), "rwxr-xr-x");
        for (Map.Entry<Path, String> mode : modes.entrySet()) {
            Files.setPosixFilePermissions(mode.getKey(), PosixFilePermissions.fromString(mode.getValue()));
        }

        assertThat(DirectoryRead.of(directory.resolve("all"), "/t", USUAL).privateFiles())
                .containsOnlyKeys("/t/key", "/t/keys", "/t/keys/plain");
    }
}
