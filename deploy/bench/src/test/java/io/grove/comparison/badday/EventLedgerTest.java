package io.grove.comparison.badday;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class EventLedgerTest {
    private final Changes changes = new Changes("/configs", 20);
    private final EventLedger ledger = new EventLedger(changes);

    private String write(int number) {
        changes.markSent(number);
        changes.markAcknowledged(number);
        return changes.path(number);
    }

    private String harm() {
        return Outcome.text(ledger.losses());
    }

    @Test
    void onlyAnAcknowledgedWriteMustHaveAnEvent() {
        ledger.add(write(0), true);
        String late = write(123_456);
        changes.markSent(2);
        changes.markSent(3);
        ledger.add(changes.path(3), true);
        assertThat(harm()).isEqualTo("missing events 1");
        assertThat(ledger.isComplete()).isFalse();

        ledger.add(late, true);
        assertThat(harm()).isEqualTo("none");
        assertThat(ledger.isComplete()).isTrue();
        assertThat(late).hasSize(20);
    }

    @Test
    void aRepeatIsDoubledUnlessAReconnectAllowsIt() {
        String path = write(0);
        ledger.add(path, true);
        ledger.allowRepeats();
        assertThat(harm()).isEqualTo("none");
        ledger.add(path, true);
        assertThat(harm()).isEqualTo("none");
        ledger.add(path, true);
        assertThat(harm()).isEqualTo("doubled events 1");
    }

    @Test
    void aFalseEventDoesNotReplaceTheRightOne() {
        String path = write(0);
        ledger.add(path, false);
        for (String other : List.of(changes.path(1), "/configs", "/other", path + "0", path + "/child")) {
            ledger.add(other, true);
        }
        assertThat(harm()).isEqualTo("missing events 1, false events 6");
    }
}
