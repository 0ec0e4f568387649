package io.grove.cli.shell;

import io.grove.Grove;
import io.grove.cli.ConnectedCommand;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.context.ContextException;
import io.grove.cli.context.ContextFile;
import io.grove.cli.context.Reachability;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.GroveReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.PicocliException;

/** Finds the tab completions of a command line. */
public final class Completion {
    private static final Set<String> CONTEXT_OPTIONS = Set.of("--context", "--with-context");

    private final long timeoutMs = Long.getLong("grove.test.completion.timeout.ms", 1_000);
    private final Map<String, String> environment;
    private final List<String> connection = new ArrayList<>();

    // The subcommand that the words before the last one select. This field and the next few are the parser's state.
    private CommandLine command;
    private int positionals;
    private @Nullable OptionSpec open;
    private boolean isProgram;
    private boolean isTable;

    /**
     * A completion candidate.
     *
     * @param text the whole word
     * @param isFinished whether a blank can follow
     */
    public record Candidate(String text, boolean isFinished) {}

    public Completion(CommandLine root, Map<String, String> environment) {
        this.command = root;
        this.environment = environment;
    }

    /** The completions of the last word; none if a file name may follow, or if the ensemble does not respond. */
    public List<Candidate> of(List<String> words) {
        for (String word : words.subList(0, words.size() - 1)) {
            follow(word);
        }
        String last = words.getLast();
        int equals = last.indexOf('=');
        if (isProgram) {
            return List.of();
        }
        if (open != null) {
            return matching(values(open), last, "");
        }
        if (last.startsWith("--") && equals > 0) {
            OptionSpec option = options().get(last.substring(0, equals));
            return option == null
                    ? List.of()
                    : matching(values(option), last.substring(equals + 1), last.substring(0, equals + 1));
        }
        if (last.startsWith("-")) {
            return matching(optionNames(), last, "");
        }
        if (last.startsWith("/") && command.getCommand() instanceof ConnectedCommand) {
            return paths(last);
        }
        return matching(positionalWords(), last, "");
    }

    /**
     * The completion table that is embedded in the shell completion scripts, as lines {@code 'COMMAND KEY:WORDS'}. The
     * key is an option, a position, {@code -} for the option names, {@code =} for those with a value, or {@code /} for
     * paths. The word {@code @} means that the script must call {@code grove complete}.
     */
    String table() {
        isTable = true;
        StringBuilder rows = new StringBuilder(row("-", optionNames()));
        List<String> withValue = new ArrayList<>();
        options().forEach((name, option) -> {
            if (option.arity().max() > 0) {
                withValue.add(name);
                rows.append(row(name, values(option)));
            }
        });
        rows.append(row("=", withValue));
        rows.append(row("/", command.getCommand() instanceof ConnectedCommand ? List.of("@") : List.of()));
        for (positionals = 0; positionals < 10; positionals++) {
            rows.append(row(String.valueOf(positionals), positionalWords()));
        }
        command.getSubcommands().values().forEach(below -> rows.append(new Completion(below, environment).table()));
        return rows.toString();
    }

    /** One line of the completion table. Leaves out words that a shell would interpret. */
    private String row(String key, List<String> words) {
        String plain = String.join(
                " ", words.stream().filter(word -> word.matches("[\\w@.-]+")).toList());
        return plain.isEmpty() ? "" : "'" + command.getCommandSpec().qualifiedName() + " " + key + ":" + plain + "'\n";
    }

    private List<String> positionalWords() {
        List<String> fitting = new ArrayList<>();
        if (positionals == 0) {
            command.getSubcommands().forEach((name, below) -> {
                if (!below.getCommandSpec().usageMessage().hidden()) {
                    fitting.add(name);
                }
            });
        }
        for (PositionalParamSpec parameter : command.getCommandSpec().positionalParameters()) {
            if (parameter.index().contains(positionals)) {
                fitting.addAll(values(parameter));
            }
        }
        return fitting;
    }

    private void follow(String word) {
        int equals = word.indexOf('=');
        if (open != null) {
            remember(open, word);
            open = null;
        } else if (word.equals("--")) {
            isProgram = true;
        } else if (word.startsWith("-") && word.length() > 1) {
            OptionSpec option = options().get(equals > 0 ? word.substring(0, equals) : word);
            if (option != null && option.arity().max() > 0) {
                if (equals > 0) {
                    remember(option, word.substring(equals + 1));
                } else {
                    open = option;
                }
            }
        } else if (positionals == 0 && command.getSubcommands().containsKey(word)) {
            command = command.getSubcommands().get(word);
        } else {
            positionals++;
        }
    }

    /** Records a connection option, for completing paths. */
    private void remember(OptionSpec option, String value) {
        if (ConnectionOptions.has(option)) {
            connection.add(option.longestName());
            connection.add(value);
        }
    }

    /**
     * The valid options by name. Connection and output options, which are all that {@code whoami} has, may precede a
     * subcommand.
     */
    private Map<String, OptionSpec> options() {
        Map<String, OptionSpec> options = new TreeMap<>(command.getCommandSpec().optionsMap());
        CommandLine common = command.getCommandSpec().root().subcommands().get("whoami");
        if (common != null && !command.getSubcommands().isEmpty()) {
            common.getCommandSpec().optionsMap().forEach(options::putIfAbsent);
        }
        return options;
    }

    private List<String> optionNames() {
        return options().values().stream()
                .distinct()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .toList();
    }

    private List<String> values(ArgSpec argument) {
        List<String> values = new ArrayList<>();
        if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(value -> values.add(value.toLowerCase(Locale.ROOT)));
        }
        boolean isContext = argument instanceof OptionSpec option
                ? CONTEXT_OPTIONS.contains(option.longestName())
                : command.getCommandSpec().qualifiedName().matches(".*context (use|remove)");
        if (isContext && isTable) {
            values.add("@");
        } else if (isContext) {
            try {
                values.addAll(ContextFile.of(environment).read().all().keySet());
            } catch (ContextException e) {
                // Offers no context names; the command will report the error when it is run.
            }
        }
        return values;
    }

    private static List<Candidate> matching(List<String> words, String begin, String before) {
        return words.stream()
                .filter(word -> word.startsWith(begin))
                .sorted()
                .distinct()
                .map(word -> new Candidate(before + word, true))
                .toList();
    }

    private List<Candidate> paths(String begin) {
        try {
            ConnectionOptions options = new ConnectionOptions(environment);
            new CommandLine(options).parseArgs(connection.toArray(String[]::new));
            ClientConfig config = options.clientConfig().withRequestTimeout(Duration.ofMillis(timeoutMs));
            Reachability.require(options.servers(), Duration.ZERO);
            try (GroveReader reader = Grove.reader(config)) {
                return PathCandidates.of(reader, begin, timeoutMs).stream()
                        .map(path -> new Candidate(path, false))
                        .toList();
            }
        } catch (PicocliException | GroveException | Reachability.ConnectionRefused e) {
            return List.of();
        }
    }
}
