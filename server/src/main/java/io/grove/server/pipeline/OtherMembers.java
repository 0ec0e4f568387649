package io.grove.server.pipeline;

import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** What the other members can store, as far as this member knows. Thread-safe. */
final class OtherMembers {
    private final IntSupplier featureLevel;
    private volatile LongSupplier requestBytesMax = () -> Long.MAX_VALUE;

    OtherMembers(IntSupplier featureLevel) {
        this.featureLevel = featureLevel;
    }

    int featureLevel() {
        return featureLevel.getAsInt();
    }

    /** The largest request for which the logs of all have room. */
    long requestBytesMax() {
        return requestBytesMax.getAsLong();
    }

    void follow(LongSupplier smallestRequestLimit) {
        requestBytesMax = smallestRequestLimit;
    }
}
