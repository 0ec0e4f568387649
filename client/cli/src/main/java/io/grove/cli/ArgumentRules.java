package io.grove.cli;

import java.lang.reflect.Field;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** The rules for arguments that all commands share. They are checked before a command runs. */
final class ArgumentRules {
    private ArgumentRules() {}

    static void check(CommandLine command) {
        for (ArgSpec argument : command.getParseResult().matchedArgs()) {
            String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
            if (argument.originalStringValues().contains("") && !mayBeEmpty(argument)) {
                throw new ParameterException(
                        command, name + " is empty, but needs a value; is a shell variable unset?");
            }
        }
    }

    private static boolean mayBeEmpty(ArgSpec argument) {
        return argument.userObject() instanceof Field field && field.isAnnotationPresent(MayBeEmpty.class);
    }
}
