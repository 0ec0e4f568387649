package io.grove.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.Empty;
import io.grove.api.internal.net.FreePorts;
import io.grove.replication.Identity;
import io.grove.replication.IdentityHandshake;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Recognition;
import io.grove.server.config.Settings;
import io.grove.server.testing.TestEnsemble;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a member with a loopback address listens, and whom its peer and Raft ports serve. */
class MemberPortsTest {
    private static final int CONSOLE_PORT = FreePorts.next();
    private static final int CONNECT_MS = 1_000;

    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static Recognition recognition;

    @BeforeAll
    static void start() throws ServerStartException {
        ensemble = TestEnsemble.of(directory, 1, "--console.port=" + CONSOLE_PORT);
        ensemble.startMemberWithDefault("m1", Settings.LISTEN_HOST);
        ensemble.awaitReady();
        recognition = ensemble.server("m1").recognition();
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @Test
    void allPortsAreBoundOnlyToTheMembersOwnAddress() throws IOException {
        for (int port : List.of(
                ensemble.clientPort("m1"),
                ensemble.peerPort("m1"),
                ensemble.raftPort("m1"),
                ensemble.zookeeperPort("m1"),
                ensemble.server("m1").adminPort(),
                CONSOLE_PORT)) {
            connect("127.0.0.1", port);
            assertThatIOException().as("port %d", port).isThrownBy(() -> connect("127.0.0.2", port));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "grove.v1.ClusterService/GetStatus",
                "grove.v1.ClusterService/ListAuditRecords",
                "grove.v1.TreeService/Get",
                "grpc.health.v1.Health/Check",
                "grpc.reflection.v1.ServerReflection/ServerReflectionInfo"
            })
    void peerPortDirectsAClientToTheClientPort(String method) {
        long mismatches = recognition.mismatches();

        Status status = call(ensemble.peerPort("m1"), method, new Metadata());

        assertThat(status.getCode()).isEqualTo(Status.Code.UNIMPLEMENTED);
        assertThat(status.getDescription())
                .startsWith("this is a peer port")
                .endsWith("the client port is 127.0.0.1:" + ensemble.clientPort("m1"));
        assertThat(recognition.mismatches()).isEqualTo(mismatches);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"grove.v1.ClusterService/ListAuditRecords", "grove.peer.v1.ConnectionService/DescribeConnections"
            })
    void onlyAdmittedMembersLearnAboutClients(String method) {
        Identity own = recognition.handshake().sender();
        Member newcomer = new Member(new MemberId("m2"), "127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3");

        assertThat(callAs(own.member(), own.admission(), method).isOk()).isTrue();
        assertThat(callAs(own.member(), Identity.WAITING, method).getDescription())
                .endsWith("has not been admitted to the ensemble");
        assertThat(callAs(newcomer, Identity.JOINING, method).getDescription())
                .endsWith("has not been admitted to the ensemble");
    }

    private static Status callAs(Member member, long admission, String method) {
        Identity own = recognition.handshake().sender();
        Identity caller = new Identity(own.cluster(), own.groupId(), own.affiliation(), member, admission);
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("grove-greeting", Metadata.ASCII_STRING_MARSHALLER),
                new IdentityHandshake(caller, Optional.empty()).encode());
        return call(ensemble.peerPort("m1"), method, headers);
    }

    /** Calls a method with an empty request. */
    private static Status call(int port, String name, Metadata headers) {
        MethodDescriptor.Marshaller<Empty> empty = ProtoUtils.marshaller(Empty.getDefaultInstance());
        MethodDescriptor<Empty, Empty> method = MethodDescriptor.newBuilder(empty, empty)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(name)
                .build();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .build();
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TestEnsemble.LONG);
        Throwable failure = catchThrowable(
                () -> ClientCalls.blockingUnaryCall(channel, method, options, Empty.getDefaultInstance()));
        channel.shutdownNow();
        return failure == null ? Status.OK : Status.fromThrowable(failure);
    }

    private static void connect(String host, int port) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), CONNECT_MS);
        }
    }
}
