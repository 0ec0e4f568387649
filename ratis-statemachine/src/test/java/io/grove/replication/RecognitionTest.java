package io.grove.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which peers member m1 accepts. Its member list has the initial member m2, and m3 with admission number 7. */
class RecognitionTest {
    private static final UUID GROUP = new UUID(0, 1);
    private static final EnsembleId OURS = new EnsembleId(new UUID(0, 2));
    private static final EnsembleId THEIRS = new EnsembleId(new UUID(0, 3));
    private static final MemberId M1 = new MemberId("m1");
    private static final MemberId M2 = new MemberId("m2");
    private static final Membership LIST = new Membership(
            9, true, List.of(FixedSelf.member("m1"), FixedSelf.member("m2"), FixedSelf.member("m3")), List.of());

    private final AtomicLong nanos = new AtomicLong();
    private final Recognition m1 = new Recognition(self(identity("m1", 0, "ours")), nanos::get);

    private static FixedSelf self(Identity identity) {
        return new FixedSelf(identity, LIST, Map.of(new MemberId("m3"), 7L));
    }

    private static Identity identity(String id, long admission, String ensemble) {
        Affiliation affiliation = switch (ensemble) {
            case "ours", "other name", "other group" -> Affiliation.to(OURS);
            case "theirs" -> Affiliation.to(THEIRS);
            case "proposes ours" -> Affiliation.proposing(OURS);
            case "proposes theirs" -> Affiliation.proposing(THEIRS);
            default -> Affiliation.NONE;
        };
        return new Identity(
                ensemble.equals("other name") ? "other" : "test",
                ensemble.equals("other group") ? new UUID(0, 9) : GROUP,
                affiliation,
                FixedSelf.member(id),
                admission);
    }

    private static String response(Identity identity) {
        return new IdentityHandshake(identity, Optional.empty()).encode();
    }

    @ParameterizedTest(name = "{0}, admission {1}, {2}: {3}")
    @CsvSource({
        "m2,  0, ours,            true",
        "m2,  0, theirs,          false",
        "m2,  0, other name,      false",
        "m2,  0, other group,     false",
        // An initial member without an ensemble ID belongs to an ensemble that an earlier version bootstrapped.
        "m2,  0, none,            false",
        "m2,  0, proposes theirs, false",
        "m2,  0, proposes ours,   true",
        "m2,  5, none,            false",
        // An earlier version added this member.
        "m3,  7, none,            true",
        "m3,  7, theirs,          false",
        // The directory of a member that was replaced.
        "m3,  0, ours,            false",
        "m3,  6, ours,            false",
        // An empty directory, and an old copy.
        "m3, -1, none,            true",
        "m3, -1, theirs,          false"
    })
    void checksIncomingAndOutgoingHandshakesAlike(String id, long admission, String ensemble, boolean isMember) {
        Identity other = identity(id, admission, ensemble);

        Optional<String> rejection =
                m1.rejectionOfCaller(self(other).recognition().handshake(M1).encode(), "host");

        assertThat(rejection.isEmpty()).isEqualTo(isMember);
        assertThat(m1.mismatches()).isEqualTo(isMember ? 0 : 1);
        assertThat(m1.recognises(m1.handshake(new MemberId(id)), response(other)))
                .isEqualTo(isMember);
    }

    @Test
    void handshakeResponseFromWrongMemberIsRejected() {
        String ofM3 = response(identity("m3", 7, "ours"));

        assertThat(m1.recognises(m1.handshake(M2), ofM3)).isFalse();
        assertThat(m1.callFailed(m1.handshake(M2), "host", ofM3))
                .contains(
                        "member m1 of", "called voter m2 at host", "reached member m3 (admission 7)", OURS.toString());
    }

    /**
     * Otherwise, a leader that was paused while the voter lost its directory could replicate to the joining member and
     * count it toward a commit.
     */
    @Test
    void joiningMemberIsNotMistakenForVoterWithSameId() {
        Recognition joining = self(identity("m2", Identity.JOINING, "ours")).recognition();
        IdentityHandshake ofNewList = new IdentityHandshake(
                m1.handshake().sender(), Optional.of(new IdentityHandshake.Receiver(M2, 12, false)));

        assertThat(joining.rejectionOfCaller(m1.handshake(M2).encode(), "host")).isPresent();
        assertThat(joining.rejectionOfCaller(ofNewList.encode(), "host")).isEmpty();
    }

    @Test
    void callerFromSameNamedEnsembleIsRememberedForSomeSeconds() {
        for (Identity caller : List.of(identity("m2", 0, "other group"), identity("m3", 7, "other name"))) {
            assertThat(m1.rejectionOfCaller(
                            self(caller).recognition().handshake(M1).encode(), "host"))
                    .isPresent();
        }
        assertThat(m1.callers()).containsExactly(FixedSelf.member("m2"));
        assertThat(m1.recentMismatch()).isPresent();

        nanos.addAndGet(TimeUnit.SECONDS.toNanos(11));

        assertThat(m1.callers()).isEmpty();
        assertThat(m1.recentMismatch()).isEmpty();
    }

    @Test
    void anUnreadableHandshakeIsRejected() {
        assertThat(m1.rejectionOfCaller("cluster=%", "host")).get().asString().contains("cannot read");
        assertThat(m1.recognises(m1.handshake(M2), "nothing")).isFalse();
    }

    /** The data directories of all versions depend on this ID. */
    @Test
    void ensembleIdDerivedFromInitialMembersNeverChanges() {
        assertThat(EnsembleId.of(GROUP, Map.of(M2, 22L, M1, 11L))).hasToString("b0d4f6a0-69f0-316d-b5f5-3eae352ac1be");
    }
}
