package io.grove.cli.access;

import static io.grove.cli.ConnectedCommand.await;

import io.grove.cli.ClientVariables;
import io.grove.cli.Output;
import io.grove.cli.subtree.SubtreeAcls;
import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.GroveAdmin;
import io.grove.client.Identity;
import io.grove.client.Permission;
import io.grove.client.Tenant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Warns about existing ACLs that would lock out a new tenant's owners. A grant never overrides an ACL, so an
 * application that replaces its credential with an owner's secret loses the znodes whose ACLs name its former identity.
 */
record AdoptedAcls(Tenant tenant, Collection<Identity> owners, AclSample sample) {
    private static final int IDENTITIES_MAX = 5;
    /** Each of these znodes costs a round trip. */
    private static final int UNREADABLE_MAX = 20;

    /**
     * What the ACLs give to an identity but not to the owners.
     *
     * @param path the first znode with such an entry
     */
    private record Use(String path, AclEntry entry, boolean isReadOnly) {
        Use merge(Use later) {
            return new Use(path, entry, isReadOnly && later.isReadOnly);
        }
    }

    /** Prints the warnings. The tenant must already exist, because the ensemble checks its owners' permissions. */
    void warn(GroveAdmin admin, Output output) {
        Collection<Use> uses = usesByOthers();
        uses.stream().limit(IDENTITIES_MAX).map(this::warning).forEach(output::warning);
        if (uses.size() > IDENTITIES_MAX) {
            output.warning("other identities in the ACLs below " + tenant.root() + " that are not owners: "
                    + (uses.size() - IDENTITIES_MAX));
        }
        List<Identity> asOwners = owners.isEmpty() ? List.of(Identity.ANYONE) : List.copyOf(owners);
        sample.unreadable().stream()
                .limit(UNREADABLE_MAX)
                .filter(path -> !await(admin.checkPermission(Permission.READ, path, asOwners))
                        .isAllowed())
                .findFirst()
                .ifPresent(path -> output.warning("the ACL of " + path + " admits neither you nor an owner. Let the"
                        + " application that uses it keep its credential, for which 'grove whoami' prints the"
                        + " IDENTITY, and run: grove role bind " + tenant.ownerRole() + " IDENTITY"));
        if (sample.isTruncated()) {
            output.remark("checked the ACLs of only " + sample.size() + " znodes in " + tenant.root());
        }
        if (!sample.unreadable().isEmpty()) {
            output.remark("did not check all ACLs, because you cannot read "
                    + sample.unreadable().getFirst());
        }
    }

    private Collection<Use> usesByOthers() {
        Map<Identity, Use> uses = new LinkedHashMap<>();
        sample.paths().forEach((acl, path) -> {
            Set<Permission> ofOwners = permissionsOfOwners(acl);
            for (AclEntry entry : acl.entries()) {
                // A client keeps its address, whichever credential it uses.
                if (!entry.identity().scheme().equals("ip") && !ofOwners.containsAll(entry.permissions())) {
                    boolean isReadOnly = entry.permissions().equals(Set.of(Permission.READ));
                    uses.merge(entry.identity(), new Use(path, entry, isReadOnly), Use::merge);
                }
            }
        });
        return uses.values();
    }

    private Set<Permission> permissionsOfOwners(Acl acl) {
        return acl.entries().stream()
                .filter(this::appliesToOwners)
                .flatMap(entry -> entry.permissions().stream())
                .collect(Collectors.toSet());
    }

    /** If an entry's password hash is hidden, only the user names can be compared. */
    private boolean appliesToOwners(AclEntry entry) {
        return entry.identity().equals(Identity.ANYONE)
                || owners.stream()
                        .map(owner -> new AclEntry(owner, entry.permissions()))
                        .anyMatch(own -> entry.equals(own) || entry.equals(SubtreeAcls.hidden(own)));
    }

    /** An identity that only reads is not proposed as an owner, because owners manage the tenant's roles. */
    private String warning(Use use) {
        boolean isHidden = SubtreeAcls.isHidden(use.entry());
        String listed = use.entry().identity().toString();
        String identity = isHidden ? listed.replaceFirst("x$", "HASH") : listed;
        String role = use.isReadOnly() ? tenant.name() + ".readers" : tenant.ownerRole();
        String grant = "grove role grant " + role + " " + ClientVariables.quoted(tenant.root()) + " r && ";
        return "the ACL of " + use.path() + " names " + identity + ", which is not an owner. The application with this"
                + " identity would get NO_AUTH with an owner's secret, so let it keep its credential"
                + (isHidden ? ", for which 'grove whoami' prints the HASH" : "")
                + ", and run: " + (use.isReadOnly() ? grant : "")
                + "grove role bind " + role + " " + ClientVariables.quoted(identity);
    }
}
