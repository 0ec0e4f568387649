package io.grove.server.endpoint.grpc;

import io.grove.access.Duty;
import io.grove.access.Tenant;
import io.grove.api.v1.BackupRequest;
import io.grove.api.v1.BackupResponse;
import io.grove.api.v1.BackupSummary;
import io.grove.machine.MachineState;
import io.grove.machine.TenantCopy;
import io.grove.move.v1.BackupTenantRequest;
import io.grove.move.v1.BackupTenantResponse;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.history.replay.HistorySensitivity;
import io.grove.server.request.Operation;
import io.grove.snapshot.SnapshotWriter;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.HexFormat;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves backups, one at a time. The state is immutable, so a slow client costs only the memory for the parts that were
 * replaced since.
 */
final class BackupCalls {
    private static final Logger LOG = LoggerFactory.getLogger(BackupCalls.class);

    private final EndpointServices services;
    private final Headers headers;
    private final LongCalls calls;
    private final ReadableBackups readable;

    /** The executor sends the rejections; the writer writes backups, which takes long. */
    BackupCalls(
            EndpointServices services,
            Headers headers,
            HistorySensitivity sensitivity,
            Executor executor,
            Executor writer) {
        this.services = services;
        this.headers = headers;
        this.readable = new ReadableBackups(sensitivity);
        this.calls = new LongCalls(services, executor, writer, 1, "this member is already making a backup");
    }

    void run(BackupRequest request, StreamObserver<BackupResponse> observer) {
        calls.run(Operation.BACKUP, Duty.BACKUP, request.getStale(), observer, this::write);
    }

    void run(BackupTenantRequest request, StreamObserver<BackupTenantResponse> observer) {
        calls.run(Operation.BACKUP, Duty.BACKUP, false, observer, (caller, response) -> {
            BackupTenantResponse.Builder first = BackupTenantResponse.newBuilder();
            MachineState present = services.core().state();
            TenantCopy copy;
            try {
                Tenant.checkName(request.getTenant());
                copy = TenantCopy.of(present, request.getTenant(), first::addOmissions);
            } catch (IllegalArgumentException e) {
                response.put(first.setRefusal(String.valueOf(e.getMessage())).build());
                return;
            }
            MachineState state = readable.forCaller(caller, present, copy.state());
            services.audit().done(caller, SessionId.NONE, Operation.BACKUP);
            response.put(first.build());
            SnapshotWriter.write(
                    state,
                    response.bytes(data ->
                            BackupTenantResponse.newBuilder().setData(data).build()));
        });
    }

    private void write(Caller caller, FlowControlledStream<BackupResponse> response) throws IOException {
        MachineState present = services.core().state();
        MachineState state = readable.forCaller(caller, present, present);
        services.audit().done(caller, SessionId.NONE, Operation.BACKUP);
        CRC32C checksum = new CRC32C();
        AtomicLong bytes = new AtomicLong();
        try {
            response.put(BackupResponse.newBuilder()
                    .setHeader(headers.at(state.zxid()))
                    .build());
            SnapshotWriter.write(state, services.ensemble().get(), response.bytes(data -> {
                checksum.update(data.asReadOnlyByteBuffer());
                bytes.addAndGet(data.size());
                return BackupResponse.newBuilder().setData(data).build();
            }));
            response.put(BackupResponse.newBuilder()
                    .setSummary(BackupSummary.newBuilder()
                            .setBytes(bytes.get())
                            .setChecksum((int) checksum.getValue())
                            .setDigest(HexFormat.of().toHexDigits(state.digest()))
                            .setZnodes(state.tree().znodeCount()))
                    .build());
        } catch (IOException e) {
            LOG.warn("event=backup_ended zxid={} bytes={} cause=\"{}\"", state.zxid(), bytes, e.getMessage());
            throw e;
        }
        LOG.info("event=backup zxid={} bytes={}", state.zxid(), bytes);
    }
}
