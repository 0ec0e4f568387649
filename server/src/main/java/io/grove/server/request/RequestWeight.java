package io.grove.server.request;

import io.grove.server.watch.WatchSelection;

/** Estimates the memory of a waiting request. Errs on the high side. */
public final class RequestWeight {
    /** The fixed overhead of a request: objects, queue entries, timers. */
    static final long REQUEST_BYTES = 256;

    /** The overhead of one query in a batch. */
    private static final long QUERY_BYTES = 96;

    private RequestWeight() {}

    /** The estimate, in bytes. */
    public static long of(Request request) {
        long bytes = switch (request) {
            case Request.Write write -> write.command().encodedBytesMax();
            case Request.Read read -> of(read.query());
            case Request.AddWatch add -> add.watch().path().value().length();
            case Request.RearmWatches rearm ->
                rearm.watches().stream()
                        .mapToLong(watch -> QUERY_BYTES + watch.path().value().length())
                        .sum();
            case Request.RemoveWatch(WatchSelection which) ->
                which instanceof WatchSelection.OfPath some
                        ? some.path().value().length()
                        : 0;
            case Request.Authenticate(String scheme, byte[] credential) -> (long) scheme.length() + credential.length;
            case Request.Malformed malformed -> ReplyWeight.of(malformed.rejection());
            case Request.Sync _, Request.FindWatch _, Request.Elsewhere _, Request.WhoAmI _, Request.Identified _ -> 0;
        };
        return REQUEST_BYTES + bytes;
    }

    private static long of(Query query) {
        return switch (query) {
            case Query.Batch batch ->
                batch.queries().stream().mapToLong(RequestWeight::of).sum();
            case Query.ListChildren list ->
                QUERY_BYTES
                        + list.path().value().length()
                        + list.selection().after().length()
                        + list.selection().before().length();
            case Query.OfPath one -> QUERY_BYTES + one.path().value().length();
            case Query.EphemeralPaths _, Query.GetAccess _, Query.CheckDuty _ -> QUERY_BYTES;
        };
    }
}
