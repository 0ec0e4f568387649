package io.grove.client.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.grove.api.v1.Error;
import io.grove.api.v1.Items;
import io.grove.api.v1.Request;
import io.grove.client.Root;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The client root is applied to every path field of the protocol, and to paths in error messages. */
class RootMappingTest {
    private static final String NO_PATHS =
            "after before cluster ensemble id member name names next_page_token page_token scheme"
                    + " traceparent tracestate";

    private static void collect(Descriptor type, Set<Descriptor> seen, Set<String> texts) {
        if (!seen.add(type) || type.equals(Error.getDescriptor())) {
            return;
        }
        for (FieldDescriptor field : type.getFields()) {
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                collect(field.getMessageType(), seen, texts);
            } else if (field.getJavaType() == FieldDescriptor.JavaType.STRING) {
                texts.add(field.getName());
            }
        }
    }

    @Test
    void everyStringFieldIsClassifiedAsPathOrNonPath() {
        Set<String> texts = new TreeSet<>();
        collect(Request.getDescriptor(), new HashSet<>(), texts);
        collect(Items.getDescriptor(), new HashSet<>(), texts);
        texts.removeAll(RootMapping.FIELDS);

        assertThat(texts)
                .as("a new field that holds a path belongs in RootMapping.FIELDS, any other in NO_PATHS")
                .containsExactly(NO_PATHS.split(" "));
    }

    @Test
    void messagesHaveRelativePaths() {
        assertThat(RootMapping.text(new Root("/b"), "/b/b/x, '/b' and /b2: / has 5 a/b.", List.of()))
                .isEqualTo("/b/x, '/' and (above the root) /b2: (above the root) / has 5 a/b.");
        assertThat(RootMapping.text(new Root("/a $1"), "no /a $1/x /y in /a $1.", List.of("/a $1/x /y")))
                .isEqualTo("no /x /y in /.");
        assertThat(RootMapping.text(new Root("/b"), "'/b/x/' ends with '/'", List.of()))
                .isEqualTo("'/x/' ends with '/'");
    }
}
