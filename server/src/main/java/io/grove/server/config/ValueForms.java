package io.grove.server.config;

import io.grove.api.internal.text.DurationText;
import io.grove.api.internal.text.HomeDirectory;
import io.grove.tree.AclSchemes;
import io.grove.tree.Identity;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Factories for each type of setting. Each creates a {@link Setting} whose parser and description agree. */
final class ValueForms {
    private static final Pattern NUMBER = Pattern.compile("(\\d{1,12})\\s*([a-zA-Z]*)");

    /** Hash algorithm names, as Java and ZooKeeper's guide spell them: SHA1, SHA-256, SHA3-512. */
    private static final Pattern HASH = Pattern.compile("SHA(3)?-?(1|224|256|384|512)");

    private static final Map<String, Long> BYTE_UNITS =
            Map.of("", 1L, "kib", 1L << 10, "mib", 1L << 20, "gib", 1L << 30);

    private ValueForms() {}

    static Setting<String> matching(
            String key, @Nullable String byDefault, String pattern, String allowed, String meaning) {
        return new Setting<>(key, byDefault, allowed, text -> require(text.matches(pattern), text), meaning);
    }

    /**
     * A setting that is a list of words matching this pattern, converted to lower case; spaces around them do not
     * matter.
     */
    static Setting<List<String>> words(String key, String byDefault, String pattern, String allowed, String meaning) {
        Function<String, List<String>> parser = text -> {
            List<String> words = parts(text.toLowerCase(Locale.ROOT));
            words.forEach(word -> require(word.matches(pattern), text));
            return words;
        };
        return new Setting<>(key, byDefault, allowed, parser, meaning);
    }

    /** Like {@link #words}, but the list may be empty, which is the default. */
    static Setting<List<String>> optionalWords(String key, String pattern, String allowed, String meaning) {
        Function<String, List<String>> some =
                words(key, "", pattern, allowed, meaning).parser();
        return new Setting<>(key, "", allowed, text -> text.isEmpty() ? List.of() : some.apply(text), meaning);
    }

    /** A hash algorithm's name, normalized to Java's spelling. */
    static Setting<String> hash(String key, String byDefault, String allowed, String meaning) {
        Function<String, String> parser = text -> {
            Matcher matcher = HASH.matcher(text.toUpperCase(Locale.ROOT));
            require(
                    matcher.matches()
                            && (matcher.group(1) == null || !matcher.group(2).equals("1")),
                    text);
            return "SHA" + (matcher.group(1) == null ? "-" : "3-") + matcher.group(2);
        };
        return new Setting<>(key, byDefault, allowed, parser, meaning);
    }

    /**
     * Splits a comma-separated list, which needs at least one element. Elements must not be empty, but a trailing comma
     * is allowed.
     */
    private static List<String> parts(String text) {
        List<String> parts = Stream.of(text.split(",")).map(Values::stripped).toList();
        require(!parts.isEmpty() && parts.stream().noneMatch(String::isEmpty), text);
        return parts;
    }

    static Setting<Integer> count(String key, String byDefault, int min, int max, String meaning) {
        Range range = new Range(Map.of("", 1L), min, max, Long::toString);
        return number(key, byDefault, range, Math::toIntExact, meaning);
    }

    static Setting<Integer> bytes(String key, String byDefault, int min, int max, String meaning) {
        Range range = new Range(BYTE_UNITS, min, max, ValueForms::bytesText);
        return number(key, byDefault, range, Math::toIntExact, meaning);
    }

    static Setting<Long> manyBytes(String key, String byDefault, long min, long max, String meaning) {
        Range range = new Range(BYTE_UNITS, min, max, ValueForms::bytesText);
        return number(key, byDefault, range, bytes -> bytes, meaning);
    }

    static Setting<Long> duration(String key, String byDefault, long minMs, long maxMs, String meaning) {
        Function<String, Long> parser = text -> {
            long ms = text.equals("0") ? 0 : DurationText.parse(text).toMillis();
            require(ms >= minMs && ms <= maxMs, text);
            return ms;
        };
        return new Setting<>(key, byDefault, durationText(minMs) + " to " + durationText(maxMs), parser, meaning);
    }

    static Setting<Boolean> yesOrNo(String key, String byDefault, String meaning) {
        Function<String, Boolean> parser =
                text -> require(text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"), text)
                        .equalsIgnoreCase("true");
        return new Setting<>(key, byDefault, "true or false", parser, meaning);
    }

    /** A required directory. */
    static Setting<Path> directory(String key, String meaning) {
        Function<String, Path> parser = text -> path(require(text.matches("[^\\x00\\n\\r]+"), text));
        return new Setting<>(key, null, "a directory path", parser, meaning);
    }

    /** An optional file, empty by default. */
    static Setting<Optional<Path>> file(String key, String meaning) {
        Function<String, Optional<Path>> parser = text -> text.isEmpty() ? Optional.empty() : Optional.of(path(text));
        return new Setting<>(key, "", "a file path, or empty", parser, meaning);
    }

    /** An optional directory. */
    static Setting<Optional<Path>> optionalDirectory(String key, String meaning) {
        return new Setting<>(
                key, "", "a directory path, or empty", file(key, meaning).parser(), meaning);
    }

    /** An identity that a caller can prove without the policy, and that contains no password hash. */
    static Setting<Optional<Identity>> optionalIdentity(String key, String meaning) {
        Function<String, Optional<Identity>> parser = text -> {
            if (text.isEmpty()) {
                return Optional.empty();
            }
            require(text.matches("(x509|jwt|sasl|ip|x-[^:]+):.+"), text);
            String[] parts = text.split(":", 2);
            Identity identity = new Identity(parts[0], parts[1]);
            require(AclSchemes.isValid(identity, true), text);
            return Optional.of(identity);
        };
        String allowed = "an `x509`, `jwt`, `sasl`, `ip` or custom identity, such as `x509:CN=admin`, or empty";
        return new Setting<>(key, "", allowed, parser, meaning);
    }

    /**
     * Expands {@code ~/}, because a shell does so only at the beginning of a word, and not in {@code --data=~/grove}.
     */
    private static Path path(String text) {
        return HomeDirectory.expand(text, System.getenv());
    }

    static <E extends Enum<E>> Setting<E> choice(String key, E byDefault, String meaning) {
        Map<String, E> choices = new LinkedHashMap<>();
        for (E choice : byDefault.getDeclaringClass().getEnumConstants()) {
            choices.put(word(choice), choice);
        }
        Function<String, E> parser = text -> {
            E choice = choices.get(text.toLowerCase(Locale.ROOT));
            if (choice == null) {
                throw new IllegalArgumentException(text);
            }
            return choice;
        };
        return new Setting<>(key, word(byDefault), String.join(", ", choices.keySet()), parser, meaning);
    }

    private static String word(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT);
    }

    static Setting<List<MemberAddress>> members(String key, String meaning) {
        String allowed = MemberAddress.ALLOWED + ", separated by commas";
        return new Setting<>(key, null, allowed, ValueForms::memberList, meaning);
    }

    private static List<MemberAddress> memberList(String text) {
        return parts(text).stream().map(MemberAddress::parse).toList();
    }

    private static <T> Setting<T> number(
            String key, String byDefault, Range range, LongFunction<T> convert, String meaning) {
        return new Setting<>(key, byDefault, range.allowed(), text -> convert.apply(range.read(text)), meaning);
    }

    private static String require(boolean allowed, String text) {
        if (!allowed) {
            throw new IllegalArgumentException(text);
        }
        return text;
    }

    /** The shortest exact form, such as {@code 40s} or {@code 250ms}. */
    static String durationText(long ms) {
        if (ms % 3_600_000 == 0 && ms > 0) {
            return ms / 3_600_000 + "h";
        }
        if (ms % 60_000 == 0 && ms > 0) {
            return ms / 60_000 + "m";
        }
        return ms % 1_000 == 0 && ms > 0 ? ms / 1_000 + "s" : ms + "ms";
    }

    /** The shortest exact form, such as {@code 1MiB}. */
    static String bytesText(long bytes) {
        if (bytes % (1L << 30) == 0 && bytes > 1L << 30) {
            return (bytes >> 30) + "GiB";
        }
        if (bytes % (1L << 20) == 0 && bytes > 0) {
            return (bytes >> 20) + "MiB";
        }
        return bytes % (1L << 10) == 0 && bytes > 0 ? (bytes >> 10) + "KiB" : Long.toString(bytes);
    }

    /** Numbers with a unit, within bounds. */
    private record Range(Map<String, Long> units, long min, long max, LongFunction<String> print) {
        String allowed() {
            return print.apply(min) + " to " + print.apply(max);
        }

        long read(String text) {
            Matcher matcher = NUMBER.matcher(text);
            Long unit = matcher.matches() ? units.get(matcher.group(2).toLowerCase(Locale.ROOT)) : null;
            if (unit == null) {
                throw new IllegalArgumentException(text);
            }
            long count = Long.parseLong(matcher.group(1));
            require(count <= max / unit && count * unit >= min, text);
            return count * unit;
        }
    }
}
