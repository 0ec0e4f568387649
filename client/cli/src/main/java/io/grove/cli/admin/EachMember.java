package io.grove.cli.admin;

import io.grove.Grove;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.GroveCli;
import io.grove.cli.Output;
import io.grove.client.ClientConfig;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberAddress;
import io.grove.client.internal.MemberRoutes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Sends the same request to all members, and reports which responses are missing. Not thread-safe. */
public final class EachMember implements AutoCloseable {
    /**
     * The default timeout for each member. It is short, so that an unresponsive member does not delay the other
     * members' results for long.
     */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);

    private static final Set<Reason> NO_RESPONSE =
            Set.of(Reason.REQUEST_TIMEOUT, Reason.NO_LEADER, Reason.TLS_FAILED, Reason.UNIMPLEMENTED);

    private final Map<MemberAddress, GroveAdmin> members = new LinkedHashMap<>();
    private final List<String> problems;

    /** The members that did not respond to the last request. */
    private final List<MemberAddress> silent = new ArrayList<>();

    public EachMember(ClientConfig config, ConnectionOptions options) {
        ClientConfig each =
                config.withRequestTimeout(options.timeoutOr(DEFAULT_TIMEOUT)).withLearnMembers(false);
        MemberRoutes routes = MemberRoutes.of(each);
        problems = routes.problems();
        for (MemberAddress member : routes.addresses()) {
            members.put(member, Grove.admin(each.withMembers(List.of(member))));
        }
    }

    /** Returns the responses. Fails if no member responds, or if any member rejects the request. */
    public <T> List<T> ask(Function<GroveAdmin, CompletableFuture<T>> request) {
        Map<MemberAddress, CompletableFuture<T>> asked = new LinkedHashMap<>();
        members.forEach((address, admin) -> asked.put(address, request.apply(admin)));
        List<T> responses = new ArrayList<>();
        List<GroveException> failures = new ArrayList<>();
        silent.clear();
        asked.forEach((address, response) -> {
            try {
                responses.add(response.join());
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof GroveException failure)) {
                    throw e;
                }
                failures.add(failure);
                if (!NO_RESPONSE.contains(failure.reason())) {
                    throw failure.rethrown();
                }
                silent.add(address);
            }
        });
        if (responses.isEmpty()) {
            throw failures.getFirst().rethrown();
        }
        return responses;
    }

    /** Reports the members whose {@code things} are missing from the last responses. */
    public void printMissing(Output output, String things) {
        problems.forEach(output::incomplete);
        silent.forEach(address -> output.incomplete(address + " does not answer, so its " + things + " are missing"));
    }

    /** The exit code for the last request. */
    public int exitCode() {
        return silent.isEmpty() && problems.isEmpty() ? 0 : GroveCli.DEGRADED;
    }

    @Override
    public void close() {
        members.values().forEach(GroveAdmin::close);
    }
}
