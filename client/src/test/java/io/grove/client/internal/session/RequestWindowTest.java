package io.grove.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grove.api.v1.CommitOperation;
import io.grove.api.v1.CommitRequest;
import io.grove.api.v1.Request;
import io.grove.api.v1.Requests;
import io.grove.api.v1.SetRequest;
import io.grove.api.v1.SyncRequest;
import io.grove.client.internal.request.PendingRequest;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestWindowTest {
    private final RequestWindow window = new RequestWindow();

    @Test
    void windowIsHalvedOnOverloadAndGrowsWithEachResponse() {
        window.allow(100, 0, 0);
        for (int i = 0; i < 40; i++) {
            window.add(new PendingRequest<>(
                    Request.newBuilder()
                            .setSync(SyncRequest.getDefaultInstance())
                            .build(),
                    response -> response,
                    null,
                    PendingRequest.Lifetime.REQUEST_TIMEOUT));
        }
        assertThat(sent()).isEqualTo(40);

        window.overloaded();
        window.broken();
        Requests frame = window.nextFrame((request, error) -> {});
        assertThat(frame.getRequestsCount()).isEqualTo(20);
        assertThat(sent()).isZero();

        window.onResponse(window.find(frame.getRequests(0).getXid()));
        assertThat(sent()).as("one for the answer, one for the trust").isEqualTo(2);
    }

    @Test
    void largeRequestsWaitForTheResponsesToEarlierOnes() {
        addTen(Request.newBuilder().setSet(SetRequest.newBuilder().setData(ByteString.copyFrom(new byte[1 << 20]))));
        assertThat(sentInAllFrames()).isEqualTo(4);

        window.onResponse(window.find(1));
        assertThat(sentInAllFrames()).isEqualTo(1);

        window.broken();
        assertThat(sentInAllFrames()).isEqualTo(4);
    }

    @Test
    void manyOperationsMakeARequestLarge() {
        List<CommitOperation> operations = Collections.nCopies(10_000, CommitOperation.getDefaultInstance());
        addTen(Request.newBuilder().setCommit(CommitRequest.newBuilder().addAllOperations(operations)));

        assertThat(sentInAllFrames()).isEqualTo(5);
    }

    private void addTen(Request.Builder request) {
        window.allow(100, 0, 0);
        for (int i = 0; i < 10; i++) {
            window.add(new PendingRequest<>(
                    request.build(), response -> response, null, PendingRequest.Lifetime.REQUEST_TIMEOUT));
        }
    }

    private int sentInAllFrames() {
        return IntStream.generate(this::sent).takeWhile(count -> count > 0).sum();
    }

    private int sent() {
        Requests frame = window.nextFrame((request, error) -> {});
        return frame == null ? 0 : frame.getRequestsCount();
    }
}
