package io.grove.server.pipeline.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.request.ClientKind;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.shares.Owner;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AdmissionControllerTest {
    private static final int REQUESTS_MAX = 100;
    private static final long BYTES_MAX = 1_000;

    private final AdmissionController admission = new AdmissionController(REQUESTS_MAX, BYTES_MAX);
    private int clients;

    @Test
    void singleClientGetsHalfOfTheCapacity() {
        assertThat(fill(share(), 1)).isEqualTo(REQUESTS_MAX / 2);
        assertThat(admission.requests()).isEqualTo(REQUESTS_MAX / 2);
    }

    @Test
    void greedyClientsLeaveCapacityForANewClient() {
        List<AdmissionController.Share> greedy =
                Stream.generate(this::share).limit(9).toList();
        for (int round = 0; round < REQUESTS_MAX; round++) {
            greedy.forEach(share -> share.admit(1));
        }

        assertThat(admission.requests()).isEqualTo(90);
        assertThat(fill(share(), 1)).isEqualTo(5);
    }

    @Test
    void aFloodOfClientsThatCanWaitLeavesCapacityForOneThatCannot() {
        assertThat(fill(admission.share(owner("10.0.2.0"), ClientKind.ZOOKEEPER), 1))
                .isEqualTo(REQUESTS_MAX / 2);
        for (int i = 1; i < 200; i++) {
            fill(admission.share(owner("10.0.2." + i), ClientKind.ZOOKEEPER), 1);
        }

        assertThat(fill(share(), 1)).isGreaterThanOrEqualTo(REQUESTS_MAX / 8);
    }

    @Test
    void aFloodOfClientsThatCannotWaitLeavesCapacityForOneThatCan() {
        for (int i = 0; i < 3; i++) {
            fill(share(), 1);
        }

        assertThat(fill(admission.share(owner("10.0.2.0"), ClientKind.ZOOKEEPER), 1))
                .isEqualTo(6);
    }

    @Test
    void heavyClientIsRejectedBeforeALightClient() {
        AdmissionController.Share much = share();
        AdmissionController.Share little = share();
        fill(much, 1);
        assertThat(little.admit(1)).isNull();

        Reply.Rejection rejection = much.admit(1);

        assertThat(rejection.reason()).isEqualTo(RejectionReason.OVERLOADED);
        assertThat(rejection.metadata()).containsEntry("limited_by", "requests").containsKey("retry_after_ms");
        assertThat(rejection.message())
                .isEqualTo("this member has 49 of 100 requests in flight free, and no client may hold more than remains"
                        + " free: this client holds 50; other connections from its address count toward this"
                        + " in part");
    }

    @Test
    void byteLimitIsSharedLikeTheRequestLimit() {
        AdmissionController.Share share = share();
        assertThat(share.admit(400)).isNull();

        Reply.Rejection rejection = share.admit(201);

        assertThat(rejection.metadata()).containsEntry("limited_by", "bytes");
        assertThat(share.admit(200)).isNull();
        assertThat(share().admit(400)).isNull();
        assertThat(admission.bytes()).isEqualTo(1_000);
    }

    @Test
    void releasedCapacityCanBeReused() {
        AdmissionController.Share share = share();
        fill(share, 10);
        share.release(10);
        assertThat(share.admit(10)).isNull();

        share.releaseAll();

        assertThat(admission.requests()).isZero();
        assertThat(admission.bytes()).isZero();
    }

    @Test
    void requestsFromOneAddressUseOneShare() {
        for (int i = 0; i < REQUESTS_MAX / 2; i++) {
            assertThat(admission.admit(owner("10.0.0.1"), 1)).isNull();
        }
        assertThat(admission.admit(owner("10.0.0.1"), 1)).isNotNull();
        assertThat(admission.admit(owner("10.0.0.2"), 1)).isNull();

        admission.release(owner("10.0.0.2"), 1);
        admission.release(owner("10.0.0.1"), 1);

        assertThat(admission.admit(owner("10.0.0.1"), 1)).isNull();
    }

    @Test
    void thousandStreamsFromOneAddressLeaveCapacityForAnotherAddress() {
        for (int stream = 0; stream < 1_000; stream++) {
            fill(admission.share(new Owner("10.0.0.1", "", stream), ClientKind.GROVE), 1);
        }

        assertThat(fill(share(), 1)).isPositive();
    }

    /** Returns the share of a new client with a unique address. */
    private AdmissionController.Share share() {
        return admission.share(owner("10.0.1." + ++clients), ClientKind.GROVE);
    }

    private static Owner owner(String address) {
        return new Owner(address, "", Owner.ANY_CONNECTION);
    }

    private static int fill(AdmissionController.Share share, long bytes) {
        int admitted = 0;
        while (share.admit(bytes) == null) {
            admitted++;
        }
        return admitted;
    }
}
