package io.grove.cli.tenant;

import static io.grove.cli.ConnectedCommand.await;

import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.Duty;
import io.grove.access.EditRejectedException;
import io.grove.access.TenantPolicy;
import io.grove.client.AccessPolicy;
import io.grove.machine.TenantCopy;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the roles and users that a tenant's move leaves behind. The command computes this from the policy, so
 * that it can check again later without another copy of the tenant.
 */
final class Omissions {
    private Omissions() {}

    /** A sentence for each role and user of the source that the copy lacks. */
    static List<String> of(AccessPolicy source, TenantCopy copy) {
        List<AccessEdit> edits = new ArrayList<>();
        source.users().keySet().forEach(user -> edits.add(new AccessEdit.AddUser(user)));
        // Rebuild the roles in simplified form: only the paths of a role's grants matter, and whether it has any
        // duties.
        source.roles().forEach((name, role) -> {
            edits.add(new AccessEdit.AddRole(name));
            for (var member : role.members()) {
                edits.add(new AccessEdit.Bind(name, new Identity(member.scheme(), member.id())));
            }
            for (String path : role.grants().keySet()) {
                edits.add(new AccessEdit.SetGrant(name, new ZnodePath(path), Permission.READ.bit()));
            }
            edits.add(new AccessEdit.SetDuties(name, role.duties().isEmpty() ? 0 : Duty.OBSERVE.bit()));
        });
        try {
            AccessTable table = AccessTable.EMPTY.with(edits, source.version());
            return new TenantPolicy(table, copy.tenant()).omissions(copy.state().access());
        } catch (EditRejectedException e) {
            throw new IllegalStateException("the source has sent an inconsistent policy", e);
        }
    }

    /**
     * The message prefixes of the omissions that concern only the operator and other administrators of both ensembles.
     */
    static List<String> ofAdministrators(AccessPolicy source, TenantCalls from, TenantCalls to) {
        var known = new HashSet<>(await(from.admin().whoAmI()));
        known.addAll(administrators(await(to.admin().policy())));
        List<String> beginnings = new ArrayList<>();
        source.roles().forEach((name, role) -> {
            if (isAdministrative(role) && known.containsAll(role.members())) {
                beginnings.add("The role " + name + " ");
                role.members().forEach(member -> beginnings.add("The " + member.scheme() + " " + member.id() + " "));
            }
        });
        return beginnings;
    }

    /** The members of the administrator roles. */
    static List<io.grove.client.Identity> administrators(AccessPolicy policy) {
        return policy.roles().values().stream()
                .filter(Omissions::isAdministrative)
                .flatMap(role -> role.members().stream())
                .toList();
    }

    private static boolean isAdministrative(AccessPolicy.Role role) {
        return role.grants().getOrDefault("/", Set.of()).contains(io.grove.client.Permission.ADMIN);
    }
}
