package io.grove.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberAddress;
import io.grove.client.ReadOptions;
import io.grove.client.SessionState;
import io.grove.client.fake.FakeEnsemble;
import io.grove.client.internal.transport.StreamEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A client without a connection says so, in its log and in its errors. */
class OutageLogTest {
    private static final List<MemberAddress> ALL = TestClient.config().members();
    private static final String[] REFUSALS = {"a:1 refuses", "b:2 refuses", "c:3 refuses"};

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.grove.client.internal.session");
    private final Thread testThread = Thread.currentThread();
    private final List<String> warnings = new ArrayList<>();
    private final TestClient test = new TestClient(1);
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (Thread.currentThread().equals(testThread) && event.getLevel().isGreaterOrEqual(Level.WARN)) {
                warnings.add(event.getFormattedMessage());
            }
        }
    };

    @BeforeEach
    void listen() {
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(appender);
    }

    @Test
    void warnsAtALimitedRateAndReportsTheRecovery() {
        test.dialer.down.addAll(ALL);
        test.client.start();

        test.loop.advance(2_900);
        assertThat(warnings).isEmpty();
        test.loop.advance(29_000);
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("event=not_connected")
                .contains(REFUSALS);
        test.loop.advance(2_000);
        assertThat(warnings).hasSize(2);

        test.dialer.down.clear();
        test.loop.advance(120_000);
        assertThat(warnings).hasSize(3).last().asString().startsWith("event=connected");
    }

    @Test
    void theRateLimitAlsoHoldsAcrossOutages() {
        test.dialer.down.addAll(ALL);
        test.client.start();
        test.loop.advance(4_000);
        test.dialer.down.clear();
        test.await(test.client.connected());
        warnings.clear();

        test.dialer.down.addAll(ALL);
        test.dialer.last().cut();
        test.loop.advance(20_000);
        assertThat(warnings).isEmpty();
        test.loop.advance(10_000);
        assertThat(warnings).singleElement().asString().contains(REFUSALS);
    }

    @Test
    void oneSilentMemberABrokenStreamAndACloseCauseNoWarning() {
        for (MemberAddress silent : ALL) {
            ClientConfig config = TestClient.config().withSessionTimeout(Duration.ofSeconds(15));
            TestClient other = new TestClient(1, new FakeEnsemble(), config);
            other.dialer.silent.add(silent);
            other.connected().dialer.last().cut();
            other.loop.advance(60_000);
            other.await(other.client.closeAsync());
            other.loop.advance(60_000);
        }

        assertThat(warnings).isEmpty();
    }

    @Test
    void aClosedClientStopsWarningAndItsRequestsNameTheProblem() {
        test.dialer.down.addAll(ALL);
        test.client.start();
        var read = test.client.exists("/a", ReadOptions.session());

        test.await(test.client.closeAsync());
        test.loop.advance(60_000);

        assertThat(warnings).isEmpty();
        assertThatThrownBy(() -> test.await(read)).hasMessageContainingAll(REFUSALS);
    }

    @Test
    void aClientThatGivesUpWarnsAtOnceAndNamesEveryAddress() {
        ALL.forEach(member ->
                test.dialer.rejections.add(new StreamEnd(new GroveException(Reason.TLS_FAILED, "refuses TLS"))));
        test.client.start();

        assertThatThrownBy(() -> test.await(test.client.connected())).hasMessageContainingAll(REFUSALS);

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("error=TLS_FAILED")
                .contains(REFUSALS);
    }

    @Test
    void anExpiryIsAWarning() {
        test.ensemble.expire(test.connected().sessionId());

        test.loop.until("the expiry", () -> test.client.state() == SessionState.EXPIRED);

        assertThat(warnings).singleElement().asString().startsWith("event=session_expired");
    }

    @Test
    void aTimeoutOnAWorkingConnectionNamesTheMember() {
        test.connected().ensemble.hold();

        assertThatThrownBy(() -> test.await(test.client.create("/a", null)))
                .hasMessageContaining(test.dialer.last().member + " is connected, but has not responded");
    }
}
