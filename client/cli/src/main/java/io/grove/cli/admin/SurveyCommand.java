package io.grove.cli.admin;

import io.grove.cli.ConnectedCommand;
import io.grove.cli.context.Reachability;
import io.grove.client.internal.EnsembleSurvey;

/** A command that checks all members of an ensemble. */
abstract class SurveyCommand extends ConnectedCommand {
    /** Prints the result of the check, and returns the exit code. */
    abstract int judge(EnsembleSurvey survey);

    /** Rejects incompatible options before any member is queried. */
    void validate() {}

    @Override
    public final Integer call() {
        validate();
        if (connection().waitingLimit() != null) {
            try {
                connection().requireReachable();
            } catch (Reachability.ConnectionRefused e) {
                // Ignored: the status query below reports that no member responds.
            }
        }
        EnsembleSurvey survey =
                EnsembleSurvey.of(connection().clientConfig(), connection().hasServers());
        int exitCode = judge(survey);
        if (survey.responses().isEmpty()) {
            causes(survey).forEach(cause -> output().remark("grove: " + cause));
        }
        for (EnsembleSurvey.Entry member : survey.members()) {
            if (member.lag().isPresent()) {
                output().incomplete(member.name()
                        + " answers the leader, but is unreachable from here, so its state is not checked: "
                        + member.obstacle());
            }
        }
        survey.unresponsiveAddresses()
                .forEach(address -> output().remark("grove: note: no member answers at the given address " + address));
        return exitCode;
    }
}
