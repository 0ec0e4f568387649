package io.grove.server.read;

import io.grove.api.internal.lock.LockNote;
import io.grove.api.internal.lock.LockQueues;
import io.grove.api.internal.lock.QueueEntry;
import io.grove.server.request.Reply;
import io.grove.server.request.ReplyWeight;
import io.grove.server.watch.QueueHead;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Finds the holders of a lock, by the same rules as {@code grove locks}. */
final class HoldersReader {
    private static final long BYTES_MAX = 2 << 20;

    private HoldersReader() {}

    private record Contender(QueueEntry entry, Znode znode) {}

    static Reply read(Reading reading, ZnodePath path) {
        return reading.find(path) == null
                ? new Reply.Holders(List.of())
                : reading.ifReadable(path, queue -> read(reading, path, queue));
    }

    private static Reply read(Reading reading, ZnodePath path, Znode queue) {
        List<Reply.Holder> holders = new ArrayList<>();
        long bytes = 0;
        for (Contender holder : holders(queue)) {
            ZnodePath znode = path.child(holder.entry().name());
            if (!reading.mayRead(znode, holder.znode())) {
                return Reply.Rejection.noAuth(Permission.READ, znode);
            }
            bytes += ReplyWeight.of(znode.value()) + holder.znode().dataLength();
            if (bytes > BYTES_MAX) {
                return Reply.Rejection.tooLarge("the list of holders", bytes, BYTES_MAX);
            }
            holders.add(new Reply.Holder(znode, holder.znode().stat(), value(holder)));
        }
        return new Reply.Holders(holders);
    }

    private static List<Contender> holders(Znode queue) {
        LockQueues<Contender> queues = new LockQueues<>();
        Map<String, Integer> countByPrefix = new HashMap<>();
        Iterator<Map.Entry<String, Znode>> unread = queue.children().iterator();
        while (unread.hasNext()) {
            Map.Entry<String, Znode> child = unread.next();
            Znode znode = child.getValue();
            byte[] head = LockNote.head(znode.data());
            LockNote note = LockNote.of(head);
            QueueEntry entry = QueueEntry.of(child.getKey(), note).orElse(null);
            if (entry == null || znode.owner().isNone()) {
                continue;
            }
            queues.add(
                    new Contender(entry, znode),
                    "/" + entry.name(),
                    znode.owner().value(),
                    head);
            // Skip the contenders that certainly wait, so that a long queue costs no more than a short one.
            if (entry.isNamedByGrove()
                    && !entry.isWide()
                    && countByPrefix.merge(entry.prefix(), 1, Integer::sum) > note.holders()
                    && !entry.isReader()) {
                unread = QueueHead.childrenAfterQueue(queue, entry.prefix(), entry.name());
            }
        }
        List<Contender> holders = new ArrayList<>();
        queues.forEach((path, contenders) -> contenders.stream()
                .filter(contender -> contender.standing() == LockQueues.Standing.HOLDS)
                .forEach(contender -> holders.add(contender.znode())));
        // A contender behind one of another recipe is about to leave, without having held the lock.
        holders.stream()
                .map(Contender::entry)
                .filter(entry -> entry.kind().isPresent())
                .findFirst()
                .ifPresent(first -> holders.removeIf(holder -> holder.entry().conflictsWith(first)));
        return holders;
    }

    /**
     * The text that a holder has stored in its znode. In Grove's own locks it follows the permit count; otherwise it is
     * the whole data.
     */
    private static String value(Contender holder) {
        byte[] data = holder.znode().data();
        if (holder.entry().prefix().equals(QueueEntry.LOCK)) {
            return LockNote.of(data).name();
        }
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    }
}
