package io.grove.cli.admin;

import io.grove.client.AuditOptions;
import io.grove.client.AuditRecord;
import io.grove.client.Identity;
import io.grove.server.audit.AuditFilter;
import io.grove.server.audit.AuditPage;
import io.grove.server.audit.AuditQuery;
import io.grove.server.audit.AuditSearch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads the audit records in a member's directory. */
final class AuditDirectory {
    private AuditDirectory() {}

    static List<AuditRecord> read(Path directory, AuditOptions options, int limit) throws IOException {
        AuditSearch search = AuditSearch.ofStopped(directory);
        if (!search.hasFiles()) {
            throw new IOException("there are none");
        }
        AuditFilter filter = new AuditFilter(
                options.path(),
                options.since().map(Instant::toEpochMilli).orElse(0L),
                options.until().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE),
                options.user(),
                options.operations(),
                options.isRefused(),
                options.tenant().isEmpty() ? Set.of() : Set.of(options.tenant()));
        List<AuditRecord> records = new ArrayList<>();
        String token = "";
        do {
            AuditPage page = search.page(new AuditQuery(filter, limit - records.size(), token, ""));
            page.records().forEach(record -> records.add(record(record)));
            token = page.nextPageToken();
        } while (!token.isEmpty() && records.size() < limit);
        return records;
    }

    private static AuditRecord record(io.grove.server.audit.AuditRecord record) {
        io.grove.server.audit.AuditRecord.Client client = record.client();
        List<Identity> users = client.users().stream()
                .map(user -> new Identity(user.scheme(), user.id()))
                .toList();
        return new AuditRecord(
                Instant.ofEpochMilli(record.timeMs()),
                record.zxid(),
                record.member(),
                new AuditRecord.Client(
                        users, client.address(), client.session().value(), client.name(), client.isService()),
                record.operation(),
                record.paths(),
                record.outcome(),
                record.detail(),
                record.tenants());
    }
}
