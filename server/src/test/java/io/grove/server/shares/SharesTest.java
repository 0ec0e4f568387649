package io.grove.server.shares;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class SharesTest {
    private static final int SIZE = 64;
    private static final Owner MODEST = new Owner("a", "ann", "own");

    private final Shares<String> shares = new Shares<>(SIZE, item -> item.startsWith("idle"));

    @Test
    void singleClientMayUseAllSlots() {
        for (int i = 0; i < SIZE; i++) {
            assertThat(shares.add(MODEST, "busy " + i)).isNull();
        }

        assertThat(shares.add(MODEST, "idle")).isEqualTo("idle");
        assertThat(shares.remove("busy 3")).isTrue();
        assertThat(shares.add(MODEST, "idle")).isNull();
    }

    @Test
    void evictionPicksAUsersLargestConnection() {
        assertSurvives(i -> new Owner("a", "ann", "other"));
    }

    @Test
    void aUserGainsNothingByManyConnections() {
        assertSurvives(i -> new Owner("a", "ben", i));
    }

    @Test
    void anAddressGainsNothingByInventedUsers() {
        assertSurvives(i -> new Owner("b", "user " + i, i));
    }

    private void assertSurvives(IntFunction<Owner> greedy) {
        shares.add(MODEST, "idle old");
        for (int i = 0; i < 3 * SIZE; i++) {
            assertThat(shares.add(greedy.apply(i), "busy " + i)).isNotEqualTo("idle old");
        }
        assertThat(shares.add(MODEST, "idle new")).startsWith("busy");
    }

    @Test
    void busyItemsOfASmallHolderOutliveIdleOnesOfStillSmallerHolders() {
        shares.add(MODEST, "busy 1");
        shares.add(MODEST, "busy 2");

        for (int i = 0; i < 3 * SIZE; i++) {
            String loser = shares.add(new Owner("host " + i, "", i), "idle " + i);
            assertThat(loser).isEqualTo(i < SIZE - 2 ? null : "idle " + (i - SIZE + 2));
        }
    }

    @Test
    void leastRecentlyUsedItemIsEvictedAmongEquals() {
        for (int i = 0; i < SIZE; i++) {
            shares.add(MODEST, "busy " + i);
        }
        shares.use("busy 0");

        assertThat(shares.add(MODEST, "busy new")).isEqualTo("busy 1");
    }

    @Test
    void evictionPicksTheAddressWithTheMostItems() {
        Random random = new Random(40);
        Map<String, String> addresses = new HashMap<>();
        for (int i = 0; i < 2_000; i++) {
            // Use four addresses, so that the one with the most items always holds more than an eighth of them.
            String address = "host " + random.ints(2, 0, 4).min().orElseThrow();
            String item = (random.nextBoolean() ? "idle " : "busy ") + i;
            addresses.put(item, address);
            String loser = shares.add(new Owner(address, "user " + random.nextInt(3), random.nextInt(9)), item);
            if (loser != null) {
                Map<String, Integer> counts = new HashMap<>();
                addresses.values().forEach(held -> counts.merge(held, 1, Integer::sum));
                int ofLoser = counts.get(addresses.remove(loser));
                assertThat(counts.values()).allMatch(count -> count <= ofLoser);
            }
            assertThat(addresses).hasSize(Math.min(SIZE, i + 1));
        }
    }

    @Test
    void tenantGainsNothingByManyAddresses() {
        assertSurvives(i -> new Owner("noisy", "host " + i, "", i));
    }
}
