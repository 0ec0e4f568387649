package io.grove.server.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.grove.api.internal.health.Absent;
import io.grove.api.internal.health.Diagnosis;
import io.grove.api.internal.health.Finding;
import io.grove.api.internal.health.ProductionRules;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Health;
import io.grove.api.v1.MemberLink;
import io.grove.machine.MachineState;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.CheckMapping;
import io.grove.server.endpoint.grpc.GrpcEndpoint;
import io.grove.server.http.HttpReply;
import io.grove.server.members.Description;
import io.grove.server.peer.PeerCalls;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** {@code api/members}: the state of each member, as {@code grove status} shows it, and any problems. */
final class MembersPage implements Page {
    private final EndpointServices services;
    private final MemberCalls calls;
    private final GrpcEndpoint clients;
    private final PeerCalls peers;
    private final Rejections rejections;

    MembersPage(
            EndpointServices services,
            MemberCalls calls,
            GrpcEndpoint clients,
            PeerCalls peers,
            Rejections rejections) {
        this.rejections = rejections;
        this.services = services;
        this.calls = calls;
        this.clients = clients;
        this.peers = peers;
    }

    @Override
    public void respond(Visit visit, Consumer<HttpReply> receiver) {
        Description known = services.members().describe();
        MachineState state = services.core().state();
        boolean mayObserve = state.accessOf(calls.viewer(visit).caller()).maySeeSetup(state.tree());
        Map<Member, CompletableFuture<StatusResult>> results = new LinkedHashMap<>();
        known.membership()
                .all()
                .forEach(member ->
                        results.put(member, status(member, known.self().id())));
        rejections.deliver(
                CompletableFuture.allOf(results.values().toArray(CompletableFuture<?>[]::new))
                        .thenApply(all -> {
                            Map<Member, StatusResult> responses = new LinkedHashMap<>();
                            results.forEach((member, response) -> responses.put(member, response.join()));
                            return Responses.json(json(known, responses, mayObserve));
                        }),
                visit,
                receiver);
    }

    /** A member's status, or the reason why the member did not respond. */
    private record StatusResult(@Nullable GetStatusResponse status, String obstacle) {}

    private CompletableFuture<StatusResult> status(Member member, MemberId self) {
        return member.id().equals(self)
                ? CompletableFuture.completedFuture(new StatusResult(clients.status(), ""))
                : peers.status(member.peerAddress())
                        .handle((status, failure) -> failure == null
                                ? new StatusResult(status, "")
                                : new StatusResult(null, PeerCalls.reason(failure)));
    }

    private static GetStatusResponse visible(GetStatusResponse status, boolean mayObserve) {
        if (mayObserve) {
            return status;
        }
        GetStatusResponse.Builder visible = status.toBuilder().clearSetup();
        if (status.hasChecks()) {
            visible.setChecks(CheckMapping.withoutDetails(status.getChecks()));
        }
        return visible.build();
    }

    private JsonObject json(Description known, Map<Member, StatusResult> results, boolean mayObserve) {
        Map<String, GetStatusResponse> responses = new LinkedHashMap<>();
        List<Absent> absent = new ArrayList<>();
        JsonArray all = new JsonArray();
        long committed = results.values().stream()
                .map(StatusResult::status)
                .filter(Objects::nonNull)
                .mapToLong(GetStatusResponse::getCommittedIndex)
                .max()
                .orElse(0);
        results.forEach((member, response) -> {
            GetStatusResponse status = response.status();
            if (status == null) {
                String name = member.id() + " (" + member.clientAddress() + ")";
                absent.add(new Absent(member.id().value(), name, response.obstacle()));
            } else {
                responses.put(member.clientAddress(), visible(status, mayObserve));
            }
            JsonObject json = status == null ? new JsonObject() : fields(status, committed);
            json.addProperty("member", member.id().value());
            json.addProperty("address", member.clientAddress());
            json.addProperty("reachable", status != null);
            json.addProperty("console", status == null ? null : console(member, status));
            json.addProperty("voter", known.membership().hasVoter(member.id()));
            all.add(json);
        });
        JsonArray findings = new JsonArray();
        new Diagnosis(responses, absent).findings().forEach(finding -> findings.add(json(finding, known)));
        JsonArray production = new JsonArray();
        List<String> silent = absent.stream().map(Absent::name).toList();
        ProductionRules.findings(responses.values(), silent).forEach(finding -> production.add(json(finding, known)));
        JsonObject ensemble = new JsonObject();
        ensemble.add("members", all);
        ensemble.add("production", production);
        ensemble.add("findings", findings);
        return ensemble;
    }

    private static JsonObject json(Finding finding, Description known) {
        // A sentence that begins with a member id gets the prefix "member ", because the web page capitalizes each
        // sentence, which would change the id.
        boolean beginsWithId = known.membership()
                .all()
                .anyMatch(member -> finding.sentence().matches("(?s)" + member.id() + "[ ,:].*"));
        boolean isOutage = finding.severity() == Finding.Severity.OUTAGE;
        JsonObject json = new JsonObject();
        json.addProperty("name", finding.name());
        json.addProperty("severity", finding.severity().word());
        json.addProperty(
                "sentence",
                (beginsWithId ? "member " : "") + finding.sentence() + (isOutage ? "; nothing can be written" : ""));
        json.addProperty("next", finding.next().command());
        return json;
    }

    /** The URL of a member's console; null if it has none. */
    private @Nullable String console(Member member, GetStatusResponse status) {
        String scheme = services.config().clientTls() == null ? "http" : "https";
        String host = member.clientAddress().substring(0, member.clientAddress().lastIndexOf(':'));
        return status.getOpenPortsList().stream()
                .filter(open -> open.getName().equals("console"))
                .map(open -> scheme + "://" + host + ":" + open.getPort() + "/")
                .findFirst()
                .orElse(null);
    }

    private static void addHealth(JsonObject json, GetStatusResponse status) {
        Health health = status.getHealth();
        if (health.hasCertificateRemaining()) {
            json.addProperty(
                    "certificate_remaining_ms", health.getCertificateRemaining().getSeconds() * 1_000);
        }
        json.addProperty("backups_scheduled", health.hasBackupInterval());
        if (health.hasBackupAge()) {
            json.addProperty("backup_age_ms", health.getBackupAge().getSeconds() * 1_000);
        }
        if (status.hasChecks()) {
            JsonArray links = new JsonArray();
            for (MemberLink link : status.getChecks().getLinksList()) {
                JsonObject line = new JsonObject();
                line.addProperty("member", link.getTo().getId());
                line.addProperty("raft_address", link.getTo().getRaftAddress());
                line.addProperty("problem", link.getProblem());
                links.add(line);
            }
            json.add("links", links);
        }
    }

    /** Uses the field names of {@code grove status --json}. */
    private static JsonObject fields(GetStatusResponse status, long committed) {
        JsonObject json = new JsonObject();
        if (status.getVersion().isEmpty()) {
            return json;
        }
        json.addProperty("cluster", status.getHeader().getCluster());
        json.addProperty(
                "role", status.getRole().name().substring("ROLE_".length()).toLowerCase(Locale.ROOT));
        json.addProperty("leader", status.getLeader());
        json.addProperty("term", Long.toString(status.getHeader().getTerm()));
        json.addProperty("zxid", Long.toString(status.getHeader().getZxid()));
        json.addProperty("digest", status.getDigest());
        json.addProperty("committed_index", Long.toString(status.getCommittedIndex()));
        json.addProperty("applied_index", Long.toString(status.getAppliedIndex()));
        json.addProperty("lag", Math.max(0, committed - status.getAppliedIndex()));
        json.addProperty("znodes", status.getZnodes());
        json.addProperty("state_bytes", status.getStateBytes());
        json.addProperty("state_bytes_max", status.getStateBytesMax());
        json.addProperty("sessions", status.getSessions());
        json.addProperty("connections", status.getConnections());
        json.addProperty("watches", status.getWatches());
        status.getMembersList().stream()
                .filter(member -> member.getId().equals(status.getHeader().getMember()))
                .forEach(self -> json.addProperty("zone", self.getZone()));
        json.addProperty("not_ready", status.getNotReady());
        json.addProperty("disk_free_bytes", status.getHealth().getDiskFreeBytes());
        json.addProperty("uptime_ms", status.getUptime().getSeconds() * 1_000);
        json.addProperty("version", status.getVersion());
        json.addProperty("commit", status.getCommit());
        json.addProperty("feature_level", status.getFeatureLevel());
        json.addProperty("known_feature_level", status.getKnownFeatureLevel());
        addHealth(json, status);
        if (status.hasHistory()) {
            JsonObject history = new JsonObject();
            history.addProperty("zxid", Long.toString(status.getHistory().getZxid()));
            history.addProperty(
                    "time",
                    Instant.ofEpochMilli(status.getHistory().getTimeMs()).toString());
            history.addProperty("bytes", status.getHistory().getBytes());
            json.add("history", history);
        }
        return json;
    }
}
