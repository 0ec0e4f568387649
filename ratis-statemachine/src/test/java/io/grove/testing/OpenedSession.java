package io.grove.testing;

import io.grove.command.Command;
import java.util.HashMap;
import java.util.Map;

/** A session of the {@link ReferenceModel}. */
final class OpenedSession {
    final Command.OpenSession terms;
    long epoch = 1;
    long lingerMs;
    boolean isRevoked;
    long lastNumber;
    final Map<Long, ReferenceModel.Outcome> outcomes = new HashMap<>();

    OpenedSession(Command.OpenSession terms) {
        this.terms = terms;
    }
}
