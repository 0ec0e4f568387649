package io.grove.codec;

import io.grove.command.WriteOrigin;
import io.grove.log.v1.RouteEntry;
import org.jspecify.annotations.Nullable;

/** Converts the origin of an envelope to its fields and back. */
final class OriginCodec {
    private OriginCodec() {}

    static RouteEntry encode(WriteOrigin.Route route) {
        return switch (route) {
            case MEMBER -> RouteEntry.ROUTE_ENTRY_MEMBER_UNSPECIFIED;
            case STREAM -> RouteEntry.ROUTE_ENTRY_STREAM;
            case WRITE_CALL -> RouteEntry.ROUTE_ENTRY_WRITE_CALL;
            case ZOOKEEPER -> RouteEntry.ROUTE_ENTRY_ZOOKEEPER;
        };
    }

    /** The origin with these fields; null if the route is unknown. */
    static @Nullable WriteOrigin decode(int route, String member, int checksum) {
        return switch (route) {
            case RouteEntry.ROUTE_ENTRY_MEMBER_UNSPECIFIED_VALUE ->
                member.isEmpty() && checksum == 0 ? WriteOrigin.NONE : null;
            case RouteEntry.ROUTE_ENTRY_STREAM_VALUE -> new WriteOrigin(WriteOrigin.Route.STREAM, member, checksum);
            case RouteEntry.ROUTE_ENTRY_WRITE_CALL_VALUE ->
                new WriteOrigin(WriteOrigin.Route.WRITE_CALL, member, checksum);
            case RouteEntry.ROUTE_ENTRY_ZOOKEEPER_VALUE ->
                new WriteOrigin(WriteOrigin.Route.ZOOKEEPER, member, checksum);
            default -> null;
        };
    }
}
