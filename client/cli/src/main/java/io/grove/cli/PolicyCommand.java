package io.grove.cli;

import io.grove.client.AccessEdit;
import io.grove.client.GroveAdmin;
import java.util.List;

/** A command that reads or changes the policy. */
abstract class PolicyCommand extends SessionsCommand.AdminCommand {
    /** Applies edits, and prints the new version of the policy with these fields. */
    final int change(GroveAdmin admin, List<? extends AccessEdit> edits, JsonLine fields, String text) {
        long version = await(admin.changePolicy(List.copyOf(edits)));
        output().result(fields.put("version", version), version, text);
        return 0;
    }

    /** The cell of a table for some texts. */
    static String cell(List<String> texts) {
        return texts.isEmpty() ? "-" : String.join(" ", texts);
    }
}
