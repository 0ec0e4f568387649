package io.grove.cli.context;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All contexts of a user.
 *
 * @param all the contexts by name
 * @param current the name of the one in use; empty for none
 * @param previous the name of the one that was in use before; empty for none
 */
public record Contexts(SortedMap<String, Context> all, String current, String previous) {
    /** The word for the context that was in use before. */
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
        return "there is no context '" + name + "'; "
                + (all.isEmpty() ? "'grove context add' creates one" : "there are " + String.join(", ", all.keySet()));
    }

    /** The same with this context, in place of one with its name. */
    public Contexts with(Context context) {
        SortedMap<String, Context> changed = new TreeMap<>(all);
        changed.put(context.name(), context);
        return new Contexts(changed, current, previous);
    }

    /** The same without this context. */
    public Contexts without(String name) throws ContextException {
        SortedMap<String, Context> changed = new TreeMap<>(all);
        changed.remove(get(name).name());
        return new Contexts(changed, current.equals(name) ? "" : current, previous.equals(name) ? "" : previous);
    }

    /** The same with this context in use: a name, {@code -} for the one before, or empty for none. */
    public Contexts using(String name) throws ContextException {
        String next =
                name.equals(BACK) ? previous : name.isEmpty() ? "" : get(name).name();
        return next.equals(current) ? this : new Contexts(all, next, current);
    }

    /**
     * What stands in for the flags that a command does not have: the environment, or a context in its place.
     *
     * <p>A context that is named by flag or variable replaces the variables; only credentials are still taken from them
     * if it has none. The one in use stands back where any variable says how to connect, and both do where a flag names
     * the servers: no password must reach an ensemble for which it was not meant.
     *
     * @param environment the variables of the process
     * @param flag the value of {@code --context}, null without it
     * @param hasServers whether a flag names the servers
     */
    public static Chosen choose(Map<String, String> environment, @Nullable String flag, boolean hasServers)
            throws ContextException {
        String variable = environment.getOrDefault("GROVE_CONTEXT", "");
        if (flag != null) {
            return flag.isEmpty()
                    ? new Chosen("", environment)
                    : of(ContextFile.of(environment).read().get(flag), environment);
        }
        if (hasServers) {
            return new Chosen("", environment);
        }
        if (!variable.isEmpty()) {
            if (!environment.getOrDefault("GROVE_SERVERS", "").isEmpty()) {
                throw new ContextException(
                        "GROVE_CONTEXT and GROVE_SERVERS are mutually exclusive: unset one of them, or give --context"
                                + " or --servers");
            }
            return of(ContextFile.of(environment).read().get(variable), environment);
        }
        if (Connection.isIn(environment) || ContextFile.find(environment).isEmpty()) {
            return new Chosen("", environment);
        }
        Contexts contexts = ContextFile.of(environment).read();
        return contexts.current().isEmpty()
                ? new Chosen("", environment)
                : of(contexts.get(contexts.current()), environment);
    }

    private static Chosen of(Context context, Map<String, String> environment) {
        Map<String, String> variables = context.asVariables();
        if (context.credentials().isEmpty()) {
            Connection.CREDENTIALS.forEach(name -> variables.put(name, environment.getOrDefault(name, "")));
        }
        return new Chosen(context.name(), variables);
    }

    /**
     * The outcome.
     *
     * @param context the name of the context; empty for none
     * @param variables the variables to use
     */
    public record Chosen(String context, Map<String, String> variables) {
        /** Copies the map. */
        public Chosen {
            variables = Map.copyOf(variables);
        }
    }
}
