package io.grove.cli.tenant;

import static io.grove.cli.ConnectedCommand.await;

import io.grove.Grove;
import io.grove.access.MoveState;
import io.grove.api.v1.SyncRequest;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.client.ClientConfig;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.internal.InternalCalls;
import io.grove.client.internal.StreamedBytes;
import io.grove.codec.MoveCodec;
import io.grove.command.Command;
import io.grove.machine.MachineState;
import io.grove.move.v1.BackupTenantRequest;
import io.grove.move.v1.BackupTenantResponse;
import io.grove.move.v1.MoveServiceGrpc;
import io.grove.move.v1.MoveTenantRequest;
import io.grove.move.v1.MoveTenantResponse;
import io.grove.snapshot.SnapshotReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.function.Consumer;

/** The calls for moving a tenant, sent to any member that responds. Failures are thrown as {@link GroveException}. */
public final class TenantCalls implements AutoCloseable {
    private final InternalCalls calls;
    private final GroveAdmin admin;

    /**
     * A tenant's status in an ensemble.
     * @param exists whether the ensemble has the tenant
     * @param moveState the progress of the tenant's move
     * @param sessions some of the sessions that have to end, if the tenant has left
     * @param ensemble the id of the ensemble
     * @param stepBytesMax the size of the largest step that the member accepts
     */
    public record TenantStatus(
            boolean exists, MoveState moveState, List<Long> sessions, String ensemble, long stepBytesMax) {}

    /** Creates the client, which connects on the first call. */
    public TenantCalls(ClientConfig config) {
        calls = new InternalCalls(config);
        admin = Grove.admin(config);
    }

    /** Applies one step of a tenant's move. */
    public TenantStatus apply(Command.MoveTenant step) {
        MoveTenantRequest request =
                MoveTenantRequest.newBuilder().setStep(MoveCodec.bytes(step)).build();
        MoveTenantResponse response = await(calls.call(MoveServiceGrpc.getMoveTenantMethod(), request));
        boolean exists = !response.getPhase().isEmpty();
        MoveState.Phase phase = exists ? MoveState.Phase.valueOf(response.getPhase()) : MoveState.Phase.NONE;
        return new TenantStatus(
                exists,
                new MoveState(phase, response.getMark(), response.getDestination(), response.getLeaseMs()),
                response.getSessionsList(),
                response.getEnsemble(),
                response.getStepBytesMax());
    }

    /** The zxid of the last write. */
    long zxid() {
        return await(calls.call(TreeServiceGrpc.getSyncMethod(), SyncRequest.getDefaultInstance()))
                .getHeader()
                .getZxid();
    }

    GroveAdmin admin() {
        return admin;
    }

    /** Reads and checks a state that has only this tenant. */
    public MachineState backup(String tenant, Consumer<String> omissions) {
        BackupTenantRequest request =
                BackupTenantRequest.newBuilder().setTenant(tenant).build();
        try (var stream = calls.stream(MoveServiceGrpc.getBackupTenantMethod(), request)) {
            var parts = new StreamedBytes<>(stream, BackupTenantResponse::getData);
            BackupTenantResponse first = parts.header().orElseThrow();
            if (!first.getRefusal().isEmpty()) {
                throw new GroveException(Reason.BAD_ARGUMENTS, first.getRefusal());
            }
            first.getOmissionsList().forEach(omissions);
            return SnapshotReader.read(parts);
        } catch (InterruptedIOException e) {
            throw new GroveException(Reason.CLOSED, "interrupted");
        } catch (IOException e) {
            throw new GroveException(Reason.INTERNAL, "the backup of " + tenant + " cannot be read: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        calls.close();
        admin.close();
    }
}
