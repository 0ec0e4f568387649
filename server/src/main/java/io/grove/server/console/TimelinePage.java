package io.grove.server.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grove.api.v1.AuditRecord;
import io.grove.api.v1.ListAuditRecordsRequest;
import io.grove.api.v1.ListAuditRecordsResponse;
import io.grove.replication.Member;
import io.grove.server.endpoint.grpc.GrpcEndpoint;
import io.grove.server.endpoint.grpc.json.JsonCalls;
import io.grove.server.http.HttpReply;
import io.grove.server.members.Description;
import io.grove.server.members.MemberAdministration;
import io.grove.server.peer.PeerCalls;
import io.grove.server.read.Visibility;
import io.grove.server.request.Operation;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * {@code api/timeline}: one page of one member's audit records of the changes at and below a znode. The browser merges
 * the records of all members, so that each request costs no more than a page.
 *
 * <p>The records contain no znode data. The log holds commands, and only a replay, which needs a second tree, shows
 * which commands succeeded and what data they left.
 */
final class TimelinePage implements Page {
    private static final int PAGE_SIZE = 1_000;

    /**
     * The audited operations to show. A commit (multi) is omitted because its operations are recorded individually, and
     * quotas because they are not part of a znode.
     */
    private static final List<String> OPERATIONS = Stream.concat(
                    Stream.of(Operation.values())
                            .filter(each -> each.isWrite() && each != Operation.COMMIT && each != Operation.SET_QUOTA)
                            .map(Operation::label),
                    Stream.of(
                            "expire_znode",
                            "expire_session",
                            "close_session",
                            "kill_session",
                            "records_lost",
                            "records_thinned"))
            .toList();

    private final MemberAdministration members;
    private final MemberCalls calls;
    private final GrpcEndpoint self;
    private final PeerCalls peers;
    private final Rejections rejections;

    TimelinePage(
            MemberAdministration members,
            MemberCalls calls,
            GrpcEndpoint self,
            PeerCalls peers,
            Rejections rejections) {
        this.members = members;
        this.calls = calls;
        this.self = self;
        this.peers = peers;
        this.rejections = rejections;
    }

    @Override
    public void respond(Visit visit, Consumer<HttpReply> receiver) {
        Caller caller = calls.viewer(visit).caller();
        Visibility visibility = self.readableRecords().searchable(caller);
        if (visibility.isEmpty()) {
            // The user may not read audit records. The call is made as a normal client call, so that it is rejected and
            // audited as usual.
            rejections.deliver(
                    calls.call(visit, "grove.v1.ClusterService/ListAuditRecords", new JsonObject()), visit, receiver);
            return;
        }
        ZnodePath path = rejections.path(visit, receiver);
        if (path == null) {
            return;
        }
        if (!visibility.seesPath(path.value())) {
            receiver.accept(rejections.badArguments(
                    visit.request(), "without the duty OBSERVE, the timeline is available only within your tenants"));
            return;
        }
        ListAuditRecordsRequest request = ListAuditRecordsRequest.newBuilder()
                .setPath(path.value())
                .addAllOperations(OPERATIONS)
                .setPageSize(PAGE_SIZE)
                .addAllTenants(visibility.names())
                .setAsOwner(!visibility.isWhole())
                .setPageToken(visit.parameter("token", ""))
                .build();
        Description known = members.describe();
        String id = visit.parameter("member", known.self().id().value());
        Member other = known.membership()
                .all()
                .filter(member -> member.id().value().equals(id))
                .findFirst()
                .orElse(null);
        Function<ListAuditRecordsResponse, CompletableFuture<JsonObject>> checked = found -> self.readableRecords()
                .check(caller, visibility, path.value(), found.getRecordsList(), json(found, path));
        CompletableFuture<JsonObject> page;
        if (id.equals(known.self().id().value())) {
            page = self.auditRecords(request).thenCompose(checked);
        } else if (other != null) {
            page = peers.auditRecords(other.peerAddress(), request)
                    .thenApply(Optional::of)
                    .exceptionally(_ -> Optional.empty())
                    .thenCompose(found ->
                            found.map(checked).orElseGet(() -> CompletableFuture.completedFuture(new JsonObject())));
        } else {
            receiver.accept(rejections.badArguments(visit.request(), "the ensemble has no such member"));
            return;
        }
        rejections.deliver(page.thenApply(Responses::json), visit, receiver);
    }

    private static JsonObject json(ListAuditRecordsResponse page, ZnodePath path) {
        JsonArray records = new JsonArray();
        page.getRecordsList().stream()
                .filter(record -> record.getOutcome().equals("OK"))
                .forEach(record -> records.add(json(record, path.value())));
        JsonObject json = new JsonObject();
        json.add("records", records);
        json.addProperty("next", page.getNextPageToken());
        json.addProperty("enabled", page.getEnabled());
        return json;
    }

    /**
     * Keeps only the record's path that is this znode or a deleted tree that contained it, if any. An {@code add} is
     * shown as {@code set}, because it changes the data like any other write.
     */
    private static JsonElement json(AuditRecord record, String path) {
        boolean isTree = record.getOperation().equals("delete_tree");
        List<String> own = record.getPathsList().stream()
                .filter(about -> about.equals(path) || (isTree && path.startsWith(about + "/")))
                .limit(1)
                .toList();
        AuditRecord.Builder shown = record.toBuilder().clearPaths().addAllPaths(own);
        if (record.getOperation().equals("add")) {
            shown.setOperation("set");
        }
        return JsonParser.parseString(JsonCalls.json(shown.build()).toStringUtf8());
    }
}
