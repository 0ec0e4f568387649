package io.grove.cli.program;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the system says about its processes. Much of it needs {@code /proc} of Linux. */
final class Processes {
    /** Positions in {@code /proc/PID/stat}, counted from the field after the name. */
    private static final int STATE = 0;

    private static final int THREADS = 17;
    private static final int START = 19;

    private static final int SEARCHES_MAX = 10;

    private Processes() {}

    /** The running processes that have this mark. */
    static List<ProcessHandle> marked(Mark mark) {
        // A process can start another one and end between the listing and the look at it. So to find nothing counts
        // only when the listing has stayed the same, or on a busy machine many times in a row.
        List<Long> before = null;
        for (int search = 0; search < SEARCHES_MAX; search++) {
            List<Long> candidates = notOlderThanThis();
            List<ProcessHandle> found = candidates.stream()
                    .filter(mark::isOn)
                    .flatMap(pid -> ProcessHandle.of(pid).stream())
                    .filter(Processes::isRunning)
                    .toList();
            if (!found.isEmpty() || candidates.equals(before)) {
                return found;
            }
            before = candidates;
        }
        return List.of();
    }

    /** Includes those that have just ended. */
    private static List<Long> notOlderThanThis() {
        List<String> own = status(ProcessHandle.current().pid());
        String[] names = new File("/proc").list();
        if (own.isEmpty() || names == null) {
            return List.of();
        }
        long ownStart = Long.parseLong(own.get(START));
        return Arrays.stream(names)
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(Long::valueOf)
                .filter(pid -> {
                    List<String> status = status(pid);
                    return status.isEmpty() || Long.parseLong(status.get(START)) >= ownStart;
                })
                .toList();
    }

    /** Those of these processes that run, and after them all their running descendants. */
    static List<ProcessHandle> withDescendants(Collection<ProcessHandle> roots) {
        Set<ProcessHandle> seen = new LinkedHashSet<>(roots);
        seen.removeIf(root -> !isRunning(root));
        if (seen.isEmpty()) {
            return List.of();
        }
        Map<Long, List<ProcessHandle>> children = new HashMap<>();
        ProcessHandle.allProcesses()
                .forEach(process -> process.parent()
                        .ifPresent(parent -> children.computeIfAbsent(parent.pid(), pid -> new ArrayList<>())
                                .add(process)));
        List<ProcessHandle> all = new ArrayList<>(seen);
        for (int next = 0; next < all.size(); next++) {
            for (ProcessHandle child : children.getOrDefault(all.get(next).pid(), List.of())) {
                if (seen.add(child) && isRunning(child)) {
                    all.add(child);
                }
            }
        }
        return all;
    }

    /**
     * Java calls a process alive until its parent has taken the exit code, which in a container may never happen. A
     * process also looks like that when only its first thread has ended.
     */
    static boolean isRunning(ProcessHandle process) {
        List<String> status = status(process.pid());
        boolean hasEnded = !status.isEmpty()
                && status.get(STATE).equals("Z")
                && status.get(THREADS).equals("1");
        return !hasEnded && process.isAlive();
    }

    /** The id of a process, and its name if that is known. */
    static String describe(ProcessHandle process) {
        String name =
                file(process.pid(), "comm").replaceAll("[^\\p{Print}]", "").strip();
        return name.isEmpty() ? Long.toString(process.pid()) : process.pid() + " (" + name + ")";
    }

    private static List<String> status(long pid) {
        String line = file(pid, "stat");
        List<String> fields =
                List.of(line.substring(line.lastIndexOf(')') + 1).strip().split(" ", -1));
        return fields.size() > START ? fields : List.of();
    }

    /** A file of a process; empty when the process is gone, or the file may not be read. */
    static String file(long pid, String name) {
        try (InputStream content = new FileInputStream("/proc/" + pid + "/" + name)) {
            return new String(content.readAllBytes(), ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
