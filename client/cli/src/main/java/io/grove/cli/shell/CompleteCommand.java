package io.grove.cli.shell;

import io.grove.cli.BaseCommand;
import io.grove.cli.ClientSource;
import io.grove.cli.MayBeEmpty;
import io.grove.cli.shell.Completion.Candidate;
import io.grove.cli.shell.CompletionCommand.Shell;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code grove complete}: called by the {@code grove completion} scripts to complete paths and contexts.
 * Prints one candidate per line: quoted for bash, otherwise prefixed with
 * {@code =} (finished) or {@code +}.
 */
@Command(name = "complete", hidden = true, description = "Used by the scripts of 'grove completion'.")
final class CompleteCommand extends BaseCommand {
    @Parameters(index = "0")
    private Shell shell = Shell.BASH;

    /**
     * For bash, the line up to the cursor and the part of its last word that bash replaces; for other shells, the
     * words.
     */
    @Parameters(index = "1..*")
    @MayBeEmpty
    private List<String> words = new ArrayList<>();

    @Override
    public Integer call() {
        PrintWriter out = spec().commandLine().getOut();
        if (shell == Shell.BASH && words.size() == 2) {
            BashLine line = BashLine.of(words.getFirst());
            for (Candidate candidate : candidates(line.words())) {
                String end = candidate.isFinished() && line.quote() == ' ' ? " " : "";
                out.println(line.completed(candidate.text(), words.get(1)) + end);
            }
        } else if (shell != Shell.BASH) {
            candidates(words)
                    .forEach(candidate -> out.println((candidate.isFinished() ? "=" : "+") + candidate.text()));
        }
        out.flush();
        return 0;
    }

    /** The completions of the line's last word. The first word, the executable's name, is skipped. */
    private List<Candidate> candidates(List<String> line) {
        return line.size() < 2
                ? List.of()
                : new Completion(
                                spec().root().commandLine(),
                                ((ClientSource) spec().root().userObject()).environment())
                        .of(line.subList(1, line.size()));
    }
}
