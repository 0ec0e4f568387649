package io.grove.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.testing.RepositoryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each alert links to a runbook section, and is tested both firing and silent. */
class AlertsTest {
    private static final Pattern ALERT = Pattern.compile("(?ms)^ +- alert: (\\w+)$.*?runbook_url: (\\S+)$");

    @Test
    void eachAlertHasASectionAndTwoTests() throws IOException {
        List<MatchResult> alerts =
                ALERT.matcher(read("deploy/monitoring/alerts.yaml")).results().toList();
        String runbook = read("docs/operate/runbook.md");
        String tests = read("deploy/monitoring/alerts_test.yaml");

        assertThat(alerts).hasSizeGreaterThan(10);
        for (MatchResult alert : alerts) {
            String name = alert.group(1);
            assertThat(alert.group(2)).isEqualTo("docs/operate/runbook.md#" + name.toLowerCase(Locale.ROOT));
            assertThat(runbook)
                    .withFailMessage("runbook.md needs a section \"## %s\"", name)
                    .contains("\n## " + name + "\n");
            assertThat(tests)
                    .withFailMessage("alerts_test.yaml needs the tests \"%s fires\" and \"%s is silent\"", name, name)
                    .contains('"' + name + " fires\"", '"' + name + " is silent\"");
        }
        assertThat(Pattern.compile("(?m)^## Grove").matcher(runbook).results()).hasSameSizeAs(alerts);
    }

    private static String read(String file) throws IOException {
        return Files.readString(RepositoryFiles.root().resolve(file));
    }
}
