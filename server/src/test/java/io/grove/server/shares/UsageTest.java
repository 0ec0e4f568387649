package io.grove.server.shares;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UsageTest {
    private static final int SIZE = 9_000;

    private final Usage usage = new Usage();

    @Test
    void oneConnectionGetsHalfAndLeavesRoomForItsNeighbour() {
        assertThat(fill(new Owner("a", "", 1))).isEqualTo(SIZE / 2);
        assertThat(fill(new Owner("a", "", 2))).isGreaterThan(SIZE / 6);
    }

    @Test
    void oneUserGetsFourFifthsWithAnyNumberOfConnections() {
        for (int i = 0; i < 100; i++) {
            fill(new Owner("a", "ben", i));
        }

        assertThat(usage.total()).isEqualTo(SIZE * 4 / 5);
        assertThat(fill(new Owner("a", "ann", 0))).isEqualTo(SIZE / 20);
    }

    @Test
    void oneAddressGetsEightNinthsWithAnyNumberOfUsers() {
        for (int i = 0; i < 100; i++) {
            fill(new Owner("a", "user " + i, i));
        }

        assertThat(usage.total()).isEqualTo(SIZE * 8 / 9);
        assertThat(fill(new Owner("b", "", 0))).isEqualTo(SIZE / 18);
    }

    @Test
    void withASmallReserveOneUserGetsNearlyAllAndRegainsWhatItReturns() {
        Owner owner = new Owner("a", "", Owner.ANY_CONNECTION);
        while (usage.allowsNearlyAll(owner, 1, SIZE - usage.total())) {
            usage.add(owner, 1);
        }

        assertThat(Math.round(100.0 * usage.total() / SIZE)).isEqualTo(97);
        assertThat(usage.allowsNearlyAll(new Owner("b", "", 0), 1, 1)).isTrue();
        assertThat(usage.allowsNearlyAll(new Owner("b", "", 0), 2, 1)).isFalse();
        usage.add(owner, -usage.total());
        assertThat(fill(owner)).isEqualTo(SIZE / 2);
    }

    private long fill(Owner owner) {
        long own = 0;
        while (usage.allows(owner, own, 1, SIZE - usage.total())) {
            usage.add(owner, 1);
            own++;
        }
        return own;
    }
}
