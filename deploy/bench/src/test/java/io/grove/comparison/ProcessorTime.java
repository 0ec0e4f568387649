package io.grove.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The time of all of the machine's processors, in ticks.
 *
 * @param idle the time in which they had nothing to run, including waits for disks
 * @param stolen CPU steal time, which the host has withheld from a virtual machine
 * @param all the total time
 */
record ProcessorTime(long idle, long stolen, long all) {
    private static final int IDLE_COLUMN = 3;
    private static final int IO_WAIT_COLUMN = 4;
    private static final int STOLEN_COLUMN = 7;

    /** The time since the machine started. */
    static ProcessorTime now() throws IOException {
        return parse(Files.readAllLines(Path.of("/proc/stat")).get(0));
    }

    static ProcessorTime parse(String line) {
        long[] ticks = Arrays.stream(line.split(" +", -1))
                .skip(1)
                .limit(STOLEN_COLUMN + 1)
                .mapToLong(Long::parseLong)
                .toArray();
        return new ProcessorTime(
                ticks[IDLE_COLUMN] + ticks[IO_WAIT_COLUMN],
                ticks[STOLEN_COLUMN],
                Arrays.stream(ticks).sum());
    }

    ProcessorTime since(ProcessorTime earlier) {
        return new ProcessorTime(idle - earlier.idle, stolen - earlier.stolen, all - earlier.all);
    }

    /** Returns a sentence that reports the share of steal time. */
    String describeStealTime() {
        return "CPU steal time: %d %%.".formatted(Math.round(100.0 * stolen / all));
    }
}
