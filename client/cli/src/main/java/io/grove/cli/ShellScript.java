package io.grove.cli;

import io.grove.api.internal.text.SavedText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import picocli.CommandLine;

/**
 * The shell's commands from a file or pipe. They are read without a line editor, which would act on tabs and control
 * characters, drop a last line without an end, and print prompts between the results.
 */
final class ShellScript {
    private final CommandLine commands;
    private final ShellRoot root;

    ShellScript(CommandLine commands, ShellRoot root) {
        this.commands = commands;
        this.root = root;
    }

    /** Runs the lines up to the first one that fails or ends the shell; returns its exit code. */
    int run(InputStream in) throws IOException {
        try {
            BufferedReader lines = SavedText.reader(in);
            int code = 0;
            while (code == 0 && !root.isLeaving()) {
                String line = lines.readLine();
                if (line == null) {
                    break;
                }
                code = line.stripLeading().startsWith("#") ? 0 : ShellCommand.execute(commands, line);
            }
            return code;
        } catch (CharacterCodingException e) {
            Output.say(commands.getErr(), "grove: the commands are not text in UTF-8");
            return GroveCli.USAGE;
        }
    }
}
