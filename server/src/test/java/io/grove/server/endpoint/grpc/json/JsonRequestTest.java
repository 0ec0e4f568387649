package io.grove.server.endpoint.grpc.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;
import io.grove.api.v1.CommitRequest;
import io.grove.api.v1.GetStatusRequest;
import io.grove.api.v1.OpenSessionRequest;
import io.grove.api.v1.WatchRequest;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonRequestTest {
    /** The requests of all methods. */
    static final List<Descriptor> TYPES = Stream.of(
                    CommitRequest.getDescriptor(),
                    OpenSessionRequest.getDescriptor(),
                    WatchRequest.getDescriptor(),
                    GetStatusRequest.getDescriptor())
            .flatMap(type -> type.getFile().getServices().stream())
            .flatMap(service -> service.getMethods().stream())
            .map(method -> method.getInputType())
            .toList();

    @Test
    void everyFieldOfEveryRequestIsRead() throws Exception {
        Random random = new Random(1);
        for (int round = 0; round < 20; round++) {
            for (Descriptor type : TYPES) {
                DynamicMessage message = filled(type, random);
                JsonFormat.Printer printer = round % 2 == 0
                        ? JsonFormat.printer()
                        : JsonFormat.printer().preservingProtoFieldNames().printingEnumsAsInts();

                assertThat(read(type, printer.print(message))).isEqualTo(message);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ListChildren | {"pageSize":1e2,"watchId":"-9223372036854775808","withStat":"true","filter":"2"}
            ListChildren | {"page_size":"10.0","read":null,"order":77,"path":"/\\ud83c\\udf33"}
            Set          | {"data":"-_8"}
            Set          | {"data":"+/8=","expectedVersion":0}
            Commit       | {"operations":[{"get":null,"check":{}}]}
            """)
    void alternativeSpellingsAreParsedAsByProtobuf(String name, String json) throws Exception {
        DynamicMessage.Builder expected = DynamicMessage.newBuilder(type(name));
        JsonFormat.parser().merge(json, expected);

        assertThat(read(type(name), json).toByteString())
                .isEqualTo(expected.build().toByteString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Get         | {path:'/'}                       | request: malformed JSON at line 1 column 3
            Get         | {"path":"/"} x                   | request: malformed JSON at line 1 column 15
            Get         | {"path":"/"}{}                   | request: malformed JSON
            Get         | {"path":"/",}                    | Expected name
            Get         | null                             | $ is not an object
            Get         | {"path":["/"]}                   | $.path is not a string
            Get         | {"path":5}                       | $.path is not a string
            Get         | {"path":"/n\\ud800"}             | at line 1 column 19 path $.path
            Get         | {"path":"/a","path":"/b"}        | $.path is given twice
            Get         | {"watchId":1,"watch_id":1}       | $.watch_id is given twice
            Get         | {"pth":"/"}                      | $.pth is not a field of grove.v1.GetRequest
            Get         | {"watchId":1.5}                  | $.watchId is not a 64-bit integer
            Get         | {"watchId":1e999999999}          | $.watchId is not a 64-bit integer
            Get         | {"read":{"consistency":"STALE"}} | $.read.consistency is not a value of grove.v1.Consistency
            DeleteTree  | {"limit":2147483648}             | $.limit is not a 32-bit integer
            Set         | {"data":"a b"}                   | $.data is not a string in Base64
            Commit      | {"operations":{}}                | $.operations is not a list
            Commit      | {"operations":[{},null]}         | $.operations[1] is not an object
            Commit      | {"operations":[{"get":{},"set":{}}]} | $.operations[0].set is a second field of the oneof
            OpenSession | {"timeout":"5"}                  | $.timeout is not a duration
            OpenSession | {"labels":{"a":"1","a":"2"}}     | $.labels.a is given twice
            OpenSession | {"labels":{"\\udc00":"1"}}       | Unpaired surrogate
            """)
    void errorsNameTheirLocation(String name, String json, String message) {
        Rejection rejection = rejection(name, json);

        assertThat(rejection.reason()).isEqualTo(RejectionReason.BAD_ARGUMENTS);
        assertThat(rejection.message()).contains(message);
    }

    @Test
    void readingEndsAtTheFirstEntryBeyondTheLimit() throws Exception {
        read(type("Commit"), "{\"operations\":" + list(10_000, "{}") + "}");

        Rejection rejection = rejection("Commit", "{\"operations\":[" + "{},".repeat(10_001) + "no JSON");

        assertThat(rejection.reason()).isEqualTo(RejectionReason.TOO_LARGE);
        assertThat(rejection.message()).isEqualTo("the list 'operations' has more than 10000 entries");
    }

    @Test
    void elementsOfAllListsCountTogether() {
        String create = "{\"create\":{\"acl\":{\"entries\":" + list(100, "{}") + "}}}";

        assertThat(rejection("Commit", "{\"operations\":" + list(2_500, create) + "}")
                        .message())
                .isEqualTo("the request has more than 250000 elements");
    }

    @Test
    void longNamesAreNotRepeated() {
        assertThat(rejection("Get", "{\"" + "n".repeat(100_000) + "\":1}").message())
                .hasSizeLessThan(500);
    }

    private static String list(int count, String entry) {
        return "[" + String.join(",", Collections.nCopies(count, entry)) + "]";
    }

    private static Descriptor type(String name) {
        return TYPES.stream()
                .filter(type -> type.getName().equals(name + "Request"))
                .findFirst()
                .orElseThrow();
    }

    private static DynamicMessage read(Descriptor type, String json) throws Exception {
        return DynamicMessage.parseFrom(type, JsonRequest.toBinary(ByteString.copyFromUtf8(json), type));
    }

    private static Rejection rejection(String name, String json) {
        return Objects.requireNonNull(assertThatExceptionOfType(JsonRequest.InvalidException.class)
                        .isThrownBy(() -> read(type(name), json))
                        .actual())
                .rejection();
    }

    /** Returns a message with all fields set, and one field of each oneof. */
    static DynamicMessage filled(Descriptor type, Random random) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        if (type.equals(Duration.getDescriptor())) {
            return message.mergeFrom(Duration.newBuilder()
                            .setSeconds(random.nextInt(1_000))
                            .setNanos(random.nextInt(1_000_000_000))
                            .build())
                    .build();
        }
        for (FieldDescriptor field : type.getFields()) {
            if (field.isRepeated()) {
                message.addRepeatedField(field, value(field, random)).addRepeatedField(field, value(field, random));
            } else if (field.getRealContainingOneof() == null || random.nextInt(field.getIndex() + 1) == 0) {
                message.setField(field, value(field, random));
            }
        }
        return message.build();
    }

    private static Object value(FieldDescriptor field, Random random) {
        return switch (field.getJavaType()) {
            case INT -> random.nextInt();
            case LONG -> random.nextLong();
            case FLOAT -> random.nextFloat();
            case DOUBLE -> random.nextDouble();
            case BOOLEAN -> random.nextBoolean();
            case STRING -> "\"\\\né🌳" + random.nextLong();
            case BYTE_STRING -> ByteString.copyFromUtf8("???>>>" + random.nextInt());
            case ENUM -> {
                var values = field.getEnumType().getValues();
                yield values.get(random.nextInt(values.size()));
            }
            case MESSAGE -> filled(field.getMessageType(), random);
        };
    }
}
