package io.grove.server.endpoint.grpc;

import io.grove.api.internal.text.ZoneName;
import io.grove.api.v1.ZoneAdvice;
import io.grove.replication.MemberId;
import io.grove.server.config.Settings;
import io.grove.server.digest.Census;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.RejectedException;

/** The zones of the members, as this member knows them. Thread-safe. */
final class Zones {

    private final EndpointServices services;

    Zones(EndpointServices services) {
        this.services = services;
    }

    /** Validates a client's zone name, and rejects an invalid name. */
    static String name(String typed) {
        try {
            return ZoneName.of(typed);
        } catch (IllegalArgumentException e) {
            throw RejectedException.badArguments(String.valueOf(e.getMessage()));
        }
    }

    /** Validates a client's zone name; returns an empty string if it is invalid. */
    static String nameOrNone(String typed) {
        try {
            return ZoneName.of(typed);
        } catch (IllegalArgumentException notValid) {
            return "";
        }
    }

    /** A member's zone; empty if it has none. */
    String of(MemberId member) {
        return member.equals(services.config().ensemble().self())
                ? services.config().get(Settings.ZONE)
                : services.digests().reports().census().zoneOf(member);
    }

    ZoneAdvice advice(String zone) {
        Census others = services.digests().reports().census();
        ZoneAdvice.Builder advice =
                ZoneAdvice.newBuilder().setInside(zone.equals(services.config().get(Settings.ZONE)));
        services.members()
                .membership()
                .all()
                .filter(member -> others.serves(member.id(), zone))
                .forEach(member -> advice.addMembers(member.clientAddress()));
        return advice.build();
    }
}
