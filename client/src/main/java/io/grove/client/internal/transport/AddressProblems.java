package io.grove.client.internal.transport;

import io.grove.client.MemberAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The last problem of each address that was tried, for error messages and the log. Used on the event loop. */
public final class AddressProblems {
    private static final int ADDRESSES_MAX = 9;
    private static final int CHARACTERS_MAX = 500;

    private final Map<MemberAddress, String> problems = new LinkedHashMap<>();

    /** Records the start of an attempt. An earlier problem of this address is kept, because it says more. */
    public void begun(MemberAddress member) {
        problems.computeIfAbsent(member, address -> "member " + address + " has not answered yet");
    }

    /** Records a problem, whose text names the address. */
    public void put(MemberAddress member, String problem) {
        problems.put(
                member, problem.length() > CHARACTERS_MAX ? problem.substring(0, CHARACTERS_MAX) + "..." : problem);
    }

    public void clear() {
        problems.clear();
    }

    @Override
    public String toString() {
        if (problems.isEmpty()) {
            return "no member was tried yet";
        }
        String named = problems.values().stream().limit(ADDRESSES_MAX).collect(Collectors.joining("; "));
        return problems.size() > ADDRESSES_MAX ? named + "; and " + (problems.size() - ADDRESSES_MAX) + " more" : named;
    }
}
