package io.grove.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.internal.net.PeerPortAdvice;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberAddress;
import io.grpc.Metadata;
import io.grpc.Status;
import org.junit.jupiter.api.Test;

class StreamEndTest {
    @Test
    void timeoutMessageNamesTheMemberAndOmitsGrpcDetails() {
        Status late = Status.DEADLINE_EXCEEDED.withDescription(
                "CallOptions deadline exceeded after 4.4s. Name resolution delay 0.0 seconds. [closed=[], open=[[]]]");

        StreamEnd end = StreamEnd.of(late.asRuntimeException()).at(MemberAddress.parse("m1:4101"));

        assertThat(end.error().reason()).isEqualTo(Reason.REQUEST_TIMEOUT);
        assertThat(end.error()).hasMessage("member m1:4101 has not answered in time");
    }

    @Test
    void responseOfAPeerPortIsPassedOn() {
        String advice = "this is a peer port, which serves only members; the client port is m1:4101";
        Metadata trailers = new Metadata();
        trailers.put(PeerPortAdvice.CLIENT_ADDRESS, "m1:4101");

        StreamEnd end =
                StreamEnd.of(Status.UNIMPLEMENTED.asRuntimeException(trailers)).at(MemberAddress.parse("m1:4102"));

        assertThat(end.error()).hasMessage("member m1:4102 gave no valid answer: " + advice);
        assertThat(end.error().metadata()).containsEntry("grpc_status", "UNIMPLEMENTED");
    }
}
