package io.grove.server.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.request.Overload;
import io.grove.server.session.SessionOutbox;
import io.grove.server.sim.SimTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BufferBudgetTest {
    private static final long MB = 1 << 20;
    private static final long TIMEOUT_MS = 10_000;

    private final SimTime time = new SimTime();
    private final BufferBudget pool = new BufferBudget(Overload.BYTES, 32 * MB, TIMEOUT_MS, time);
    private final List<String> disconnected = new ArrayList<>();

    @Test
    void largeRequestsLeaveCapacityForSmallerRequests() {
        int taken = 0;
        for (int i = 0; i < 50; i++) {
            taken += open("large").take(8 * MB) ? 1 : 0;
        }

        assertThat(taken).isEqualTo(3);
        assertThat(open("smaller").take(4 * MB)).isTrue();
        assertThat(disconnected).isEmpty();
    }

    @Test
    void largestHolderIsEvictedForAnAllocationThatCannotBeRejected() {
        BufferBudget.Holder large = open("large");
        large.force(20 * MB);
        open("other").force(12 * MB);

        assertThat(open("small").take(BufferBudget.SMALL_BYTES)).isTrue();

        assertThat(disconnected).containsExactly("large");
        large.release(20 * MB);
        assertThat(large.force(1)).isFalse();
        assertThat(pool.bytes()).isEqualTo(12 * MB + BufferBudget.SMALL_BYTES);
    }

    @Test
    void onlyStuckHoldersAreEvictedForARejectedAllocation() {
        BufferBudget.Holder trickling = open("trickling");
        BufferBudget.Holder busy = open("busy");
        open("small").take(100);
        trickling.take(10 * MB);
        busy.take(8 * MB);
        time.advance(TIMEOUT_MS);
        trickling.release(1);
        busy.force(8 * MB);
        busy.release(8 * MB);
        time.advance(1);
        BufferBudget.Holder waiting = open("waiting");

        assertThat(waiting.take(8 * MB)).isTrue();

        assertThat(disconnected).containsExactly("trickling");
    }

    @Test
    void onlyAClientThatHasStoppedInATransferGivesWayQuickly() {
        BufferBudget.Holder slow = transferring("slow", 12 * MB);
        open("waiting for the member").force(10 * MB);
        transferring("frozen", 6 * MB);
        BufferBudget.Holder healthy = open("healthy");
        time.advance(SessionOutbox.STALL_MS - 100);
        slow.progressed();
        assertThat(healthy.take(4 * MB)).isFalse();
        time.advance(100);

        assertThat(healthy.take(4 * MB)).isTrue();

        assertThat(disconnected).containsExactly("frozen");
    }

    @Test
    void aFrozenClientIsEvictedBeforeALargerHolder() {
        transferring("frozen", 15 * MB);
        time.advance(SessionOutbox.STALL_MS);

        assertThat(open("healthy").force(20 * MB)).isTrue();

        assertThat(disconnected).containsExactly("frozen");
    }

    @Test
    void noMoreFrozenClientsAreEvictedThanNecessary() {
        for (int i = 0; i < 24; i++) {
            transferring("frozen", MB);
        }
        assertThat(pool.makeRoom(2 * MB, false)).isFalse();
        time.advance(2 * TIMEOUT_MS);
        assertThat(open("small").take(MB)).isTrue();
        assertThat(open("too large").take(20 * MB)).isFalse();
        assertThat(disconnected).isEmpty();

        assertThat(pool.makeRoom(2 * MB, false)).isTrue();

        assertThat(disconnected).hasSize(3);
    }

    @Test
    void manyFrozenClientsThatHoldLittleGiveWayToo() {
        for (int i = 0; i < 500; i++) {
            transferring("frozen", 60_000);
        }
        time.advance(SessionOutbox.STALL_MS);

        assertThat(pool.makeRoom(MB, false)).isTrue();
    }

    @Test
    void aClientWhoseSocketStillSendsIsSlowAndNotStalled() {
        BufferBudget.Holder slow = pool.open(rejection -> disconnected.add("slow"), time::nowMs, () -> 30);
        slow.force(16 * MB);
        slow.awaitClient();
        time.advance(2 * SessionOutbox.STALL_MS);

        assertThat(pool.makeRoom(MB, true)).as("another slow client").isFalse();
        assertThat(pool.makeRoom(MB, false)).isTrue();
        assertThat(disconnected).isEmpty();
    }

    private BufferBudget.Holder transferring(String name, long bytes) {
        BufferBudget.Holder holder = open(name);
        holder.force(bytes);
        holder.awaitClient();
        return holder;
    }

    private BufferBudget.Holder open(String name) {
        return pool.open(rejection -> disconnected.add(name));
    }
}
