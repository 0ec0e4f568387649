package io.grove.cli.program;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.cli.thread.DaemonThreads;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection to {@code supervisor.pl}: the process that the user has started, and the parent of this JVM. It still
 * has the user's environment, arguments, descriptors, limits and signal settings, so programs inherit them from it. It
 * forwards signals directly to the running program. This JVM halts when that process is killed. Thread-safe.
 *
 * <p>Messages are lines on two pipes. A WORD is "x" and its bytes in hexadecimal, or "INDEX:OFFSET" for the rest of one
 * of the command's arguments, whose bytes this JVM may have lost.
 *
 * <pre>
 * ping                                  answer 0
 * find WORD                             answer 0|126|127
 * start -|WORD COUNT WORD...            answer PID|0       the input, COUNT variables, the program and its arguments
 *                                       ended CODE
 * send NAME FOR_GROUP PID...
 * over
 *                                       signal NAME NUMBER FOR_GROUP PASSED
 * </pre>
 */
public final class Supervisor implements Parent {
    /** The system property with the file descriptors that this JVM reads from and writes to. */
    private static final String PROPERTY = "grove.supervisor";

    private static final String EXEC_OPTION = "--exec=";
    private static final int KILLED = 137;
    private static final int NOT_FOUND = 127;

    /** The connection to the supervisor. Completed at most once, at startup, because a process has only one parent. */
    private static final CompletableFuture<Supervisor> CONNECTED = new CompletableFuture<>();

    private final List<String> arguments;
    private final OutputStream requests;
    private final Object requestLock = new Object();
    private volatile LongConsumer responseHandler = response -> {};
    private volatile Consumer<Signal> receiver = Supervisor::exitAt;
    private volatile @Nullable Child child;

    private Supervisor(List<String> arguments, OutputStream requests) {
        this.arguments = arguments;
        this.requests = requests;
    }

    /** Connects to the supervisor of the command with these arguments, if it has one. */
    public static void connect(List<String> arguments) {
        String descriptors = System.getProperty(PROPERTY);
        if (descriptors == null) {
            return;
        }
        String[] numbers = descriptors.split(",", 2);
        try {
            BufferedReader reports = new BufferedReader(new FileReader("/dev/fd/" + numbers[0], US_ASCII));
            Supervisor supervisor = new Supervisor(arguments, new FileOutputStream("/dev/fd/" + numbers[1]));
            CONNECTED.complete(supervisor);
            Thread reader = new Thread(() -> supervisor.read(reports), "grove-supervisor");
            reader.setDaemon(true);
            reader.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Optional<Parent> connected() {
        return CONNECTED.isDone() ? Optional.of(CONNECTED.join()) : Optional.empty();
    }

    /** The process that the user knows as this command. */
    public static ProcessHandle commandProcess() {
        ProcessHandle vm = ProcessHandle.current();
        return CONNECTED.isDone() ? vm.parent().orElse(vm) : vm;
    }

    /** Completes once the supervisor process is not suspended. SIGSTOP suspends that process, but not this JVM. */
    public static CompletableFuture<?> commandRuns() {
        return CONNECTED.isDone()
                ? CONNECTED.thenApplyAsync(
                        supervisor -> supervisor.ask("ping", response -> {}), DaemonThreads.named("grove-ping"))
                : CompletableFuture.completedFuture(null);
    }

    /**
     * Exits and runs the shutdown hooks, as a JVM does on a signal. Uses another thread, because the hooks may wait for
     * supervisor messages, which the calling thread reads.
     */
    private static void exitAt(Signal signal) {
        if (signal.stopsCommand()) {
            new Thread(() -> System.exit(signal.exitCode()), "grove-exit").start();
        }
    }

    private void read(BufferedReader reports) {
        try (reports) {
            for (String line = reports.readLine(); line != null; line = reports.readLine()) {
                handle(line.split(" ", -1));
            }
        } catch (IOException e) {
            // Treated like the end of the pipe: the supervisor is gone.
        } finally {
            // Halting is safe: the Keeper shell kills the job's processes before the session can expire.
            Runtime.getRuntime().halt(KILLED);
        }
    }

    private void handle(String[] report) {
        Child running = child;
        if (report[0].equals("answer")) {
            responseHandler.accept(Long.parseLong(report[1]));
        } else if (report[0].equals("signal")) {
            Signal signal =
                    new Signal(report[1], Integer.parseInt(report[2]), report[3].equals("1"), report[4].equals("1"));
            if (running != null && signal.isPassed()) {
                running.received(signal);
            }
            receiver.accept(signal);
        } else if (running != null) {
            running.ended().complete(Integer.valueOf(report[1]));
        }
    }

    @Override
    public void require(String name) throws CannotStartException {
        long code = ask("find " + encoded(List.of(name), arguments), response -> {});
        if (code != 0) {
            throw code == NOT_FOUND ? CannotStartException.notFound(name) : CannotStartException.notExecutable(name);
        }
    }

    @Override
    public Child start(List<String> words, Map<String, String> variables, byte @Nullable [] input)
            throws CannotStartException {
        List<String> request = new ArrayList<>(
                List.of("start", input == null ? "-" : literal(input), Integer.toString(variables.size())));
        variables.forEach((name, value) -> request.add(literal((name + "=" + value).getBytes(UTF_8))));
        request.add(encoded(words, arguments));
        // The callback sets child on the reader thread, so it is set before the supervisor's next message is read.
        ask(
                String.join(" ", request),
                pid -> child = pid == 0 ? null : new Child(ProcessHandle.of(pid), new CompletableFuture<>()));
        Child started = child;
        if (started == null) {
            throw CannotStartException.notExecutable(words.getFirst());
        }
        return started;
    }

    /**
     * Encodes these words. A non-ASCII word becomes a reference to the command's arguments, which are searched
     * backwards because both lists end in the same order.
     */
    static String encoded(List<String> words, List<String> arguments) {
        Deque<String> encoded = new ArrayDeque<>();
        int end = arguments.size();
        for (int i = words.size() - 1; i >= 0; i--) {
            String word = words.get(i);
            String reference = literal(word.getBytes(UTF_8));
            boolean isAscii = US_ASCII.newEncoder().canEncode(word);
            for (int back = 1; !isAscii && back <= arguments.size(); back++) {
                int index = Math.floorMod(end - back, arguments.size());
                String argument = arguments.get(index);
                if (argument.equals(word) || argument.equals(EXEC_OPTION + word)) {
                    reference = index + ":" + (argument.length() - word.length());
                    end = index;
                    break;
                }
            }
            encoded.addFirst(reference);
        }
        return String.join(" ", encoded);
    }

    private static String literal(byte[] bytes) {
        return "x" + HexFormat.of().formatHex(bytes);
    }

    @Override
    public void send(Signal signal, List<ProcessHandle> processes) {
        List<String> request = new ArrayList<>(List.of("send", signal.name(), signal.isForGroup() ? "1" : "0"));
        processes.forEach(process -> request.add(Long.toString(process.pid())));
        write(String.join(" ", request));
    }

    @Override
    public void jobIsOver() {
        write("over");
    }

    @Override
    public Runnable listen(Consumer<Signal> listener) {
        receiver = listener;
        return () -> receiver = Supervisor::exitAt;
    }

    /** Sends a request and waits for the response, which the reader thread first passes to {@code first}. */
    private long ask(String request, LongConsumer first) {
        synchronized (requestLock) {
            CompletableFuture<Long> response = new CompletableFuture<>();
            responseHandler = first.andThen(response::complete);
            write(request);
            return response.join();
        }
    }

    private synchronized void write(String request) {
        try {
            requests.write((request + "\n").getBytes(US_ASCII));
        } catch (IOException e) {
            // Ignored: the supervisor is gone, so the reader thread halts this JVM.
        }
    }
}
