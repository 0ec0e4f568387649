package io.grove.cli.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.grove.api.internal.file.PartFile;
import io.grove.client.WatchEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file that records the last event for which a program ran, so that a later command can resume there. A process crash
 * leaves either the old or the new content; a machine crash may also leave the file empty.
 *
 * @param path the file
 */
public record ResumeFile(Path path) {
    /** The parts of a {@link Position}, of which the last two are optional. */
    private static final Pattern CONTENT = Pattern.compile("(\\d{1,18})(?:\\s+(\\d{1,9})(?:\\s+([0-9a-f-]{36}))?)?");

    /**
     * The last event that was handled.
     *
     * @param zxid its zxid
     * @param events how many events of this zxid were handled; one command can cause several
     * @param ensembleId the ensemble to which the zxid belongs; empty if it is unknown
     */
    public record Position(long zxid, int events, String ensembleId) {
        /** The position of an empty file. No ensemble has reached this zxid, so the watch begins with RESYNC. */
        static final Position UNKNOWN = new Position(Long.MAX_VALUE, 0);

        /** A position in an unknown ensemble. */
        public Position(long zxid, int events) {
            this(zxid, events, "");
        }

        /** This position in the ensemble with this ID. */
        public Position in(String ensemble) {
            return new Position(zxid, events, ensemble);
        }

        /** The position after all events up to a zxid, in the same ensemble. */
        public Position upTo(long last) {
            return new Position(last, 0, ensembleId);
        }

        /**
         * Whether a watch cannot resume from here in an ensemble whose newest position is {@code now}, because that
         * ensemble was recreated, was restored, or has lost data.
         */
        public boolean isForeignTo(Position now) {
            boolean areKnown = !ensembleId.isEmpty() && !now.ensembleId.isEmpty();
            return zxid > now.zxid || (areKnown && !ensembleId.equals(now.ensembleId));
        }

        /** The zxid after which a watch has to begin; it delivers the handled events of the last zxid again. */
        public long watchedFrom() {
            return events == 0 ? zxid : zxid - 1;
        }

        /** Whether this position is later than the other one. */
        public boolean isAfter(Position other) {
            if (zxid != other.zxid) {
                return zxid > other.zxid;
            }
            // An event count of 0 means that the position is after all events of its zxid.
            return other.events != 0 && (events == 0 || events > other.events);
        }

        /**
         * Whether an event, which is at {@code position}, was already handled before the watch resumed from this
         * position.
         */
        public boolean includes(WatchEvent event, Position position) {
            return event.type() != WatchEvent.Type.RESYNC && position.zxid == zxid && position.events <= events;
        }

        /** The position after this event. */
        public Position after(WatchEvent event) {
            if (event.type() == WatchEvent.Type.RESYNC) {
                // A RESYNC covers all events up to its zxid.
                return upTo(event.zxid());
            }
            return new Position(event.zxid(), event.zxid() == zxid ? events + 1 : 1, ensembleId);
        }

        private String text() {
            return (zxid + " " + events + " " + ensembleId).strip();
        }
    }

    /**
     * The position in the file; empty when there is no file.
     *
     * @throws IOException also when the file has other content
     */
    public Optional<Position> read() throws IOException {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        String text = Files.readString(path, UTF_8).strip();
        if (text.isEmpty()) {
            return Optional.of(Position.UNKNOWN);
        }
        Matcher words = CONTENT.matcher(text);
        if (!words.matches()) {
            throw new IOException("it is not a resume file");
        }
        return Optional.of(new Position(
                Long.parseLong(words.group(1)),
                Integer.parseInt(requireNonNullElse(words.group(2), "0")),
                requireNonNullElse(words.group(3), "")));
    }

    /** Replaces the content. A symbolic link is preserved. */
    public void write(Position position) throws IOException {
        Path file = Files.exists(path) ? path.toRealPath() : path;
        try (PartFile part = PartFile.create(file)) {
            part.out().write((position.text() + "\n").getBytes(UTF_8));
            part.replace(String.valueOf(file.getFileName()));
        }
    }
}
