package io.grove.server.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.testing.Samples;
import org.junit.jupiter.api.Test;

/** The operation under which a command is audited. */
class OperationTest {
    @Test
    void theNameThatTheLogStoresForARejectedCommandGivesItsOperation() {
        for (Command command : Samples.commands()) {
            assertThat(Operation.of(Command.Rejected.stateFull(command, 1)))
                    .as(command.recordName())
                    .isEqualTo(Operation.of(command));
        }
    }
}
