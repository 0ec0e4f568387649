package io.grove.server.endpoint;

import io.grove.history.KeptHistory;
import io.grove.replication.ReplicatedLog;
import io.grove.server.check.CheckMonitor;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.OpenPort;
import io.grove.server.digest.DigestExchange;
import io.grove.server.members.MemberAdministration;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.security.Authenticator;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.server.tracing.Spans;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a member that the client endpoints use.
 *
 * @param config the configuration
 * @param core the pipeline and the state
 * @param authenticator checks credentials
 * @param log term, role and indexes
 * @param notReadyReason why this member is not ready for clients; empty when it is
 * @param openPorts the ports that anyone who reaches them can use
 * @param backupProblem why scheduled backups do not work; empty when they do
 * @param replaceBackups replaces the scheduled backups with a new one
 * @param checks checks the links, and whether the member could restart
 * @param digests the comparison of states between members
 * @param members the membership, and membership changes
 * @param initEnsemble creates the ensemble; completes with false if it exists
 * @param ensemble the id of the ensemble, if it has one
 * @param history the history that this member keeps
 * @param meters records the requests
 * @param audit records who did what
 * @param spans begins the spans of requests; null when tracing is off
 * @param ticker the clock
 * @param scheduler the timer
 */
public record EndpointServices(
        GroveConfig config,
        MemberCore core,
        Authenticator authenticator,
        ReplicatedLog log,
        Supplier<String> notReadyReason,
        Supplier<List<OpenPort>> openPorts,
        Supplier<String> backupProblem,
        Supplier<CompletableFuture<Void>> replaceBackups,
        CheckMonitor checks,
        DigestExchange digests,
        MemberAdministration members,
        Supplier<CompletableFuture<Boolean>> initEnsemble,
        Supplier<Optional<UUID>> ensemble,
        Supplier<KeptHistory> history,
        ServerMeters meters,
        AuditedRequests audit,
        @Nullable Spans spans,
        Ticker ticker,
        Scheduler scheduler) {}
