package io.grove.cli;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The layout of the help: commands in groups, and the connection options only in {@code grove help connection}. */
final class HelpLayout extends Help {
    /** Each heading with its commands. A command that is not named here is listed under "Other commands". */
    private static final List<String> GROUPS = List.of(
            "Get started: up demo shell context completion help",
            "Read and write znodes: ls get create set add rm stat edit watch sync",
            "Work with subtrees: tree scan count cp mv diff apply",
            "Locks and elections: lock elect locks",
            "Access control: acl user role access tenant quota can-i whoami certs",
            "Monitor an ensemble: status doctor top sessions audit bench",
            "Run an ensemble: server init prepare members upgrade backup snapshot history",
            "Move from ZooKeeper: move-check move move-fence import export");

    private final List<OptionSpec> omitted;

    HelpLayout(CommandSpec command, ColorScheme colors) {
        super(command, colors);
        omitted = command.options().stream()
                .filter(option ->
                        ConnectionOptions.has(option) && !command.name().equals("connection"))
                .toList();
    }

    @Override
    protected Ansi.Text createDetailedSynopsisOptionsText(
            Collection<ArgSpec> done, Comparator<OptionSpec> order, boolean isClustered) {
        done.addAll(omitted);
        return super.createDetailedSynopsisOptionsText(done, order, isClustered);
    }

    @Override
    public String optionList() {
        List<OptionSpec> shown = new ArrayList<>(commandSpec().options());
        String pointer =
                shown.removeAll(omitted) ? "Connection options, such as --servers: see 'grove help connection'.\n" : "";
        return optionListExcludingGroups(shown) + optionListGroupSections() + pointer;
    }

    @Override
    public String commandListHeading(Object... parameters) {
        return commandSpec().parent() == null ? "" : super.commandListHeading(parameters);
    }

    /** Lists each command with the first sentence of its description. */
    @Override
    public String commandList() {
        List<String> rest = new ArrayList<>(subcommands().keySet());
        StringBuilder text = new StringBuilder();
        for (String group : commandSpec().parent() == null ? GROUPS : List.<String>of()) {
            String[] parts = group.split(": ", 2);
            List<String> names =
                    Stream.of(parts[1].split(" ")).filter(rest::contains).toList();
            text.append(rest.removeAll(names) ? "\n" + parts[0] + ":\n" + summaries(names) : "");
        }
        return text + (rest.isEmpty() ? "" : (text.isEmpty() ? "" : "\nOther commands:\n") + summaries(rest));
    }

    private String summaries(List<String> names) {
        Map<String, String> rows = new LinkedHashMap<>();
        for (String name : names) {
            String[] description = Objects.requireNonNull(subcommands().get(name))
                    .commandSpec()
                    .usageMessage()
                    .description();
            rows.put("%-10s".formatted(name), String.join(" ", description).split("(?<=\\.) ", 2)[0]);
        }
        return createTextTable(rows).toString();
    }
}
