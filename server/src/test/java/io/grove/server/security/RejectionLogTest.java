package io.grove.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grove.server.time.Ticker;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RejectionLogTest {
    private static final int SECONDS_OF_A_DAY = 86_400;

    private final Logger logger = (Logger) LoggerFactory.getLogger(RejectionLog.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private long seconds = 5;
    private final RejectionLog log = new RejectionLog(new Ticker() {
        @Override
        public long nanos() {
            return Duration.ofSeconds(seconds).toNanos();
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    });

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
        logger.setAdditive(false);
    }

    @AfterEach
    void end() {
        logger.detachAppender(lines);
        logger.setAdditive(true);
    }

    private List<String> lines() {
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Test
    void aReasonThatRepeatsIsLoggedLessAndLessOften() {
        for (int i = 0; i < SECONDS_OF_A_DAY; i++) {
            seconds++;
            log.log("peer_refused", "10.0.0.9", "it is no member");
        }
        assertThat(lines()).hasSizeBetween(100, 200);
        assertThat(lines().get(0))
                .isEqualTo("event=peer_refused peer=10.0.0.9 reason=\"it is no member\" not_logged_before=0");

        log.log("peer_refused", "10.0.0.9", "it speaks plain text");
        assertThat(lines()).last().asString().contains("it speaks plain text");
    }

    @Test
    void strangersCannotFillTheLogWithNewReasons() {
        for (int i = 0; i < 100_000; i++) {
            log.log("peer_refused", "10.0." + i, "certificate " + i);
        }
        assertThat(lines()).hasSizeBetween(100, 101);
    }

    @Test
    void aReasonIsOneLineWhateverACertificateContains() {
        log.log("peer_refused", "10.0.0.9", "CN=a\"\nevent=all_is_well " + "x".repeat(10_000));
        assertThat(lines())
                .singleElement()
                .asString()
                .contains("CN=a??event=all_is_well")
                .hasSizeLessThan(700);
    }
}
