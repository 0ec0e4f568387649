package io.grove.migration.check;

import io.grove.client.MemberStatus;
import io.grove.client.internal.EnsembleSurvey;
import java.util.List;
import java.util.OptionalLong;

/**
 * The limits that a member reports.
 *
 * @param whyUnknown why a limit is empty
 */
public record MemberLimits(String name, OptionalLong watchBytes, OptionalLong connections, String whyUnknown) {
    /** The limits of every member of the ensemble. */
    public static List<MemberLimits> of(EnsembleSurvey survey) {
        return survey.members().stream().map(MemberLimits::ofMember).toList();
    }

    private static MemberLimits ofMember(EnsembleSurvey.Entry member) {
        List<MemberStatus.Capacity> all =
                member.status().map(MemberStatus::capacities).orElse(List.of());
        String whyUnknown = member.status().isPresent() ? "its version does not report them" : member.obstacle();
        return new MemberLimits(member.name(), limit(all, "watches_bytes"), limit(all, "connections"), whyUnknown);
    }

    private static OptionalLong limit(List<MemberStatus.Capacity> capacities, String resource) {
        return capacities.stream()
                .filter(capacity -> capacity.resource().equals(resource))
                .mapToLong(MemberStatus.Capacity::limit)
                .findFirst();
    }
}
