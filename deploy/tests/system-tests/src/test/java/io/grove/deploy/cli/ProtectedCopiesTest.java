package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.Identity;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Copies, moves and exports keep their protection or need a flag, and need none if nothing is exposed. */
@Timeout(120)
class ProtectedCopiesTest {
    private static final String FLAG = "--allow-exposure";
    private static final Commands LOCAL = new Commands(List.of());

    @TempDir
    static Path members;

    private static TestEnsemble ensemble;
    private static Commands stranger;
    private static Commands admin;

    /** Has roles, but may not read the policy. */
    private static Commands ann;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(members, 1, "--super.digest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=");
        stranger = Commands.at("127.0.0.1:" + ensemble.clientPort("m1"));
        admin = stranger.with("--auth=digest:super:admin");
        ann = stranger.with("--auth=digest:ann:secret");
        admin.ok("acl", "set", "/zookeeper", "world:anyone:r");
        admin.ok(
                "apply",
                "-f",
                Files.writeString(members.resolve("policy.yaml"), """
                access:
                  closed: [/zookeeper, /pay, /hr, /mixed/keys, /config]
                  roles:
                    pay: {members: ["%s"], grants: {/pay: rwcda, /hr: rwcda, /mixed: rwcda, /config: rwcda}}
                    hr: {members: ["x509:CN=bob"], grants: {/hr: r, /pay/shared/deep: r}}
                    all: {members: ["world:anyone"], grants: {/config: r}}
                """.formatted(Identity.digest("ann", "secret")))
                        .toString());
        for (String path : List.of("/pay/db/key", "/hr/key", "/mixed/keys/key", "/mixed/motd", "/config/url")) {
            admin.ok("create", "-p", path, "secret");
        }
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    /** Asserts that a command fails, prints no result and names the flag. Returns its error output. */
    private static String rejected(Commands commands, String... arguments) {
        Outcome outcome = commands.run(arguments);
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(1);
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err()).contains(FLAG);
        return outcome.err();
    }

    private static void silent(Commands commands, String... arguments) {
        Outcome outcome = commands.run(arguments);
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        assertThat(outcome.err()).doesNotContain("protected");
    }

    private static void assertMissing(String path) {
        assertThat(admin.run("get", path).err()).contains("NO_NODE");
    }

    private Path file(String name, String content, String mode) throws IOException {
        Path file = Files.writeString(directory.resolve(name), content);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    @Test
    void closedPathAboveAtOrInsideTheSourceNeedsTheFlag() {
        for (Commands caller : List.of(admin, ann)) {
            for (String source : List.of("/pay/db", "/pay", "/mixed")) {
                rejected(caller, "cp", "-r", source, "/published");
                rejected(caller, "mv", source, "/published");
            }
        }
        assertThat(rejected(admin, "cp", "-r", "/mixed", "/published"))
                .contains("readable to every client: /published/keys, /published/keys/key")
                .doesNotContain("motd");
        assertMissing("/published");

        assertThat(admin.run("cp", "-r", "/pay/db", "/published", FLAG).err()).contains("readable to every client");
        assertThat(stranger.ok("get", "/published/key")).contains("secret");
    }

    @Test
    void destinationWithOtherRolesNeedsTheFlag() {
        admin.ok("create", "-p", "/pay/nested/deep", "secret");

        assertThat(rejected(admin, "mv", "/pay/db", "/hr/db")).contains("readable to x509:CN=bob");
        assertThat(rejected(admin, "cp", "-r", "/pay/nested", "/pay/shared")).contains("bob: /pay/shared/deep");
        assertThat(rejected(ann, "mv", "/pay/db", "/hr/db"))
                .contains("observe duty")
                .doesNotContain("bob");
        rejected(ann, "cp", "-r", "/pay/nested", "/pay/shared");
    }

    @Test
    void protectionAgainstWritesIsKeptToo() {
        assertThat(rejected(admin, "mv", "/config", "/config2")).contains("writable by every client");
        rejected(stranger, "cp", "-r", "/config", "/config2");
    }

    @Test
    void pathsAreComparedBelowTheClientRoot() {
        for (String credential : List.of("super:admin", "ann:secret")) {
            Commands rooted = Commands.at("127.0.0.1:" + ensemble.clientPort("m1") + "/mixed");
            rejected(rooted.with("--auth=digest:" + credential), "cp", "-r", "/keys", "/copy");
        }
    }

    @Test
    void copiesThatExposeNothingNeedNoFlag() {
        stranger.ok("create", "-p", "/open/a", "1");
        silent(stranger, "cp", "-r", "/open", "/open2");
        silent(ann, "mv", "/open2", "/hr/open");
        silent(admin, "cp", "-r", "/pay/db", "/pay/db2");
        silent(ann, "mv", "/pay/db2", "/pay/db3");
        silent(ann.with("--auth=digest:second:secret"), "mv", "/pay/db3", "/pay/db4");
        silent(ann, "cp", "/hr/key", "/pay/from-hr");

        ann.ok("create", "/pay/own", "secret", "--acl=auth::rwcda");
        silent(admin, "cp", "/pay/own", "/own");
        silent(ann, "mv", "/pay/own", "/own2");
        assertThat(stranger.run("get", "/own2").err()).contains("NO_AUTH");
    }

    @Test
    void privateFileNeedsAnAclOrAClosedPathOrTheFlag() throws Exception {
        String key = "file:" + file("key", "secret", "rw-------");

        for (Commands caller : List.of(admin, ann, stranger)) {
            assertThat(rejected(caller, "cp", key, "/key")).contains(key, "--acl");
        }
        rejected(ann, "cp", key, "/config/key");
        assertMissing("/key");

        silent(ann, "cp", key, "/key", "--acl=auth::r");
        silent(ann, "cp", key, "/pay/key");
        silent(admin, "cp", key, "/pay/key2");
        silent(stranger, "cp", "file:" + file("plain", "1", "rw-r--r--"), "/plain");
        stranger.ok("cp", key, "/key2", FLAG);
    }

    @Test
    void protectedZnodeIsNotWrittenToAPublicFile() throws Exception {
        ann.ok("create", "/listed", "secret", "--acl=auth::r");
        // Not in the test's directory, which other users cannot enter.
        Path shared = Files.createTempFile(Path.of("/tmp"), "grove", null);
        try {
            silent(ann, "get", "/pay/db/key", "--file=" + shared);
            Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rw-r--r--"));
            Files.writeString(shared, "old");

            assertThat(rejected(ann, "get", "/pay/db/key", "--file=" + shared)).contains("every user");
            rejected(ann, "get", "/listed", "--file=" + shared);
            assertThat(shared).hasContent("old");
            silent(ann, "get", "/config/url", "--file=" + shared);
            ann.ok("get", "/listed", "--file=" + shared, FLAG);
        } finally {
            Files.delete(shared);
        }
    }

    @Test
    void treeFileFromAClosedPathIsAppliedOnlyToAClosedPath() throws Exception {
        String now = "--at="
                + admin.ok("set", "/mixed/motd", "secret", "--json").replaceAll("(?s).*\"zxid\":\"?([0-9]+).*", "$1");
        List<String> descriptions = List.of(
                admin.ok("tree", "/mixed", "-o", "yaml"),
                ann.ok("tree", "/mixed", "-o", "json"),
                admin.ok("history", "show", "/mixed", now, "-o", "yaml"));

        for (String description : descriptions) {
            Path file = file("tree", description.replace("/mixed", "/applied"), "rw-r--r--");
            assertThat(rejected(ann, "apply", "-f", file.toString()))
                    .contains("/applied/keys/key")
                    .doesNotContain("motd");
            rejected(admin, "apply", "--dry-run", "-f", file.toString());
        }
        assertMissing("/applied");
        stranger.ok("create", "-p", "/applied/keys/key", "old");
        rejected(ann, "apply", "-f", directory + "/tree");
        ann.ok("apply", "-f", directory + "/tree", FLAG);

        file("tree", descriptions.getFirst().replace("/mixed", "/pay/applied"), "rw-r--r--");
        silent(ann, "apply", "-f", directory + "/tree");
        assertThat(stranger.ok("tree", "/applied", "-o", "yaml")).doesNotContain("closed");
    }

    @Test
    void exportOfClosedPathsNeedsTheFlag() {
        String backup = directory.resolve("backup").toString();
        Path zookeeper = directory.resolve("zookeeper");
        admin.ok("backup", backup);

        assertThat(rejected(LOCAL, "export", backup, "--zookeeper=" + zookeeper, "--allow-incomplete"))
                .contains("readable to every client: /hr", "writable by every client: /config")
                .doesNotContain("/zookeeper");
        assertThat(zookeeper).doesNotExist();
        rejected(LOCAL, "export", backup);
        assertThat(LOCAL.ok("export", backup, FLAG)).contains("/pay/db/key");
    }
}
