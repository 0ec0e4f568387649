package io.grove.server.endpoint.grpc.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.util.Durations;
import io.grove.server.endpoint.ElementLimit;
import io.grove.server.request.Reply.Rejection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.text.ParseException;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/**
 * Translates a request from protobuf's JSON to its binary form, token by token, and stops at the first error or at the
 * {@link ElementLimit}. Protobuf's own parser builds a tree of the whole text first, and accepts much that is not JSON.
 * Only the field types that Grove's requests use are supported.
 */
final class JsonRequest {
    /** Longer numbers are out of range, and slow to convert. */
    private static final int NUMBER_CHARS_MAX = 64;

    private static final int SHOWN_CHARS_MAX = 200;
    private static final int BUFFER_BYTES = 64;

    private final JsonReader in;
    private final ElementLimit limit = new ElementLimit();

    /** The body is not a request, or is too large. */
    static final class InvalidException extends Exception {
        private final transient Rejection rejection;

        private InvalidException(Rejection rejection) {
            super(rejection.message(), null, false, false);
            this.rejection = rejection;
        }

        /** BAD_ARGUMENTS or TOO_LARGE. */
        Rejection rejection() {
            return rejection;
        }
    }

    private JsonRequest(ByteString json) {
        in = new JsonReader(new InputStreamReader(json.newInput(), UTF_8));
        in.setStrictness(Strictness.STRICT);
    }

    /** Converts JSON to a binary message of this type. Takes linear time; any thread may call it. */
    static ByteString toBinary(ByteString json, Descriptor type) throws InvalidException {
        if (json.isEmpty()) {
            throw invalid("it is empty; send at least {}");
        }
        if (!json.isValidUtf8()) {
            throw invalid("not in UTF-8");
        }
        try {
            JsonRequest request = new JsonRequest(json);
            ByteString message = request.message(type);
            request.expect(JsonToken.END_DOCUMENT, "the end");
            return message;
        } catch (ElementLimit.ExceededException e) {
            throw new InvalidException(e.rejection());
        } catch (IOException e) {
            // Remove Gson's hints for programmers.
            String problem = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw invalid(problem.replaceFirst("^Use JsonReader\\S* to accept ", ""));
        }
    }

    private ByteString message(Descriptor type) throws IOException, InvalidException {
        expect(JsonToken.BEGIN_OBJECT, "an object");
        limit.enter();
        in.beginObject();
        Encoded message = new Encoded();
        BitSet named = new BitSet();
        BitSet chosen = new BitSet();
        while (in.hasNext()) {
            FieldDescriptor field = field(type, in.nextName());
            if (!isFirst(named, field.getIndex())) {
                throw fault("is given twice");
            }
            if (in.peek() == JsonToken.NULL) {
                in.nextNull();
                continue;
            }
            OneofDescriptor choice = field.getRealContainingOneof();
            if (choice != null && !isFirst(chosen, choice.getIndex())) {
                throw fault("is a second field of the oneof '" + choice.getName() + "'");
            }
            if (field.isMapField()) {
                map(field, message.out);
            } else if (field.isRepeated()) {
                list(field, message.out);
            } else {
                value(field, message.out);
            }
        }
        in.endObject();
        limit.leave();
        return message.bytes();
    }

    private static boolean isFirst(BitSet seen, int index) {
        boolean isFirst = !seen.get(index);
        seen.set(index);
        return isFirst;
    }

    private FieldDescriptor field(Descriptor type, String name) throws InvalidException {
        for (FieldDescriptor field : type.getFields()) {
            if (field.getJsonName().equals(name) || field.getName().equals(name)) {
                return field;
            }
        }
        throw fault("is not a field of " + type.getFullName());
    }

    private void list(FieldDescriptor field, CodedOutputStream out) throws IOException, InvalidException {
        expect(JsonToken.BEGIN_ARRAY, "a list");
        in.beginArray();
        for (int entries = 1; in.hasNext(); entries++) {
            ElementLimit.checkList(field.getName(), entries);
            value(field, out);
        }
        in.endArray();
    }

    private void map(FieldDescriptor field, CodedOutputStream out) throws IOException, InvalidException {
        expect(JsonToken.BEGIN_OBJECT, "an object");
        in.beginObject();
        Set<String> keys = new HashSet<>();
        while (in.hasNext()) {
            String key = whole(in.nextName());
            if (!keys.add(key)) {
                throw fault("is given twice");
            }
            ElementLimit.checkList(field.getName(), keys.size());
            Encoded entry = new Encoded();
            entry.out.writeString(1, key);
            value(field.getMessageType().findFieldByNumber(2), entry.out);
            out.writeBytes(field.getNumber(), entry.bytes());
        }
        in.endObject();
    }

    private void value(FieldDescriptor field, CodedOutputStream out) throws IOException, InvalidException {
        int number = field.getNumber();
        switch (field.getType()) {
            case MESSAGE -> {
                Descriptor type = field.getMessageType();
                out.writeBytes(number, type.equals(Duration.getDescriptor()) ? duration() : message(type));
            }
            case STRING -> out.writeString(number, whole(text("a string")));
            case BYTES -> out.writeByteArray(number, base64());
            case BOOL -> out.writeBool(number, bool());
            case ENUM -> out.writeEnum(number, constant(field));
            case INT32 -> out.writeInt32(number, (int) integer(scalar("an integer"), Integer.SIZE));
            case INT64 -> out.writeInt64(number, integer(scalar("an integer"), Long.SIZE));
            default -> throw new IllegalStateException("no JSON for the type of " + field.getFullName());
        }
    }

    private ByteString duration() throws IOException, InvalidException {
        String expected = "a duration such as \"1.5s\"";
        try {
            return Durations.parse(text(expected)).toByteString();
        } catch (ParseException | IllegalArgumentException e) {
            throw fault("is not " + expected);
        }
    }

    private byte[] base64() throws IOException, InvalidException {
        String text = text("a string in Base64");
        boolean isForUrls = text.indexOf('-') >= 0 || text.indexOf('_') >= 0;
        try {
            return (isForUrls ? Base64.getUrlDecoder() : Base64.getDecoder()).decode(text);
        } catch (IllegalArgumentException e) {
            throw fault("is not a string in Base64");
        }
    }

    private boolean bool() throws IOException, InvalidException {
        if (in.peek() == JsonToken.BOOLEAN) {
            return in.nextBoolean();
        }
        return switch (text("true or false")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw fault("is not true or false");
        };
    }

    private int constant(FieldDescriptor field) throws IOException, InvalidException {
        String expected = "a value of " + field.getEnumType().getFullName();
        String text = scalar(expected);
        EnumValueDescriptor known = field.getEnumType().findValueByName(text);
        if (known != null) {
            return known.getNumber();
        }
        if (text.isEmpty() || Character.isLetter(text.charAt(0))) {
            throw fault("is not " + expected);
        }
        return (int) integer(text, Integer.SIZE);
    }

    private long integer(String text, int bits) throws InvalidException {
        try {
            if (text.length() <= NUMBER_CHARS_MAX) {
                BigDecimal number = new BigDecimal(text);
                return bits == Integer.SIZE ? number.intValueExact() : number.longValueExact();
            }
        } catch (NumberFormatException | ArithmeticException e) {
            // Falls through to the error below.
        }
        throw fault("is not a " + bits + "-bit integer");
    }

    /** A number, with or without quotes. */
    private String scalar(String expected) throws IOException, InvalidException {
        return in.peek() == JsonToken.NUMBER ? in.nextString() : text(expected);
    }

    private String text(String expected) throws IOException, InvalidException {
        expect(JsonToken.STRING, expected);
        return in.nextString();
    }

    /**
     * Rejects an unpaired surrogate, which UTF-8 cannot encode, so that the text would change. Gson does this itself
     * from 2.15 on, but Spring Boot imposes 2.14 on projects that use {@code grove-test}.
     */
    private String whole(String text) throws InvalidException {
        for (int i = 0; i < text.length(); ) {
            int point = text.codePointAt(i);
            if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                throw fault("has an unpaired surrogate");
            }
            i += Character.charCount(point);
        }
        return text;
    }

    private void expect(JsonToken token, String expected) throws IOException, InvalidException {
        if (in.peek() != token) {
            throw invalid(shortened(in.getPath()) + " is not " + expected);
        }
    }

    /** An error in the name or value that was read last. */
    private InvalidException fault(String problem) {
        return invalid(shortened(in.getPreviousPath()) + " " + problem);
    }

    private static InvalidException invalid(String problem) {
        String shown = problem.length() > 2 * SHOWN_CHARS_MAX ? shortened(problem) : problem;
        // The client's text may have an unpaired surrogate, which a response cannot carry.
        return new InvalidException(
                Rejection.badArguments("the body is not a valid request: " + new String(shown.getBytes(UTF_8), UTF_8)));
    }

    private static String shortened(String text) {
        return text.length() <= SHOWN_CHARS_MAX ? text : text.substring(0, SHOWN_CHARS_MAX) + "...";
    }

    /** The fields of one message, whose length has to be known before they can be written into the outer one. */
    private static final class Encoded extends ByteArrayOutputStream {
        final CodedOutputStream out = CodedOutputStream.newInstance(this, BUFFER_BYTES);

        ByteString bytes() throws IOException {
            out.flush();
            return UnsafeByteOperations.unsafeWrap(buf, 0, count);
        }
    }
}
