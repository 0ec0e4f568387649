package io.grove.cli;

import io.grove.client.AccessEdit;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.Identity;
import io.grove.client.Permission;
import java.util.List;

/** A command that reads or changes the policy. */
abstract class PolicyCommand extends SessionsCommand.AdminCommand {
    /** Applies edits, and prints the new version of the policy with these fields. */
    final int change(GroveAdmin admin, List<? extends AccessEdit> edits, JsonLine fields, String text) {
        long version = await(admin.changePolicy(List.copyOf(edits)));
        output().result(fields.put("version", version), version, text);
        return 0;
    }

    /** Warns if anyone can change the policy, as after the end of the closing that protected {@code /zookeeper}. */
    static void warnIfUnprotected(GroveAdmin admin, Output output) {
        try {
            if (await(admin.checkPermission(Permission.ADMIN, "/zookeeper", List.of(Identity.ANYONE)))
                    .isAllowed()) {
                output.remark("every client is an administrator, and can change the policy and the secrets of users;"
                        + " 'grove acl set /zookeeper' restricts that");
            }
        } catch (GroveException e) {
            // The change is done, and the exit code has to say so.
            output.remark("could not check who is an administrator now: " + e.getMessage());
        }
    }

    /** The cell of a table for some texts. */
    static String cell(List<String> texts) {
        return texts.isEmpty() ? "-" : String.join(" ", texts);
    }
}
