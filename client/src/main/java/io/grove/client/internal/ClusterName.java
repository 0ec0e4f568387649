package io.grove.client.internal;

import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.GetStatusRequest;
import io.grove.client.internal.transport.Loop;
import io.grpc.Channel;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Asks a member to which ensemble it belongs, because errors do not say that. */
final class ClusterName {
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private ClusterName() {}

    /** The name arrives on the loop; it is empty if the member does not answer. */
    static void ask(Channel channel, Loop loop, Consumer<String> answered) {
        UnaryCall.stub(ClusterServiceGrpc.newStub(channel), loop, LIMIT_NANOS)
                .getStatus(
                        GetStatusRequest.getDefaultInstance(),
                        UnaryCall.observer(
                                status -> answered.accept(status.getHeader().getCluster()),
                                end -> answered.accept("")));
    }
}
