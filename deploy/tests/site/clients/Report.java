import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Shared by the Java applications: prints report lines, and runs a loop that continues after failures. */
final class Report {
    private static final PrintStream OUT = new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);

    private Report() {}

    /** One iteration of an application's loop. */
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
