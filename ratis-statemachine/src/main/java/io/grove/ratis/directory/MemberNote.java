package io.grove.ratis.directory;

import io.grove.replication.Member;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file next to the data directory that lists the members that the settings do not name. Without it, an initial member
 * whose directory is lost would ask only the other initial members, if any, and bootstrap a second ensemble. Not
 * thread-safe.
 */
public final class MemberNote {
    private static final Logger LOG = LoggerFactory.getLogger(MemberNote.class);

    private final Path file;
    private final String owner;

    MemberNote(RatisSettings settings) {
        this.file = Path.of(settings.storage().directory().toAbsolutePath().normalize() + ".members");
        this.owner = settings.cluster() + "/" + settings.self();
    }

    public Path file() {
        return file;
    }

    /** The members in the file; none if it is missing, or was written for another member. */
    public List<Member> read() throws StartRejectedException {
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            Properties text = new Properties();
            text.load(new StringReader(Files.readString(file)));
            if (text.getProperty("member") == null || text.getProperty("others") == null) {
                throw new IllegalArgumentException("a line is missing");
            }
            return owner.equals(text.getProperty("member").strip())
                    ? MemberMarker.members(text.getProperty("others").strip())
                    : List.of();
        } catch (IOException | IllegalArgumentException e) {
            throw new StartRejectedException(
                    StartRejectedException.Reason.UNUSABLE_DATA,
                    "the data directory is empty, and file " + file
                            + ", which lists the other members, cannot be read: list them in the members setting, and"
                            + " delete the file",
                    e);
        }
    }

    /** Writes these members to the file, or deletes it if there are none. A failure is logged. */
    public void write(List<Member> others) {
        String text = "# The member asks these when its data folder is empty. Written by Grove.\n"
                + "member=" + owner + "\n"
                + "others=" + MemberMarker.text(others) + "\n";
        try {
            if (!others.isEmpty()) {
                DurableFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
            } else if (Files.exists(file)) {
                Files.delete(file);
            }
        } catch (IOException e) {
            LOG.warn(
                    "event=members_not_noted file={} reason=\"{}\": list all members in the members setting, so that"
                            + " this member finds them if its data directory is lost",
                    file,
                    FileFault.text(e));
        }
    }
}
