package io.grove.server.watch;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.grove.api.internal.lock.QueueEntry;
import io.grove.collection.PersistentSortedMap;
import io.grove.machine.MachineState;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * The head of a queue of znodes with the same sequential path: its first znodes, such as the holders of a lock.
 *
 * <p>Names are sorted as text, which is numeric order for ten digits. Longer numbers, which begin after 10,000,000,000
 * znodes, come after all others, and get no turn watch (a watch that fires when its znode reaches the head).
 *
 * <p>The contenders of a lock or election ({@link QueueEntry}) form one queue whatever their prefixes. A contender gets
 * a turn watch only if the others are of the same kind; in a mixed queue its client reads the children and decides.
 *
 * @param queue the znodes' parent
 * @param prefix the znodes' name without the sequence number
 * @param permits the number of znodes in the head
 */
public record QueueHead(ZnodePath queue, String prefix, int permits) {
    /**
     * The most children outside the queue that are searched. With more, a contender gets no watch for reaching the
     * head.
     */
    private static final int OTHERS_MAX = 1_000;

    /** A new contender is compared with this many contenders at the front of the queue, and with its predecessor. */
    private static final int COMPARED_MAX = 32;

    private static final long NUMBER_MAX = 9_999_999_999L;

    private static final String SLOTS = "slots=";
    private static final int SLOTS_LENGTH_MAX = "slots=1000 ".length();

    /**
     * Whether this existing znode is eligible for a watch that fires when it reaches the head. The work does not grow
     * with the number of its siblings.
     */
    public boolean includes(ZnodePath znode, MachineState state) {
        String name = znode.name();
        Znode parent = state.tree().find(queue);
        Znode own = parent == null ? null : parent.child(name);
        if (parent == null || own == null || !isQueued(name)) {
            return false;
        }
        return !isContender(name, own)
                || (followsItsKind(parent.children(), name, slots(own)) && !mayHaveForeign(parent, name));
    }

    /** Whether this existing znode is in the head. */
    public boolean isOf(ZnodePath znode, MachineState state) {
        return first(state).contains(znode);
    }

    /** The znodes in the head. A semaphore's contenders do not share the head with a contender of another kind. */
    List<ZnodePath> first(MachineState state) {
        List<ZnodePath> first = new ArrayList<>();
        Znode parent = state.tree().find(queue);
        if (parent == null) {
            return first;
        }
        String slots = null;
        String beyond = prefix + (char) ('9' + 1);
        for (Map.Entry<String, Znode> child : parent.children().entriesFrom(lowest())) {
            String name = child.getKey();
            if (first.size() == permits || name.compareTo(beyond) >= 0) {
                break;
            }
            if (isQueued(name)) {
                String own = slots(child.getValue());
                if (slots != null && !slots.equals(own)) {
                    break;
                }
                slots = own;
                first.add(queue.child(name));
            }
        }
        return first;
    }

    private boolean followsItsKind(PersistentSortedMap<String, Znode> children, String name, String slots) {
        int compared = 0;
        for (Map.Entry<String, Znode> child : children.entriesFrom(lowest())) {
            if (child.getKey().equals(name)) {
                return true;
            }
            if (!isOfKind(child, slots)) {
                return false;
            }
            if (++compared == COMPARED_MAX) {
                break;
            }
        }
        return isOfKind(children.descendingBefore(name).iterator().next(), slots);
    }

    private boolean isOfKind(Map.Entry<String, Znode> child, String slots) {
        return isQueued(child.getKey())
                && isContender(child.getKey(), child.getValue())
                && slots(child.getValue()).equals(slots);
    }

    /**
     * Whether contenders of another kind may exist. Searches the children that sort before and after the queue.
     */
    private boolean mayHaveForeign(Znode parent, String own) {
        Iterator<Map.Entry<String, Znode>> below =
                parent.children().descendingBefore(lowest()).iterator();
        Iterator<Map.Entry<String, Znode>> above = childrenAfterQueue(parent, prefix, own);
        for (int searched = 0; below.hasNext() || above.hasNext(); searched++) {
            Map.Entry<String, Znode> child = below.hasNext() ? below.next() : above.next();
            String name = child.getKey();
            if (searched == OTHERS_MAX || (!isQueued(name) && isContender(name, child.getValue()))) {
                return true;
            }
        }
        return false;
    }

    /** Skips the rest of a queue: returns the children that sort after this one, and after the queue's newest znode. */
    public static Iterator<Map.Entry<String, Znode>> childrenAfterQueue(Znode parent, String prefix, String name) {
        String number = Long.toString(Math.min(parent.createCount(), NUMBER_MAX));
        String end = prefix + "0".repeat(QueueEntry.DIGITS - number.length()) + number;
        return parent.children()
                .entriesAfter(name.compareTo(end) > 0 ? name : end)
                .iterator();
    }

    private static boolean isContender(String name, Znode znode) {
        return !znode.owner().equals(SessionId.NONE)
                && QueueEntry.of(name, null).isPresent();
    }

    /** The first word of the data of a semaphore's contender, such as {@code slots=3}; empty for other znodes. */
    private String slots(Znode znode) {
        byte[] data = znode.data();
        if (data == null || !prefix.equals("lock-")) {
            return "";
        }
        String start = new String(data, 0, Math.min(data.length, SLOTS_LENGTH_MAX), US_ASCII);
        int space = start.indexOf(' ');
        return !start.startsWith(SLOTS) ? "" : space < 0 ? start : start.substring(0, space);
    }

    private boolean isQueued(String name) {
        return name.length() == prefix.length() + QueueEntry.DIGITS && name.startsWith(prefix);
    }

    /** The lower bound of the names that continue the prefix with a digit. */
    private String lowest() {
        return prefix + '0';
    }
}
