package io.grove.api.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedTextTest {
    @Test
    void onlyALeadingByteOrderMarkIsIgnored() throws Exception {
        assertThat(SavedText.of("\uFEFFgrüß\r\n日本".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("grüß\r\n日本");
        assertThat(SavedText.of("grüß\uFEFF".getBytes(StandardCharsets.UTF_8))).isEqualTo("grüß\uFEFF");
        assertThat(SavedText.of(new byte[0])).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, a=b", "x-UTF-16LE-BOM, a=b", "UTF-16LE, a=b", "UTF-16BE, a=b", "ISO-8859-1, grüß"})
    void anyOtherEncodingIsRejected(String encoding, String text) {
        assertThatThrownBy(() -> SavedText.of(text.getBytes(Charset.forName(encoding))))
                .isInstanceOf(NotUtf8Exception.class)
                .hasMessage("it is not UTF-8 text; save it as UTF-8");
    }
}
