package io.grove.server.endpoint.grpc;

import static io.grove.server.testing.Failures.reasonOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grove.api.v1.Acl;
import io.grove.api.v1.AclEntry;
import io.grove.api.v1.CommitOperation;
import io.grove.api.v1.CommitRequest;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.ErrorReason;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.GetRequest;
import io.grove.api.v1.Identity;
import io.grove.api.v1.Permission;
import io.grove.api.v1.Request;
import io.grove.api.v1.SetRequest;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.server.ServerStartException;
import io.grove.server.endpoint.grpc.mapping.WireScan;
import io.grove.server.testing.StreamClient;
import io.grove.server.testing.TestEnsemble;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import java.nio.file.Path;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the checks that a real member applies to messages before parsing them. */
@Tag("ensemble")
class MessageLimitsTest {
    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;

    @BeforeAll
    static void start() throws ServerStartException {
        ensemble = TestEnsemble.start(directory, 1);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @Test
    void aRequestWithTooManyElementsDoesNotEndItsStream() {
        StreamClient session = StreamClient.open(ensemble.channel("m1"), 60_000);
        session.opened();

        session.send(
                write(1).setCreate(create("/before", 0)),
                write(2).setCommit(commit(30_000, CreateRequest.newBuilder())),
                write(3).setCommit(commit(5_000, CreateRequest.newBuilder().setAcl(acl(30)))),
                write(4).setCreate(create("/after", 0)));

        assertThat(session.response(1).hasCreate()).isTrue();
        assertThat(session.response(2).getError().getReason()).isEqualTo(ErrorReason.ERROR_REASON_TOO_LARGE);
        assertThat(session.response(2).getError().getMetadataMap()).containsEntry("actual", "30000");
        assertThat(session.response(3).getError().getMessage()).isEqualTo("the request has more than 250000 elements");
        assertThat(session.response(4).hasCreate()).isTrue();
    }

    @Test
    void largeAndSmallFramesKeepTheirOrderAndReleaseTheirMemory() {
        StreamClient session = StreamClient.open(ensemble.channel("m1"), 60_000);
        session.opened();
        session.send(write(1).setCreate(create("/order", 0)));

        // Together these requests exceed a connection's memory budget.
        for (int i = 0; i < 150; i++) {
            String path = "/" + "n".repeat(i % 3 == 0 ? 10 : 1_000_000);
            session.send(Request.newBuilder()
                    .setXid(100 + i)
                    .setGet(GetRequest.newBuilder().setPath(path)));
            session.send(write(i + 2)
                    .setXid(1_000 + i)
                    .setSet(SetRequest.newBuilder().setPath("/order").setExpectedVersion(i)));
            assertThat(session.response(i % 5 == 0 ? 1_000 + i : 1).hasError()).isFalse();
        }

        assertThat(session.response(1_149).getSet().getStat().getVersion()).isEqualTo(150);
    }

    @Test
    void compressedMessagesAreReadUpToTheLimit() {
        TreeServiceGrpc.TreeServiceBlockingStub tree = tree().withCompression("gzip");

        assertThat(tree.create(create("/light", 10).build()).getStat().getDataLength())
                .isEqualTo(10);
        assertThat(tree.create(create("/heavy", 1 << 20).build()).getStat().getDataLength())
                .isEqualTo(1 << 20);
        assertThat(reasonOf(() -> tree.create(create("/beyond", 9 << 20).build())))
                .isEqualTo("TOO_LARGE");
    }

    @Test
    void aMessageThatIsTooLongIsRejectedAtItsFirstFrame() {
        assertThat(reasonOf(() -> tree().create(create("/long", 9 << 20).build())))
                .isEqualTo("TOO_LARGE");
        assertThat(tree().exists(ExistsRequest.newBuilder().setPath("/").build())
                        .hasStat())
                .isTrue();
    }

    @Test
    void unknownFieldsCountInEveryService() {
        UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
        Collections.nCopies(300_000, ByteString.EMPTY).forEach(field::addLengthDelimited);
        HealthCheckRequest request = HealthCheckRequest.newBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(9, field.build()).build())
                .build();

        assertThat(reasonOf(
                        () -> HealthGrpc.newBlockingStub(ensemble.channel("m1")).check(request)))
                .isEqualTo("TOO_LARGE");
    }

    @Test
    void theValidCommitWithMostElementsIsWithinTheLimit() throws Exception {
        // About 17 MB in the log, more than any member allows.
        CommitRequest commit =
                commit(10_000, CreateRequest.newBuilder().setAcl(acl(8))).build();

        WireScan.check(commit.toByteString().newCodedInput(), CommitRequest.getDescriptor());
    }

    @Test
    void aFullFrameOfALibraryFitsAtTheLowestRequestLimit(@TempDir Path other) throws ServerStartException {
        try (TestEnsemble strict =
                TestEnsemble.start(other, 1, "--data.bytes.max=32KiB", "--request.bytes.max=64KiB")) {
            StreamClient session = StreamClient.open(strict.channel("m1"), 60_000);
            session.opened();

            session.send(IntStream.rangeClosed(1, 8)
                    .mapToObj(number -> write(number).setCreate(create("/" + number, 32_000)))
                    .toArray(Request.Builder[]::new));

            assertThat(session.response(8).hasCreate()).isTrue();
            session.close();
        }
    }

    private static TreeServiceGrpc.TreeServiceBlockingStub tree() {
        return TreeServiceGrpc.newBlockingStub(ensemble.channel("m1"));
    }

    private static Request.Builder write(int number) {
        return Request.newBuilder().setXid(number).setWriteNumber(number);
    }

    private static CreateRequest.Builder create(String path, int dataBytes) {
        return CreateRequest.newBuilder().setPath(path).setData(ByteString.copyFrom(new byte[dataBytes]));
    }

    private static CommitRequest.Builder commit(int operations, CreateRequest.Builder create) {
        CommitOperation operation =
                CommitOperation.newBuilder().setCreate(create).build();
        return CommitRequest.newBuilder().addAllOperations(Collections.nCopies(operations, operation));
    }

    private static Acl acl(int entries) {
        AclEntry entry = AclEntry.newBuilder()
                .setIdentity(Identity.newBuilder().setScheme("ip").setId("::1"))
                .addPermissions(Permission.PERMISSION_READ)
                .build();
        return Acl.newBuilder()
                .addAllEntries(Collections.nCopies(entries, entry))
                .build();
    }
}
