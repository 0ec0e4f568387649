package io.grove.cli.context;

import io.grove.api.internal.text.SavedText;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The environment variables that configure a connection. */
public final class Connection {
    /** The variables with credentials. */
    public static final List<String> CREDENTIALS =
            List.of("GROVE_AUTH", "GROVE_AUTH_FILE", "GROVE_TOKEN_FILE", "GROVE_TOKEN_COMMAND");

    /** The variables with a client certificate and its key. */
    static final List<String> CLIENT_KEY = List.of("GROVE_TLS_CERT", "GROVE_TLS_KEY", "GROVE_TLS_KEY_PASSWORD_FILE");

    private static final List<String> OTHERS = List.of("GROVE_SERVERS", "GROVE_TLS_CA", "GROVE_TLS_CA_PASSWORD_FILE");

    private Connection() {}

    /** Whether any connection variable is set, even to an empty value. */
    static boolean isIn(Map<String, String> environment) {
        return Stream.of(CREDENTIALS, CLIENT_KEY, OTHERS).flatMap(List::stream).anyMatch(environment::containsKey);
    }

    /** Fails if one of these variables is set but empty. The default in its place could be another ensemble or user. */
    public static void rejectEmpty(Map<String, String> variables, List<String> names) throws ContextException {
        for (String name : names) {
            String value = variables.get(name);
            if (value != null && SavedText.withoutQuotes(value).isBlank()) {
                throw new ContextException(name + " is empty; give it a value, or unset it to use the default");
            }
        }
    }
}
