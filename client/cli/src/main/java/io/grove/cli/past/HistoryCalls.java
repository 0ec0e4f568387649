package io.grove.cli.past;

import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.MemberAddress;
import io.grove.client.internal.BlockingStream;
import io.grove.client.internal.InternalCalls;
import io.grove.client.internal.StreamedBytes;
import io.grove.history.History;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.v1.HistoryServiceGrpc;
import io.grove.history.v1.Origin;
import io.grove.history.v1.PurgeHistoryRequest;
import io.grove.history.v1.PurgeHistoryResponse;
import io.grove.history.v1.ReadHistoryRequest;
import io.grove.history.v1.ReadHistoryResponse;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Calls the history service of one member. Failures are thrown as {@link GroveException}. */
public final class HistoryCalls implements AutoCloseable {
    private final InternalCalls calls;

    /** Creates the client, which connects on the first call. */
    public HistoryCalls(ClientConfig config, MemberAddress member) {
        calls = new InternalCalls(config.withLearnMembers(false).withMembers(List.of(member)));
    }

    /** The subtrees that a tenant's owner gets instead of the whole history. */
    public record Interest(List<ZnodePath> tops, boolean isOnlyState) {}

    /**
     * Begins to read the history after the log position {@code after} or, if that is empty, from the snapshot for the
     * moment {@code from}.
     */
    public HistoryStream read(Moment from, Optional<Mark> after, boolean isStale, Interest interest)
            throws IOException {
        ReadHistoryRequest.Builder request = ReadHistoryRequest.newBuilder()
                .setZxid(from.zxid())
                .setTimeMs(from.timeMs())
                .setStale(isStale)
                .setOnlyState(interest.isOnlyState());
        interest.tops().forEach(top -> request.addPaths(top.value()));
        after.ifPresent(mark -> request.setAfterIndex(mark.index()).setAfterZxid(mark.zxid()));
        return new HistoryStream(calls.stream(HistoryServiceGrpc.getReadHistoryMethod(), request.build()));
    }

    /** Purges the history up to the end of this term. Completes with the member's id, which 0.3.0 leaves empty. */
    public CompletableFuture<String> purge(long term, boolean replacesBackups) {
        PurgeHistoryRequest request = PurgeHistoryRequest.newBuilder()
                .setTerm(term)
                .setReplaceBackups(replacesBackups)
                .build();
        return calls.call(HistoryServiceGrpc.getPurgeHistoryMethod(), request)
                .thenApply(PurgeHistoryResponse::getMember);
    }

    @Override
    public void close() {
        calls.close();
    }

    /** The streamed bytes of a history, and information about the sending member. */
    public static final class HistoryStream extends StreamedBytes<ReadHistoryResponse> {
        private final ReadHistoryResponse first;

        private HistoryStream(BlockingStream<ReadHistoryRequest, ReadHistoryResponse> parts) throws IOException {
            super(parts, ReadHistoryResponse::getData);
            this.first = header().orElse(ReadHistoryResponse.getDefaultInstance());
        }

        /** The id of the member's ensemble, if the ensemble has one. */
        public Optional<UUID> ensemble() {
            return Optional.of(first.getOrigin().getEnsemble())
                    .filter(id -> !id.isEmpty())
                    .map(UUID::fromString);
        }

        /** Whether the member sends only the requested subtrees. */
        public boolean hasOnlySubtrees() {
            return first.getOrigin().getOnlySubtrees();
        }

        /** The log's clock, as the member reports it. */
        History.LogTime logTime(long presentMs) {
            Origin origin = first.getOrigin();
            return new History.LogTime(origin.getTimeMs(), presentMs, origin.getClockJumpsMap());
        }

        /** Whether the member has heard from a leader recently. */
        public boolean isInContact() {
            return first.getOrigin().getInContact();
        }
    }
}
