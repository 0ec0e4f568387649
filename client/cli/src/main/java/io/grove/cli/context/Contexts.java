package io.grove.cli.context;

import io.grove.api.internal.text.Secrets;
import io.grove.client.MemberAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All contexts (named connections) of a user.
 *
 * @param all the contexts by name
 * @param current the name of the current context; empty for none
 * @param previous the name of the previous context; empty for none
 */
public record Contexts(SortedMap<String, Context> all, String current, String previous) {
    /** The alias for the previous context. */
    private static final String BACK = "-";

    /** The context with this name. */
    public Context get(String name) throws ContextException {
        return Optional.ofNullable(all.get(name)).orElseThrow(() -> new ContextException(missing(name)));
    }

    /** Another name that differs from this one only in case. */
    public Optional<String> twinOf(String name) {
        return all.keySet().stream()
                .filter(other -> other.equalsIgnoreCase(name) && !other.equals(name))
                .findFirst();
    }

    String missing(String name) {
        return "there is no context '" + Secrets.shown(name) + "'; "
                + (all.isEmpty() ? "'grove context add' creates one" : "there are " + String.join(", ", all.keySet()));
    }

    /** A copy with this context, which replaces any context of the same name. */
    public Contexts with(Context context) {
        SortedMap<String, Context> changed = new TreeMap<>(all);
        changed.put(context.name(), context);
        return new Contexts(changed, current, previous);
    }

    /** A copy without this context. */
    public Contexts without(String name) throws ContextException {
        SortedMap<String, Context> changed = new TreeMap<>(all);
        changed.remove(get(name).name());
        return new Contexts(changed, current.equals(name) ? "" : current, previous.equals(name) ? "" : previous);
    }

    /** A copy with another current context: a name, {@code -} for the previous context, or empty for none. */
    public Contexts using(String name) throws ContextException {
        String next =
                name.equals(BACK) ? previous : name.isEmpty() ? "" : get(name).name();
        return next.equals(current) ? this : new Contexts(all, next, current);
    }

    /**
     * Chooses the defaults for the flags that a command was not given: the environment variables, or a context.
     *
     * <p>A context that is named by a flag or variable replaces the variables, except for the credentials that
     * {@link CredentialScope} allows. The current context is ignored if any connection variable is set. If a flag names
     * the servers, both the current context and {@code GROVE_CONTEXT} are ignored.
     *
     * @param environment the variables of the process
     * @param flag the value of {@code --context}, or null
     * @param servers the value of {@code --servers}; empty if that flag is not given
     */
    public static Chosen choose(Map<String, String> environment, @Nullable String flag, List<MemberAddress> servers)
            throws ContextException {
        if (flag != null) {
            return of(ContextFile.of(environment).read().get(flag), servers, environment);
        }
        if (!servers.isEmpty()) {
            return Chosen.withoutContext(environment);
        }
        Connection.rejectEmpty(environment, List.of("GROVE_CONTEXT", "GROVE_SERVERS"));
        String variable = environment.get("GROVE_CONTEXT");
        if (variable != null) {
            if (environment.containsKey("GROVE_SERVERS")) {
                throw new ContextException(
                        "GROVE_CONTEXT and GROVE_SERVERS are mutually exclusive: unset one of them, or give --context"
                                + " or --servers");
            }
            return of(ContextFile.of(environment).read().get(variable), servers, environment);
        }
        if (Connection.isIn(environment) || ContextFile.find(environment).isEmpty()) {
            return Chosen.withoutContext(environment);
        }
        Contexts contexts = ContextFile.of(environment).read();
        return contexts.current().isEmpty()
                ? Chosen.withoutContext(environment)
                : of(contexts.get(contexts.current()), servers, environment);
    }

    /** Chooses the settings for the second ensemble of a command, which is always a named context. */
    public static Chosen chooseSecond(Map<String, String> environment, String name) throws ContextException {
        return new CredentialScope(ContextFile.of(environment).read().get(name), List.of(), environment).chosen(false);
    }

    private static Chosen of(Context context, List<MemberAddress> servers, Map<String, String> environment) {
        return new CredentialScope(context, servers, environment).chosen(true);
    }

    /**
     * The chosen connection settings.
     *
     * @param context the name of the context; empty for none
     * @param variables the variables to use
     * @param withheld a warning for each credential that is left out, because it belongs to another ensemble
     */
    public record Chosen(String context, Map<String, String> variables, List<String> withheld) {
        /** Copies the map and the list. */
        public Chosen {
            variables = Map.copyOf(variables);
            withheld = List.copyOf(withheld);
        }

        private static Chosen withoutContext(Map<String, String> environment) {
            return new Chosen("", environment, List.of());
        }
    }
}
