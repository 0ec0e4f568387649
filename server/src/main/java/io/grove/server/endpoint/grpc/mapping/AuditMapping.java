package io.grove.server.endpoint.grpc.mapping;

import io.grove.api.v1.AuditRecord;
import io.grove.api.v1.Identity;
import io.grove.api.v1.ListAuditRecordsRequest;
import io.grove.api.v1.ListAuditRecordsResponse;
import io.grove.machine.MachineState;
import io.grove.server.audit.AuditFilter;
import io.grove.server.audit.AuditPage;
import io.grove.server.audit.AuditQuery;
import io.grove.server.audit.AuditRecord.Client;
import io.grove.server.read.Visibility;
import java.util.Set;

/** Converts audit log queries and their results. */
public final class AuditMapping {
    private static final int PAGE_SIZE = 100;
    private static final int PAGE_SIZE_MAX = 1_000;

    private AuditMapping() {}

    /** Converts a request to a query; throws {@link RejectedException} if it is invalid. */
    public static AuditQuery query(ListAuditRecordsRequest request, MachineState state) {
        long size = FieldMapping.notNegative("page_size", request.getPageSize());
        AuditQuery query = new AuditQuery(
                filter(request),
                size == 0 ? PAGE_SIZE : (int) Math.min(size, PAGE_SIZE_MAX),
                request.getPageToken(),
                request.getAfterToken(),
                request.getAsOwner() ? Visibility.ofOwners(state, request.getTenantsList()) : Visibility.WHOLE);
        if (!query.hasGoodTokens()) {
            throw RejectedException.badArguments("page_token or after_token was not issued by a member");
        }
        return query;
    }

    private static AuditFilter filter(ListAuditRecordsRequest request) {
        long sinceMs = FieldMapping.notNegative("since_ms", request.getSinceMs());
        long untilMs = FieldMapping.notNegative("until_ms", request.getUntilMs());
        String path = request.getPath().isEmpty()
                ? ""
                : FieldMapping.path(request.getPath()).value();
        try {
            return new AuditFilter(
                    path,
                    sinceMs,
                    untilMs == 0 ? Long.MAX_VALUE : untilMs,
                    request.getUser(),
                    Set.copyOf(request.getOperationsList()),
                    request.getOnlyRefused(),
                    Set.copyOf(request.getTenantsList()));
        } catch (IllegalArgumentException e) {
            throw RejectedException.badArguments(String.valueOf(e.getMessage()));
        }
    }

    public static ListAuditRecordsResponse.Builder page(AuditPage page) {
        ListAuditRecordsResponse.Builder response = ListAuditRecordsResponse.newBuilder()
                .setNextPageToken(page.nextPageToken())
                .setNewestToken(page.newestToken());
        page.records().forEach(record -> response.addRecords(record(record)));
        return response;
    }

    private static AuditRecord record(io.grove.server.audit.AuditRecord record) {
        Client client = record.client();
        AuditRecord.Builder message = AuditRecord.newBuilder()
                .setTimeMs(record.timeMs())
                .setZxid(record.zxid())
                .setMember(record.member())
                .setOperation(record.operation())
                .setOutcome(record.outcome())
                .addAllPaths(record.paths())
                .setAddress(client.address())
                .setSessionId(client.session().value())
                .setClientName(client.name())
                .setByService(client.isService())
                .addAllTenants(record.tenants())
                .setProtectedByAcl(record.isProtected())
                .setDetail(record.detail());
        client.users()
                .forEach(user -> message.addIdentities(
                        Identity.newBuilder().setScheme(user.scheme()).setId(user.id())));
        return message.build();
    }
}
