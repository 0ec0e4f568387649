package io.grove.cli.context;

import io.grove.api.internal.text.SavedText;
import io.grove.cli.context.Contexts.Chosen;
import io.grove.client.ClientConfig;
import io.grove.client.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Decides which credentials a command sends when it uses a context. A context's credentials belong to its servers. The
 * credentials in the variables belong to {@code GROVE_SERVERS} or {@code GROVE_CONTEXT}, or else to the command's first
 * ensemble.
 */
final class CredentialScope {
    private final Context context;
    private final Map<String, String> environment;
    private final List<MemberAddress> target;

    /** {@code servers} replace the context's servers, unless the list is empty. */
    CredentialScope(Context context, List<MemberAddress> servers, Map<String, String> environment) {
        this.context = context;
        this.environment = environment;
        this.target = servers.isEmpty() ? members(context.value(Context.SERVERS)) : servers;
    }

    /** The context's values with the credentials that may go to the target, which is the command's first or second. */
    Chosen chosen(boolean isFirstEnsemble) {
        Map<String, String> variables = context.asVariables();
        List<String> withheld = new ArrayList<>();
        if (!isTargetAmong(context.value(Context.SERVERS))) {
            boolean hadCredentials = variables.keySet().removeAll(Connection.CREDENTIALS);
            boolean hadKey = variables.keySet().removeAll(Connection.CLIENT_KEY);
            if (hadCredentials || hadKey) {
                withheld.add("the credentials of the context " + context.name() + " are not sent, because --servers"
                        + " names other servers; give credentials as options, or add a context for these servers");
            }
        }
        List<String> offered = Connection.CREDENTIALS.stream()
                .filter(name -> context.credentials().isEmpty() && environment.containsKey(name))
                .toList();
        for (String name : offered) {
            if (areVariablesForTarget(isFirstEnsemble)) {
                variables.put(name, variable(name));
            } else if (!variable(name).isEmpty()) {
                withheld.add(name + " is for another ensemble, so it is not sent to the context " + context.name()
                        + "; save credentials for it with 'grove context add --replace'");
            }
        }
        return new Chosen(context.name(), variables, withheld);
    }

    private boolean areVariablesForTarget(boolean isFirstEnsemble) {
        if (environment.containsKey("GROVE_SERVERS")) {
            return isTargetAmong(variable("GROVE_SERVERS"));
        }
        if (environment.containsKey("GROVE_CONTEXT")) {
            return variable("GROVE_CONTEXT").equals(context.name()) && isTargetAmong(context.value(Context.SERVERS));
        }
        return isFirstEnsemble;
    }

    private boolean isTargetAmong(String servers) {
        return members(servers).containsAll(target);
    }

    private String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    /** No members for a malformed list, which is no error in a variable that the context overrides. */
    private static List<MemberAddress> members(String servers) {
        try {
            return ClientConfig.of(SavedText.withoutQuotes(servers)).members();
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }
}
