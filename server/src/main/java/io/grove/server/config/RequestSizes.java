package io.grove.server.config;

/** How the limits on data, requests and responses depend on each other, and on the heap. */
public final class RequestSizes {
    /** Limits on data up to this size are accepted with any heap. */
    private static final int SMALL_DATA_BYTES_MAX = 7 << 20;

    /** Limits on requests up to this size are accepted with any heap. */
    private static final int SMALL_REQUEST_BYTES_MAX = 15 << 20;

    /** The highest {@code data.bytes.max}. */
    public static final int DATA_BYTES_MAX = 16 << 20;

    private static final int MIB = 1 << 20;

    /**
     * The heap must be this many times the largest request: the ports, the queues, the log and the state each hold
     * several such requests at the same time.
     */
    private static final int REQUESTS_PER_HEAP = 48;

    private RequestSizes() {}

    /** The smallest {@code request.bytes.max} for data of this size, which allows for a path and an ACL. */
    public static int requestBytes(int dataBytes) {
        return dataBytes + Math.min(dataBytes, MIB);
    }

    /** The heap that these limits need; 0 for limits that are accepted with any heap. */
    public static long heapBytes(int dataBytes, int requestBytes) {
        boolean isLarge = dataBytes > SMALL_DATA_BYTES_MAX || requestBytes > SMALL_REQUEST_BYTES_MAX;
        return isLarge ? (long) REQUESTS_PER_HEAP * requestBytes : 0;
    }

    /**
     * Checks the size limits against each other and the heap. Names all values that have to change, so that one
     * correction is enough.
     */
    static void check(GroveConfig config, Values values, long heapBytes) {
        int data = config.get(Settings.DATA_BYTES_MAX);
        int request = atLeast(
                Settings.REQUEST_BYTES_MAX,
                requestBytes(data),
                data < MIB ? "twice data.bytes.max" : "data.bytes.max plus 1MiB",
                config,
                values);
        int outbox = atLeast(Settings.OUTBOX_BYTES_MAX, request, "request.bytes.max", config, values);
        if (!HeapShare.isAuto(Settings.BYTES_IN_FLIGHT_MAX, values)) {
            atLeast(Settings.BYTES_IN_FLIGHT_MAX, 2 * request, "twice request.bytes.max", config, values);
        }
        if (!HeapShare.isAuto(Settings.OUTBOXES_BYTES_MAX, values)) {
            atLeast(Settings.OUTBOXES_BYTES_MAX, 2 * outbox, "twice outbox.bytes.max", config, values);
        }
        long needed = heapBytes(data, request);
        // Some garbage collectors omit one of their spaces from the reported heap size.
        if (heapBytes < needed - needed / 8) {
            values.problem("the heap of " + heapBytes / MIB + " MiB is too small for requests of "
                    + ValueForms.bytesText(request) + ": set GROVE_HEAP=" + (needed + MIB - 1) / MIB
                    + "m or more, or lower data.bytes.max and request.bytes.max");
        }
    }

    /** Rejects a value below the minimum. Returns the value, or the minimum if the value was rejected. */
    private static int atLeast(Setting<Integer> setting, int least, String rule, GroveConfig config, Values values) {
        if (config.get(setting) < least) {
            values.reject(setting, "at least " + rule + ", which is " + ValueForms.bytesText(least));
        }
        return Math.max(least, config.get(setting));
    }
}
