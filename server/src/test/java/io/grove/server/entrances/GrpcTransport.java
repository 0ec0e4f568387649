package io.grove.server.entrances;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grove.api.v1.AccessServiceGrpc;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.LockServiceGrpc;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.api.v1.WatchMode;
import io.grove.api.v1.WatchRequest;
import io.grove.api.v1.WatchServiceGrpc;
import io.grove.server.testing.Failures;
import io.grove.server.testing.TestEnsemble;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** gRPC calls on a connection of their own. */
final class GrpcTransport implements Transport {
    private static final Map<String, MethodDescriptor<?, ?>> METHODS = Stream.of(
                    TreeServiceGrpc.getServiceDescriptor(),
                    SessionServiceGrpc.getServiceDescriptor(),
                    LockServiceGrpc.getServiceDescriptor(),
                    WatchServiceGrpc.getServiceDescriptor(),
                    ClusterServiceGrpc.getServiceDescriptor(),
                    AccessServiceGrpc.getServiceDescriptor())
            .flatMap(service -> service.getMethods().stream())
            .collect(Collectors.toUnmodifiableMap(MethodDescriptor::getFullMethodName, method -> method));

    private final ManagedChannel channel;

    GrpcTransport(int port, User user) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), user.authorization());
        channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .build();
    }

    Channel channel() {
        return channel;
    }

    @Override
    @SuppressWarnings("unchecked")
    public Response call(String name, String json) {
        MethodDescriptor<Message, Message> method =
                (MethodDescriptor<Message, Message>) METHODS.get("grove.v1." + name);
        Message.Builder request = ((PrototypeMarshaller<Message>) method.getRequestMarshaller())
                .getMessagePrototype()
                .newBuilderForType();
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TestEnsemble.LONG.toSeconds(), TimeUnit.SECONDS);
        try {
            JsonFormat.parser().merge(json.replace('\'', '"'), request);
            Message response = ClientCalls.blockingUnaryCall(channel, method, options, request.build());
            return Response.parse(JsonFormat.printer().print(response));
        } catch (StatusRuntimeException rejected) {
            return Response.parse("{'details':[{'debug':{'reason':'" + Failures.reason(rejected) + "'}}]}");
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(json, e);
        }
    }

    @Override
    public String watch(String path) {
        WatchRequest request = WatchRequest.newBuilder()
                .setPath(path)
                .setMode(WatchMode.WATCH_MODE_PERSISTENT)
                .build();
        try {
            WatchServiceGrpc.newBlockingStub(channel).watch(request).next();
            return Client.OK;
        } catch (StatusRuntimeException rejected) {
            return Failures.reason(rejected);
        }
    }

    @Override
    public void leave() {
        channel.shutdownNow();
    }
}
