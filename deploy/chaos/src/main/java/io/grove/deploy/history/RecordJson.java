package io.grove.deploy.history;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.ToNumberPolicy;
import io.grove.api.internal.text.Escapes;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts records to JSON and back: objects with a field for each component that does not have the default value of
 * its type (null, 0, an empty list).
 */
final class RecordJson {
    private static final Gson GSON = new GsonBuilder()
            .disableHtmlEscaping()
            .setStrictness(Strictness.STRICT)
            .setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE)
            .create();

    private RecordJson() {}

    /** A record as one line. */
    static String write(Record record) {
        return Escapes.LOG.line(GSON.toJson(withoutDefaults(GSON.toJsonTree(record))));
    }

    private static JsonElement withoutDefaults(JsonElement value) {
        if (value instanceof JsonObject object) {
            object.entrySet().removeIf(member -> isDefault(withoutDefaults(member.getValue())));
        } else if (value instanceof JsonArray list) {
            list.forEach(RecordJson::withoutDefaults);
        }
        return value;
    }

    /**
     * Whether a value is a default, and so is omitted. Gson omits null itself. An empty string is kept, because empty
     * data differs from no data.
     */
    private static boolean isDefault(JsonElement value) {
        return (value instanceof JsonPrimitive number && number.isNumber() && number.getAsLong() == 0)
                || (value instanceof JsonArray list && list.isEmpty());
    }

    /** The object in a line; throws {@link IllegalArgumentException} when there is none. */
    static Map<?, ?> object(String line) {
        try {
            if (GSON.fromJson(line, Object.class) instanceof Map<?, ?> object) {
                return object;
            }
        } catch (JsonParseException e) {
            throw new IllegalArgumentException("not JSON: " + line, e);
        }
        throw new IllegalArgumentException("not a JSON object: " + line);
    }

    /**
     * A record of this type from a parsed object; throws {@link IllegalArgumentException} when the object does not
     * match.
     */
    static <T extends Record> T read(Class<T> type, Map<?, ?> object) {
        RecordComponent[] components = type.getRecordComponents();
        @Nullable Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            values[i] = convert(components[i].getGenericType(), object.get(components[i].getName()));
        }
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            return type.getDeclaredConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("not a " + type.getSimpleName() + ": " + object, e);
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // Enum and record types are known only at run time.
    private static @Nullable Object convert(Type type, @Nullable Object value) {
        if (type instanceof ParameterizedType list) {
            List<Object> items = new ArrayList<>();
            if (value instanceof List<?> parsed) {
                parsed.forEach(item -> items.add(convert(list.getActualTypeArguments()[0], item)));
            }
            return items;
        }
        Class<?> raw = (Class<?>) type;
        if (raw.isPrimitive()) {
            long number = value instanceof Number n ? n.longValue() : 0;
            if (raw == int.class) {
                return (int) number;
            }
            return number;
        }
        if (value == null || raw == String.class) {
            return value;
        }
        if (raw.isEnum()) {
            return Enum.valueOf((Class<Enum>) raw, value.toString());
        }
        return read((Class<? extends Record>) raw, (Map<?, ?>) value);
    }
}
