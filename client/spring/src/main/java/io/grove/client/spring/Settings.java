package io.grove.client.spring;

import io.grove.api.internal.text.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Finds out which {@code grove.*} settings an application has, and whether they turn the starter on. Immutable. */
final class Settings {
    static final List<String> KNOWN = List.of(
            "grove.auth",
            "grove.auth-file",
            "grove.enabled",
            "grove.learn-members",
            "grove.root",
            "grove.servers",
            "grove.session-timeout",
            "grove.tls.ca",
            "grove.tls.ca-password-file",
            "grove.tls.cert",
            "grove.tls.key",
            "grove.tls.key-password-file",
            "grove.token-file",
            "grove.zone");

    private static final String PREFIX = "grove";
    private static final ConfigurationPropertyName GROVE = ConfigurationPropertyName.of(PREFIX);
    private static final ConfigurationPropertyName SERVERS = GROVE.append("servers");
    private static final List<ConfigurationPropertyName> LISTS = List.of(SERVERS, GROVE.append("auth"));

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{.+}");

    /** Shorter names are too similar to other words, such as "zone" to "home", to allow two wrong letters. */
    private static final int LONG_NAME = 6;

    private final Binder binder;
    private final Iterable<ConfigurationPropertySource> sources;

    Settings(Environment environment) {
        this.binder = Binder.get(environment);
        this.sources = ConfigurationPropertySources.get(environment);
    }

    /** Whether the application has explicitly turned the starter off. */
    boolean isOff() {
        return !binder.bind("grove.enabled", Boolean.class).orElse(true)
                || values(SERVERS)
                        .map(list -> String.join(",", list).equalsIgnoreCase("false"))
                        .orElse(false);
    }

    /** Whether the starter connects. */
    boolean isOn() {
        return !isOff() && values(SERVERS).isBound();
    }

    /** The names of the settings that the application has, including unknown and misplaced ones. */
    List<String> present() {
        // In YAML, one indentation too many puts the settings below "spring".
        Stream<String> misplaced = Stream.of("spring.grove.servers")
                .filter(name -> values(ConfigurationPropertyName.of(name)).isBound());
        return Stream.of(KNOWN.stream().filter(this::isSet), unknown().stream(), misplaced)
                .flatMap(names -> names)
                .toList();
    }

    /**
     * The names that the starter does not know, which may be the application's own. Environment variables are left out,
     * because other programs use names such as GROVE_HOME, and Kubernetes sets GROVE_PORT for a Service named grove.
     */
    List<String> unknown() {
        return unknown(false).map(ConfigurationPropertyName::toString).toList();
    }

    /** Throws {@link SetupException} if an unknown name is nearly that of a setting which is missing. */
    void rejectMisspellings() {
        Stream.concat(unknown(false), unknown(true))
                .forEach(name -> meant(name).ifPresent(setting -> {
                    throw new SetupException("there is no setting " + name + "; did you mean " + setting + "?");
                }));
    }

    /**
     * Returns the value, or throws {@link IllegalArgumentException} if it still has a placeholder. Spring Boot leaves
     * an undefined placeholder in place, and a path or a password would be valid with it.
     */
    static String resolved(String value) {
        if (PLACEHOLDER.matcher(value).find()) {
            throw new IllegalArgumentException("it has a placeholder ${...} whose property is not defined");
        }
        return value;
    }

    private Optional<String> meant(ConfigurationPropertyName name) {
        String word = letters(name.toString());
        List<String> words = KNOWN.stream().map(Settings::letters).toList();
        return Optional.ofNullable(Spelling.nearest(word, words, word.length() < LONG_NAME ? 1 : 2))
                .map(nearest -> KNOWN.get(words.indexOf(nearest)))
                .filter(setting -> !isSet(setting));
    }

    /** The name without its prefix and separators, which differ between files and environment variables. */
    private static String letters(String name) {
        return name.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    private boolean isSet(String setting) {
        ConfigurationPropertyName name = ConfigurationPropertyName.of(setting);
        return LISTS.contains(name)
                ? values(name).isBound()
                : binder.bind(name, Bindable.of(String.class)).isBound();
    }

    /** The list from the source with the highest priority, whether that has it as text or as elements. */
    private BindResult<List<String>> values(ConfigurationPropertyName name) {
        return binder.bind(name, Bindable.listOf(String.class));
    }

    private Stream<ConfigurationPropertyName> unknown(boolean areVariables) {
        List<ConfigurationPropertyName> names = new ArrayList<>();
        for (ConfigurationPropertySource source : sources) {
            if (source instanceof IterableConfigurationPropertySource listed
                    && (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource) == areVariables) {
                listed.stream().filter(GROVE::isAncestorOf).forEach(names::add);
            }
        }
        return names.stream().filter(name -> !isKnown(name)).distinct();
    }

    private static boolean isKnown(ConfigurationPropertyName name) {
        return (LISTS.contains(name.getParent()) && name.isNumericIndex(name.getNumberOfElements() - 1))
                || KNOWN.stream().map(ConfigurationPropertyName::of).anyMatch(name::equals);
    }
}
