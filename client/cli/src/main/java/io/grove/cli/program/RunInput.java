package io.grove.cli.program;

import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.WatchEvent;
import io.grove.client.Znode;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a program gets on its standard input at an event. It is empty only when the znode has no data or does not exist.
 *
 * @param origin where the data is from
 * @param data the data
 */
record RunInput(Origin origin, byte[] data) {
    private static final RunInput NO_ZNODE = new RunInput(Origin.NONE, new byte[0]);

    /** Where data is from. */
    enum Origin {
        /** The write of the event left it. */
        EVENT,
        /** It was read later. */
        CURRENT,
        /** There is no znode. */
        NONE;

        /** The value of the program's variable. */
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The input for this event. Where the event lacks the data, that is the current one. Empty when the event is about
     * data that is neither kept nor has a successor that may be read.
     *
     * @param reader reads a znode, or throws {@link GroveException}
     */
    static Optional<RunInput> of(WatchEvent event, Function<String, Znode> reader) {
        if (event.type() == WatchEvent.Type.DELETED) {
            return Optional.of(NO_ZNODE);
        }
        if (event.type() == WatchEvent.Type.RESYNC) {
            return Optional.of(current(event.path(), reader));
        }
        if (event.node().isPresent()) {
            return Optional.of(holding(Origin.EVENT, event.node().get().data()));
        }
        try {
            return Optional.of(current(event.path(), reader)).filter(input -> input.origin() != Origin.NONE);
        } catch (GroveException e) {
            if (e.reason() == Reason.NO_AUTH) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The znode as it is now. */
    static RunInput current(String path, Function<String, Znode> reader) {
        try {
            return holding(Origin.CURRENT, reader.apply(path).data());
        } catch (GroveException e) {
            if (e.reason() == Reason.NO_NODE) {
                return NO_ZNODE;
            }
            throw e;
        }
    }

    private static RunInput holding(Origin origin, byte @Nullable [] data) {
        return new RunInput(origin, data == null ? new byte[0] : data);
    }
}
