package io.grove.cli.admin;

import io.grove.client.AuditOptions;
import io.grove.client.AuditPage;
import io.grove.client.AuditRecord;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/** Reads the audit records of one member. Not thread-safe. */
final class AuditedMember implements AutoCloseable {
    private final MemberAddress address;
    private final GroveAdmin admin;
    private final Predicate<AuditRecord> isWanted;
    private String id = "";
    private String newestToken = "";
    private boolean isEnabled = true;
    private Optional<GroveException> failure = Optional.empty();

    AuditedMember(MemberAddress address, GroveAdmin admin, Predicate<AuditRecord> isWanted) {
        this.address = address;
        this.admin = admin;
        this.isWanted = isWanted;
    }

    /** The token for fetching records newer than the member's last response; empty if it has not responded yet. */
    String newestToken() {
        return newestToken;
    }

    /** Why the last query failed, if it did. */
    Optional<GroveException> failure() {
        return failure;
    }

    /** Requests the first page. */
    CompletableFuture<AuditPage> ask(AuditOptions wanted) {
        return admin.auditRecords(wanted);
    }

    /**
     * Collects the first page, and further pages until {@code limit} is reached. Empty if the member does not respond.
     */
    List<AuditRecord> collect(CompletableFuture<AuditPage> first, AuditOptions wanted, int limit) {
        List<AuditRecord> records = new ArrayList<>();
        try {
            AuditPage page = first.join();
            page.records().stream().filter(isWanted).forEach(records::add);
            String newest = page.newestToken();
            while (records.size() < limit && !page.nextPageToken().isEmpty()) {
                page = admin.auditRecords(wanted.next(page.nextPageToken())).join();
                page.records().stream().filter(isWanted).forEach(records::add);
            }
            id = page.member();
            isEnabled = page.isEnabled();
            newestToken = newest;
            failure = Optional.empty();
            return Collections.unmodifiableList(records);
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof GroveException rejected)) {
                throw e;
            }
            if (rejected.reason() == Reason.NO_AUTH || rejected.reason() == Reason.BAD_ARGUMENTS) {
                throw rejected.rethrown();
            }
            failure = Optional.of(rejected);
            return List.of();
        }
    }

    /** A warning about this member; empty if it responded normally. */
    String remark() {
        String name = id.isEmpty() ? address.toString() : id + " (" + address + ")";
        if (failure.isEmpty()) {
            return isEnabled ? "" : name + " records nothing: its setting audit.enabled is false";
        }
        return "the records of " + name + " are missing: it does not answer";
    }

    @Override
    public void close() {
        admin.close();
    }
}
