package io.grove.server.config;

import io.grove.api.internal.text.Secrets;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One key of the configuration.
 *
 * @param key its name, lower case with dots
 * @param byDefault the default value; null if the setting is required
 * @param allowed a description of the allowed values
 * @param parser reads a value, or rejects it with {@link IllegalArgumentException}
 * @param meaning what it does, a sentence for the documentation
 * @param isSecret whether its value is never shown
 */
public record Setting<T>(
        String key,
        @Nullable String byDefault,
        String allowed,
        Function<String, T> parser,
        String meaning,
        boolean isSecret) {
    /** A key whose value may be shown. */
    Setting(String key, @Nullable String byDefault, String allowed, Function<String, T> parser, String meaning) {
        this(key, byDefault, allowed, parser, meaning, false);
    }

    /** The default value; the setting must have one. */
    public T defaultValue() {
        return parser.apply(Objects.requireNonNull(byDefault, key));
    }

    /** Returns a copy whose value is never shown. */
    Setting<T> secret() {
        return new Setting<>(key, byDefault, allowed, parser, meaning, true);
    }

    /** Returns a value for display, hidden if the setting is a secret or the value looks like one. */
    String shown(String text) {
        return isSecret && !text.isEmpty() ? Secrets.HIDDEN : Secrets.shown(text);
    }

    /** The environment variable that sets it. */
    String variable() {
        return "GROVE_" + key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }
}
