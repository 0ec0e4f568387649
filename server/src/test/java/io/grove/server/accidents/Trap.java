package io.grove.server.accidents;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * A crash between two particular steps of a change. Each step of a command logs two member lists, the joint one and the
 * new one. The trap lets one of these lists reach only the chosen members, and cuts the victims off as soon as those
 * have it. A victim that receives the list has it on its disk, and does not answer. Thread-safe.
 */
final class Trap {
    private final Links links;
    private final Plan plan;
    private final Set<String> reached = new HashSet<>();
    private long lastIndex;
    private int lists;
    private boolean isSprung;

    /**
     * Where the crash lands.
     *
     * @param list which of the lists that the change logs, from 1; 0 for the time in which a new member is filled
     * @param members all that take part in the change
     * @param receivers those that receive this list
     * @param victims those that crash
     */
    record Plan(int list, Set<String> members, Set<String> receivers, Set<String> victims) {
        @Override
        public String toString() {
            String what = list == 0 ? "the first data" : (list % 2 == 1 ? "joint" : "new") + " list " + (list + 1) / 2;
            return "crash of " + new TreeSet<>(victims) + " when " + what + " has reached " + new TreeSet<>(receivers);
        }
    }

    /** With the log index of the member list before the change. */
    Trap(Links links, Plan plan, long listIndex) {
        this.links = links;
        this.plan = plan;
        this.lastIndex = listIndex;
    }

    Set<String> members() {
        return plan.members();
    }

    /** Whether a member may receive these entries. */
    synchronized boolean passes(String to, List<LogEntryProto> entries) {
        if (plan.list() == 0) {
            if (!entries.isEmpty()) {
                fills(to);
            }
            return true;
        }
        for (LogEntryProto entry : entries) {
            if (entry.hasConfigurationEntry() && entry.getIndex() > lastIndex && lists < plan.list()) {
                lastIndex = entry.getIndex();
                lists++;
            }
        }
        if (!holds() || entries.stream().noneMatch(entry -> entry.getIndex() >= lastIndex)) {
            return true;
        }
        boolean isReceiver = plan.receivers().contains(to);
        if (isReceiver) {
            reached.add(to);
            if (plan.victims().contains(to)) {
                links.cut(to);
            }
        }
        if (reached.containsAll(plan.receivers())) {
            spring();
        }
        return isReceiver;
    }

    /** A member receives entries or a snapshot. */
    synchronized void fills(String to) {
        if (plan.list() == 0 && plan.receivers().contains(to)) {
            spring();
        }
    }

    /** Whether the leader has sent the list. */
    synchronized boolean holds() {
        return isSprung || (plan.list() > 0 && lists == plan.list());
    }

    synchronized boolean isSprung() {
        return isSprung;
    }

    /** Cuts the victims off, wherever the change is. */
    synchronized void spring() {
        isSprung = true;
        plan.victims().forEach(links::cut);
    }
}
