package io.grove.cli.program;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** What the system says about its processes. Much of it needs {@code /proc} of Linux. */
final class Processes {
    /** Positions in {@code /proc/PID/stat}, counted from the field after the name. */
    private static final int STATE = 0;

    private static final int THREADS = 17;
    private static final int START = 19;
    private static final int MEMORY = 20;

    /** A search on a machine that starts processes without a pause ends when both of these limits are reached. */
    private static final int LISTINGS_MAX = 50;

    private static final Duration SEARCH_MAX = Duration.ofMillis(100);

    private Processes() {}

    /**
     * The ids of processes that have this mark and ran during the call; empty when there are none.
     *
     * <p>A process can start another one and end between a listing and the look at it. So to find nothing counts only
     * when the next listing has no new process, and no process is in the middle of an exec.
     */
    static List<Long> marked(Mark mark) {
        List<String> own = status(ProcessHandle.current().pid());
        if (own.isEmpty()) {
            return List.of();
        }
        long ownStart = Long.parseLong(own.get(START));
        Set<Long> listed = new HashSet<>();
        List<Long> young = newlyListed(listed).stream()
                .filter(pid -> runsSince(pid, ownStart))
                .toList();
        List<Long> found = young.stream().filter(mark::isOn).toList();
        long begin = System.nanoTime();
        boolean isUnsure = true;
        for (int listing = 0; found.isEmpty() && isUnsure; listing++) {
            if (listing >= LISTINGS_MAX && System.nanoTime() - begin > SEARCH_MAX.toNanos()) {
                break;
            }
            List<Long> fresh = newlyListed(listed);
            isUnsure = !fresh.isEmpty() || !young.isEmpty();
            found = Stream.concat(fresh.stream(), young.stream())
                    .filter(mark::isOn)
                    .toList();
            young = Stream.concat(fresh.stream(), young.stream().filter(pid -> mark.mayBeOn(pid) && isInspectable(pid)))
                    .toList();
        }
        return found;
    }

    /** False for kernel threads, and for processes that have ended or belong to another user. */
    private static boolean isInspectable(long pid) {
        List<String> status = status(pid);
        return !status.isEmpty() && !status.get(MEMORY).equals("0") && new File("/proc/" + pid + "/environ").canRead();
    }

    /** Whether the system lets {@link #marked} find anything. */
    static boolean showsMarks() {
        return new File("/proc/self/limits").exists();
    }

    /** The ids that are not in this set yet, the highest first; adds them to it. */
    private static List<Long> newlyListed(Set<Long> listed) {
        return Arrays.stream(Objects.requireNonNullElse(new File("/proc").list(), new String[0]))
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(Long::valueOf)
                .filter(listed::add)
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Whether this process runs, and has not started before this time. */
    private static boolean runsSince(long pid, long start) {
        List<String> status = status(pid);
        return !status.isEmpty() && !hasEnded(status) && Long.parseLong(status.get(START)) >= start;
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

    /** Those of these processes whose parent is not among them. */
    static List<ProcessHandle> eldest(List<ProcessHandle> processes) {
        Set<ProcessHandle> all = Set.copyOf(processes);
        return processes.stream()
                .filter(process -> process.parent().filter(all::contains).isEmpty())
                .toList();
    }

    /** Java calls a process alive until its parent has taken the exit code, which in a container may never happen. */
    static boolean isRunning(ProcessHandle process) {
        return !hasEnded(status(process.pid())) && process.isAlive();
    }

    /** A process also has this state when only its first thread has ended. */
    private static boolean hasEnded(List<String> status) {
        return !status.isEmpty()
                && status.get(STATE).equals("Z")
                && status.get(THREADS).equals("1");
    }

    /** Runs a short program that answers a question by its exit code; false if it can't be started. */
    static boolean succeeds(ProcessBuilder question) {
        try {
            return question.start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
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
        return fields.size() > MEMORY ? fields : List.of();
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
