package io.grove.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.style.Repository;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/test-class} in a small checkout, in which a test in one module uses a class of another. */
@EnabledOnOs(OS.LINUX)
class TestClassScriptTest {
    private static final String ANSWER = "library/src/main/java/sample/Answer.java";

    private Path checkout;

    private record Outcome(int exitCode, String output) {}

    @BeforeEach
    void createCheckout(@TempDir Path directory) throws Exception {
        checkout = directory.toRealPath();
        for (String file : new String[] {".ci/test-class", "pom.xml"}) {
            writeOld(file, Repository.read(Repository.ROOT.resolve(file)));
        }
        Path answer = writeOld(ANSWER, answer(41));
        writeOld("user/src/test/java/sample/AnswerTest.java", """
                package sample;
                class AnswerTest {
                    @org.junit.jupiter.api.Test
                    void isRight() {
                        assert Answer.get() == 42 : "the answer is " + Answer.get();
                    }
                }
                """);
        Path classes = checkout.resolve("library/target/classes");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), answer.toString()))
                .isZero();
        Stream<String> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> jar.matches(".*/(junit-|opentest4j|apiguardian)[^/]*\\.jar"));
        Path target = Files.createDirectories(checkout.resolve("user/target"));
        Files.write(
                target.resolve("test-class.classpath"),
                Stream.concat(Stream.of(target + "/test-classes", classes.toString()), jars)
                        .toList());
        assertThat(run("git", "init", "-q").exitCode()).isZero();
    }

    @Test
    void usesAChangedClassOfAnotherModuleAndLeavesMavensOutputAlone() throws Exception {
        Path compiled = checkout.resolve("library/target/classes/sample/Answer.class");
        byte[] before = Files.readAllBytes(compiled);
        Outcome unchanged = run("bash", ".ci/test-class", "AnswerTest");
        assertThat(unchanged.output()).contains("the answer is 41");
        assertThat(unchanged.exitCode()).isEqualTo(1);

        Files.setLastModifiedTime(compiled, FileTime.fromMillis(1_000));
        Files.writeString(checkout.resolve(ANSWER), answer(42));
        Outcome changed = run("bash", ".ci/test-class", "AnswerTest#isRight");

        assertThat(changed.exitCode()).as(changed.output()).isZero();
        assertThat(compiled).hasBinaryContent(before);
    }

    @Test
    void rejectsUnknownAndAmbiguousNames() throws Exception {
        assertThat(run("bash", ".ci/test-class", "AnserTest"))
                .isEqualTo(new Outcome(2, "test-class: there is no test class AnserTest\n"));

        writeOld("library/src/test/java/sample/AnswerTest.java", "");
        Outcome ambiguous = run("bash", ".ci/test-class", "AnswerTest");
        assertThat(ambiguous.exitCode()).isEqualTo(2);
        assertThat(ambiguous.output()).contains("library/src/test/java", "user/src/test/java");
    }

    private static String answer(int value) {
        return "package sample; class Answer { static int get() { return " + value + "; } }";
    }

    /** Writes a file that is older than all build output. */
    private Path writeOld(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(0));
    }

    private Outcome run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Outcome(process.waitFor(), output);
    }
}
