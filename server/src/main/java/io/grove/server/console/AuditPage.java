package io.grove.server.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grove.api.v1.AuditRecord;
import io.grove.api.v1.ListAuditRecordsRequest;
import io.grove.replication.Member;
import io.grove.server.endpoint.grpc.GrpcEndpoint;
import io.grove.server.endpoint.grpc.json.JsonCalls;
import io.grove.server.http.HttpReply;
import io.grove.server.members.Description;
import io.grove.server.members.MemberAdministration;
import io.grove.server.peer.PeerCalls;
import io.grove.server.read.Visibility;
import io.grove.tree.Caller;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** {@code api/audit}: who did what, from the records of all members. */
final class AuditPage implements Page {
    private static final int LIMIT_MAX = 1_000;

    private final MemberAdministration members;
    private final MemberCalls calls;
    private final GrpcEndpoint self;
    private final PeerCalls peers;
    private final Rejections rejections;
    private final boolean isEnabled;

    /** {@code isEnabled} is whether this member writes an audit log. */
    AuditPage(
            MemberAdministration members,
            MemberCalls calls,
            GrpcEndpoint self,
            PeerCalls peers,
            Rejections rejections,
            boolean isEnabled) {
        this.members = members;
        this.calls = calls;
        this.self = self;
        this.peers = peers;
        this.rejections = rejections;
        this.isEnabled = isEnabled;
    }

    @Override
    public void respond(Visit visit, Consumer<HttpReply> receiver) {
        String since = visit.parameter("since_ms", "0");
        String until = visit.parameter("until_ms", "0");
        String limit = visit.parameter("limit", "100");
        String tenant = visit.parameter("tenant", "");
        String onlyRejected = visit.parameter("only_refused", "false");
        Caller caller = calls.viewer(visit).caller();
        Visibility visibility = self.readableRecords().searchable(caller);
        if (!since.matches("[0-9]{1,18}") || !until.matches("[0-9]{1,18}")) {
            receiver.accept(rejections.badArguments(visit.request(), "since_ms and until_ms must be in milliseconds"));
        } else if (!limit.matches("[1-9][0-9]{0,3}") || Integer.parseInt(limit) > LIMIT_MAX) {
            receiver.accept(rejections.badArguments(visit.request(), "limit must be 1 to " + LIMIT_MAX));
        } else if (!onlyRejected.matches("true|false")) {
            receiver.accept(rejections.badArguments(visit.request(), "only_refused must be true or false"));
        } else if (!visibility.isEmpty() && (tenant.isEmpty() || visibility.seesTenant(tenant))) {
            ListAuditRecordsRequest request = ListAuditRecordsRequest.newBuilder()
                    .setPath(visit.parameter("path", ""))
                    .setUser(visit.parameter("user", ""))
                    .setOnlyRefused(Boolean.parseBoolean(onlyRejected))
                    .setSinceMs(Long.parseLong(since))
                    .setUntilMs(Long.parseLong(until))
                    .setPageSize(Integer.parseInt(limit))
                    .addAllTenants(tenant.isEmpty() ? visibility.names() : List.of(tenant))
                    .setAsOwner(!visibility.isWhole())
                    .build();
            rejections.deliver(queryMembers(request, caller, visibility), visit, receiver);
        } else {
            // The user may not read these records. The call is made as a normal client call, so that it is rejected and
            // audited as usual.
            JsonArray tenants = new JsonArray();
            tenants.add(tenant);
            JsonObject request = new JsonObject();
            request.add("tenants", tenants);
            rejections.deliver(calls.call(visit, "grove.v1.ClusterService/ListAuditRecords", request), visit, receiver);
        }
    }

    /**
     * Queries all members. A rejection by this member fails the request; another member that does not respond is only
     * listed as missing.
     */
    private CompletableFuture<HttpReply> queryMembers(
            ListAuditRecordsRequest request, Caller caller, Visibility visibility) {
        Description known = members.describe();
        CompletableFuture<List<AuditRecord>> found = AuditedMembers.newest(request, self::auditRecords);
        List<String> missing = new CopyOnWriteArrayList<>();
        for (Member member : known.membership().all().toList()) {
            if (!member.id().equals(known.self().id())) {
                CompletableFuture<List<AuditRecord>> there = AuditedMembers.newest(
                                request, page -> peers.auditRecords(member.peerAddress(), page))
                        .exceptionally(silent -> {
                            missing.add(member.id().value());
                            return List.of();
                        });
                found = found.thenCombine(
                        there,
                        (some, more) ->
                                Stream.concat(some.stream(), more.stream()).toList());
            }
        }
        return found.thenCompose(records ->
                        self.readableRecords().check(caller, visibility, request.getPath(), records, records))
                .thenApply(records -> response(records, request.getPageSize(), missing));
    }

    private HttpReply response(List<AuditRecord> found, int limit, List<String> missing) {
        List<AuditRecord> merged = AuditedMembers.merged(found);
        JsonArray records = new JsonArray();
        merged.stream()
                .limit(limit)
                .forEach(record -> records.add(
                        JsonParser.parseString(JsonCalls.json(record).toStringUtf8())));
        JsonArray silent = new JsonArray();
        missing.forEach(silent::add);
        JsonObject response = new JsonObject();
        response.add("records", records);
        response.addProperty("more", found.size() >= limit);
        response.add("missing", silent);
        response.addProperty("enabled", isEnabled);
        return Responses.json(response);
    }
}
