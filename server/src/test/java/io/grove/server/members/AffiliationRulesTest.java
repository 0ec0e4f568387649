package io.grove.server.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.FeatureLevel;
import io.grove.replication.Affiliation;
import io.grove.replication.EnsembleId;
import io.grove.replication.FixedSelf;
import io.grove.replication.Identity;
import io.grove.replication.Membership;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a data directory is rejected, and how members agree on an ensemble ID. */
class AffiliationRulesTest {
    private static final Affiliation OURS = Affiliation.to(new EnsembleId(new UUID(0, 2)));
    private static final Affiliation THEIRS = Affiliation.to(new EnsembleId(new UUID(0, 3)));

    private static List<String> ids(String text) {
        return text == null ? List.of() : List.of(text.split(" "));
    }

    private static Description describe(String id, Affiliation affiliation, List<String> voters) {
        return new Description(
                new Identity("test", new UUID(0, 1), affiliation, FixedSelf.member(id), 0),
                true,
                Optional.empty(),
                new Membership(1, true, voters.stream().map(FixedSelf::member).toList(), List.of()),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                FeatureLevel.KNOWN,
                true);
    }

    @ParameterizedTest(name = "own voters {0} with {1} answering, others {2} with {3} answering: {4}")
    @CsvSource({
        "m1 m2 m3,       ,      m1 m2 m3, m2 m3, true",
        "m1 m2 m3,       ,      m1 m2 m3, m2,    false",
        // A sole initial member that has bootstrapped a new ensemble.
        "m1,             ,      m1 m2 m3, m2 m3, true",
        // Another ensemble that does not have m1 as a voter.
        "m1 m2 m3,       ,      m2,       m2,    false",
        // Two volumes from an earlier, smaller ensemble are reused in a larger ensemble.
        "m1 m2 m3 m4 m5, m4 m5, m1 m2 m3, m2 m3, false"
    })
    void directoryIsRejectedOnlyByAMajorityThatListsTheMember(
            String own, String fellows, String others, String strangers, boolean isRejected) {
        List<Description> responses = Stream.concat(
                        ids(fellows).stream().map(id -> describe(id, OURS, ids(own))),
                        ids(strangers).stream().map(id -> describe(id, THEIRS, ids(others))))
                .toList();

        assertThat(AffiliationRules.rejection(describe("m1", OURS, ids(own)), responses)
                        .isPresent())
                .isEqualTo(isRejected);
    }

    @Test
    void initialMemberWithoutAProposalDoesNotAdoptAnotherMembersId() {
        List<String> all = ids("m1 m2");

        assertThat(AffiliationRules.next(
                        describe("m1", Affiliation.NONE, all),
                        List.of(describe("m2", THEIRS, all)),
                        EnsembleId::random))
                .isEqualTo(Affiliation.NONE);
    }

    /** Each step is a response, a lost response or a decision, so decisions use responses of any age. */
    @Test
    void allMembersEndWithOneIdInAnyOrderOfSteps() {
        List<String> all = ids("m1 m2 m3");
        for (long seed = 1; seed <= 500; seed++) {
            Random random = new Random(seed);
            Map<String, Affiliation> directories = new HashMap<>();
            Map<String, List<Description>> heard = new HashMap<>();
            Map<String, List<String>> open = new HashMap<>();
            all.forEach(id -> directories.put(id, Affiliation.NONE));
            for (int step = 0; step < 1_000; step++) {
                String id = all.get(random.nextInt(all.size()));
                List<String> unasked = open.computeIfAbsent(id, _ -> new ArrayList<>(all));
                unasked.remove(id);
                List<Description> responses = heard.computeIfAbsent(id, _ -> new ArrayList<>());
                if (!unasked.isEmpty()) {
                    String other = unasked.remove(random.nextInt(unasked.size()));
                    if (random.nextInt(10) > 0) {
                        responses.add(describe(other, directories.get(other), all));
                    }
                } else if (directories.get(id).ensemble().isEmpty()) {
                    Description self = describe(id, directories.get(id), all);
                    directories.put(
                            id,
                            AffiliationRules.next(
                                    self, responses, () -> new EnsembleId(new UUID(0, random.nextLong()))));
                    open.remove(id);
                    heard.remove(id);
                }
            }

            assertThat(directories.values().stream().map(Affiliation::ensemble).distinct())
                    .as("seed %s", seed)
                    .singleElement()
                    .matches(Optional::isPresent);
        }
    }
}
