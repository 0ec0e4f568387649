package io.grove.cli.znode;

import static io.grove.cli.ConnectedCommand.await;

import io.grove.cli.TokenIdentities;
import io.grove.cli.subtree.Caller;
import io.grove.client.AccessPolicy;
import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.Duty;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.Identity;
import io.grove.client.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Checks an ACL that the caller sets for likely mistakes. */
record AclReview(Caller caller, Acl acl) {
    /** The ACL with the caller's identities in place of {@code auth}. */
    Acl stored() {
        return caller.stored(acl);
    }

    /** Warnings about likely mistakes in the ACL. Opens an admin client only if the ACL names other users. */
    List<String> warnings(Supplier<GroveAdmin> connect) {
        List<String> warnings = new ArrayList<>();
        List<Identity> others = acl.entries().stream()
                .map(AclEntry::identity)
                .filter(identity -> !caller.identities().contains(identity))
                .distinct()
                .toList();
        List<Identity> users = others.stream()
                .filter(identity -> identity.scheme().equals("user"))
                .toList();
        if (!users.isEmpty() || others.stream().anyMatch(TokenIdentities::isOfToken)) {
            try (GroveAdmin admin = connect.get()) {
                warnings.addAll(TokenIdentities.warnings(admin, others));
                warnings.addAll(users.isEmpty() ? List.of() : unknown(users, admin));
            } catch (GroveException e) {
                String names = users.stream().map(Identity::toString).collect(Collectors.joining(", "));
                warnings.add("cannot check whether these users exist: " + names + " (" + e.getMessage() + ")");
            }
        }
        boolean isForNetworks = acl.entries().stream()
                .anyMatch(entry -> entry.identity().scheme().equals("ip")
                        && entry.permissions().contains(Permission.ADMIN));
        if (!isForNetworks && !caller.may(Set.of(Permission.ADMIN), acl)) {
            warnings.add("this ACL does not give you ADMIN; to correct a mistake, an administrator can run"
                    + " 'grove acl set --force'");
        }
        return warnings;
    }

    /**
     * A warning for each of these users that the policy does not have. A tenant's owner sees only the identities in the
     * tenant's roles, so its warning says only that the user may not exist.
     */
    private static List<String> unknown(List<Identity> users, GroveAdmin admin) {
        AccessPolicy policy = await(admin.policy());
        String why = policy.tenants().isEmpty()
                        || await(admin.checkDuty(Duty.OBSERVE, List.of())).isAllowed()
                ? " does not exist"
                : " is not a member of any role of your tenants, and may not exist";
        return users.stream()
                .filter(user -> !policy.users().containsKey(user.id()))
                .filter(user -> policy.roles().values().stream()
                        .noneMatch(role -> role.members().contains(user)))
                .map(user -> user + why)
                .toList();
    }
}
