package io.grove.cli.access;

import io.grove.cli.JsonLine;
import io.grove.cli.Listing;
import io.grove.cli.policy.Texts;
import io.grove.client.AccessEdit;
import io.grove.client.AccessPolicy;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Identity;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code grove user}: users and their secrets. */
@Command(
        name = "user",
        description = "Manages users and their secrets. Changes require an administrator.",
        subcommands = {
            UserCommand.Add.class,
            UserCommand.Ls.class,
            UserCommand.Rotate.class,
            UserCommand.Retire.class,
            UserCommand.Remove.class
        })
public final class UserCommand {
    private UserCommand() {}

    /** Adds users, and prints a generated secret for each. */
    @Command(
            name = "add",
            description = {
                "Adds users, and prints a generated secret for each. The ensemble stores only the secret's hash.",
                "A client with --auth digest:NAME:SECRET has the identity user:NAME."
            })
    static final class Add extends NewSecrets {

        @Parameters(
                arity = "1..*",
                paramLabel = "NAME",
                description = "1 to 63 letters, digits, '.', '-' and '_'.",
                converter = Texts.Name.class)
        private List<String> users = List.of();

        @Override
        protected int run(GroveAdmin admin) {
            return addSecrets(admin, users.stream().map(AccessEdit.AddUser::new).toList(), users);
        }
    }

    /** Prints the users, with their roles and the ids of their secrets. */
    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the users with their roles and secret IDs. Requires the observe duty.")
    static final class Ls extends PolicyCommand {

        @Override
        protected int run(GroveAdmin admin) {
            AccessPolicy policy = await(admin.policy());
            Map<Identity, List<String>> roles = new HashMap<>();
            policy.roles()
                    .forEach((name, role) -> role.members()
                            .forEach(member -> roles.computeIfAbsent(member, absent -> new ArrayList<>())
                                    .add(name)));
            Listing listing = output().listing("USER", "ROLES", "SECRETS");
            policy.users().forEach((user, secrets) -> {
                List<String> own = roles.getOrDefault(new Identity("user", user), List.of());
                listing.add(
                        new JsonLine()
                                .put("user", user)
                                .texts("roles", own)
                                .put("secrets", secrets.stream().map(Ls::fields).toList()),
                        user,
                        user,
                        cell(own),
                        cell(secrets.stream().map(Ls::text).toList()));
            });
            listing.end();
            return 0;
        }

        private static JsonLine fields(AccessPolicy.Secret secret) {
            return new JsonLine()
                    .put("id", secret.id())
                    .put("created_ms", secret.created().toEpochMilli());
        }

        private static String text(AccessPolicy.Secret secret) {
            return secret.id() + " (" + secret.created().truncatedTo(ChronoUnit.SECONDS) + ")";
        }
    }

    /** Gives a user a new secret, and prints it. */
    @Command(
            name = "rotate",
            description = "Adds a new secret to a user, and prints it. The old secret is valid until 'grove user"
                    + " retire'; a user has at most two.")
    static final class Rotate extends NewSecrets {
        @Parameters(index = "0", paramLabel = "NAME", description = "The user.", converter = Texts.Name.class)
        private String user = "";

        @Override
        protected int run(GroveAdmin admin) {
            return addSecrets(admin, List.of(), List.of(user));
        }
    }

    /** Removes a secret of a user. */
    @Command(name = "retire", description = "Removes a user's secret. Connections that use it get AUTH_FAILED.")
    static final class Retire extends PolicyCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The user.", converter = Texts.Name.class)
        private String user = "";

        @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "Its ID. Default: the older secret")
        private @Nullable String id;

        @Override
        protected int run(GroveAdmin admin) {
            String retired = id == null ? older(await(admin.policy())) : id;
            if (!retired.matches("[0-9a-f]{8}")) {
                throw wrongUsage("a secret's ID has 8 hexadecimal digits, as printed by 'grove user list'");
            }
            return change(
                    admin,
                    List.of(new AccessEdit.RemoveSecret(user, retired)),
                    new JsonLine().put("user", user).put("id", retired),
                    "removed the secret " + retired + " of " + user);
        }

        private String older(AccessPolicy policy) {
            List<AccessPolicy.Secret> secrets = policy.users().get(user);
            if (secrets == null) {
                throw new GroveException(Reason.NO_NODE, "there is no user " + user);
            }
            if (secrets.size() < 2) {
                throw new GroveException(
                        Reason.BAD_ARGUMENTS,
                        "the user " + user
                                + " has no older secret; add a new one with 'grove user rotate', or give ID to remove"
                                + " the only one");
            }
            return secrets.getFirst().id();
        }
    }

    /** Removes a user with its secrets and role memberships. */
    @Command(
            name = "remove",
            aliases = "rm",
            description =
                    "Removes a user with its secrets and role bindings. Its connections are closed with AUTH_FAILED.")
    static final class Remove extends PolicyCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The user.", converter = Texts.Name.class)
        private String user = "";

        @Override
        protected int run(GroveAdmin admin) {
            return change(
                    admin,
                    List.of(new AccessEdit.RemoveUser(user)),
                    new JsonLine().put("user", user),
                    "removed the user " + user);
        }
    }
}
