package io.grove.client.internal.session;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import java.util.List;
import java.util.Optional;

/** Where the surroundings of a client can be made to fail it, so that the checks have something to find. Here: not. */
public class Interference {
    /** The frames that the member gets instead of this one. */
    public List<ConnectRequest> sent(ConnectRequest frame) {
        return List.of(frame);
    }

    /** A forged answer; the member then does not get the frame. */
    public Optional<ConnectResponse> forged(ConnectRequest frame) {
        return Optional.empty();
    }

    /** The frames that the client gets instead of this one. */
    public List<ConnectResponse> received(ConnectResponse frame) {
        return List.of(frame);
    }

    /** Whether the client learns that the member has ended the stream. */
    public boolean isEndTold() {
        return true;
    }

    /** Whether the next callbacks of the program are run. */
    public boolean isCalledBack() {
        return true;
    }
}
