package io.grove.tree;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates the ACLs that a caller may set: the schemes, and the form of each scheme's identities. */
public final class AclSchemes {
    /** Maximum number of entries in an ACL. */
    public static final int ENTRIES_MAX = 1_000;

    /** Maximum number of entries in an ACL at feature level 1. */
    public static final int FIRST_ENTRIES_MAX = 100;

    /** An ACL to which {@code auth} adds more entries than this is stored as {@link ExpandedEntries}. */
    private static final int COPIED_IDENTITIES_MAX = 8;

    private static final List<String> NEVER_LISTED = List.of(Identity.SUPER, Identity.SECRET, Identity.GROUP);

    private AclSchemes() {}

    /** Maximum number of entries in an ACL; {@code hasUsers} is as for {@link #stored}. */
    public static int entriesMax(boolean hasUsers) {
        return hasUsers ? ENTRIES_MAX : FIRST_ENTRIES_MAX;
    }

    /**
     * The ACL that is stored when a caller sets {@code acl}: {@code auth} is replaced by the caller's proven
     * identities, and duplicates are left out.
     *
     * @param hasUsers whether the feature level allows the schemes {@code user}, {@code sasl} and {@code jwt}, and long
     *     ACLs
     * @return null if the ACL is not valid: empty, too long, an unknown scheme, a malformed id, or {@code auth} from a
     *     caller without a proven identity
     */
    public static @Nullable Acl stored(Acl acl, Caller caller, boolean hasUsers) {
        return stored(acl, identitiesOfAuth(caller), hasUsers);
    }

    /** Like {@link #stored(Acl, Caller, boolean)}, given the {@link #identitiesOfAuth}, which the result may share. */
    public static @Nullable Acl stored(Acl acl, List<Identity> ofAuth, boolean hasUsers) {
        if (acl.isOpen()) {
            return Acl.OPEN;
        }
        if (acl.entries().isEmpty() || acl.entries().size() > entriesMax(hasUsers)) {
            return null;
        }
        Set<AclEntry> stored = new LinkedHashSet<>();
        for (AclEntry entry : acl.entries()) {
            if (!addStored(stored, entry, ofAuth, hasUsers)) {
                return null;
            }
        }
        boolean isExpanded = stored.size() > acl.entries().size() + COPIED_IDENTITIES_MAX;
        return new Acl(isExpanded ? new ExpandedEntries(stored, ofAuth) : List.copyOf(stored)).canonical();
    }

    /** The identities that replace {@code auth} in an ACL that this caller sets. */
    public static List<Identity> identitiesOfAuth(Caller caller) {
        return caller.identities().stream()
                .filter(identity -> identity.isProven() && !NEVER_LISTED.contains(identity.scheme()))
                .toList();
    }

    private static boolean addStored(Set<AclEntry> stored, AclEntry entry, List<Identity> ofAuth, boolean hasUsers) {
        if (!entry.identity().scheme().equals(Identity.AUTH)) {
            stored.add(entry);
            return isValid(entry.identity(), hasUsers);
        }
        ofAuth.forEach(identity -> stored.add(new AclEntry(identity, entry.permissions())));
        return !ofAuth.isEmpty();
    }

    /** Whether a stored ACL may name an identity; {@code hasUsers} is as for {@link #stored}. */
    public static boolean isValid(Identity identity, boolean hasUsers) {
        String id = identity.id();
        return switch (identity.scheme()) {
            case Identity.WORLD -> identity.equals(Identity.ANYONE);
            case Identity.DIGEST -> isUserAndDigest(id, id.indexOf(':'));
            case Identity.IP -> IpRange.isValid(id);
            case Identity.X509 -> X509Name.isValid(id);
            case Identity.USER -> hasUsers && Identity.isName(id);
            case Identity.SASL -> hasUsers && !id.isEmpty();
            case Identity.JWT -> hasUsers && Identity.isOfIssuer(id);
            default -> identity.scheme().startsWith(Identity.EXTENSION_PREFIX) && !id.isEmpty();
        };
    }

    private static boolean isUserAndDigest(String id, int colon) {
        return colon >= 0 && colon < id.length() - 1 && id.indexOf(':', colon + 1) < 0;
    }
}
