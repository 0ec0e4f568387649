package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/operate/two-teams.md, and checks its table of rights. */
@Timeout(300)
class AccessWalkTest {
    private static final Path PAGE = Path.of("../../../docs/operate/two-teams.md");

    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static Commands stranger;

    @BeforeAll
    static void walk() throws Exception {
        ensemble = TestEnsemble.start(directory.resolve("members"), 1);
        Files.copy(
                ensemble.operatorFile("m1"),
                Files.createDirectories(directory.resolve("grove-data/m1/data")).resolve("operator.auth"));
        stranger = Commands.at(ensemble.channel("m1").authority());
        Files.writeString(directory.resolve("policy.yaml"), blocks("yaml"));
        List<String> lines = blocks("sh").lines().toList();
        assertThat(lines).hasSizeBetween(1, 11);
        Commands exported = stranger;
        for (String line : lines) {
            String[] words = Stream.of(line.replaceFirst("#.*", "").split(" +"))
                    .skip(1)
                    .map(word -> word.matches("(new-)?secrets.*|policy.yaml")
                            ? directory.resolve(word).toString()
                            : word)
                    .toArray(String[]::new);
            if (line.startsWith("export GROVE_AUTH_FILE=")) {
                exported = stranger.with(
                        "--auth-file=" + directory.resolve(words[0].substring(words[0].indexOf('=') + 1)));
                continue;
            }
            Outcome outcome = (line.contains("--auth-file") ? stranger : exported).run(words);
            assertThat(outcome.exitCode()).as("%s: %s", line, outcome).isEqualTo(line.endsWith("# no") ? 8 : 0);
            assertThat(outcome.out() + outcome.err()).doesNotContain("grove-secret-");
        }
        as("shipping").ok("create", "-p", "/shipping/db", "other");
        as("admin").ok("create", "-p", "/other/db");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    private static String blocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    private static Commands as(String user) {
        String secrets = user.equals("billing") ? "new-secrets" : "secrets";
        return user.isEmpty()
                ? stranger
                : stranger.with("--auth-file=" + directory.resolve(secrets).resolve(user + ".auth"));
    }

    private static boolean may(String user, String... command) {
        Outcome outcome = as(user).run(command);
        if (outcome.exitCode() != 0) {
            assertThat(outcome.err()).as("%s: %s", user, List.of(command)).contains("NO_AUTH");
        }
        return outcome.exitCode() == 0;
    }

    @Test
    void eachUserHasDocumentedPermissionsAndCanICommandAgrees() {
        for (String user : List.of("billing", "shipping", "auditor", "operator", "")) {
            for (String top : List.of("billing", "shipping", "other")) {
                String path = "/" + top + "/db";
                boolean isOwn = user.equals(top);
                boolean reads = isOwn || user.equals("auditor");
                assertThat(List.of(
                                may(user, "get", path),
                                as(user).run("can-i", "read", path).exitCode() == 0))
                        .as("%s reads %s", user, path)
                        .containsOnly(reads);
                assertThat(List.of(
                                may(user, "set", path, "new"),
                                may(user, "acl", "set", path, "world:anyone:rwcda"),
                                may(user, "create", path + "/child"),
                                may(user, "rm", path + "/child"),
                                as(user).run("can-i", "write", path).exitCode() == 0))
                        .as("%s changes %s", user, path)
                        .containsOnly(isOwn);
            }
        }
    }

    @Test
    void auditorAndOperatorObserveAndOnlyTheOperatorChangesMembers() {
        for (String user : List.of("billing", "auditor", "operator", "")) {
            assertThat(List.of(
                            may(user, "audit"),
                            may(user, "sessions", "list"),
                            may(user, "top"),
                            may(user, "access", "show")))
                    .as(user)
                    .containsOnly(user.equals("auditor") || user.equals("operator"));
            assertThat(as(user).run("members", "remove", "m9").err())
                    .as(user)
                    .contains(user.equals("operator") ? "NO_MEMBER" : "NO_AUTH");
            assertThat(List.of(
                            may(user, "backup", directory.resolve("backup").toString()),
                            may(user, "sessions", "kill", "1"),
                            may(user, "quota", "rm", "/billing"),
                            may(user, "access", "open", "/"),
                            may(user, "role", "grant", "billing", "/", "r"),
                            may(user, "acl", "set", "/zookeeper", "world:anyone:rwcda")))
                    .as(user)
                    .containsOnly(false);
        }
        assertThat(as("auditor").ok("audit", "/billing")).contains("billing", "/billing/db");
    }

    @Test
    void theQuotaAppliesAndTheRetiredSecretDoesNot() {
        assertThat(as("billing")
                        .run("create", "/billing/large", "x".repeat(1_000_001))
                        .err())
                .contains("QUOTA_EXCEEDED");
        Outcome old = stranger.run("get", "/billing/db", "--auth-file=" + directory.resolve("secrets/billing.auth"));
        assertThat(old.err()).contains("AUTH_FAILED");
    }
}
