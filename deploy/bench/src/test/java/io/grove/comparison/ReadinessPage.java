package io.grove.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;

/** The page of a member that an orchestrator asks whether it is ready. */
final class ReadinessPage {
    private static final Duration ANSWER = Duration.ofSeconds(1);

    private ReadinessPage() {}

    /** Whether the member at this local port answers with success. */
    static boolean isGood(int port, String page) {
        try {
            text(port, page, ANSWER);
            return true;
        } catch (IOException notReady) {
            return false;
        }
    }

    /** The content of this or another page of a member. */
    static String text(int port, String page, Duration patience) throws IOException {
        URLConnection connection =
                URI.create("http://127.0.0.1:" + port + page).toURL().openConnection();
        connection.setReadTimeout(Math.toIntExact(patience.toMillis()));
        try (InputStream answer = connection.getInputStream()) {
            return new String(answer.readAllBytes(), UTF_8);
        }
    }
}
