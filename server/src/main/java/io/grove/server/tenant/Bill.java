package io.grove.server.tenant;

import io.grove.access.Tenant;
import io.grove.tree.ZnodePath;
import java.util.List;

/**
 * What one request costs against the tenants' rate limits.
 *
 * @param charges one for each tenant, in the order in which the request names them
 * @param kind how the request is limited
 * @param needsTrial whether it is a write that seems to lack a permission, and so gets a dry run
 */
public record Bill(List<Charge> charges, Kind kind, boolean needsTrial) {
    /** The bill of a request that concerns no tenant. */
    public static final Bill NONE = new Bill(List.of(), Kind.READ);

    /**
     * The account for denied writes of clients without a tenant. No real tenant equals it, because real tenants have a
     * zxid.
     */
    static final Tenant NO_TENANT =
            new Tenant("none", new ZnodePath("/none"), new Tenant.Limits(0, 0, 0, 0, 100, 500), false);

    /** The cost for one tenant, in requests. */
    public record Charge(Tenant tenant, double requests) {
        Charge plus(Charge other) {
            return new Charge(tenant, requests + other.requests);
        }
    }

    /** How a request is limited. */
    public enum Kind {
        /** The request counts at this member only. */
        READ,
        /** The request counts at this member and in the ensemble. */
        WRITE,
        /**
         * A write that lacks a permission. It is charged to its sender instead of the target's tenant, and waits only
         * for the first rate limit charged.
         */
        DENIED,
        /**
         * The request counts as a write, but never waits and is never rejected: a deletion, or a watch that resumes.
         */
        FREE
    }

    /** Copies the list. */
    public Bill {
        charges = List.copyOf(charges);
    }

    /** The bill of a request that needs no dry run to check its permissions. */
    public Bill(List<Charge> charges, Kind kind) {
        this(charges, kind, false);
    }

    /** The same bill with further requests for each tenant. The result is never FREE, even if this bill is. */
    Bill plus(long requests) {
        List<Charge> higher = charges.stream()
                .map(charge -> new Charge(charge.tenant(), charge.requests() + requests))
                .toList();
        return new Bill(higher, kind == Kind.FREE ? Kind.WRITE : kind, needsTrial);
    }

    /** A bill for the same tenants that costs nothing, and never waits. */
    public Bill waived() {
        return new Bill(
                charges.stream().map(charge -> new Charge(charge.tenant(), 0)).toList(), Kind.FREE);
    }

    /** The name of the first tenant; empty if there is none. */
    public String tenant() {
        Tenant first = charges.isEmpty() ? NO_TENANT : charges.getFirst().tenant();
        return first.equals(NO_TENANT) ? "" : first.name();
    }
}
