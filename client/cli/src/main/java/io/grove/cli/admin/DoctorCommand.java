package io.grove.cli.admin;

import io.grove.api.internal.health.Finding;
import io.grove.api.internal.health.Finding.Severity;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.policy.Texts;
import io.grove.client.internal.EnsembleSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code grove doctor}: says what is wrong with an ensemble, and what to do next. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description = {
            "Checks the ensemble, and prints each problem with the next command to run.",
            "The conditions are those of the alerts for Prometheus; the names are sections of docs/operate/runbook.md.",
            "If members run different versions, a note on standard error names them; it changes no exit code.",
            "Exit codes: 0 nothing is wrong; 3 nothing can be written, or no member answers; 5 something else is wrong."
        })
public final class DoctorCommand extends SurveyCommand {

    @Override
    int judge(EnsembleSurvey survey) {
        List<Finding> findings = new ArrayList<>();
        for (Finding finding : survey.diagnosis().findings()) {
            if (finding.severity() == Severity.NOTE) {
                // Scripts that wait for a sound ensemble during an upgrade see neither a result nor another exit code.
                output().remark("grove: note: " + finding.name() + ": " + finding.sentence());
            } else {
                findings.add(finding);
                print(finding);
            }
        }
        if (findings.isEmpty()) {
            output().remark("grove: nothing is wrong with "
                    + Texts.count(survey.members().size(), "member"));
            return 0;
        }
        return findings.get(0).severity() == Severity.OUTAGE ? GroveCli.NO_CONNECTION : GroveCli.DEGRADED;
    }

    private void print(Finding finding) {
        String next = finding.next().command() + (finding.next().isAboutEnsemble() ? ensemble() : "");
        output().result(
                        new JsonLine()
                                .put("finding", finding.name())
                                .put("severity", finding.severity().word())
                                .put("message", finding.sentence())
                                .put("next", next),
                        finding.name(),
                        List.of(finding.name() + ": " + finding.sentence(), "  next: " + next));
    }

    /** The option with which the user has named the ensemble, so that the next command finds it, too. */
    private String ensemble() {
        List<String> given = ConnectionOptions.givenTo(spec().commandLine().getParseResult());
        if (given.contains("--servers")) {
            return " --servers "
                    + connection().servers().stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        return given.contains("--context") ? " --context " + connection().contextName() : "";
    }
}
