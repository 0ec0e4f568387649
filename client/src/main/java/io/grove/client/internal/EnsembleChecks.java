package io.grove.client.internal;

import io.grove.api.internal.health.Diagnosis;
import io.grove.api.internal.health.Finding;
import io.grove.api.internal.health.Finding.Next;
import io.grove.api.internal.health.Finding.Severity;
import io.grove.api.internal.health.StopVerdict;
import io.grove.api.v1.CheckDepth;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.GetStatusRequest;
import io.grove.api.v1.GetStatusResponse;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.MemberAddress;
import io.grove.client.internal.transport.Channels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The results of the members' own checks of their network links, settings and files, added to an
 * {@link EnsembleSurvey}. For {@code grove doctor}.
 */
public final class EnsembleChecks {
    private static final String NOT_CHECKED = "GroveNotChecked";

    private final Map<String, GetStatusResponse> responses = new LinkedHashMap<>();
    private final Map<String, Finding> failures = new LinkedHashMap<>();
    private final Predicate<String> verifiesData;
    private final Diagnosis diagnosis;

    /** These never prevent stopping a member, because the members do not depend on the caller's files. */
    private final List<Finding> callerFindings;

    /**
     * Queries in parallel all members that responded to the survey, each with the request timeout.
     * @param verifiesData selects, by ID, the members that also verify their data checksums
     */
    public EnsembleChecks(EnsembleSurvey survey, ClientConfig config, Predicate<String> verifiesData) {
        this.verifiesData = verifiesData;
        this.callerFindings = CallerCertificates.findings(config.tls(), Instant.now());
        Map<String, CompletableFuture<GetStatusResponse>> asked = new LinkedHashMap<>();
        List<Runnable> closers = new ArrayList<>();
        try {
            // Skips the queries if several ensembles responded: member IDs may then collide, and the diagnosis already
            // reports that case.
            if (survey.diagnosis().mixedEnsembles().findAny().isEmpty()) {
                survey.routes().forEach((address, id) -> asked.put(id, ask(address, request(id), config, closers)));
            }
            Map<String, GetStatusResponse> byAddress = new LinkedHashMap<>();
            for (EnsembleSurvey.Entry member : survey.members()) {
                CompletableFuture<GetStatusResponse> response = asked.get(member.id());
                if (response != null && await(member.id(), response)) {
                    byAddress.put(member.address(), response.join());
                }
            }
            diagnosis = survey.diagnosis().with(byAddress);
        } finally {
            closers.forEach(Runnable::run);
        }
    }

    private GetStatusRequest request(String id) {
        CheckDepth depth = verifiesData.test(id) ? CheckDepth.CHECK_DEPTH_FULL : CheckDepth.CHECK_DEPTH_QUICK;
        return GetStatusRequest.newBuilder().setChecks(depth).build();
    }

    /** Credentials only add details, so a member that rejects them is queried anonymously. */
    private static CompletableFuture<GetStatusResponse> ask(
            MemberAddress address, GetStatusRequest request, ClientConfig config, List<Runnable> closers) {
        GrpcMemberClient anonymous = new GrpcMemberClient(
                address, config.requestTimeout(), new Channels(config.tls()), Connections.callbacks());
        closers.add(anonymous::close);
        InternalCalls calls;
        try {
            calls = new InternalCalls(config.withMembers(List.of(address)).withLearnMembers(false));
        } catch (IllegalArgumentException credentialsNeedTls) {
            return anonymous.status(request, response -> response);
        }
        closers.add(calls::close);
        return calls.call(ClusterServiceGrpc.getGetStatusMethod(), request)
                .exceptionallyCompose(failure -> isTimeout(failure)
                        ? CompletableFuture.failedFuture(failure)
                        : anonymous.status(request, response -> response));
    }

    private static boolean isTimeout(Throwable failure) {
        return cause(failure) instanceof GroveException known
                && known.reason() == GroveException.Reason.REQUEST_TIMEOUT;
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private boolean await(String id, CompletableFuture<GetStatusResponse> asked) {
        String problem;
        String next;
        try {
            GetStatusResponse response = asked.join();
            if (MemberDiscovery.id(response).equals(id)) {
                responses.put(id, response);
                return true;
            }
            problem = "member " + MemberDiscovery.id(response) + " has answered instead";
            next = "name each member's own address in --servers, not a load balancer";
        } catch (CompletionException e) {
            problem = String.valueOf(cause(e).getMessage());
            next = "run this command again, with a longer --timeout";
        }
        failures.put(id, notChecked(id + " has not reported its links and files: " + problem, next));
        return false;
    }

    private static Finding notChecked(String sentence, String next) {
        return new Finding(NOT_CHECKED, Severity.WARNING, sentence, new Next(next, false));
    }

    /** All findings, the worst first. */
    public List<Finding> findings() {
        Stream<Finding> unverified = responses.keySet().stream().flatMap(this::unverifiedData);
        return Stream.of(diagnosis.findings().stream(), failures.values().stream(), unverified, callerFindings.stream())
                .flatMap(findings -> findings)
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
    }

    private Stream<Finding> unverifiedData(String id) {
        GetStatusResponse response = responses.get(id);
        if (response == null || !verifiesData.test(id) || response.getChecks().getDataVerified()) {
            return Stream.empty();
        }
        return Stream.of(notChecked(
                id + " has not verified its data, because you lack the duty observe", "ask as an administrator"));
    }

    /** Whether a member can be stopped now, and started again. */
    public StopVerdict stopVerdict(String member) {
        StopVerdict verdict = diagnosis.stopVerdict(member);
        List<Finding> obstacles = Stream.of(
                        verdict.obstacles().stream(), failures.values().stream(), unverifiedData(member))
                .flatMap(findings -> findings)
                .toList();
        return new StopVerdict(obstacles, verdict.leaders());
    }
}
