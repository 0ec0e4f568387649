package io.grove.comparison;

import io.grove.ensemble.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Grove alone with a small and a large tree, and with many sessions whose members are killed. {@code
 * deploy/bench/compare --help} explains the options. The exit code is 1 if anything was lost.
 */
@Command(name = "compare --size")
final class SizeComparison implements Callable<Integer> {
    @Option(names = "--grove", required = true)
    private Path launcher;

    @Option(names = "--page", required = true)
    private Path page;

    @Option(names = "--print-only")
    private boolean isPrintOnly;

    @Option(names = "--parts", split = ",")
    private List<Part> parts = List.of(Part.values());

    @Option(names = "--znodes", split = ",")
    private List<Integer> znodes = List.of(1_000_000, 10_000_000);

    @Option(names = "--heap")
    private String heap = "4g";

    @Option(names = "--sessions")
    private int sessions = 50_000;

    @Option(names = "--sessions-per-connection")
    private int sessionsPerConnection = 10;

    @Option(names = "--session-timeout")
    private int timeoutSeconds = 30;

    private enum Part {
        ZNODES,
        SESSIONS
    }

    /** Runs the measurements, prints their tables, and writes them into the documentation page. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SizeComparison())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        Path directory = Files.createTempDirectory("grove-size");
        if (parts.contains(Part.ZNODES)) {
            ProcessorTime before = ProcessorTime.now();
            publish("size-znodes", measureZnodes(directory), before);
        }
        if (!parts.contains(Part.SESSIONS)) {
            return 0;
        }
        ProcessorTime before = ProcessorTime.now();
        try (SizedEnsemble ensemble = new SizedEnsemble(
                        directory.resolve("sessions"), new Launcher(launcher), ManySessions.HEAP, List.of());
                ManySessions run = new ManySessions(
                        ensemble, sessions, sessionsPerConnection, Duration.ofSeconds(timeoutSeconds))) {
            publish("size-sessions", run.measure(), before);
            return run.isAllKept() ? 0 : 1;
        }
    }

    private String measureZnodes(Path directory) throws Exception {
        List<ManyZnodes.Figures> all = new ArrayList<>();
        for (int count : znodes) {
            try (SizedEnsemble ensemble = new SizedEnsemble(
                    directory.resolve("znodes-" + all.size()), new Launcher(launcher), heap, ManyZnodes.FLAGS)) {
                all.add(new ManyZnodes(ensemble, count).measure());
            }
        }
        return ManyZnodes.markdown(all.get(0), all.get(all.size() - 1), heap);
    }

    private void publish(String section, String text, ProcessorTime before) throws Exception {
        String result = "%d cores, JDK %s. %s\n%s"
                .formatted(
                        Runtime.getRuntime().availableProcessors(),
                        System.getProperty("java.version"),
                        ProcessorTime.now().since(before).describeStealTime(),
                        text);
        System.out.println(result);
        if (!isPrintOnly) {
            GeneratedSection.write(page, section, result);
        }
    }
}
