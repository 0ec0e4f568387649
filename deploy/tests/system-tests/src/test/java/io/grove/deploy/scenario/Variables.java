package io.grove.deploy.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.Value.KindCase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** A scenario's variables. The first comparison that mentions a variable binds its value. */
final class Variables {
    private final Map<String, Supplier<Value>> values = new HashMap<>();

    /** Defines a variable whose value is computed at each use. */
    void set(String name, Supplier<String> value) {
        values.put(name, () -> Json.text(value.get()));
    }

    /** Substitutes values for the variables in an action. */
    Value fill(Value template) {
        return switch (template.getKindCase()) {
            case STRUCT_VALUE -> filled(template.getStructValue());
            case LIST_VALUE ->
                Json.list(template.getListValue().getValuesList().stream()
                        .map(this::fill)
                        .toList());
            case STRING_VALUE ->
                isVariable(template) ? values.get(template.getStringValue()).get() : template;
            default -> template;
        };
    }

    private Value filled(Struct template) {
        if (template.containsFields("repeat")) {
            int times = (int) template.getFieldsOrThrow("times").getNumberValue();
            return Json.text(Json.string(template, "repeat").repeat(times));
        }
        Struct.Builder filled = Struct.newBuilder();
        template.getFieldsMap().forEach((name, value) -> filled.putFields(name, fill(value)));
        return Json.object(filled.build());
    }

    /** Fails unless the actual value matches the expected one. A failed comparison binds no variables. */
    void compare(Value expected, Value actual, String where) {
        Set<String> bound = Set.copyOf(values.keySet());
        try {
            match(expected, actual, where);
        } catch (AssertionError e) {
            values.keySet().retainAll(bound);
            throw e;
        }
    }

    private void match(Value expected, Value actual, String where) {
        if (isVariable(expected)) {
            Supplier<Value> known = values.putIfAbsent(expected.getStringValue(), () -> actual);
            assertThat(actual).as(where).isEqualTo(known == null ? actual : known.get());
        } else if (expected.getKindCase() == KindCase.STRUCT_VALUE) {
            assertThat(actual.getKindCase()).as(where).isEqualTo(KindCase.STRUCT_VALUE);
            expected.getStructValue()
                    .getFieldsMap()
                    .forEach((name, value) -> match(
                            value, actual.getStructValue().getFieldsOrDefault(name, Json.NULL), where + "." + name));
        } else if (expected.getKindCase() == KindCase.LIST_VALUE) {
            List<Value> elements = actual.getListValue().getValuesList();
            assertThat(elements).as(where).hasSize(expected.getListValue().getValuesCount());
            for (int i = 0; i < elements.size(); i++) {
                match(expected.getListValue().getValues(i), elements.get(i), where + "[" + i + "]");
            }
        } else {
            assertThat(actual).as(where).isEqualTo(expected);
        }
    }

    private static boolean isVariable(Value value) {
        return value.getStringValue().startsWith("$");
    }
}
