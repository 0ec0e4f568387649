package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The output of {@code tree} and {@code export} is complete or reports what it omits, and it can be read back
 * unchanged.
 */
@Tag("ensemble")
@Timeout(300)
class DescriptionsTest {
    private static final Commands LOCAL = new Commands(List.of());

    @TempDir
    static Path members;

    private static TestEnsemble ensemble;
    private static Commands stranger;
    private static Commands owner;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(members, 1);
        stranger = Commands.at(ensemble.channel("m1").authority());
        owner = stranger.with("--auth=digest:ann:secret");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    private String saved(String text) throws Exception {
        return Files.writeString(directory.resolve("saved"), text).toString();
    }

    @Test
    void applyMakesAContainerPersistentEvenIfItsContentIsUnchanged() throws Exception {
        owner.ok("create", "-c", "/team-data", "v");
        owner.ok("create", "-c", "/team-acl", "--acl=ip:127.0.0.1:rwcda");
        owner.ok("create", "-c", "/team-plain");

        owner.ok("apply", "-f", saved("""
                /team-data: v
                /team-acl: {.: {acl: "ip:127.0.0.1:rwcda"}}
                /team-plain: {}
                """));

        assertThat(owner.ok("stat", "/team-data")).contains("persistent");
        assertThat(owner.ok("stat", "/team-acl")).contains("persistent");
        assertThat(owner.ok("stat", "/team-plain")).contains("container");
    }

    @Test
    void descriptionPreservesAcls() throws Exception {
        owner.ok("create", "-p", "/lists/fixed/child", "1");
        owner.ok("create", "/lists/secret", "2", "--acl=auth::rwcda");
        owner.ok("create", "/lists/sealed", "3", "--acl=auth::r");
        owner.ok("acl", "set", "/lists/fixed", "world:anyone:r");

        for (String format : List.of("yaml", "json")) {
            String file = saved(owner.ok("tree", "/lists", "-o", format).replace("/lists", "/" + format));
            owner.ok("apply", "-f", file);

            assertThat(owner.ok("diff", "--acls", "/lists", "/" + format)).isEmpty();
            assertThat(stranger.run("get", "/" + format + "/secret").err()).contains("NO_AUTH");
            assertThat(owner.ok("apply", "-f", file)).isEmpty();
        }
    }

    @Test
    void aclChangesOnlyIfFileSpecifiesAcl() throws Exception {
        owner.ok("create", "-p", "/change/before", "1");
        owner.ok("create", "/change/after", "1");
        String file = saved("/change/after: {.: {data: 2, acl: 'auth::ra'}, child: 3}");

        assertThat(owner.ok("apply", "-f", file)).contains("~ /change/after  acl world:anyone:");
        assertThat(owner.ok("acl", "get", "/change/after")).matches("digest:ann:\\S+:ra\\s");
        assertThat(owner.ok("apply", "-f", file)).isEmpty();
        assertThat(owner.ok("apply", "-f", saved("/change/after: 2"))).isEmpty();
        assertThat(owner.run("diff", "--acls", "/change/before", "/change/after")
                        .out())
                .contains(" -> digest:ann:");
    }

    @Test
    void diffCountsAclDifferencesOnlyWithAclsFlag() {
        owner.ok("create", "/public", "1");
        owner.ok("create", "/private", "1", "--acl=auth::r");

        Outcome usual = owner.run("diff", "/public", "/private");

        assertThat(usual.exitCode()).isZero();
        assertThat(usual.out()).isEmpty();
        assertThat(usual.err()).contains("/private", "--acls");
        assertThat(owner.run("diff", "--acls", "/public", "/private").exitCode())
                .isEqualTo(8);
    }

    @Test
    void createdAncestorsDoNotGetTheZnodesAcl() throws Exception {
        owner.ok("apply", "-f", saved("/above/in/secret: {.: {acl: 'auth::r'}}"));

        assertThat(stranger.ok("acl", "get", "/above/in")).startsWith("world:anyone:");
    }

    @Test
    void aclWithRedactedHashesIsNotStored() throws Exception {
        owner.ok("create", "/hidden", "1", "--acl=auth::rwcda,world:anyone:r");
        Outcome described = stranger.run("tree", "/hidden", "-o", "json");
        assertThat(described.err()).contains("INCOMPLETE", "hashes");
        assertThat(owner.ok("apply", "-f", saved(described.out()))).isEmpty();

        String file = saved(described.out().replace("/hidden", "/shown"));
        assertThat(stranger.run("apply", "-f", file).err()).contains("NO_AUTH", "--acl");
        stranger.ok("apply", "-f", file, "--acl=world:anyone:r");
    }

    @Test
    void treeReportsWhatDescriptionOmits() {
        owner.ok("create", "-p", "/lacks/queue");
        String first =
                owner.ok("create", "-s", "/lacks/queue/n-", "-o", "value").strip();
        owner.ok(
                "rm", owner.ok("create", "-s", "/lacks/queue/n-", "-o", "value").strip());
        owner.ok("create", "/lacks/brief", "--ttl=60m");
        owner.ok("create", "/lacks/box", "-c");
        owner.ok("quota", "set", "/lacks/box", "--count=9");

        Outcome outcome = owner.run("tree", "/lacks", "-o", "json");

        assertThat(outcome.out()).contains(first.substring("/lacks/queue/".length()));
        assertThat(outcome.err()).contains("TTL", "containers", "quotas: /lacks/box", "sequence counters");
        assertThat(owner.run("tree", "/lacks", "--depth=1", "--json").err()).contains("--depth", "/lacks/queue");
    }

    @Test
    void aDeepTreeIsDescribedWithFewLevels() throws Exception {
        owner.ok("create", "-p", "/deep" + "/a".repeat(300), "x");

        String description = owner.ok("tree", "/deep", "-o", "yaml");
        owner.ok("apply", "-f", saved(description.replace("/deep", "/peed")));

        assertThat(description).doesNotContain(" ".repeat(100));
        assertThat(owner.ok("diff", "/deep", "/peed")).isEmpty();
    }

    @Test
    void anExportIsImportedWholeOrNotAtAll() throws Exception {
        owner.ok("create", "-p", "/zz/a/b", "1");
        owner.ok("create", "/zz/a-b", "2", "--acl=auth::r", "--ttl=60m");
        owner.ok("quota", "set", "/zz/none", "--count=9");
        String backup = directory.resolve("backup").toString();
        String imported = directory.resolve("imported").toString();
        stranger.ok("backup", backup, "--auth-file=" + ensemble.operatorFile("m1"));
        String lines = LOCAL.ok("export", backup);

        for (String format : List.of("json", "yaml")) {
            LOCAL.ok("import", saved(LOCAL.ok("export", backup, "-o", format)), imported);
            assertThat(LOCAL.ok("export", imported)).isEqualTo(lines);
            Files.delete(Path.of(imported));
        }
        List<String> damaged = new ArrayList<>(List.of(
                lines.substring(0, lines.length() - 2),
                lines.substring(0, lines.lastIndexOf("{\"path\"")),
                lines.substring(lines.indexOf('\n') + 1),
                lines + lines));
        damaged.add(lines.replace("\"data\":\"MQ==\"", "\"data\":\"M?==\""));
        for (String text : damaged) {
            Outcome outcome = LOCAL.run("import", saved(text), imported);
            assertThat(outcome.exitCode()).isEqualTo(1);
            assertThat(outcome.err()).hasLineCount(1).containsPattern("line \\d+: ");
            assertThat(Path.of(imported)).doesNotExist();
        }
        assertThat(owner.run("apply", "-f", saved(lines)).err()).contains("'grove import' reads it");

        String earlier = saved(lines.replaceAll(",\"num_children\":\\d+", ""));
        assertThat(LOCAL.run("import", earlier, imported).err()).contains("may lack znodes");
        assertThat(LOCAL.ok("export", imported)).isEqualTo(lines);
    }
}
