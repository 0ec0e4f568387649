package io.grove.deploy.scenario;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.NullValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds JSON values, and converts between JSON and protobuf messages. */
final class Json {
    static final Value NULL =
            Value.newBuilder().setNullValue(NullValue.NULL_VALUE).build();

    private Json() {}

    static Struct parse(String text) {
        return read(text, Struct.newBuilder()).build();
    }

    static <B extends Message.Builder> B read(String text, B builder) {
        try {
            JsonFormat.parser().merge(text, builder);
            return builder;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(text, e);
        }
    }

    static <B extends Message.Builder> B message(Struct json, B builder) {
        return read(print(json), builder);
    }

    static Struct of(MessageOrBuilder message) {
        return parse(print(message));
    }

    static String print(MessageOrBuilder message) {
        try {
            return JsonFormat.printer()
                    .alwaysPrintFieldsWithNoPresence()
                    .omittingInsignificantWhitespace()
                    .print(message);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static Value text(String text) {
        return Value.newBuilder().setStringValue(text).build();
    }

    static Value object(String name, Value value) {
        return object(Struct.newBuilder().putFields(name, value).build());
    }

    static Value object(Struct fields) {
        return Value.newBuilder().setStructValue(fields).build();
    }

    static Value list(List<Value> values) {
        Value.Builder list = Value.newBuilder();
        list.getListValueBuilder().addAllValues(values);
        return list.build();
    }

    static Value bytes(byte @Nullable [] bytes) {
        return bytes == null ? NULL : text(Base64.getEncoder().encodeToString(bytes));
    }

    static Value bool(boolean value) {
        return Value.newBuilder().setBoolValue(value).build();
    }

    static boolean flag(Struct json, String field) {
        return json.getFieldsOrDefault(field, NULL).getBoolValue();
    }

    static int number(Struct json, String field) {
        return (int) json.getFieldsOrThrow(field).getNumberValue();
    }

    static String string(Struct json, String field) {
        return json.getFieldsOrDefault(field, NULL).getStringValue();
    }
}
