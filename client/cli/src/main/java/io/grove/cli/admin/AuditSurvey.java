package io.grove.cli.admin;

import io.grove.Grove;
import io.grove.api.internal.audit.AuditDuplicates;
import io.grove.cli.ConnectionOptions;
import io.grove.client.AuditOptions;
import io.grove.client.AuditPage;
import io.grove.client.AuditRecord;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.internal.MemberRoutes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges the audit records of all members into one sequence. If a member does not respond, the other members' records
 * are still shown. Not thread-safe.
 */
final class AuditSurvey implements AutoCloseable {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private final AuditOptions wanted;
    private final Instant begin = Instant.now();
    private final List<AuditedMember> members;
    private final List<String> problems;

    AuditSurvey(ConnectionOptions connection, AuditOptions wanted, Predicate<AuditRecord> isWanted) {
        ClientConfig each = connection
                .configWithoutSession()
                .withRequestTimeout(connection.timeoutOr(DEFAULT_TIMEOUT))
                .withLearnMembers(false);
        MemberRoutes routes = MemberRoutes.of(each);
        this.wanted = wanted;
        this.problems = routes.problems();
        this.members = routes.addresses().stream()
                .map(address -> new AuditedMember(address, Grove.admin(each.withMembers(List.of(address))), isWanted))
                .toList();
    }

    /** The latest records, oldest first. Fails if no member responds, or if the caller may not read the records. */
    List<AuditRecord> newest(int limit) {
        List<AuditRecord> records = ask(member -> wanted, limit);
        requireResponse();
        return merged(records, limit);
    }

    /** The records added since each member's last response. */
    List<AuditRecord> newRecords() {
        return merged(ask(this::newRecords, Integer.MAX_VALUE), Integer.MAX_VALUE);
    }

    private AuditOptions newRecords(AuditedMember member) {
        return member.newestToken().isEmpty()
                ? wanted.since(begin) // The member has not responded yet, so there is no token to continue from.
                : wanted.after(member.newestToken());
    }

    private List<AuditRecord> ask(Function<AuditedMember, AuditOptions> query, int limit) {
        Map<AuditedMember, AuditOptions> queries = new LinkedHashMap<>();
        members.forEach(member -> queries.put(member, query.apply(member)));
        Map<AuditedMember, CompletableFuture<AuditPage>> responses = new LinkedHashMap<>();
        queries.forEach((member, options) -> responses.put(member, member.ask(options)));
        List<AuditRecord> records = new ArrayList<>();
        responses.forEach((member, response) ->
                records.addAll(member.collect(response, queries.getOrDefault(member, wanted), limit)));
        return records;
    }

    private void requireResponse() {
        List<GroveException> failures =
                members.stream().flatMap(member -> member.failure().stream()).toList();
        if (failures.size() == members.size()) {
            throw failures.getFirst().rethrown();
        }
    }

    /** Warnings about the members after the last query. */
    Set<String> remarks() {
        return Stream.concat(problems.stream(), members.stream().map(AuditedMember::remark))
                .filter(remark -> !remark.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Whether every member responded to the last query. */
    boolean isComplete() {
        return problems.isEmpty()
                && members.stream().allMatch(member -> member.failure().isEmpty());
    }

    /** The latest {@code limit} records, oldest first and without duplicates. */
    static List<AuditRecord> merged(List<AuditRecord> records, int limit) {
        AuditDuplicates duplicates = new AuditDuplicates();
        List<AuditRecord> merged = records.stream()
                .sorted(Comparator.comparingLong(AuditRecord::zxid).thenComparing(AuditRecord::time))
                .filter(record -> duplicates.keeps(
                        record.client().isService(), record.zxid(), record.operation(), record.paths()))
                .toList();
        return merged.subList(Math.max(0, merged.size() - limit), merged.size());
    }

    @Override
    public void close() {
        members.forEach(AuditedMember::close);
    }
}
