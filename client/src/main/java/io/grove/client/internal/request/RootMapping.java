package io.grove.client.internal.request;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.DeleteRequest;
import io.grove.api.v1.DeleteTreeRequest;
import io.grove.api.v1.Error;
import io.grove.api.v1.ListEphemeralsRequest;
import io.grove.api.v1.ListQuotasRequest;
import io.grove.api.v1.Stat;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.Root;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds a client's root (chroot) to the paths in requests, and removes it from responses, events and errors. Paths are
 * found by protobuf field name, so a new operation needs no change here unless its path field has a new name.
 */
public final class RootMapping {
    /** The fields of the protocol that hold paths. */
    static final Set<String> FIELDS = Set.of("path", "paths");

    /** Matches the remainder of a path within an error message. */
    private static final String REST = "(?:[^\\s'\"]*[^\\s'\",;:.)])?";

    private RootMapping() {}

    /** Prefixes the request's paths with the root. An invalid path stays invalid. */
    public static <M extends Message> M whole(Root root, M request) {
        return root.isNone() ? request : mapped(root, request, (owner, path) -> whole(root, owner, path));
    }

    /** Prefixes one path with the root. A sequential create of "/" names a child of the root, never a sibling. */
    private static String whole(Root root, Message owner, String path) {
        if (!path.startsWith("/")) {
            boolean meansAll =
                    path.isEmpty() && (owner instanceof ListEphemeralsRequest || owner instanceof ListQuotasRequest);
            return meansAll ? root.path() : path;
        }
        if (path.equals("/") && (owner instanceof DeleteRequest || owner instanceof DeleteTreeRequest)) {
            PathRules.checkDeletable(path);
        }
        boolean isPrefix =
                owner instanceof CreateRequest create && create.getMode().name().endsWith("_SEQUENTIAL");
        return path.equals("/") && !isPrefix ? root.path() : root.path() + path;
    }

    /**
     * Removes the root from the paths in a response or event. Only the library's internal watch gets events from
     * outside the root.
     */
    public static <M extends Message> M relative(Root root, M response) {
        return root.isNone() ? response : mapped(root, response, (owner, path) -> shown(root, path));
    }

    /** Removes the root from the paths in a failure that a member has reported. */
    public static GroveException relative(Root root, GroveException failure) {
        if (root.isNone()) {
            return failure;
        }
        return new GroveException(
                failure.reason(),
                text(root, String.valueOf(failure.getMessage()), paths(failure.metadata()))
                        + note(root, failure.reason()),
                new Facts(
                        facts(root, failure.metadata()),
                        failure.failedOperation(),
                        failure.operationReasons(),
                        failure.zxid()));
    }

    @SuppressWarnings("unchecked") // A builder makes a message of its own type.
    private static <M extends Message> M mapped(Root root, M message, BiFunction<Message, String, String> mapping) {
        if (message instanceof Stat) {
            return message; // Stat is the most frequent message, and has no path.
        }
        if (message instanceof Error error) {
            return (M) error.toBuilder()
                    .setMessage(text(root, error.getMessage(), paths(error.getMetadataMap()))
                            + note(root, ErrorMapping.reason(error.getReason())))
                    .clearMetadata()
                    .putAllMetadata(facts(root, error.getMetadataMap()))
                    .build();
        }
        Message.Builder builder = message.toBuilder();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE && !FIELDS.contains(field.getName())) {
                continue;
            }
            if (field.isRepeated()) {
                for (int i = 0; i < message.getRepeatedFieldCount(field); i++) {
                    builder.setRepeatedField(
                            field, i, value(root, message, message.getRepeatedField(field, i), mapping));
                }
            } else if (!field.hasPresence() || message.hasField(field)) {
                builder.setField(field, value(root, message, message.getField(field), mapping));
            }
        }
        return (M) builder.build();
    }

    /** The missing znode may be the root itself, which a relative path would hide. */
    private static String note(Root root, Reason reason) {
        return reason == Reason.NO_NODE ? " (under the root " + root + ")" : "";
    }

    private static Object value(Root root, Message owner, Object value, BiFunction<Message, String, String> mapping) {
        return value instanceof Message inner ? mapped(root, inner, mapping) : mapping.apply(owner, (String) value);
    }

    private static List<String> paths(Map<String, String> facts) {
        return facts.values().stream().filter(value -> value.startsWith("/")).toList();
    }

    private static Map<String, String> facts(Root root, Map<String, String> facts) {
        Map<String, String> mapped = new HashMap<>(facts);
        mapped.replaceAll((name, value) -> shown(root, value));
        return mapped;
    }

    /**
     * Makes a path relative to the root. A path outside the root is kept in full, with a prefix that makes it invalid
     * as a path.
     */
    private static String shown(Root root, String value) {
        return value.startsWith("/") ? root.relative(value).orElse("(above the root) " + value) : value;
    }

    /**
     * Removes the root from the paths in a member's error message.
     *
     * @param known full paths that the message may contain; otherwise a path with spaces cannot be distinguished from
     *     the words after it
     */
    public static String text(Root root, String text, Collection<String> known) {
        if (root.isNone()) {
            return text;
        }
        String exact = Stream.concat(known.stream(), Stream.of(root.path()))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        // A '/' in quotes is the character, not a path.
        return Pattern.compile("(?<![^\\s'\"(])(?!(?<=')/')(?:" + exact + "|/)" + REST)
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(shown(root, found.group())));
    }
}
