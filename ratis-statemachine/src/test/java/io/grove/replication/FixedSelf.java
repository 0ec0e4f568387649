package io.grove.replication;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A member whose identity and member list do not change. */
public record FixedSelf(Identity identity, Membership membership, Map<MemberId, Long> admissions)
        implements Recognition.Self {
    /**
     * Returns the {@code Recognition} of a member without data, which accepts all members of ensembles named "test".
     */
    public static Recognition anyOf(String id) {
        return waiting(id).recognition();
    }

    /** A member without data. */
    public static FixedSelf waiting(String id) {
        Identity identity = new Identity("test", new UUID(0, 0), Affiliation.NONE, member(id), Identity.WAITING);
        return new FixedSelf(identity, new Membership(-1, false, List.of(), List.of()), Map.of());
    }

    /** The handshake of such a member in 0.3.0, and also in the releases of 0.2. */
    public static IdentityHandshake handshakeOf030(String id) {
        return IdentityHandshake.parse(anyOf(id).handshake().encode().replaceAll("&protocol=\\d+", ""));
    }

    /** A member whose addresses are never dialled. */
    public static Member member(String id) {
        return new Member(new MemberId(id), id + ".invalid:1", id + ".invalid:2", id + ".invalid:3");
    }

    /** Returns a {@code Recognition} with a frozen clock. */
    public Recognition recognition() {
        return new Recognition(this, () -> 0);
    }
}
