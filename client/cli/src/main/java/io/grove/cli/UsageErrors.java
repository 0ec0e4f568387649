package io.grove.cli;

import io.grove.api.internal.text.Secrets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports a mistake in the arguments as one sentence, in the output format that the arguments ask for. */
final class UsageErrors {
    private static final Pattern FORMAT = Pattern.compile("(?i)\0(?:--(?=json)|-o[=\0]?|--output[=\0])(json|yaml)\0");

    /** Grove's names for the commands and options that users know from zkCli.sh, etcdctl and the shell. */
    private static final Map<String, String> HABITS = Map.ofEntries(
            Map.entry("put", "set"),
            Map.entry("del|delete|remove", "rm"),
            Map.entry("deleteall|rmr", "rm -r"),
            Map.entry("getAcl|setAcl", "acl"),
            Map.entry("(set|list|del)quota", "quota"),
            Map.entry("endpoint|health", "status"),
            Map.entry("version", "--version"),
            Map.entry("-server|--endpoints|--host", "--servers"),
            Map.entry("--cacert", "--tls-ca"),
            Map.entry("--user|--password", "--auth"));

    /** Patterns of picocli's messages, which have no other structure, and their replacements. */
    private static final List<Map.Entry<String, String>> WORDING = List.of(
            Map.entry("^(?:Missing required|Expected) parameter for option '(\\S+)'.*", "$1 needs a value"),
            Map.entry("^Missing required subcommand", "a command is missing"),
            Map.entry("^(?:Error: )?Missing required [^:]*: (.*)", "missing $1"),
            Map.entry("^Unknown subcommand ('.*')\\.", "there is no command $1"),
            Map.entry("^Invalid value for (?:option '(\\S+)'(?: \\(\\S+\\))?|pos.*? \\((\\S+)\\)): ", "invalid $1$2: "),
            Map.entry("' is not (?:a long|an int)$", "' is not a whole number, or is too large"),
            Map.entry("For input string: \"(.*)\".*", "'$1' is not a number"),
            Map.entry("^Value for .*?'(\\S+)'.* in (\\S+) format.*", "$1 must be $2"),
            Map.entry("expected one of \\[(.*)] \\(case-insensitive\\) but was ('.*')", "$2 is not one of $1"),
            Map.entry("^option '(\\S+)'.* should be specified only once", "$1 is given more than once"),
            Map.entry("^Error: expected only one match but got (.*?)=\\{.*", "give $1 only once"),
            Map.entry("^Error: (.* are mutually exclusive).*", "$1"));

    private UsageErrors() {}

    static int report(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        String name = command.getCommandSpec().qualifiedName().strip();
        String message =
                message(failure, List.of(arguments)) + " (see '" + (name.isEmpty() ? "help" : name + " --help") + "')";
        // Searches the raw arguments for the output format, because the parser may have failed before it reached that
        // option.
        Matcher given = FORMAT.matcher(("\0" + String.join("\0", arguments) + "\0").split("(?<=\0)--\0", 2)[0]);
        OutputFormat format = given.find()
                ? OutputFormat.valueOf(given.group(1).toUpperCase(Locale.ROOT))
                : ((ClientSource) command.getCommandSpec().root().userObject()).effective(new OutputOptions());
        if (format.hasFields()) {
            new Output(command.getOut(), command.getErr(), format).failure("USAGE", message, Optional.empty());
        } else {
            Output.say(command.getErr(), "grove: " + message);
        }
        return GroveCli.USAGE;
    }

    private static String message(ParameterException failure, List<String> arguments) {
        if (failure instanceof UnmatchedArgumentException unmatched) {
            return message(unmatched, arguments);
        }
        String message = withoutSecrets(String.valueOf(failure.getMessage()), arguments)
                .lines()
                .collect(Collectors.joining(" "));
        for (Map.Entry<String, String> wording : WORDING) {
            message = message.replaceFirst(wording.getKey(), wording.getValue());
        }
        return message;
    }

    /** Quotes only the names of options and commands. Any other stray word may be a password, or a part of one. */
    private static String message(UnmatchedArgumentException failure, List<String> arguments) {
        String given = failure.getUnmatched().getFirst();
        if (failure.isUnknownOption()) {
            String option = optionName(failure, given);
            return "unknown option '" + option + "'" + suggestion(failure, option, 3);
        }
        String position = "argument " + (arguments.lastIndexOf(given) + 1);
        if (failure.getCommandLine().getSubcommands().isEmpty()) {
            return position + " is unexpected; put a value that contains spaces in quotes";
        }
        return given.matches("[\\p{L}-]+")
                ? "there is no command '" + given + "'" + suggestion(failure, given, 1)
                : position + " is not a command";
    }

    /** An unknown option without its value, which follows a short option directly. */
    private static String optionName(UnmatchedArgumentException failure, String given) {
        String name = given.split("[^\\p{L}\\p{N}._-]", 2)[0];
        boolean isLong = name.startsWith("--")
                || HABITS.keySet().stream().anyMatch(name::matches)
                || failure.getCommandLine().getCommandSpec().optionsMap().containsKey("-" + name);
        return isLong || name.length() <= 2 ? name : name.substring(0, 2);
    }

    /** Hides the arguments that have the form of a secret, for a message that quotes them as a wrong value. */
    private static String withoutSecrets(String message, List<String> arguments) {
        String safe = message;
        for (String argument : arguments) {
            String value = argument.replaceFirst("^--[\\w-]+=|^-\\w=?", "");
            if (Secrets.mayBeIn(value)) {
                safe = safe.replace(value, Secrets.HIDDEN);
            }
        }
        return safe;
    }

    /**
     * The name to suggest for an unknown command or option. A typo seldom changes the first letter, so a suggestion
     * must share a prefix with the given word.
     */
    private static String suggestion(UnmatchedArgumentException failure, String given, int prefix) {
        boolean isAtRoot = failure.getCommandLine().getParent() == null;
        return HABITS.entrySet().stream()
                .filter(habit -> given.matches(habit.getKey()) && (isAtRoot || failure.isUnknownOption()))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> failure.getSuggestions().stream()
                        .filter(other -> other.regionMatches(0, given, 0, prefix))
                        .findFirst())
                .map(other -> ", did you mean '" + other + "'?")
                .orElse("");
    }
}
