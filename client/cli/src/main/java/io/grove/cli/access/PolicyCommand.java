package io.grove.cli.access;

import io.grove.cli.JsonLine;
import io.grove.cli.TokenIdentities;
import io.grove.cli.admin.SessionsCommand;
import io.grove.client.AccessEdit;
import io.grove.client.AccessPolicy;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import java.util.List;
import java.util.function.Consumer;

/** A command that reads or changes the policy. */
abstract class PolicyCommand extends SessionsCommand.AdminCommand {
    private static final int ATTEMPTS_MAX = 20;

    /** Applies edits, and prints the new version of the policy with these fields. */
    final int change(GroveAdmin admin, List<? extends AccessEdit> edits, JsonLine fields, String text) {
        long version = await(admin.changePolicy(List.copyOf(edits)));
        output().result(fields.put("version", version), version, text);
        TokenIdentities.warningsOfBound(admin, edits).forEach(output()::warning);
        return 0;
    }

    /**
     * Runs a change that is conditional on the policy version, and retries if another client changed the policy
     * meanwhile.
     */
    static void withPolicy(GroveAdmin admin, Consumer<AccessPolicy> change) {
        for (int attempt = 1; ; attempt++) {
            try {
                change.accept(await(admin.policy()));
                return;
            } catch (GroveException e) {
                if (e.reason() != GroveException.Reason.BAD_VERSION || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }

    /** Joins strings into a table cell. */
    static String cell(List<String> texts) {
        return texts.isEmpty() ? "-" : String.join(" ", texts);
    }
}
