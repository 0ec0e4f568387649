package io.grove.server.pipeline.checks;

import io.grove.server.security.Authenticator;
import io.grove.server.session.SecretSource;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.server.write.PeerLink;
import java.util.concurrent.Executor;

/**
 * The dependencies of a member's core, besides the log.
 *
 * @param ticker the clock
 * @param scheduler the timer
 * @param heartbeatScheduler the timer for heartbeats, which runs no other tasks
 * @param batcher runs the leader's batcher: one thread, in order
 * @param reads runs long reads, on any number of threads
 * @param peers the connection to the leader
 * @param secrets creates session secrets
 * @param authenticator checks credentials
 */
public record CorePorts(
        Ticker ticker,
        Scheduler scheduler,
        Scheduler heartbeatScheduler,
        Executor batcher,
        Executor reads,
        PeerLink peers,
        SecretSource secrets,
        Authenticator authenticator) {}
