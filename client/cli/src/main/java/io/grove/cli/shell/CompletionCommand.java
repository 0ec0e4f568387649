package io.grove.cli.shell;

import io.grove.cli.BaseCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code grove completion}: prints what a shell needs to complete the words of {@code grove}. */
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        description = {
            "Prints a script that lets a shell complete commands, options, contexts and the paths of znodes.",
            "bash: add  source <(grove completion bash)  to ~/.bashrc.",
            "zsh: the same with zsh in ~/.zshrc, after compinit.",
            "fish: grove completion fish > ~/.config/fish/completions/grove.fish"
        })
public final class CompletionCommand extends BaseCommand {
    /** The shells with a script. */
    public enum Shell {
        BASH,
        ZSH,
        FISH
    }

    @Parameters(index = "0", paramLabel = "SHELL", description = "bash, zsh or fish.")
    private Shell shell = Shell.BASH;

    @Override
    public Integer call() throws IOException {
        String name = "completion/grove." + shell.name().toLowerCase(Locale.ROOT);
        try (InputStream script = CompletionCommand.class.getResourceAsStream(name)) {
            if (script == null) {
                throw new IOException("the program lacks its file " + name);
            }
            spec().commandLine().getOut().print(new String(script.readAllBytes(), StandardCharsets.UTF_8));
            spec().commandLine().getOut().flush();
        }
        return 0;
    }
}
