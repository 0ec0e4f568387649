package io.grove.cli.access;

import io.grove.cli.JsonLine;
import io.grove.cli.policy.TenantLimit;
import io.grove.client.Tenant;
import io.grove.client.TenantUsage;
import io.grove.client.TenantUsage.AtMember;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One tenant's usage and limits. Watch and request limits apply per member, so their usage is that of the busiest
 * member.
 * @param usages the usage that each member reported; never empty
 */
record TenantReport(List<TenantUsage> usages) {
    /** The limits whose usage is measured. */
    static final List<TenantLimit> USED = List.of(
            TenantLimit.BYTES, TenantLimit.ZNODES, TenantLimit.SESSIONS, TenantLimit.WATCHES, TenantLimit.REQUESTS);

    Tenant tenant() {
        return usages.getFirst().tenant();
    }

    private long use(TenantLimit limit) {
        return switch (limit) {
            case BYTES -> usages.getFirst().bytes();
            case ZNODES -> usages.getFirst().znodes();
            case SESSIONS -> usages.getFirst().sessions();
            case WATCHES -> atMembers(AtMember::watches).max().orElse(0);
            case REQUESTS, BURST -> atMembers(AtMember::requestsPerSecond).max().orElse(0);
        };
    }

    private LongStream atMembers(ToLongFunction<AtMember> number) {
        return members().mapToLong(number);
    }

    Stream<AtMember> members() {
        return usages.stream().map(TenantUsage::atMember).sorted(Comparator.comparing(AtMember::id));
    }

    long delayed() {
        return atMembers(AtMember::delayed).sum();
    }

    long rejected() {
        return atMembers(AtMember::refused).sum();
    }

    /** The usage, followed by the limit if there is one. */
    String cell(TenantLimit limit) {
        long max = limit.in(tenant().limits());
        return limit.amount(use(limit)) + (max == 0 ? "" : " of " + limit.amount(max));
    }

    /** A sentence for each limit that is exceeded. */
    List<String> excesses() {
        return USED.stream()
                .filter(limit -> limit != TenantLimit.REQUESTS)
                .filter(limit -> limit.in(tenant().limits()) > 0 && use(limit) > limit.in(tenant().limits()))
                .map(limit -> "the tenant " + tenant().name() + " exceeds its limit on " + limit.word() + ", with "
                        + cell(limit) + "; it keeps what it has, but cannot add more")
                .toList();
    }

    /** A tenant's fields without its usage. Limits that are not set are omitted. */
    static JsonLine fields(Tenant tenant) {
        JsonLine limits = new JsonLine();
        Stream.of(TenantLimit.values())
                .filter(limit -> limit.in(tenant.limits()) > 0)
                .forEach(limit -> limits.put(limit.word(), limit.in(tenant.limits())));
        return new JsonLine()
                .put("tenant", tenant.name())
                .put("root", tenant.root())
                .put("frozen", tenant.isFrozen())
                .put("limits", limits);
    }

    JsonLine fields() {
        JsonLine use = new JsonLine();
        USED.forEach(limit -> use.put(limit.word(), use(limit)));
        return fields(tenant())
                .put("use", use)
                .put("delayed", delayed())
                .put("refused", rejected())
                .put("members", members().map(TenantReport::fields).toList());
    }

    private static JsonLine fields(AtMember member) {
        return new JsonLine()
                .put("member", member.id())
                .put("watches", member.watches())
                .put("requests", member.requestsPerSecond())
                .put("delayed", member.delayed())
                .put("refused", member.refused());
    }
}
