package io.grove.cli.subtree;

import io.grove.client.AccessPolicy;
import io.grove.client.Identity;
import io.grove.client.PathMode;
import io.grove.client.Permission;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Whom a policy admits at each path, before ACLs apply. Paths are absolute. Not thread-safe. */
public final class Grants {
    /** Stands for the members of the roles that the caller may not see. */
    static final Identity HIDDEN = new Identity("hidden", "");

    private final Map<String, PathMode> modes;
    private final Set<Identity> unlisted;

    /** The role members by the path and the permission of their grant. */
    private final Map<String, Map<Permission, Set<Identity>>> members = new HashMap<>();

    /** The results for the paths that the policy names. Every other path has the result of its parent. */
    private final Map<String, Holders> results = new HashMap<>();

    /** The identities that have each permission at one path. */
    public record Holders(Map<Permission, Set<Identity>> byPermission) {
        /** The holders at an open path. */
        public static final Holders EVERYONE = from(_ -> Set.of(Identity.ANYONE));

        /** What can be assumed about the source of a copy if the policy is hidden. */
        public static final Holders NOBODY = from(_ -> Set.of());

        /** What must be assumed about the destination of a copy if the policy is hidden. */
        public static final Holders UNKNOWN = from(_ -> Set.of(HIDDEN));

        private static Holders from(Function<Permission, Set<Identity>> holders) {
            Map<Permission, Set<Identity>> all = new EnumMap<>(Permission.class);
            for (Permission permission : Permission.values()) {
                all.put(permission, Collections.unmodifiableSet(holders.apply(permission)));
            }
            return new Holders(Collections.unmodifiableMap(all));
        }

        Set<Identity> of(Permission permission) {
            return byPermission.getOrDefault(permission, Set.of());
        }

        /** Whether every client may read, as far as the policy is concerned. */
        public boolean isPublic() {
            return of(Permission.READ).contains(Identity.ANYONE);
        }
    }

    private Grants(AccessPolicy policy, Set<Identity> unlisted) {
        this.modes = policy.paths();
        this.unlisted = unlisted;
        for (AccessPolicy.Role role : policy.roles().values()) {
            role.grants().forEach((path, permissions) -> {
                for (Permission permission : permissions) {
                    members.computeIfAbsent(path, _ -> new EnumMap<>(Permission.class))
                            .computeIfAbsent(permission, _ -> new HashSet<>())
                            .addAll(role.members());
                }
            });
        }
    }

    /** The grants of a whole policy. */
    public static Grants of(AccessPolicy policy) {
        return new Grants(policy, Set.of());
    }

    /** The grants of a policy that may lack roles, such as the part that a tenant's owner sees. */
    public static Grants ofPart(AccessPolicy policy) {
        return new Grants(policy, Set.of(HIDDEN));
    }

    /** Who has which permission at a path. */
    public Holders at(String path) {
        String named = path;
        while (!named.isEmpty() && !modes.containsKey(named) && !members.containsKey(named)) {
            named = Subtree.parent(named);
        }
        return results.computeIfAbsent(named, at -> Holders.from(permission -> holders(permission, at)));
    }

    private Set<Identity> holders(Permission permission, String path) {
        Set<Identity> holders = new HashSet<>(unlisted);
        boolean isClosed = false;
        for (String above = path; !above.isEmpty(); above = Subtree.parent(above)) {
            holders.addAll(members.getOrDefault(above, Map.of()).getOrDefault(permission, Set.of()));
            isClosed |= modes.get(above) == PathMode.CLOSED;
        }
        return isClosed ? holders : Set.of(Identity.ANYONE);
    }
}
