package io.grove.ratis.directory;

import io.grove.replication.MemberId;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A slightly stale record of what a member must still know after a restart. It is written about once a second, beside
 * Ratis's files, which have no checksums. Ratis's files may be newer, but if they are older they are damaged, and the
 * member must not vote with them.
 * @param term a term that the member has reached
 * @param votedFor the member for which it voted in that term; empty for none
 * @param committedIndex the member had synced every entry up to this index, and knew it to be committed; -1 for none
 * @param configurationIndex index of the log entry with the member list; -1 when unknown
 * @param configuration the file with the member list, in Base64
 * @param others the same as {@code committedIndex} for other members, as they have reported it
 */
public record MemberMemory(
        long term,
        String votedFor,
        long committedIndex,
        long configurationIndex,
        String configuration,
        Map<MemberId, Long> others) {
    /** An empty record, against which every check passes. */
    static final MemberMemory NOTHING = new MemberMemory(-1, "", -1, -1, "", Map.of());

    static final String FILE = "grove.memory";

    private static final Logger LOG = LoggerFactory.getLogger(MemberMemory.class);
    private static final String FORMAT = "2";

    /** Reads the memory from the data directory; {@link #NOTHING} if it is missing or damaged. */
    public static MemberMemory read(Path dataDirectory) throws IOException {
        Path file = dataDirectory.resolve(FILE);
        if (!Files.exists(file)) {
            return NOTHING;
        }
        Optional<MemberMemory> memory = parse(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
        if (memory.isEmpty()) {
            LOG.warn("event=memory_damaged file={}: the log, term and vote cannot be checked against this file", file);
        }
        return memory.orElse(NOTHING);
    }

    static void forget(Path dataDirectory) throws IOException {
        Files.deleteIfExists(dataDirectory.resolve(FILE));
    }

    private static Optional<MemberMemory> parse(String text) {
        int end = text.indexOf("crc=");
        if (end < 0) {
            return Optional.empty();
        }
        Properties values = new Properties();
        try {
            values.load(new StringReader(text));
            if (!FORMAT.equals(values.getProperty("format"))
                    || !values.getProperty("crc", "").equals(crcOf(text.substring(0, end)))) {
                return Optional.empty();
            }
            return Optional.of(new MemberMemory(
                    Long.parseLong(values.getProperty("term")),
                    values.getProperty("votedFor"),
                    Long.parseLong(values.getProperty("committed")),
                    Long.parseLong(values.getProperty("configuration")),
                    values.getProperty("members"),
                    others(values.getProperty("others", ""))));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Map<MemberId, Long> others(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(other -> other.split("=", 2))
                .filter(other -> other.length == 2)
                .collect(Collectors.toUnmodifiableMap(
                        other -> new MemberId(other[0]), other -> Long.parseLong(other[1])));
    }

    /** Writes the record and syncs it to disk. */
    public void write(Path dataDirectory) throws IOException {
        String text = "# What this member must not forget. Written by Grove; do not change.\n"
                + "format=" + FORMAT + "\n"
                + "term=" + term + "\n"
                + "votedFor=" + votedFor + "\n"
                + "committed=" + committedIndex + "\n"
                + "configuration=" + configurationIndex + "\n"
                + "members=" + configuration + "\n"
                + "others=" + others.entrySet().stream().map(Object::toString).collect(Collectors.joining(",")) + "\n";
        String whole = text + "crc=" + crcOf(text) + "\n";
        DurableFiles.replace(dataDirectory.resolve(FILE), whole.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String crcOf(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.ISO_8859_1));
        return Long.toHexString(crc.getValue());
    }
}
