package io.grove.cli.admin;

import io.grove.api.internal.health.Finding;
import io.grove.api.internal.health.Finding.Severity;
import io.grove.api.internal.health.StopVerdict;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.OutputFormat;
import io.grove.cli.policy.Texts;
import io.grove.client.ClientConfig;
import io.grove.client.internal.EnsembleChecks;
import io.grove.client.internal.EnsembleSurvey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code grove doctor}: reports what is wrong with an ensemble, and what to do next. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description = {
            "Checks the ensemble, and prints each problem with the next step.",
            "The health checks match the Prometheus alerts, and docs/operate/runbook.md has a section for each.",
            "Each member opens new connections to the others, and checks that its settings and files would start it.",
            "It also warns before your own client certificate, or a CA in your TLS files, expires.",
            "Notes on standard error name mixed versions and unmet production checks; they change no exit code.",
            "Exit codes: 0 all checks pass; 3 the ensemble accepts no writes, or no member answers; 5 another problem.",
            "With --stop: 0 the member can be stopped; 3 as above; 5 it cannot, or this could not be checked."
        })
public final class DoctorCommand extends SurveyCommand {
    /** The default timeout for members to read their log and snapshot, which may be gigabytes. */
    private static final Duration VERIFICATION_TIMEOUT = Duration.ofMinutes(2);

    @Option(
            names = "--production",
            description = "Also requires the production checks to pass: protected ports, named administrators,"
                    + " backups, tenant limits, heap and disk. Members verify their data files. Needs the duty"
                    + " observe.")
    private boolean isProduction;

    @Option(
            names = "--stop",
            paramLabel = "MEMBER",
            description = "Checks only that writes would continue without this member, and that it would come back."
                    + " The member verifies its data files. Needs the duty observe.")
    private @Nullable String stopped;

    @Option(names = "--allow-unchecked", description = "Accepted with --stop, and has no effect.")
    private boolean allowsUnchecked;

    @Override
    void validate() {
        if (stopped != null && isProduction) {
            throw new ParameterException(spec().commandLine(), "--stop and --production cannot be combined");
        }
        if (stopped == null && allowsUnchecked) {
            throw new ParameterException(spec().commandLine(), "--allow-unchecked needs --stop");
        }
    }

    @Override
    int judge(EnsembleSurvey survey) {
        return stopped == null ? judgeHealth(survey) : judgeStop(survey, stopped);
    }

    private EnsembleChecks check(EnsembleSurvey survey, Predicate<String> verifiesData) {
        ClientConfig config = connection().clientConfig();
        if (isProduction || stopped != null) {
            config = config.withRequestTimeout(connection().timeoutOr(VERIFICATION_TIMEOUT));
        }
        return new EnsembleChecks(survey, config, verifiesData);
    }

    private int judgeStop(EnsembleSurvey survey, String member) {
        Optional<Finding> outage = survey.diagnosis().outage();
        if (outage.isPresent()) {
            print(outage.get());
            return GroveCli.NO_CONNECTION;
        }
        List<String> ids = ids(survey);
        if (!ids.contains(member)) {
            throw new ParameterException(
                    spec().commandLine(),
                    "--stop: the ensemble has no member '" + member + "', only " + String.join(", ", ids));
        }
        StopVerdict verdict = check(survey, member::equals).stopVerdict(member);
        verdict.obstacles().forEach(this::print);
        if (!verdict.isSafe()) {
            output().remark("grove: do not stop " + member + " now");
            return GroveCli.DEGRADED;
        }
        output().remark("grove: " + member + " can be stopped: writes continue, led by "
                + String.join(" or ", verdict.leaders())
                + ", and it would come back");
        return 0;
    }

    private static List<String> ids(EnsembleSurvey survey) {
        return survey.members().stream()
                .map(EnsembleSurvey.Entry::id)
                .filter(id -> !id.isEmpty())
                .sorted()
                .toList();
    }

    private int judgeHealth(EnsembleSurvey survey) {
        EnsembleChecks checks = check(survey, id -> isProduction);
        List<Finding> findings = new ArrayList<>();
        for (Finding finding : checks.findings()) {
            if (finding.severity() == Severity.NOTE) {
                // A finding of severity NOTE changes neither the results nor the exit code, because scripts wait for a
                // healthy ensemble during upgrades.
                note(finding);
            } else {
                findings.add(finding);
                print(finding);
            }
        }
        if (!findings.isEmpty() && findings.getFirst().severity() == Severity.OUTAGE) {
            return GroveCli.NO_CONNECTION;
        }
        boolean isShown = isProduction || output().format() == OutputFormat.TEXT;
        List<Finding> unmet = isShown ? survey.production(connection().clientConfig()) : List.of();
        if (findings.isEmpty()) {
            output().remark("grove: the health checks pass for "
                    + Texts.count(survey.members().size(), "member")
                    + ": leader, replication, disk, load and certificates");
        }
        remarkStoppable(survey, checks);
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

    private void remarkStoppable(EnsembleSurvey survey, EnsembleChecks checks) {
        List<String> stoppable = ids(survey).stream()
                .filter(id -> checks.stopVerdict(id).isSafe())
                .toList();
        if (survey.members().size() > 1) {
            output().remark(
                            stoppable.isEmpty()
                                    ? "grove: no member is known to be safe to stop"
                                    : "grove: safe to stop, one at a time: " + String.join(", ", stoppable));
        }
    }

    private void note(Finding finding) {
        output().remark("grove: note: " + finding.name() + ": " + finding.sentence());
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

    /** The option with which the user selected the ensemble, to append to the suggested command. */
    private String ensemble() {
        List<String> given = ConnectionOptions.givenTo(spec().commandLine().getParseResult());
        if (given.contains("--servers")) {
            return " --servers "
                    + connection().servers().stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        return given.contains("--context") ? " --context " + connection().contextName() : "";
    }
}
