package io.grove.client.internal.session;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import java.util.List;
import java.util.Optional;

/**
 * Hooks that inject faults around a client, so that the checks have something to detect. This base class injects none.
 */
public class Interference {
    /** The frames that the member receives instead of {@code frame}. */
    public List<ConnectRequest> sent(ConnectRequest frame) {
        return List.of(frame);
    }

    /** A forged response, if any. The member then does not receive the frame. */
    public Optional<ConnectResponse> forged(ConnectRequest frame) {
        return Optional.empty();
    }

    /** The frames that the client receives instead of {@code frame}. */
    public List<ConnectResponse> received(ConnectResponse frame) {
        return List.of(frame);
    }

    /** Whether the client learns that the member has ended the stream. */
    public boolean isEndDelivered() {
        return true;
    }

    /** Whether the application's next callbacks are run. */
    public boolean isCalledBack() {
        return true;
    }
}
