package io.grove.server.shares;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.grove.server.shares.FailoverReserve.Load;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverReserveTest {
    private static final long LIMIT = 1_000;

    private final AtomicLong used = new AtomicLong();
    private final FailoverReserve reserve = new FailoverReserve(LIMIT, used::get);

    @ParameterizedTest
    @CsvSource({"1, 1000", "2, 1000", "3, 600", "5, 540"})
    void betweenReportsAMemberAdmitsOnlyItsShareOfAMajoritysCapacity(int members, long expected) {
        reserve.update(Collections.nCopies(members - 1, new Load(0, LIMIT)));

        assertThat(fill(reserve, used)).isEqualTo(expected);
        assertThat(FailoverReserve.limitFor(expected * members, members)).isEqualTo(LIMIT);
    }

    @ParameterizedTest
    @CsvSource({"300, 300, 300", "600, 300, 0", "450, 450, 0", "0, 0, 900"})
    void theRoomForNewDemandAndTheEnsembleShareDoNotDependOnTheSpread(long own, long second, long third) {
        used.set(own);
        reserve.update(List.of(new Load(second, LIMIT), new Load(third, LIMIT)));

        assertThat(reserve.admissionLimit()).isEqualTo(Math.min(LIMIT, own + 450));
        assertThat(reserve.ensembleShare()).isEqualTo(0.9);
    }

    @ParameterizedTest
    @CsvSource({
        // Each member has 2,000 items of 300 bytes, and the first items are the same on all members.
        "2000, 0.6, 900000",
        "1000, 1.2, 750000",
        "0, 1.8, 600000"
    })
    void commonItemsCountOnceOnEachRemainingMember(int common, double share, long admissionLimit) {
        List<Load> loads = IntStream.range(0, 3)
                .mapToObj(member -> new Load(600_000, 1_000_000, sketch(member, common)))
                .toList();
        FailoverReserve own = new FailoverReserve(1_000_000, 1_000_000, () -> 600_000, loads.get(0)::shareable);

        own.update(loads.subList(1, 3));

        assertThat(own.ensembleShare()).isCloseTo(share, withinPercentage(5));
        assertThat(own.admissionLimit()).isCloseTo(admissionLimit, withinPercentage(3));
    }

    @Test
    void anEmptyMemberDoesNotHideWhatTheOthersHaveInCommon() {
        Load shared = new Load(600_000, 1_000_000, sketch(0, 2_000));
        FailoverReserve own = new FailoverReserve(1_000_000, 1_000_000, () -> 600_000, shared::shareable);

        own.update(List.of(shared, shared, shared, new Load(0, 1_000_000)));

        assertThat(own.admissionLimit()).isEqualTo(900_000);
    }

    private static Sketch sketch(int member, int common) {
        Sketch.Builder sketch = new Sketch.Builder();
        for (int i = 0; i < 2_000; i++) {
            sketch.resized(("/" + (i < common ? "all" : member) + "/" + i).hashCode(), 0, 300);
        }
        return sketch.build();
    }

    /** Adds new demand until it is rejected; returns the resulting use. */
    private static long fill(FailoverReserve reserve, AtomicLong used) {
        while (used.get() < reserve.admissionLimit()) {
            used.incrementAndGet();
        }
        return used.get();
    }

    @Test
    void restartedMemberAdmitsNothingWhilePeersUseAllFailoverCapacity() {
        reserve.update(List.of(new Load(900, LIMIT), new Load(900, LIMIT)));

        assertThat(reserve.admissionLimit()).isZero();
    }

    @Test
    void aMemberThatHasTakenOverClientsStillAdmitsNewDemand() {
        used.set(500);
        reserve.update(List.of(new Load(500, LIMIT), new Load(500, LIMIT)));
        used.addAndGet(250);
        reserve.restored(250);
        assertThat(reserve.admissionLimit()).isEqualTo(900);

        reserve.update(List.of(new Load(750, LIMIT), new Load(0, LIMIT)));

        assertThat(reserve.admissionLimit()).isEqualTo(900);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void totalAdmittedLoadFitsAfterLosingTheLargestMinority(long seed) {
        Random random = new Random(seed);
        List<Long> limits = random.longs(5, 1_000, 10_000).sorted().boxed().toList();
        long[] uses = new long[limits.size()];
        for (int round = 0; round < 20; round++) {
            List<Load> reports = IntStream.range(0, uses.length)
                    .mapToObj(i -> new Load(uses[i], limits.get(i)))
                    .toList();
            for (int i = 0; i < uses.length; i++) {
                List<Load> others = new ArrayList<>(reports);
                Load own = others.remove(i);
                AtomicLong use = new AtomicLong(own.used());
                FailoverReserve member = new FailoverReserve(own.limit(), use::get);
                member.update(others);
                uses[i] = random.nextInt(4) == 0 ? uses[i] / 2 : fill(member, use);
            }

            assertThat(Arrays.stream(uses).sum()).isBetween(1L, limits.get(0) + limits.get(1) + limits.get(2));
        }
    }
}
