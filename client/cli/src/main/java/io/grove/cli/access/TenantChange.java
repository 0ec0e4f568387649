package io.grove.cli.access;

import io.grove.Grove;
import io.grove.api.internal.health.ProductionRules;
import io.grove.cli.ConnectedCommand;
import io.grove.cli.Output;
import io.grove.cli.TokenIdentities;
import io.grove.cli.policy.PolicyWords;
import io.grove.cli.policy.TenantLimit;
import io.grove.cli.policy.Texts;
import io.grove.client.AccessEdit;
import io.grove.client.AccessPolicy;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.GroveReader;
import io.grove.client.Identity;
import io.grove.client.PathMode;
import io.grove.client.Tenant;
import io.grove.client.TenantUsage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that give a tenant its owners and limits. */
abstract class TenantChange extends NewSecrets {
    @Parameters(
            index = "0",
            paramLabel = "NAME",
            description = "1 to 40 letters, digits, '-' and '_'.",
            converter = Texts.TenantName.class)
    private String name = "";

    @Option(
            names = "--owner",
            paramLabel = "MEMBER",
            converter = Texts.IdentityText.class,
            description = "An owner, as for 'grove role bind'; may be repeated. A user:NAME that does not exist is"
                    + " added, and its secret is printed once.")
    private List<Identity> owners = new ArrayList<>();

    @Option(names = "--bytes", paramLabel = "SIZE", description = "Limit on data, names and ACLs, such as 20MiB.")
    private @Nullable String bytes;

    @Option(names = "--znodes", paramLabel = "N", description = "Znode limit, including the root.")
    private @Nullable String znodes;

    @Option(names = "--sessions", paramLabel = "N", description = "Session limit for the whole ensemble.")
    private @Nullable String sessions;

    @Option(names = "--watches", paramLabel = "N", description = "Watch limit per member.")
    private @Nullable String watches;

    @Option(
            names = "--requests",
            paramLabel = "N/s",
            description = "Rate limit on requests per member and writes per ensemble, such as 5000/s.")
    private @Nullable String requests;

    @Option(names = "--burst", paramLabel = "N", description = "Requests in a burst. Default: one second's worth")
    private @Nullable String burst;

    final String name() {
        return name;
    }

    final List<Identity> owners() {
        return owners.stream().distinct().toList();
    }

    /** The limits that the options name. */
    final Map<TenantLimit, Long> given() {
        Map<TenantLimit, Long> given = new EnumMap<>(TenantLimit.class);
        for (TenantLimit limit : TenantLimit.values()) {
            String text = switch (limit) {
                case BYTES -> bytes;
                case ZNODES -> znodes;
                case SESSIONS -> sessions;
                case WATCHES -> watches;
                case REQUESTS -> requests;
                case BURST -> burst;
            };
            if (text != null) {
                given.put(limit, limit.read(text));
            }
        }
        return given;
    }

    /** Applies one atomic change that contains the tenant, these edits, the owners, and any missing users. */
    final void commit(GroveAdmin admin, AccessPolicy policy, Tenant tenant, List<AccessEdit> first, String done) {
        List<String> users = owners().stream()
                .filter(owner ->
                        owner.scheme().equals("user") && !policy.users().containsKey(owner.id()))
                .map(Identity::id)
                .toList();
        List<AccessEdit> edits = new ArrayList<>(List.of(new AccessEdit.SetTenant(tenant)));
        edits.addAll(first);
        users.forEach(user -> edits.add(new AccessEdit.AddUser(user)));
        owners().forEach(owner -> edits.add(new AccessEdit.Bind(tenant.ownerRole(), owner)));
        addSecrets(
                admin,
                edits,
                OptionalLong.of(policy.version()),
                users,
                version -> output().result(
                                TenantReport.fields(tenant).put("version", version),
                                users.isEmpty() ? version : "",
                                done + ": " + PolicyWords.text(tenant)));
        TokenIdentities.warningsOfBound(admin, edits).forEach(output()::warning);
    }

    /** Prints the tenant's usage, and the limits that it exceeds. */
    final void printUse(GroveAdmin admin, boolean isAdopted) {
        try {
            for (TenantUsage usage : await(admin.tenants())) {
                if (usage.tenant().name().equals(name)) {
                    if (isAdopted && usage.znodes() > 1) {
                        output().remark(usage.tenant().root() + " already exists; znodes: " + usage.znodes()
                                + ", bytes: "
                                + TenantLimit.BYTES.amount(usage.bytes())
                                + ". Its clients need a role's grant; 'grove audit --refused' lists the clients without"
                                + " one");
                    }
                    new TenantReport(List.of(usage)).excesses().forEach(output()::warning);
                }
            }
        } catch (GroveException e) {
            // Only a warning: the policy change has been applied, so the exit code must report success.
            output().warning("could not compare the tenant's usage with its limits: " + e.getMessage());
        }
        warnIfOvercommitted(this);
    }

    /** Warns if the ensemble cannot hold all tenants at their limits, as {@code grove doctor} does. */
    static void warnIfOvercommitted(ConnectedCommand command) {
        command.surveyWithRetry().production(command.connection().clientConfig()).stream()
                .filter(finding -> finding.name().equals(ProductionRules.OVERCOMMITTED))
                .forEach(finding -> command.output()
                        .warning(finding.sentence() + "; " + finding.next().command()));
    }

    /** Adds a tenant. */
    @Command(
            name = "add",
            description = {
                "Adds a tenant. Atomically creates or adopts its root, makes it a closed path, grants the role"
                        + " NAME.owner all permissions there, and sets the limits.",
                "Limits that you omit do not apply."
            })
    static final class Add extends TenantChange {
        @Option(names = "--root", paramLabel = "PATH", description = "The tenant's absolute root path. Default: /NAME")
        private @Nullable String root;

        @Option(names = "--report", description = "Puts the root in report mode; see 'grove access close --help'.")
        private boolean isReport;

        @Override
        protected int run(GroveAdmin admin) {
            Tenant tenant = new Tenant(
                    name(),
                    root == null ? "/" + name() : root.replaceFirst("(?<=[^/])/$", ""),
                    TenantLimit.changed(Tenant.Limits.NONE, given()),
                    false);
            Set<Identity> allOwners = new HashSet<>(TenantCommand.owners(await(admin.policy()), tenant));
            allOwners.addAll(owners());
            // The ACLs are read first, because the caller may have no grant on the root once it is a closed path.
            AdoptedAcls acls = new AdoptedAcls(tenant, allOwners, sampleAcls(tenant.root()));
            withPolicy(admin, policy -> add(admin, policy, tenant));
            try {
                acls.warn(admin, output());
            } catch (GroveException e) {
                warnOfUncheckedAcls(e);
            }
            printUse(admin, true);
            return 0;
        }

        private AclSample sampleAcls(String path) {
            try (GroveReader reader = Grove.reader(connection().clientConfig().withRoot("/"))) {
                return AclSample.of(reader, path);
            } catch (GroveException e) {
                warnOfUncheckedAcls(e);
                return AclSample.EMPTY;
            }
        }

        /** Only a warning, so that an overloaded ensemble can still get a tenant with limits. */
        private void warnOfUncheckedAcls(GroveException failure) {
            output().warning("could not check the ACLs of existing znodes: " + failure.getMessage());
        }

        private void add(GroveAdmin admin, AccessPolicy policy, Tenant tenant) {
            if (policy.tenants().containsKey(name())) {
                throw new GroveException(
                        Reason.NODE_EXISTS, "the tenant " + name() + " exists; 'grove tenant set' changes it");
            }
            String role = tenant.ownerRole();
            if (policy.roles().containsKey(role) && !policy.rolesOf(tenant).containsKey(role)) {
                throw new GroveException(
                        Reason.NODE_EXISTS,
                        "the role " + role + " exists, and grants permissions outside " + tenant.root()
                                + ", which the owners would get; remove it, or choose another name");
            }
            if (isReport && policy.paths().get(tenant.root()) == PathMode.CLOSED) {
                throw wrongUsage(tenant.root() + " is closed, and --report would admit callers without a grant");
            }
            List<AccessEdit> edits = List.of(
                    new AccessEdit.AddRole(role),
                    new AccessEdit.SetGrant(role, tenant.root(), PolicyWords.permissions("rwcda")),
                    new AccessEdit.SetMode(tenant.root(), isReport ? PathMode.REPORT : PathMode.CLOSED));
            commit(admin, policy, tenant, edits, "added the tenant " + name());
            warnOfAdoptedRoles(policy, tenant, output());
            if (isReport) {
                output().remark(tenant.root() + " is not closed until 'grove access close " + tenant.root() + "'");
            }
            if (owners().isEmpty() && !policy.roles().containsKey(role)) {
                output().remark("the tenant has no owner; set one with 'grove tenant set " + name() + " --owner'");
            }
        }
    }

    /** Warns about existing roles that the new tenant's owners will manage. */
    static void warnOfAdoptedRoles(AccessPolicy before, Tenant tenant, Output output) {
        List<String> roles = List.copyOf(before.rolesOf(tenant).keySet());
        if (!roles.isEmpty()) {
            output.warning("the owners of " + tenant.name() + " manage these existing roles: " + cell(roles)
                    + (roles.contains(tenant.ownerRole())
                            ? "; the members of " + tenant.ownerRole() + " are owners"
                            : ""));
        }
    }

    /** Changes a tenant. */
    @Command(name = "set", description = "Changes a tenant. 'none' removes a limit; --owner replaces all owners.")
    static final class Change extends TenantChange {
        @Override
        protected int run(GroveAdmin admin) {
            Map<TenantLimit, Long> given = given();
            if (given.isEmpty() && owners().isEmpty()) {
                throw wrongUsage("give at least one limit or owner");
            }
            withPolicy(admin, policy -> {
                Tenant before = TenantCommand.find(policy, name());
                List<Identity> former = TenantCommand.owners(policy, before).stream()
                        .filter(owner -> !owners().isEmpty() && !owners().contains(owner))
                        .toList();
                commit(
                        admin,
                        policy,
                        before.withLimits(TenantLimit.changed(before.limits(), given)),
                        former.stream()
                                .<AccessEdit>map(owner -> new AccessEdit.Unbind(before.ownerRole(), owner))
                                .toList(),
                        "changed the tenant " + name());
                former.forEach(owner -> output().remark(owner + " is no longer an owner"));
            });
            printUse(admin, false);
            return 0;
        }
    }
}
