package io.grove.comparison;

import io.grove.comparison.badday.BadDay;
import io.grove.deploy.chaos.environment.Delays;
import io.grove.deploy.chaos.environment.LinkFaults;
import io.grove.ensemble.ChildProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies the fault of a case to members of one ensemble.
 *
 * @param namespaces the network namespaces of the members, in their order
 */
record BadDayFaults(BadDayEnsemble ensemble, List<String> namespaces, LinkFaults links, Delays delays) {
    private static final Duration LINK_QUEUE = Duration.ofSeconds(2);

    /** Such syncs make a leader write many small entries, even on a busy machine. */
    private static final Duration FASTER_SYNC = Duration.ofMillis(100);

    /** Ends a fault, or a part of it. */
    interface Revert {
        void run() throws Exception;
    }

    /** Starts the fault on this group of the case's target. */
    Revert inject(BadDay day, List<String> group) throws Exception {
        return switch (day.kind()) {
            case SYNC, STALL, PAUSE, RTT -> injectEach(day, group);
            case LOAD -> slowUnequally(day, group);
            case LOSS -> links.lose(receivers(day, group), day.severity())::run;
            case LINK -> links.limitBandwidth(receivers(day, group), day.severity(), LINK_QUEUE)::run;
        };
    }

    private Revert slowUnequally(BadDay day, List<String> group) throws Exception {
        List<String> others = day.target().isOneMember() ? ensemble.system().memberIds() : List.of();
        others.forEach(member -> ensemble.syncs().slow(member, FASTER_SYNC));
        Revert ofGroup = injectEach(day, group);
        return () -> {
            ofGroup.run();
            others.forEach(ensemble.syncs()::restore);
        };
    }

    private Revert injectEach(BadDay day, List<String> group) throws Exception {
        List<Revert> reverts = new ArrayList<>();
        for (String member : group) {
            reverts.add(injectOne(day, member));
        }
        return () -> {
            for (Revert revert : reverts) {
                revert.run();
            }
        };
    }

    private Revert injectOne(BadDay day, String member) throws Exception {
        return switch (day.kind()) {
            case SYNC, LOAD -> {
                ensemble.syncs().slow(member, day.time());
                yield () -> ensemble.syncs().restore(member);
            }
            case STALL -> {
                ensemble.syncs().stall(member);
                yield () -> ensemble.syncs().restore(member);
            }
            case PAUSE -> {
                ChildProcess process = ensemble.system().process(member);
                process.pause();
                yield () -> resume(process);
            }
            case RTT -> {
                // Only outgoing packets are delayed, so a single distant member contributes the whole round trip.
                delays.set(namespace(member), day.time().dividedBy(day.target().isOneMember() ? 1 : 2));
                yield () -> delays.set(namespace(member), Duration.ZERO);
            }
            case LOSS, LINK -> throw new IllegalStateException(day.name() + " affects links, not members");
        };
    }

    private static void resume(ChildProcess process) throws Exception {
        if (process.isAlive()) {
            process.resume();
        }
    }

    /** The affected receivers of each sender. If all members are affected, their outgoing links cover all links. */
    private Map<String, List<String>> receivers(BadDay day, List<String> group) {
        Map<String, List<String>> receivers = new HashMap<>();
        for (String member : group) {
            String own = namespace(member);
            List<String> others =
                    namespaces.stream().filter(other -> !other.equals(own)).toList();
            receivers.put(own, others);
            if (day.target().isOneMember()) {
                others.forEach(other -> receivers.put(other, List.of(own)));
            }
        }
        return receivers;
    }

    private String namespace(String member) {
        return namespaces.get(ensemble.system().memberIds().indexOf(member));
    }
}
