package io.grove.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.style.Repository;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java samples in the manual compile against the client library of this checkout. */
class PageSamplesTest {

    /** Matches the complete programs, which begin with imports. The other samples are excerpts. */
    private static final Pattern PROGRAM =
            Pattern.compile("(?ms)^```java\\n(import .*?^public final class (\\w+).*?)^```$");

    @Test
    void programsCompile(@TempDir Path directory) throws IOException {
        String pages = Files.readString(Repository.ROOT.resolve("docs/develop/java-client.md"))
                + Files.readString(Repository.ROOT.resolve("docs/develop/recipes.md"))
                + Files.readString(Repository.ROOT.resolve("docs/develop/watches.md"));
        Matcher program = PROGRAM.matcher(pages);
        int programs = 0;
        while (program.find()) {
            programs++;
            Path source = directory.resolve(program.group(2) + ".java");
            Files.writeString(source, program.group(1));
            assertThat(problemsOf(source)).as(program.group(2)).isEmpty();
        }
        assertThat(programs).as("programs found").isEqualTo(5);
    }

    private static String problemsOf(Path source) throws IOException {
        URL location = Grove.class.getProtectionDomain().getCodeSource().getLocation();
        String library = Path.of(URI.create(location.toString())).toString();
        List<String> options = List.of("-proc:none", "-d", source.getParent().toString(), "-cp", library);
        var compiler = ToolProvider.getSystemJavaCompiler();
        var output = new StringWriter();
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            boolean isCompiled = compiler.getTask(output, files, null, options, null, files.getJavaFileObjects(source))
                    .call();
            return isCompiled ? "" : "does not compile: " + output;
        }
    }
}
