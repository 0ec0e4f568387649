package io.grove.cli;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
            "Run an ensemble: server prepare members upgrade backup snapshot history",
            "Move from ZooKeeper: move-check move import export");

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

    @Override
    public String commandList() {
        Map<String, Help> rest = new LinkedHashMap<>(subcommands());
        StringBuilder text = new StringBuilder();
        for (String group : commandSpec().parent() == null ? GROUPS : List.<String>of()) {
            String[] parts = group.split(": ", 2);
            Map<String, Help> commands = new LinkedHashMap<>(rest);
            commands.keySet().retainAll(List.of(parts[1].split(" ")));
            rest.keySet().removeAll(commands.keySet());
            text.append(commands.isEmpty() ? "" : "\n" + parts[0] + ":\n" + commandList(commands));
        }
        return text + (text.isEmpty() || rest.isEmpty() ? "" : "\nOther commands:\n") + commandList(rest);
    }
}
