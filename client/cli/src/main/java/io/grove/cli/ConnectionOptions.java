package io.grove.cli;

import io.grove.api.internal.text.SavedText;
import io.grove.api.internal.text.ZoneName;
import io.grove.cli.context.Connection;
import io.grove.cli.context.ContextException;
import io.grove.cli.context.Contexts;
import io.grove.cli.context.Contexts.Chosen;
import io.grove.cli.context.Reachability;
import io.grove.cli.file.UserPath;
import io.grove.cli.policy.Texts;
import io.grove.cli.time.DurationOption;
import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import io.grove.client.Credential;
import io.grove.client.MemberAddress;
import io.grove.client.Root;
import io.grove.client.TokenSource;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The options of every command that connects to an ensemble. Public so that commands of other modules can use them. */
public final class ConnectionOptions {
    private static final String DEFAULT_SERVERS = "127.0.0.1:4101,127.0.0.1:4201,127.0.0.1:4301";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--servers",
            paramLabel = "HOST:PORT,...",
            description = "The members to connect to. A root (chroot) may follow, as in a:4101,b:4101/billing; znode"
                    + " paths are then relative to it. With this option, the current context is not used. Default:"
                    + " $GROVE_SERVERS, or " + DEFAULT_SERVERS,
            converter = Servers.class)
    private @Nullable Supplier<ClientConfig> servers;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "A connection saved by 'grove context add'; other options override its values. Default:"
                    + " $GROVE_CONTEXT, or the current context")
    private @Nullable String context;

    @Option(names = "--zone", paramLabel = "NAME", description = "Prefers members in this zone. Default: $GROVE_ZONE")
    @MayBeEmpty
    private @Nullable String zone;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Timeout for each operation, such as 500ms, 10s or 1m. Default: ${DEFAULT-VALUE}",
            converter = Time.class,
            defaultValue = "10s")
    private Duration timeout = Duration.ofSeconds(10);

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait for a member to listen, but not for a leader. Default: fail immediately",
            converter = Time.class)
    private @Nullable Duration waiting;

    @Mixin
    private final TlsOptions tlsFiles = new TlsOptions();

    @Option(
            names = "--auth",
            paramLabel = "SCHEME:PROOF",
            description = "Credentials, such as digest:user:password; may be repeated. Default: $GROVE_AUTH, which is"
                    + " safer because other users of this machine can see a process's arguments",
            converter = Texts.CredentialText.class)
    private @Nullable List<Credential> credentials;

    @Option(
            names = "--auth-file",
            paramLabel = "FILE",
            description =
                    "A file with credentials, one per line. They add to a context's certificate, and do not replace"
                            + " it. Default: $GROVE_AUTH_FILE")
    private @Nullable Path credentialsFile;

    @Mixin
    private final TokenOptions tokens = new TokenOptions();

    /**
     * The environment variables. This class reads them itself, because picocli would expand variable references inside
     * their values.
     */
    private final Map<String, String> environment;

    /** The context of a command's second ensemble, if these options are for that ensemble. */
    private @Nullable String secondContext;

    private @Nullable Chosen chosen;

    /** The cached content of the credentials file, which may be a pipe that can be read only once. */
    private @Nullable List<Credential> credentialsRead;

    /** Options that are not given come from the environment variables of the process. */
    public ConnectionOptions() {
        this(System.getenv());
    }

    public ConnectionOptions(Map<String, String> environment) {
        this.environment = environment;
    }

    private <T> @Nullable T orVariable(@Nullable T given, String variable, Function<String, T> parser) {
        if (given != null) {
            return given;
        }
        String text = SavedText.withoutQuotes(chosen().variables().getOrDefault(variable, ""));
        try {
            return text.isEmpty() ? null : parser.apply(text);
        } catch (IllegalArgumentException e) {
            String where = contextName().isEmpty() ? "$" : "context " + contextName() + ", ";
            throw wrongUsage(where + variable + ": " + e.getMessage());
        }
    }

    private Chosen chosen() {
        if (chosen == null) {
            try {
                chosen = secondContext == null
                        ? Contexts.choose(
                                environment,
                                context,
                                servers == null ? List.of() : servers.get().members())
                        : Contexts.chooseSecond(environment, secondContext);
            } catch (ContextException e) {
                throw wrongUsage(String.valueOf(e.getMessage()));
            }
            warnOfTrailingSpace(chosen.variables());
            if (credentials == null && credentialsFile == null && !tokens.isGiven()) {
                chosen.withheld().forEach(this::warn);
            }
        }
        return chosen;
    }

    private void warnOfTrailingSpace(Map<String, String> variables) {
        String credential = SavedText.withoutQuotes(variables.getOrDefault("GROVE_AUTH", ""));
        if (credentials == null && credentialsFile == null && !credential.equals(credential.stripTrailing())) {
            warn("GROVE_AUTH ends with a space or newline, which is treated as part of the password");
        }
    }

    private void rejectEmpty(List<String> variables) {
        try {
            Connection.rejectEmpty(chosen().variables(), variables);
        } catch (ContextException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
    }

    /** Warns only with text output: with other formats, scripts parse standard error too. */
    private void warn(String what) {
        outputOptions()
                .filter(options -> !options.format().hasFields())
                .ifPresent(options -> options.output().remark("grove: warning: " + what));
    }

    private Optional<OutputOptions> outputOptions() {
        return Stream.ofNullable(command)
                .flatMap(spec -> spec.mixins().values().stream())
                .map(CommandSpec::userObject)
                .filter(OutputOptions.class::isInstance)
                .map(OutputOptions.class::cast)
                .findFirst();
    }

    private ParameterException wrongUsage(String message) {
        return new ParameterException(command.commandLine(), message);
    }

    /** The name of the context (saved connection) that applies; empty for none. */
    public String contextName() {
        return chosen().context();
    }

    /** The names of the connection options that a command was given. */
    public static List<String> givenTo(ParseResult parsed) {
        return parsed.matchedOptions().stream()
                .filter(ConnectionOptions::has)
                .map(OptionSpec::longestName)
                .toList();
    }

    /** Whether this option is a connection option. */
    public static boolean has(OptionSpec option) {
        return option.userObject() instanceof Field field
                && (field.getDeclaringClass() == ConnectionOptions.class
                        || field.getDeclaringClass() == TlsOptions.class
                        || field.getDeclaringClass() == TokenOptions.class);
    }

    /** Options for a command's second ensemble, which a context names, with the same zone and timeouts. */
    public ConnectionOptions ofContext(String name) {
        ConnectionOptions other = new ConnectionOptions(environment);
        other.command = command;
        other.secondContext = name;
        other.zone = zone;
        other.timeout = timeout;
        other.waiting = waiting;
        return other;
    }

    /** The members to connect to. */
    public List<MemberAddress> servers() {
        return named().members();
    }

    /** The znode to which paths are relative. */
    public Root root() {
        return named().root();
    }

    private ClientConfig named() {
        ClientConfig wanted = orVariable(servers == null ? null : servers.get(), "GROVE_SERVERS", ClientConfig::of);
        return wanted == null ? ClientConfig.of(DEFAULT_SERVERS) : wanted;
    }

    /** Whether a flag, a variable or a context names the members. */
    public boolean hasServers() {
        return servers != null || orVariable(null, "GROVE_SERVERS", ClientConfig::of) != null;
    }

    /** The timeout of one operation. */
    public Duration timeout() {
        return timeout;
    }

    /** The {@code --timeout} value if it was given, otherwise the command's default. */
    public Duration timeoutOr(Duration ownDefault) {
        return command.commandLine().getParseResult().hasMatchedOption("--timeout") ? timeout : ownDefault;
    }

    /** How long to wait for a member to accept connections: the {@code --wait} value, or zero. */
    public Duration waiting() {
        return waiting == null ? Duration.ZERO : waiting;
    }

    /** Fails unless a member accepts connections within {@code --wait}. The ensemble may still lack a leader. */
    public void requireReachable() {
        ConnectionWarnings warnings = new ConnectionWarnings(this::warn, ConnectionWarnings.nowMs());
        Reachability.require(servers(), waiting(), problem -> warnings.check(problem, ConnectionWarnings.nowMs()));
    }

    /** The {@code --wait} value, or null if it was not given. */
    public @Nullable Duration waitingLimit() {
        return waiting;
    }

    /**
     * The configuration of this command's client.
     *
     * @throws ParameterException if mutually exclusive options are given
     */
    public ClientConfig clientConfig() {
        ClientConfig config =
                named().withRequestTimeout(timeout).withClientName("grove cli").withZone(zone());
        Optional<TokenSource> token = token();
        config = token.map(config::withToken).orElse(config);
        List<Credential> identity = token.isPresent() ? null : identity();
        if (identity != null) {
            config = config.withCredentials(identity);
        }
        ClientTls tls = tls();
        return tls == null ? config : config.withTls(tls);
    }

    private String zone() {
        try {
            return ZoneName.of(zone == null ? environment.getOrDefault("GROVE_ZONE", "") : zone);
        } catch (IllegalArgumentException e) {
            throw wrongUsage((zone == null ? "$GROVE_ZONE: " : "--zone: ") + e.getMessage());
        }
    }

    /** The client configuration for a command that opens no session. */
    public ClientConfig configWithoutSession() {
        ClientConfig config = clientConfig();
        if (needsSession(config)) {
            throw wrongUsage(
                    "this command opens no session, so it accepts only one credential, with the scheme digest");
        }
        return config;
    }

    /** Whether these credentials can be authenticated only in a session. */
    static boolean needsSession(ClientConfig config) {
        List<Credential> all = config.identity().credentials();
        return all.size() > 1 || all.stream().anyMatch(one -> !one.scheme().equals("digest"));
    }

    private Optional<TokenSource> token() {
        try {
            return tokens.source(credentials != null || credentialsFile != null, chosen().variables());
        } catch (IllegalArgumentException e) {
            throw wrongUsage((contextName().isEmpty() ? "" : "context " + contextName() + ": ") + e.getMessage());
        }
    }

    private @Nullable List<Credential> identity() {
        if (credentials != null && credentialsFile != null) {
            throw wrongUsage("--auth and --auth-file are mutually exclusive");
        }
        List<Credential> given = credentialsFile != null
                ? null
                : orVariable(credentials, "GROVE_AUTH", text -> List.of(Credential.parse(text)));
        Path file = given != null ? null : orVariable(credentialsFile, "GROVE_AUTH_FILE", ConnectionOptions::path);
        if (given == null && file == null) {
            rejectEmpty(Connection.CREDENTIALS);
        }
        return file == null ? given : credentialsIn(file);
    }

    private List<Credential> credentialsIn(Path file) {
        if (credentialsRead == null) {
            try {
                credentialsRead = CredentialsFile.read(
                        file,
                        what -> outputOptions()
                                .ifPresent(options -> options.output().incomplete(what)));
            } catch (IllegalArgumentException e) {
                throw wrongUsage(String.valueOf(e.getMessage()));
            }
        }
        return credentialsRead;
    }

    /** Strips the trailing newline that a file or a ConfigMap may leave. */
    private static Path path(String text) {
        return UserPath.of(text.strip());
    }

    private @Nullable ClientTls tls() {
        try {
            return tlsFiles.tls(this::tlsFile);
        } catch (IllegalArgumentException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
    }

    private @Nullable Path tlsFile(@Nullable Path given, String variable) {
        if (given == null) {
            rejectEmpty(List.of(variable));
        }
        return orVariable(given, variable, ConnectionOptions::path);
    }

    /** A list of addresses with its root, held in one value so that the option is not repeatable. */
    public static final class Servers implements ITypeConverter<Supplier<ClientConfig>> {
        @Override
        public Supplier<ClientConfig> convert(String value) {
            ClientConfig config = Texts.parsed(value, ClientConfig::of);
            // Wraps the configuration in a lambda: picocli calls toString on every value, which for ClientConfig takes
            // a fifth of a short command's time.
            return () -> config;
        }
    }

    /** Parses a duration with its unit. */
    public static final class Time implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String value) {
            return DurationOption.positive(value);
        }
    }
}
