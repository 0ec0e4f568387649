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
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Queries the system's processes. Most queries need Linux's {@code /proc}. */
final class Processes {
    /** Positions in {@code /proc/PID/stat}, counted from the field after the name. */
    private static final int STATE = 0;

    private static final int THREADS = 17;
    private static final int START = 19;
    private static final int MEMORY = 20;

    /**
     * How often a search lists {@code /proc}. On a machine that starts processes continuously, the search ends once
     * both this limit and {@link #SEARCH_MAX} are reached.
     */
    private static final int LISTINGS_MAX = 50;

    private static final Duration SEARCH_MAX = Duration.ofMillis(100);

    private Processes() {}

    /**
     * The ids of processes that have this mark and ran during the call; empty when there are none.
     *
     * <p>A process can start another process and exit between being listed and being inspected. So an empty result is
     * trusted only if the next listing has no new process, and no process is in the middle of an exec.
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

    /**
     * Whether a process can be inspected in {@code /proc}. False for kernel threads, and for processes that have exited
     * or belong to another user.
     */
    private static boolean isInspectable(long pid) {
        List<String> status = status(pid);
        return !status.isEmpty() && !status.get(MEMORY).equals("0") && new File("/proc/" + pid + "/environ").canRead();
    }

    /** Whether the system lets {@link #marked} find anything. */
    static boolean showsMarks() {
        return new File("/proc/self/limits").exists();
    }

    /** The PIDs that are not in this set yet, highest first. Adds them to the set. */
    private static List<Long> newlyListed(Set<Long> listed) {
        return Arrays.stream(Objects.requireNonNullElse(new File("/proc").list(), new String[0]))
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(Long::valueOf)
                .filter(listed::add)
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Whether this process is running and started at or after this time. */
    private static boolean runsSince(long pid, long start) {
        List<String> status = status(pid);
        return !status.isEmpty() && !hasEnded(status) && Long.parseLong(status.get(START)) >= start;
    }

    /** The given processes that are still running, followed by all their running descendants. */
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
        return Collections.unmodifiableList(all);
    }

    /** The processes whose parent is not in the list. */
    static List<ProcessHandle> eldest(List<ProcessHandle> processes) {
        Set<ProcessHandle> all = Set.copyOf(processes);
        return processes.stream()
                .filter(process -> process.parent().filter(all::contains).isEmpty())
                .toList();
    }

    /**
     * Whether a process is running and not a zombie: Java considers a process alive until its parent has reaped it,
     * which in a container may never happen.
     */
    static boolean isRunning(ProcessHandle process) {
        return !hasEnded(status(process.pid())) && process.isAlive();
    }

    /**
     * Whether the process has exited. State Z alone does not prove that: a process is also in it when only its main
     * thread has exited.
     */
    private static boolean hasEnded(List<String> status) {
        return !status.isEmpty()
                && status.get(STATE).equals("Z")
                && status.get(THREADS).equals("1");
    }

    /** Runs a short probe command, and returns whether it exited with code 0; false if it cannot be started. */
    static boolean succeeds(ProcessBuilder probe) {
        try {
            return probe.start().waitFor() == 0;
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

    /** Reads a process's file in {@code /proc}; empty if the process is gone, or the file may not be read. */
    static String file(long pid, String name) {
        try (InputStream content = new FileInputStream("/proc/" + pid + "/" + name)) {
            return new String(content.readAllBytes(), ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
