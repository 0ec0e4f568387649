package io.grove.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The GC pauses of a JVM-based member, read from a GC log that is enabled at run time. */
record Pauses(Path log) {
    /** The line with which a collector ends a pause. ZGC names the generation in it. */
    private static final Pattern PAUSE =
            Pattern.compile("\\[(\\d+)ms] GC\\(\\d+\\) (?:\\w: )?Pause .* (\\d+)[.,](\\d+)ms\\n");

    /** The first call for a member enables its GC log. */
    static Pauses of(ComparedSystem system, String member) throws Exception {
        long pid = system.process(member).pid();
        Path log = system.data(member).resolveSibling("pauses-" + pid + ".log").toAbsolutePath();
        if (!Files.exists(log)) {
            String output = Tool.output(
                    log.getParent(),
                    Tool.ofJdk("jcmd"),
                    Long.toString(pid),
                    "VM.log",
                    "output=\"" + log + "\"",
                    "output_options=filecount=0",
                    "decorators=timemillis",
                    "what=gc,gc+phases");
            if (!Files.exists(log)) {
                throw new IllegalStateException(system.name() + " " + member + " logs no pauses: " + output);
            }
        }
        return new Pauses(log);
    }

    /** Returns the pause logs of all members; empty unless the members are JVMs. */
    static List<Pauses> ofAll(ComparedSystem system) throws Exception {
        List<Pauses> all = new ArrayList<>();
        if (Compilers.areIn(system)) {
            for (String member : ComparedSystem.members()) {
                all.add(of(system, member));
            }
        }
        return all;
    }

    /** The number of pauses of these members so far. */
    static int count(List<Pauses> members) throws IOException {
        int count = 0;
        for (Pauses member : members) {
            count += member.allMs().size();
        }
        return count;
    }

    /** The length of each pause so far, in their order. */
    List<Double> allMs() throws IOException {
        return all().stream().map(Interval::lengthMs).toList();
    }

    /** The pauses so far, in their order. */
    List<Interval> all() throws IOException {
        return parse(Files.readString(log));
    }

    static List<Interval> parse(String log) {
        return PAUSE.matcher(log)
                .results()
                .map(pause -> new Interval(
                        Long.parseLong(pause.group(1)), Double.parseDouble(pause.group(2) + "." + pause.group(3))))
                .toList();
    }
}
