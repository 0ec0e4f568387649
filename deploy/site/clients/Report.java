import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.stream.Collectors;

/** What the Java applications share: the lines of their report, and a loop that outlives failures. */
final class Report {
    private static final PrintStream OUT = new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);

    private Report() {}

    /** One round of an application. */
    interface Round {
        void take(long number) throws Exception;
    }

    static void say(Object... words) {
        OUT.println(Arrays.stream(words)
                .map(word -> word.toString().replace('\n', ' '))
                .collect(Collectors.joining(" ")));
    }

    static void repeat(long pauseMs, Round round) throws InterruptedException {
        for (long number = 0; ; number++) {
            Thread.sleep(pauseMs);
            try {
                round.take(number);
            } catch (Exception failure) {
                say("failed", failure);
            }
        }
    }
}
