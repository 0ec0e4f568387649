package io.grove.cli.subtree;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.cli.document.Documents;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class DescriptionTest {
    /** Pairs of a file and the znodes for which it specifies data or an ACL. */
    static final List<String> READ = List.of(
            "{\n\t\"/a\": {\n\t\t\"b\":\t\"\\/\\ud83d\\ude80\"\n\t}\n}", "/a/b=/🚀",
            "{\"/a\": 1.10, \"/b\": -0, \"/c\": 1E3, \"/d\": true, \"/e\": null}", "/a=1.10 /b=-0 /c=1E3 /d=true /e",
            "{\"/a\": 12345678901234567890123}\n{\"/b\": {\"<<\": \"x\"}}", "/a=12345678901234567890123 /b/<<=x",
            "{\"/a\": {\"\u2028\": \"\u007f\uffff\"}}", "/a/\u2028=\u007f\uffff",
            "/a:\t# one\n  b:\t \t1\t2\t\n  c: '\t'\t# two\n  d:\t|\n    \tx\n/e: {f:\t3,\tg: 4}\t",
                    "/a/b=1\t2 /a/c=\t /a/d=\tx\n /e/f=3 /e/g=4",
            "{/a: {b: 007}}", "/a/b=007",
            "---\n{\"/a\": {\"b\": \"http://c\",}} # flow style", "/a/b=http://c",
            "/a: &a {x: 1, y: 2}\n/b: {y: 3, <<: *a}", "/a/x=1 /a/y=2 /b/y=3 /b/x=1",
            "/a: {<<: [{x: 1}, {x: 2, y: {p: 1}}, {y: {q: 1}}]}", "/a/x=1 /a/y/p=1",
            "/a: {<<: {<<: {x: 1, .: 2}, x: 3}}", "/a=2 /a/x=3",
            "/a: {\"<<\": 1, b: <<}\n/b: {!!str <<: 2}", "/a/<<=1 /a/b=<< /b/<<=2",
            "---\n---\n/a: 1\n...\n# none\n---\n/b: 2\n/a: 1\n---\n/c: 3\n---\n", "/a=1 /b=2 /c=3",
            "/a: !!str null\n/b: !!null ''\n/c: !!binary |\n  aG\n  k=\n/d: !!int 07\n/e: ! ~",
                    "/a=null /b /c=hi /d=07 /e=~",
            "/a/b: 1\n/a: 2", "/a=2 /a/b=1",
            "/a: {b: 1}\n/a: {c: 2}", "/a/b=1 /a/c=2",
            "/a: {.: {data: x, acl: 'world:anyone:r,auth::a'}}", "/a=x[world:anyone:r, auth::a]",
            "/a: {.: {data_base64: aGk=, acl: ['x509:CN=a:r,O=b:c:r']}}", "/a=hi[x509:CN=a:r,O=b:c:r]");

    /** Pairs of a file and a part of the expected error message. */
    static final List<String> REJECTED = List.of(
            "{\"/a\": {\n\"b\": {},\n\"b\": {}}}", "line 3: the name 'b' occurs twice",
            "{\"/a\": {\n\"b\": 1 // one\n}}", "JSON has no comments",
            "// one\n{\"/a\": 1}", "JSON has no comments",
            "{\"/a\": \"C:\\apps\"}", "invalid escape",
            "{\"/a\": \"two\nlines\"}", "line break",
            "{\"/a\": \"1\"\n\"/b\": 2}", "line 2: invalid JSON",
            "{\"/a\": {\"b\": \"1\"", "the JSON ends before it is complete",
            "{\"/a\": \"\\ud83d\"}", "half of a surrogate pair",
            "{\"path\":\"/\",\"kind\":\"persistent\",\"acl\":[],\"czxid\":0}\n{}", "'grove import' reads it",
            "/a:\n  b: !ENV X", "line 2: the tag !ENV",
            "/a: !vault {b: 1}", "line 1: the tag !vault",
            "/a: {!x b: 1}", "the tag !x",
            "/a: !!python/none ''", "the tag !!python/none",
            "/a: !!binary a?b=", "not Base64",
            "\uFEFF/a: # 🚀\r  b: '1'\r  \tc: 2", "line 3: invalid YAML: found a key after \\t(TAB)",
            "/a: {<<: x}", "requires a mapping",
            "/a: {<<: {}, <<: {}}", "<< occurs twice",
            "/a: 1\n---\n/a: 2", "line 3: /a is described twice, also on line 1",
            "/a: 1\n\uFEFF---\n/a: 2", "line 3: /a is described twice, also on line 1",
            "/a: &x 1\n---\n/b: *x", "line 3: invalid YAML: found undefined alias x",
            "/a: &a {b: *a}", "the alias *a",
            "/a: &a {<<: *a}", "the alias *a",
            "/a: &a {<<: [*a]}", "the alias *a",
            "/a:\n  b:\u00A0\n    c: 1", "has a no-break space",
            "/a: {[b]: 1}", "a key must be a string",
            "/\0a\0:\0", "not UTF-8 text; save it as UTF-8",
            "{\"/a\": {b: 1}}", "must be in double quotes",
            "/a: 1\n/b: \u001b", "character 11 of the file is U+001B",
            "/a: \"\\UFFFFFFFF\"", "line 1",
            "/a: {.: {acl: open}}", "line 1: 'open' is not an ACL entry",
            "/a: {.: {acls: x}}", "'.' must contain the data",
            "---\n# nothing\n...", "it is empty");

    private static String read(String text) {
        return Description.of(Documents.parse(text, false), text.length()).znodes().entrySet().stream()
                .filter(entry -> entry.getValue().isGiven())
                .map(entry -> {
                    Description.Content content = entry.getValue();
                    return entry.getKey()
                            + (content.data() == null ? "" : "=" + new String(content.data(), UTF_8))
                            + (content.acl() == null ? "" : content.acl().entries());
                })
                .collect(Collectors.joining(" "));
    }

    private static void assertRejected(String text, String why) {
        assertThatIllegalArgumentException()
                .as(why)
                .isThrownBy(() -> read(text))
                .withMessageContaining(why);
    }

    @Test
    void filesFollowJsonAndYamlSemantics() {
        for (int i = 0; i < READ.size(); i += 2) {
            assertThat(read(READ.get(i))).as(READ.get(i)).isEqualTo(READ.get(i + 1));
        }
    }

    @Test
    void aRejectionNamesItsCause() {
        for (int i = 0; i < REJECTED.size(); i += 2) {
            assertRejected(REJECTED.get(i), REJECTED.get(i + 1));
        }
    }

    @Test
    void aSurrogatePairMayBeAtAnyPosition() {
        for (String shift : List.of("", "x")) {
            String value = shift + "🚀".repeat(400_000);
            assertThat(read("/a: " + value).equals("/a=" + value)).isTrue();
        }
    }

    @Test
    void nestingIsLimited() {
        for (String name : List.of("\"a\":", "a: ")) {
            String top = "{" + name.replace("a", "/a");
            assertThat(read(top + ("{" + name).repeat(199) + "1" + "}".repeat(200)))
                    .isEqualTo("/a".repeat(200) + "=1");
            assertRejected(top + ("{" + name).repeat(100_000), "levels");
        }
    }

    @Test
    void jsonInAYamlFileMeansTheSame() {
        assertThat(Documents.parse(READ.getFirst(), true)).isEqualTo(Documents.parse(READ.getFirst(), false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkSelectsTheEncoding(String encoding) throws Exception {
        byte[] file = "\uFEFF/a: grüß\r\n".getBytes(Charset.forName(encoding));

        assertThat(read(Documents.decoded(new ByteArrayInputStream(file)).readAllAsString()))
                .isEqualTo("/a=grüß");
    }

    @Test
    void latin1IsRejected() {
        InputStream file = new ByteArrayInputStream("/a: grüß".getBytes(ISO_8859_1));

        assertThatThrownBy(() -> Documents.read(file, _ -> {})).isInstanceOf(CharacterCodingException.class);
    }

    @Test
    void mergeKeysMayNotFillTheMemory() {
        String names = IntStream.range(0, 2_000).mapToObj(i -> "n" + i + ": 1").collect(Collectors.joining(", "));

        assertRejected("/a: &a {" + names + "}\n" + "/b: {<<: *a}\n".repeat(2_000), "merge keys copy more than");
    }

    @Test
    void aliasesMayBeManyButMayNotFillTheMemory() {
        String uses =
                IntStream.range(0, 1_000).mapToObj(i -> "/n" + i + ": *a\n").collect(Collectors.joining());
        assertThat(read("/a: &a {x: 1}\n" + uses)).endsWith("/n999/x=1");
        assertRejected("/a: &a " + "x".repeat(1 << 20) + "\n" + uses, "expand the file");

        for (String level : List.of("{a: *p, b: *p}", "{a: *p, a: *p}")) {
            assertRejected("/a: &p {}\n" + doubling(level), "expand the file");
        }
        assertThat(read("/a: &p {x: 1}\n" + doubling("{<<: [*p, *p]}"))).endsWith("/n59/x=1");
    }

    private static String doubling(String level) {
        return IntStream.range(0, 60)
                .mapToObj(i -> "/n" + i + ": &p" + i + " " + level.replace("*p", i == 0 ? "*p" : "*p" + (i - 1)) + "\n")
                .collect(Collectors.joining());
    }
}
