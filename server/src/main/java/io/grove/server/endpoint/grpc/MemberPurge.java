package io.grove.server.endpoint.grpc;

import io.grove.api.internal.health.SizedLimits;
import io.grove.history.v1.PurgeHistoryRequest;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.history.StoredReads;
import io.grove.tree.SessionId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Erases the deleted and overwritten values from this member: first from its memory, then from its disk and its
 * backups, because the snapshot that replaces the files contains the stored results of writes.
 */
final class MemberPurge {
    private static final long RESULTS_CHECK_MS = 50;
    private static final int NAMED_SESSIONS_MAX = 20;

    private final EndpointServices services;

    MemberPurge(EndpointServices services) {
        this.services = services;
    }

    /**
     * Blocks until the purge has ended. The member must have all acknowledged writes.
     *
     * @throws RejectedException if a value remains that only the operator may remove; all others are erased
     */
    void run(PurgeHistoryRequest request) throws IOException {
        try {
            erase(request);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new IOException(
                    "the purge has not finished" + (cause instanceof TimeoutException ? " in time" : ": " + cause), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the member is stopping");
        }
    }

    private void erase(PurgeHistoryRequest request) throws ExecutionException, InterruptedException {
        StoredReads reads = StoredReads.outdatedIn(services.core().forgetEarlierValues());
        long limitMs =
                SizedLimits.purge(services.core().state().footprint().bytes()).toMillis();
        List<SessionId> keeping = awaitRelease(reads);
        // The requested Raft term is capped at the current term, because a future term would make this member resign
        // one leadership after another.
        long term = Math.min(request.getTerm(), services.log().status().term());
        services.history().get().purge(term, limitMs).get();
        if (!keeping.isEmpty()) {
            throw RejectedException.badArguments("sessions still store the result of a commit that read a deleted or"
                    + " overwritten value: " + names(keeping) + "; repeat the purge after their next write, or after"
                    + " `grove sessions kill`");
        }
        if (request.getReplaceBackups()) {
            services.replaceBackups()
                    .get()
                    .orTimeout(limitMs, TimeUnit.MILLISECONDS)
                    .get();
        } else if (services.config().get(Settings.BACKUP_DIRECTORY).isPresent()) {
            throw RejectedException.badArguments("the scheduled backups in backup.folder still have the values: repeat"
                    + " the purge with --replace-backups, which takes a new backup and deletes all earlier ones");
        }
    }

    /** Gives the sessions some time for their next write, and returns those that keep their results. */
    private List<SessionId> awaitRelease(StoredReads reads) throws ExecutionException, InterruptedException {
        CompletableFuture<List<SessionId>> result = new CompletableFuture<>();
        checkRelease(reads, services.config().get(Settings.REQUEST_TIMEOUT), result);
        return result.get();
    }

    private void checkRelease(StoredReads reads, long remainingMs, CompletableFuture<List<SessionId>> result) {
        List<SessionId> keeping = reads.sessionsIn(services.core().state());
        if (keeping.isEmpty() || remainingMs <= 0) {
            result.complete(keeping);
        } else {
            services.scheduler()
                    .schedule(() -> checkRelease(reads, remainingMs - RESULTS_CHECK_MS, result), RESULTS_CHECK_MS);
        }
    }

    private static String names(List<SessionId> sessions) {
        String first =
                sessions.stream().limit(NAMED_SESSIONS_MAX).map(String::valueOf).collect(Collectors.joining(", "));
        int others = sessions.size() - NAMED_SESSIONS_MAX;
        return others > 0 ? first + " and " + others + " more" : first;
    }
}
