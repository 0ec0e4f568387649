package io.grove.cli.access;

import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.cli.OutputFormat;
import io.grove.cli.TextTable;
import io.grove.cli.policy.PolicyFile;
import io.grove.cli.policy.PolicyWords;
import io.grove.client.AccessEdit;
import io.grove.client.AccessPolicy;
import io.grove.client.GroveAdmin;
import io.grove.client.PathMode;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove access}: closed paths, and the whole policy. */
@Command(
        name = "access",
        description = {
            "Manages closed paths and prints the access policy. Changes require an administrator.",
            "At and below a closed path, a request needs both a role's grant ('grove role') and the ACL's permission."
        },
        subcommands = {AccessCommand.Close.class, AccessCommand.Open.class, AccessCommand.Show.class})
public final class AccessCommand {
    private AccessCommand() {}

    private static JsonLine fields(String path, PathMode mode) {
        return new JsonLine().put("path", path).put("mode", PolicyWords.word(mode));
    }

    /** Closes a subtree to all callers without a grant. */
    @Command(
            name = "close",
            description = "Closes a subtree to all clients without a grant. Rejected if everyone has ADMIN on"
                    + " /zookeeper, or if you would lose that permission.")
    static final class Close extends PolicyCommand {
        @Parameters(index = "0", paramLabel = "PATH", description = "The root of the subtree, which need not exist.")
        private String path = "";

        @Option(
                names = "--report",
                description = "Rejects nothing; 'grove audit --refused' lists the clients without a grant.")
        private boolean isReport;

        @Override
        protected int run(GroveAdmin admin) {
            PathMode mode = isReport ? PathMode.REPORT : PathMode.CLOSED;
            change(
                    admin,
                    List.of(new AccessEdit.SetMode(path, mode)),
                    fields(path, mode),
                    path
                            + (isReport
                                    ? " is not closed; 'grove audit --refused' lists the clients without a grant"
                                    : " is closed"));
            return 0;
        }
    }

    /** Opens a closed path, or ends its report mode, in which missing grants are only recorded in the audit log. */
    @Command(name = "open", description = "Opens a closed or reported path. Closed paths above and below stay closed.")
    static final class Open extends PolicyCommand {
        @Parameters(index = "0", paramLabel = "PATH", description = "The root of the subtree, which need not exist.")
        private String path = "";

        @Override
        protected int run(GroveAdmin admin) {
            change(
                    admin,
                    List.of(new AccessEdit.SetMode(path, PathMode.OPEN)),
                    fields(path, PathMode.OPEN),
                    path + " is no longer a closed path");
            return 0;
        }
    }

    /** Prints the policy. */
    @Command(
            name = "show",
            description = "Prints the access policy. With --output yaml or json, prints a file for 'grove apply'."
                    + " Requires the observe duty; a tenant's owner sees only that tenant's part.")
    static final class Show extends PolicyCommand {

        @Override
        protected int run(GroveAdmin admin) {
            AccessPolicy policy = await(admin.policy());
            Output output = output();
            if (output.format() != OutputFormat.TEXT) {
                output.result(file(policy), policy.version(), "");
                return 0;
            }
            output.table(new TextTable("version", String.valueOf(policy.version()))
                    .row(PolicyFile.CLOSED, cell(paths(policy, PathMode.CLOSED)))
                    .row(PolicyFile.REPORTED, cell(paths(policy, PathMode.REPORT)))
                    .row(PolicyFile.USERS, cell(List.copyOf(policy.users().keySet())))
                    .row(PolicyFile.TENANTS, cell(List.copyOf(policy.tenants().keySet()))));
            output.line("");
            RoleCommand.list(policy, output);
            return 0;
        }

        private static JsonLine file(AccessPolicy policy) {
            JsonLine roles = new JsonLine();
            policy.roles().forEach((name, role) -> roles.put(name, RoleCommand.describe(new JsonLine(), role)));
            JsonLine access = new JsonLine()
                    .texts(PolicyFile.CLOSED, paths(policy, PathMode.CLOSED))
                    .texts(PolicyFile.REPORTED, paths(policy, PathMode.REPORT))
                    .texts(PolicyFile.USERS, List.copyOf(policy.users().keySet()))
                    .put(PolicyFile.ROLES, roles);
            // Omits an empty tenants section, so that applying the printed file with --prune never removes a tenant
            // that is added later.
            if (!policy.tenants().isEmpty()) {
                JsonLine tenants = new JsonLine();
                policy.tenants().forEach((name, tenant) -> {
                    JsonLine fields = new JsonLine();
                    PolicyWords.fields(tenant).forEach(fields::put);
                    tenants.put(name, fields);
                });
                access.put(PolicyFile.TENANTS, tenants);
            }
            return new JsonLine().put(PolicyFile.ACCESS, access);
        }

        private static List<String> paths(AccessPolicy policy, PathMode mode) {
            return policy.paths().entrySet().stream()
                    .filter(path -> path.getValue() == mode)
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }
}
