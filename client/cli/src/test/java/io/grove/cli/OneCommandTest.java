package io.grove.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which subcommands are built for one CLI invocation. */
class OneCommandTest {
    private static Set<String> commandsFor(String... arguments) {
        return GroveCli.commandLineFor(List.of(arguments)).getSubcommands().keySet();
    }

    @Test
    void aCallBuildsTheCommandThatItNames() {
        assertThat(commandsFor("get", "/app")).containsExactly("get");
    }

    @Test
    void helpAndTypingErrorsSeeAllCommands() {
        assertThat(commandsFor("help", "get")).contains("help", "get", "set");
        assertThat(commandsFor("complete", "zsh", "--", "grove", "")).contains("help", "get", "set");
        assertThat(commandsFor("gte", "/app")).contains("help", "get", "set");
        assertThat(commandsFor()).contains("help", "get", "set");
    }
}
