package io.grove.server.console;

import io.grove.api.v1.ScannedNode;
import io.grove.api.v1.Stat;
import io.grove.server.watch.ContenderName;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A client that holds or waits for a lock, or leads or waits to lead, as its ephemeral znode says. The same znodes
 * count as for {@code grove locks}: those of Grove's clients, Curator and kazoo.
 *
 * @param queue path of the lock or election
 * @param label the name of its znode
 * @param places how many clients may hold the lock at the same time as this one; {@link #SHARED} for readers
 * @param name its name, may be empty
 * @param path its znode
 * @param stat metadata of its znode
 */
record Contender(String queue, ContenderName label, int places, String name, String path, Stat stat) {
    static final int SHARED = Integer.MAX_VALUE;

    /** What a znode's data begins with: how the lock is held, then the name. Other data is a name. */
    private static final Pattern NOTE =
            Pattern.compile("(exclusive|shared|slots=([1-9][0-9]{0,3}))(?: (.*))?", Pattern.DOTALL);

    static Optional<Contender> of(ScannedNode znode) {
        if (znode.getStat().getEphemeralOwner() == 0) {
            return Optional.empty();
        }
        int slash = znode.getPath().lastIndexOf('/');
        ContenderName label = ContenderName.of(znode.getPath().substring(slash + 1));
        if (label == null) {
            return Optional.empty();
        }
        String text = znode.getData().toStringUtf8();
        Matcher note = NOTE.matcher(text);
        boolean isNote = note.matches();
        return Optional.of(new Contender(
                slash == 0 ? "/" : znode.getPath().substring(0, slash),
                label,
                places(label, isNote ? places(note) : 1),
                isNote ? orEmpty(note.group(3)) : text,
                znode.getPath(),
                znode.getStat()));
    }

    /** Only Grove's own name for locks says in the data how it is held. */
    private static int places(ContenderName label, int noted) {
        if (label.marker().equals("__READ__") || label.marker().equals("__rlock__")) {
            return SHARED;
        }
        return label.prefix().equals("lock-") ? noted : 1;
    }

    private static int places(Matcher note) {
        if (note.group(2) != null) {
            return Integer.parseInt(note.group(2));
        }
        return note.group(1).equals("shared") ? SHARED : 1;
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    String number() {
        return label.number();
    }
}
