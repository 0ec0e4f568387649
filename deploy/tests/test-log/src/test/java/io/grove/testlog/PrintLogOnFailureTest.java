package io.grove.testlog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import ch.qos.logback.classic.Logger;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.slf4j.LoggerFactory;

class PrintLogOnFailureTest {
    private static final Logger ROOT = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);

    /** Sample tests that only {@link #outputOf} runs. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Samples {
        @Test
        void firstPasses() {
            ROOT.error("provoked");
        }

        @Test
        void secondFails() {
            ROOT.warn("the cause");
            throw new AssertionError();
        }

        @Test
        void thirdFloodsAndFails() {
            for (int i = 1; i <= 2 * BufferedConsole.EVENTS_MAX; i++) {
                ROOT.warn("line {}", i);
            }
            throw new AssertionError();
        }
    }

    @BeforeAll
    static void enableBufferingRegardlessOfMavenSettings() {
        ((BufferedConsole) ROOT.getAppender("stdout")).setBuffered(true);
    }

    @Test
    void onlyTheLogOfAFailedTestIsPrinted() {
        assertThat(outputOf("firstPasses", "secondFails"))
                .singleElement()
                .asString()
                .endsWith("the cause");
    }

    @Test
    void aLongLogKeepsItsEnd() {
        assertThat(outputOf("thirdFloodsAndFails"))
                .hasSize(BufferedConsole.EVENTS_MAX)
                .last()
                .asString()
                .endsWith("line " + 2 * BufferedConsole.EVENTS_MAX);
    }

    private static List<String> outputOf(String... methods) {
        PrintStream original = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(Arrays.stream(methods)
                                    .map(method -> selectMethod(Samples.class, method))
                                    .toList())
                            .build());
        } finally {
            System.setOut(original);
        }
        return output.toString(UTF_8).lines().toList();
    }
}
