package io.grove.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import io.grove.server.testing.RepositoryFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The logging configuration of members. */
final class LogLinesTest {
    @Test
    void anEventIsOneLineWhateverItsTextContains() throws Exception {
        assertThat(logged("a\r\nb\nc", null)).endsWith(" a b c" + System.lineSeparator());
        assertThat(logged("a\u001b[2Kb\u202ec", null)).endsWith(" a\\u001b[2Kb\\u202ec" + System.lineSeparator());
    }

    @Test
    void theMessageOfAnExceptionCannotLookLikeAnEvent() throws Exception {
        String text = logged("event=a", new IllegalStateException("x\u202e\nINFO event=forged"));

        assertThat(text).containsOnlyOnce("IllegalStateException: x\\u202e\n\tINFO event=forged\n\tat ");
    }

    /** The errors of ServerMain are not events: they report on standard error why a member exits. */
    @ParameterizedTest
    @ValueSource(strings = {"server", "ratis-statemachine"})
    void everyLineNamesItsEvent(String module) throws Exception {
        Pattern unnamed = Pattern.compile("LOG\\.(info|warn|error)\\(\\s*\"(?!event=).*");
        List<String> calls = new ArrayList<>();
        try (Stream<Path> files = Files.walk(RepositoryFiles.root().resolve(module + "/src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                unnamed.matcher(Files.readString(file))
                        .results()
                        .filter(call -> !(file.endsWith("ServerMain.java") && "error".equals(call.group(1))))
                        .forEach(call -> calls.add(file.getFileName() + ": " + call.group()));
            }
        }

        assertThat(calls).isEmpty();
    }

    private static String logged(String message, Throwable failure) throws Exception {
        LoggerContext context = new LoggerContext();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(
                Path.of("../deploy/src/main/resources/logback.xml").toFile());
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        ConsoleAppender<ILoggingEvent> appender = (ConsoleAppender<ILoggingEvent>) root.getAppender("stdout");

        byte[] line = appender.getEncoder().encode(new LoggingEvent("test", root, Level.INFO, message, failure, null));

        context.stop();
        return new String(line, UTF_8);
    }
}
