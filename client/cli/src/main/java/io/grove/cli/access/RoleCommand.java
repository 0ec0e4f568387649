package io.grove.cli.access;

import io.grove.cli.JsonLine;
import io.grove.cli.Listing;
import io.grove.cli.Output;
import io.grove.cli.policy.PolicyWords;
import io.grove.cli.policy.Texts;
import io.grove.client.AccessEdit;
import io.grove.client.AccessPolicy;
import io.grove.client.Duty;
import io.grove.client.GroveAdmin;
import io.grove.client.Identity;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code grove role}: roles with their grants, duties and members. */
@Command(
        name = "role",
        description = {
            "Manages roles with their grants, duties and members. Changes require an administrator.",
            "A tenant's owners can manage the roles named TENANT.* that grant nothing outside the tenant's root.",
            "Grants apply at and below closed paths ('grove access close'). They never override an ACL."
        },
        subcommands = {
            RoleCommand.Grant.class,
            RoleCommand.Revoke.class,
            RoleCommand.Bind.class,
            RoleCommand.Unbind.class,
            RoleCommand.Duties.class,
            RoleCommand.Ls.class,
            RoleCommand.Remove.class
        })
public final class RoleCommand {
    private RoleCommand() {}

    /** The fields of a role, in the file format of {@code apply}. */
    static JsonLine describe(JsonLine fields, AccessPolicy.Role role) {
        JsonLine grants = new JsonLine();
        role.grants().forEach((path, permissions) -> grants.put(path, PolicyWords.letters(permissions)));
        return fields.texts("members", texts(role.members()))
                .put("grants", grants)
                .texts("duties", PolicyWords.names(role.duties()));
    }

    /** Prints roles. */
    static void list(AccessPolicy policy, Output output) {
        Listing listing = output.listing("ROLE", "GRANTS", "DUTIES", "MEMBERS");
        policy.roles()
                .forEach((name, role) -> listing.add(
                        describe(new JsonLine().put("role", name), role),
                        name,
                        name,
                        PolicyCommand.cell(role.grants().entrySet().stream()
                                .map(grant -> grant.getKey() + ":" + PolicyWords.letters(grant.getValue()))
                                .toList()),
                        PolicyCommand.cell(PolicyWords.names(role.duties())),
                        PolicyCommand.cell(texts(role.members()))));
        listing.end();
    }

    private static List<String> texts(Collection<Identity> identities) {
        return identities.stream().map(Identity::toString).toList();
    }

    /** A command that changes one role. */
    abstract static class OfRole extends PolicyCommand {
        @Parameters(
                index = "0",
                paramLabel = "ROLE",
                description = "1 to 63 letters, digits, '.', '-' and '_'.",
                converter = Texts.Name.class)
        private String role = "";

        final String role() {
            return role;
        }

        final JsonLine fields() {
            return new JsonLine().put("role", role);
        }
    }

    /** Sets the permissions of a role at and below a path. */
    @Command(name = "grant", description = "Sets a role's permissions at and below a path. Adds the role if needed.")
    static final class Grant extends OfRole {
        @Parameters(index = "1", paramLabel = "PATH", description = "The root of the subtree, which need not exist.")
        private String path = "";

        @Parameters(
                index = "2",
                paramLabel = "PERMISSIONS",
                description = "Any of r(ead), w(rite), c(reate), d(elete) and a(dmin), such as rw. They replace the"
                        + " role's permissions at this path.")
        private String letters = "";

        @Override
        protected int run(GroveAdmin admin) {
            return change(
                    admin,
                    List.of(
                            new AccessEdit.AddRole(role()),
                            new AccessEdit.SetGrant(role(), path, PolicyWords.permissions(letters))),
                    fields().put("path", path).put("permissions", letters),
                    "the role " + role() + " has " + letters + " at " + path);
        }
    }

    /** Removes the grant of a role at a path. */
    @Command(name = "revoke", description = "Removes a role's grant at a path. Its grants at other paths remain.")
    static final class Revoke extends OfRole {
        @Parameters(index = "1", paramLabel = "PATH", description = "The root of the subtree, which need not exist.")
        private String path = "";

        @Override
        protected int run(GroveAdmin admin) {
            return change(
                    admin,
                    List.of(new AccessEdit.SetGrant(role(), path, Set.of())),
                    fields().put("path", path),
                    "removed the grant of " + role() + " at " + path);
        }
    }

    /** A command that makes one policy edit for each identity that it adds to or removes from a role. */
    abstract static class OfMembers extends OfRole {
        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "MEMBER",
                converter = Texts.IdentityText.class,
                description = "user:NAME, x509:SUBJECT, jwt:ISSUER/SUBJECT, group:ISSUER/GROUP, sasl:NAME,"
                        + " digest:USER:HASH, ip:NETWORK or world:anyone.")
        private List<Identity> members = List.of();

        int changeEach(GroveAdmin admin, BiFunction<String, Identity, AccessEdit> edit, String done) {
            List<String> names = texts(members);
            return change(
                    admin,
                    members.stream()
                            .distinct()
                            .map(member -> edit.apply(role(), member))
                            .toList(),
                    fields().texts("members", names),
                    done + " " + role() + ": " + cell(names));
        }
    }

    /** Adds identities to a role. */
    @Command(name = "bind", description = "Adds members to a role. Create the role first with 'grant' or 'duties'.")
    static final class Bind extends OfMembers {
        @Override
        protected int run(GroveAdmin admin) {
            return changeEach(admin, AccessEdit.Bind::new, "added to");
        }
    }

    /** Removes identities from a role. */
    @Command(name = "unbind", description = "Removes members from a role. They reconnect and keep their sessions.")
    static final class Unbind extends OfMembers {
        @Override
        protected int run(GroveAdmin admin) {
            return changeEach(admin, AccessEdit.Unbind::new, "removed from");
        }
    }

    /** Replaces the duties of a role. */
    @Command(name = "duties", description = "Replaces the duties of a role. Adds the role if it is missing.")
    static final class Duties extends OfRole {

        @Parameters(
                index = "1..*",
                arity = "1..*",
                split = ",",
                paramLabel = "DUTY",
                description = "observe (see sessions, top, audit and the policy), members, sessions (kill them), backup"
                        + " (read all data), quotas, or none.")
        private List<String> words = List.of();

        @Override
        protected int run(GroveAdmin admin) {
            Set<Duty> duties = words.equals(List.of("none"))
                    ? Set.of()
                    : words.stream().map(PolicyWords::duty).collect(Collectors.toSet());
            List<String> names = PolicyWords.names(duties);
            return change(
                    admin,
                    List.of(new AccessEdit.AddRole(role()), new AccessEdit.SetDuties(role(), duties)),
                    fields().texts("duties", names),
                    "duties of " + role() + ": " + (names.isEmpty() ? "none" : cell(names)));
        }
    }

    /** Prints the roles. */
    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the roles. Requires the observe duty; a tenant's owner sees only that tenant's roles.")
    static final class Ls extends PolicyCommand {

        @Override
        protected int run(GroveAdmin admin) {
            list(await(admin.policy()), output());
            return 0;
        }
    }

    /** Removes a role. */
    @Command(name = "remove", aliases = "rm", description = "Removes a role. Closed paths stay closed.")
    static final class Remove extends OfRole {

        @Override
        protected int run(GroveAdmin admin) {
            return change(admin, List.of(new AccessEdit.RemoveRole(role())), fields(), "removed the role " + role());
        }
    }
}
