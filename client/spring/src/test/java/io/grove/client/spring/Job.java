package io.grove.client.spring;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A bean whose job records the fencing token of each run. */
class Job implements Runnable {
    private final List<Long> tokens = new CopyOnWriteArrayList<>();

    @Override
    @LeaderOnly
    public void run() {
        tokens.add(CurrentLeadership.get().fencingToken());
    }

    public List<Long> tokens() {
        return tokens;
    }
}
