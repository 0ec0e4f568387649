package io.grove.cli;

import io.grove.api.internal.text.NotUtf8Exception;
import io.grove.api.internal.text.SavedText;
import io.grove.client.TokenSource;
import io.grove.client.internal.transport.TokenText;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The token that a shell command prints. The command's standard error reaches the user, who may have to log in. No
 * message quotes the command or its output, because both may contain secrets. Thread-safe.
 */
final class TokenCommand implements TokenSource {
    private static final int BYTES_MAX = 64 << 10;

    /**
     * The longest time for which a token is cached. Each sessionless call needs a token, and starting a process for
     * each call would be slow.
     */
    private static final long KEPT_MAX_MS = 30_000;

    private final String command;
    private final Lock lock = new ReentrantLock();
    private String kept = "";
    private long keptUntilMs;

    TokenCommand(String command) {
        this.command = command;
    }

    @Override
    public String token() throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            if (System.currentTimeMillis() >= keptUntilMs) {
                kept = TokenText.bare(run());
                long nowMs = System.currentTimeMillis();
                long leftMs = TokenText.expiryMs(kept).orElse(nowMs) - nowMs;
                keptUntilMs = nowMs + Math.min(KEPT_MAX_MS, leftMs / 4);
            }
            return kept;
        } finally {
            lock.unlock();
        }
    }

    private String run() throws IOException, InterruptedException {
        List<String> words =
                File.separatorChar == '/' ? List.of("/bin/sh", "-c", command) : List.of("cmd", "/c", command);
        Process process = new ProcessBuilder(words)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        // Kills the token process at exit, because the JVM may exit before the client has interrupted this thread.
        Thread atExit = new Thread(() -> kill(process));
        try {
            Runtime.getRuntime().addShutdownHook(atExit);
            process.getOutputStream().close(); // The token process gets no input: stdin may hold the command's data.
            byte[] printed = printed(process);
            if (printed.length > BYTES_MAX) {
                throw new IOException("the token command printed more than 64 KiB");
            }
            if (process.waitFor() != 0) {
                throw new IOException("the token command exited with code " + process.exitValue());
            }
            return SavedText.of(printed);
        } catch (NotUtf8Exception e) {
            throw new IOException("the output of the token command is not UTF-8 text", e);
        } finally {
            kill(process);
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
    }

    /** Reads the process's output on another thread, because an interrupt does not abort a pipe read. */
    private static byte[] printed(Process process) throws IOException, InterruptedException {
        FutureTask<byte[]> reading =
                new FutureTask<>(() -> process.getInputStream().readNBytes(BYTES_MAX + 1));
        Thread reader = new Thread(reading, "grove-token-command");
        reader.setDaemon(true);
        reader.start();
        try {
            return reading.get();
        } catch (ExecutionException e) {
            throw new IOException("cannot read the output of the token command", e);
        }
    }

    private static void kill(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
