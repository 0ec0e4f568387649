package io.grove.server.endpoint.grpc.mapping;

import io.grove.api.v1.Consistency;
import io.grove.api.v1.ReadOptions;
import io.grove.api.v1.ResponseHeader;
import io.grove.replication.ReplicatedLog;
import io.grove.server.config.GroveConfig;
import io.grove.server.request.ServerResponse;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Creates response headers. */
public final class Headers {
    private final GroveConfig.Ensemble ensemble;
    private final ReplicatedLog log;
    private final LongSupplier staleness;
    private final Supplier<Optional<UUID>> ensembleId;

    /** The ensemble ID as text. It never changes once it is known, so it is not looked up for each response. */
    private volatile String knownId = "";

    public Headers(
            GroveConfig.Ensemble ensemble,
            Supplier<Optional<UUID>> ensembleId,
            ReplicatedLog log,
            LongSupplier staleness) {
        this.ensembleId = ensembleId;
        this.staleness = staleness;
        this.ensemble = ensemble;
        this.log = log;
    }

    public ResponseHeader at(long zxid) {
        return builder(zxid).build();
    }

    /** The header of a response; for a write it includes the write's zxid. */
    public ResponseHeader of(ServerResponse response) {
        ResponseHeader.Builder header = builder(response.zxid());
        return response.writeZxid() == 0
                ? header.build()
                : header.setWriteZxid(response.writeZxid()).build();
    }

    /** The header of a read's response. It reports the possible staleness if the client allowed a stale read. */
    public ResponseHeader ofRead(ReadOptions read, ServerResponse response) {
        return read.getConsistency() == Consistency.CONSISTENCY_STALE ? ofStale(response) : of(response);
    }

    /** The header of a STALE read's response. Before this member has caught up, the staleness is unknown. */
    private ResponseHeader ofStale(ServerResponse response) {
        long staleMs = staleness.getAsLong();
        ResponseHeader header = of(response);
        return staleMs < 0
                ? header
                : header.toBuilder()
                        .setStaleness(FieldMapping.duration(staleMs))
                        .build();
    }

    private ResponseHeader.Builder builder(long zxid) {
        return ResponseHeader.newBuilder()
                .setCluster(ensemble.cluster())
                .setMember(ensemble.self().value())
                .setTerm(log.status().term())
                .setZxid(zxid)
                .setEnsemble(ensembleId());
    }

    private String ensembleId() {
        if (knownId.isEmpty()) {
            ensembleId.get().ifPresent(id -> knownId = id.toString());
        }
        return knownId;
    }
}
