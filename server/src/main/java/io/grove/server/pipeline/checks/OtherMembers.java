package io.grove.server.pipeline.checks;

import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** The feature level and request size limit of the other members, as far as this member knows. Thread-safe. */
public final class OtherMembers {
    private final IntSupplier featureLevel;
    private volatile LongSupplier requestBytesMax = () -> Long.MAX_VALUE;

    public OtherMembers(IntSupplier featureLevel) {
        this.featureLevel = featureLevel;
    }

    int featureLevel() {
        return featureLevel.getAsInt();
    }

    /** The largest request that fits in the logs of all other members. */
    long requestBytesMax() {
        return requestBytesMax.getAsLong();
    }

    public void follow(LongSupplier smallestRequestLimit) {
        requestBytesMax = smallestRequestLimit;
    }
}
