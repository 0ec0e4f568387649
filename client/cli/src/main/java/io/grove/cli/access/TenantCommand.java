package io.grove.cli.access;

import io.grove.cli.JsonLine;
import io.grove.cli.policy.PolicyWords;
import io.grove.cli.policy.Texts;
import io.grove.client.AccessEdit;
import io.grove.client.AccessPolicy;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Identity;
import io.grove.client.PathMode;
import io.grove.client.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove tenant}: closed paths with owners and limits. */
@Command(
        name = "tenant",
        description = "Manages tenants: closed subtrees with owners and limits. Changes require an administrator.",
        subcommands = {
            TenantChange.Add.class,
            TenantChange.Change.class,
            TenantView.Ls.class,
            TenantView.Show.class,
            TenantCommand.Remove.class,
            TenantMoveCommand.Move.class,
            TenantMoveCommand.Freeze.class,
            TenantMoveCommand.Unfreeze.class,
            TenantMoveCommand.Backup.class,
            TenantMoveCommand.Restore.class,
            TenantMoveCommand.Discard.class,
        })
public final class TenantCommand {
    private TenantCommand() {}

    /** The tenant with this name; fails with NO_NODE if the caller sees none. */
    static Tenant find(AccessPolicy policy, String name) {
        Tenant tenant = policy.tenants().get(name);
        if (tenant == null) {
            throw missing(name);
        }
        return tenant;
    }

    static GroveException missing(String name) {
        return new GroveException(Reason.NO_NODE, "there is no tenant " + name + ", or you may not see it");
    }

    /** The members of the tenant's owner role. */
    static Set<Identity> owners(AccessPolicy policy, Tenant tenant) {
        AccessPolicy.Role role = policy.roles().get(tenant.ownerRole());
        return role == null ? Set.of() : role.members();
    }

    /** Removes a tenant and its roles. */
    @Command(
            name = "remove",
            aliases = "rm",
            description =
                    "Removes a tenant and its roles. Its znodes and users remain, and its root stays a closed path.")
    static final class Remove extends PolicyCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The tenant.", converter = Texts.TenantName.class)
        private String name = "";

        @Option(names = "--keep-roles", description = "Keeps its roles, so that its clients continue without limits.")
        private boolean isKeepingRoles;

        @Option(names = "--open", description = "Opens its root, so that only ACLs protect the znodes.")
        private boolean isOpening;

        @Override
        protected int run(GroveAdmin admin) {
            withPolicy(admin, policy -> remove(admin, policy));
            return 0;
        }

        private void remove(GroveAdmin admin, AccessPolicy policy) {
            Tenant tenant = find(policy, name);
            List<String> roles = isKeepingRoles
                    ? List.of()
                    : List.copyOf(policy.rolesOf(tenant).keySet());
            List<AccessEdit> edits = new ArrayList<>(List.of(new AccessEdit.RemoveTenant(name)));
            roles.forEach(role -> edits.add(new AccessEdit.RemoveRole(role)));
            if (isOpening) {
                edits.add(new AccessEdit.SetMode(tenant.root(), PathMode.OPEN));
            }
            long version = await(admin.changePolicy(edits, OptionalLong.of(policy.version())));
            output().result(
                            new JsonLine()
                                    .put("tenant", name)
                                    .texts("roles", roles)
                                    .put("version", version),
                            version,
                            "removed the tenant " + name + (roles.isEmpty() ? "" : " and the roles " + cell(roles)));
            PathMode mode = isOpening ? PathMode.OPEN : policy.paths().getOrDefault(tenant.root(), PathMode.UNKNOWN);
            output().remark("its znodes and users stay, and " + tenant.root() + " is " + PolicyWords.word(mode));
            if (tenant.isFrozen()) {
                output().warning("the tenant was frozen: " + tenant.root() + " accepts writes again");
            }
        }
    }
}
