package io.grove.cli.shell;

import io.grove.api.internal.text.Secrets;
import io.grove.cli.BaseCommand;
import io.grove.cli.ClientSource;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.Listing;
import io.grove.cli.Output;
import io.grove.cli.OutputOptions;
import io.grove.cli.context.Context;
import io.grove.cli.context.ContextException;
import io.grove.cli.context.ContextFile;
import io.grove.cli.context.Contexts;
import io.grove.client.ClientConfig;
import io.grove.client.MemberAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove context}: manages named connections to ensembles. */
@Command(
        name = "context",
        description = {
            "Manages saved connections. A context names an ensemble's servers, certificates and credentials file.",
            "--context NAME or GROVE_CONTEXT selects a context for one command. 'grove context use' sets the default"
                    + " for your commands that have neither --servers nor a connection variable.",
            "Contexts are stored in $XDG_CONFIG_HOME/grove/contexts.properties, by default below ~/.config."
        },
        subcommands = {
            ContextCommand.Add.class,
            ContextCommand.Use.class,
            ContextCommand.Ls.class,
            ContextCommand.Remove.class
        })
final class ContextCommand {
    private ContextCommand() {}

    /** The base of the {@code grove context} subcommands. Reports a failure as one line. */
    abstract static class Step extends BaseCommand {
        @Mixin
        private final OutputOptions output = new OutputOptions();

        abstract void run(ContextFile file) throws ContextException;

        @Override
        public Integer call() {
            try {
                run(ContextFile.of(((ClientSource) spec().root().userObject()).environment()));
                return 0;
            } catch (ContextException e) {
                output().failure("BAD_CONTEXT", String.valueOf(e.getMessage()), Optional.empty());
                return GroveCli.REFUSED;
            }
        }

        final Output output() {
            return output.output();
        }

        final void print(Contexts contexts, Iterable<Context> which) {
            Listing listing = output().listing("", "NAME", "SERVERS", "TLS", "CREDENTIALS");
            for (Context context : which) {
                boolean isCurrent = context.name().equals(contexts.current());
                JsonLine fields = new JsonLine().put("name", context.name()).put("current", isCurrent);
                for (String option : Context.OPTIONS) {
                    fields.put(option.replace('-', '_'), context.values().get(option));
                }
                listing.add(
                        fields,
                        context.name(),
                        isCurrent ? "*" : "",
                        context.name(),
                        context.value(Context.SERVERS),
                        context.value(Context.TLS_CA).isEmpty() ? "no" : "yes",
                        context.credentials().isEmpty() ? "-" : context.credentials());
            }
            listing.end();
            for (Context context : which) {
                contexts.twinOf(context.name())
                        .ifPresent(twin -> output().remark("grove: warning: the names '" + context.name() + "' and '"
                                + twin + "' differ only in case, and are two contexts"));
            }
        }
    }

    /** {@code add}: adds a context. */
    @Command(name = "add", description = "Saves a connection under a name. The files are not copied.")
    static final class Add extends Step {
        @Parameters(index = "0", paramLabel = "NAME", description = "The context's name.")
        private String name = "";

        @Option(
                names = "--servers",
                required = true,
                paramLabel = "HOST:PORT,...",
                description = "The members. A root may follow, as in a:4101,b:4101/billing.",
                converter = ConnectionOptions.Servers.class)
        @SuppressWarnings("NullAway.Init") // picocli always sets the field, because the option is required.
        private Supplier<ClientConfig> servers;

        @Option(names = "--tls-ca", paramLabel = "FILE", description = "The CA of the members' certificates.")
        private @Nullable Path authority;

        @Option(names = "--tls-cert", paramLabel = "FILE", description = "The client certificate.")
        private @Nullable Path certificate;

        @Option(names = "--tls-key", paramLabel = "FILE", description = "The client's private key.")
        private @Nullable Path key;

        @Option(names = "--tls-ca-password-file", paramLabel = "FILE", description = "The trust store's password.")
        private @Nullable Path authorityPassword;

        @Option(names = "--tls-key-password-file", paramLabel = "FILE", description = "The key's password.")
        private @Nullable Path keyPassword;

        @Option(names = "--auth-file", paramLabel = "FILE", description = "A file with credentials, one per line.")
        private @Nullable Path credentials;

        @Option(names = "--token-file", paramLabel = "FILE", description = "A file with your token.")
        private @Nullable Path tokenFile;

        @Option(names = "--token-command", paramLabel = "COMMAND", description = "A shell command that prints a token.")
        private @Nullable String tokenCommand;

        @Option(names = "--replace", description = "Replaces an existing context with this name.")
        private boolean isReplacing;

        @Option(names = "--use", description = "Also makes it the default context.")
        private boolean isUsed;

        @Override
        void run(ContextFile file) throws ContextException {
            Context.checkName(name);
            Map<String, String> values = new HashMap<>();
            values.put(
                    Context.SERVERS,
                    String.join(
                                    ",",
                                    servers.get().members().stream()
                                            .map(MemberAddress::toString)
                                            .toList())
                            + (servers.get().root().isNone()
                                    ? ""
                                    : servers.get().root().path()));
            put(values, Context.TLS_CA, authority);
            put(values, Context.TLS_CERT, certificate);
            put(values, Context.TLS_KEY, key);
            put(values, Context.TLS_CA_PASSWORD_FILE, authorityPassword);
            put(values, Context.TLS_KEY_PASSWORD_FILE, keyPassword);
            put(values, Context.AUTH_FILE, credentials);
            put(values, Context.TOKEN_FILE, tokenFile);
            if (Stream.of(credentials, tokenFile, tokenCommand)
                            .filter(Objects::nonNull)
                            .count()
                    > 1) {
                throw new ContextException("--token-file, --token-command and --auth-file are mutually exclusive");
            }
            if (tokenCommand != null) {
                if (tokenCommand.isBlank()) {
                    throw new ContextException("--token-command is empty; it requires a command that prints a token");
                }
                values.put(Context.TOKEN_COMMAND, tokenCommand.strip());
            }
            Context context = new Context(name, values);
            Contexts after = file.change(before -> {
                if (before.all().containsKey(name) && !isReplacing) {
                    throw new ContextException("there is a context '" + name + "'; --replace replaces it");
                }
                return isUsed ? before.with(context).using(name) : before.with(context);
            });
            print(after, List.of(context));
            if (!after.current().equals(name)) {
                output().remark("'grove context use " + name + "' makes it the default");
            }
        }

        /** Stores the path as absolute, because commands run in any directory. */
        private static void put(Map<String, String> values, String option, @Nullable Path file)
                throws ContextException {
            if (file == null) {
                return;
            }
            if (!Files.exists(file) || Files.isDirectory(file)) {
                throw new ContextException("--" + option + ": there is no file " + Secrets.shown(file.toString()));
            }
            values.put(option, file.toAbsolutePath().normalize().toString());
        }
    }

    /** {@code use}: selects the current context. */
    @Command(name = "use", description = "Sets your default context.")
    static final class Use extends Step {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "NAME",
                description = "The context's name; - means the previous default. Without NAME, the default is cleared.")
        private String name = "";

        @Override
        void run(ContextFile file) throws ContextException {
            String current = file.change(before -> before.using(name)).current();
            output().result(
                            new JsonLine().put("current", current.isEmpty() ? null : current),
                            current,
                            current.isEmpty() ? "no context" : current);
        }
    }

    /** {@code list}: lists the contexts. */
    @Command(name = "list", aliases = "ls", description = "Prints all contexts; * marks the default.")
    static final class Ls extends Step {
        @Override
        void run(ContextFile file) throws ContextException {
            Contexts contexts = file.read();
            print(contexts, contexts.all().values());
        }
    }

    /** {@code remove}: removes a context. */
    @Command(name = "remove", aliases = "rm", description = "Removes a context.")
    static final class Remove extends Step {
        @Parameters(index = "0", paramLabel = "NAME", description = "The context's name.")
        private String name = "";

        @Override
        void run(ContextFile file) throws ContextException {
            file.change(before -> before.without(name));
            output().result(new JsonLine().put("name", name), "", "");
        }
    }
}
