package io.grove.cli.admin;

import io.grove.api.internal.health.Finding;
import io.grove.api.internal.health.Finding.Severity;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.OutputFormat;
import io.grove.cli.policy.Texts;
import io.grove.client.internal.EnsembleSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grove doctor}: says what is wrong with an ensemble, and what to do next. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description = {
            "Checks the ensemble, and prints each problem with the next step.",
            "The health checks match the Prometheus alerts, and docs/operate/runbook.md has a section for each.",
            "Notes on standard error name mixed versions and unmet production checks; they change no exit code.",
            "Exit codes: 0 all checks pass; 3 the ensemble accepts no writes, or no member answers; 5 another problem."
        })
public final class DoctorCommand extends SurveyCommand {
    @Option(
            names = "--production",
            description = "Also requires the production checks to pass: protected ports, named administrators,"
                    + " backups, tenant limits, heap and disk. Needs the duty observe.")
    private boolean isProduction;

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
        if (!findings.isEmpty() && findings.get(0).severity() == Severity.OUTAGE) {
            return GroveCli.NO_CONNECTION;
        }
        boolean isShown = isProduction || output().format() == OutputFormat.TEXT;
        List<Finding> unmet = isShown ? survey.production(connection().clientConfig()) : List.of();
        if (findings.isEmpty()) {
            output().remark("grove: the health checks pass for "
                    + Texts.count(survey.members().size(), "member")
                    + ": leader, replication, disk, load and certificates");
        }
        if (unmet.isEmpty()) {
            output().remark("grove: the production checks pass: ports, administrators, backups, tenants, heap, disk");
        } else if (isProduction) {
            unmet.forEach(this::print);
            return GroveCli.DEGRADED;
        } else {
            output().remark("grove: note: unmet production checks ('grove doctor --production' gives the next steps):");
            unmet.forEach(finding -> output().remark("  " + finding.sentence()));
        }
        return findings.isEmpty() ? 0 : GroveCli.DEGRADED;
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
