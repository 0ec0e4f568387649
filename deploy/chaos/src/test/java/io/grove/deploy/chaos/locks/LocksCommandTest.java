package io.grove.deploy.chaos.locks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class LocksCommandTest {
    @Test
    void aMissingLanguageIsAnError(@TempDir Path holders) throws IOException {
        Path bin = Files.createDirectory(holders.resolve("bin"));
        for (String kind : List.of("python", "typescript", "command", "kazoo")) {
            Files.setPosixFilePermissions(
                    Files.createFile(bin.resolve(kind)), PosixFilePermissions.fromString("rwx------"));
        }

        assertThat(obstacle("--holders=" + holders)).get().asString().contains("no holder " + bin.resolve("go"));
    }

    @Test
    void aCampaignWithoutCutsOrEnsemblesIsRejected() {
        assertThat(obstacle("--holders=h", "--cuts=0")).get().asString().startsWith("--cuts is 0");
        assertThat(obstacle("--holders=h", "--ensembles=0")).get().asString().startsWith("--ensembles is 0");
    }

    @Test
    void shortScheduleHasEachHostCutAndLongScheduleHasEveryCombination() {
        assertThat(CutPlan.schedule(4))
                .extracting(CutPlan::cut)
                .containsExactlyInAnyOrder(Cut.SILENT, Cut.DEAF, Cut.MUTE, Cut.NO_DIAL, Cut.MEMBER_ALONE);
        assertThat(CutPlan.schedule(300))
                .filteredOn(plan -> !plan.cut().sparesHolders() && plan.cut() != Cut.NONE)
                .hasSize(300);
        // Four kinds of host cut with two roles and two timeouts, with and without kills; two kinds of member cut
        // with two roles; and kills alone with two roles.
        assertThat(CutPlan.schedule(8 * 9 * 7).stream().distinct()).hasSize(4 * 2 * 2 * 2 + 2 * 2 + 2);
    }

    private static Optional<String> obstacle(String... arguments) {
        return CommandLine.populateCommand(new LocksCommand(), arguments).obstacle();
    }
}
