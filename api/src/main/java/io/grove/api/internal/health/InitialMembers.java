package io.grove.api.internal.health;

import java.util.Set;

/** The numbers of members with which an ensemble can begin. An even number would tolerate no more failures. */
public final class InitialMembers {
    /** The valid numbers, for messages. */
    public static final String COUNTS = "1, 3 or 5";

    private static final Set<Integer> VALID = Set.of(1, 3, 5);

    private InitialMembers() {}

    public static boolean isValidCount(int members) {
        return VALID.contains(members);
    }
}
