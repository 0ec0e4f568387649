package io.grove.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which access control lists are stored, and in which form. */
class AclSchemesTest {
    private static final Identity ANN = new Identity(Identity.DIGEST, "ann:hash");
    private static final Identity CERTIFICATE = new Identity(Identity.X509, "CN=ann");

    @Test
    void manyIdentitiesReplaceAuthInOrderAndWithoutDuplicates() {
        List<Identity> own = IntStream.range(10, 40)
                .mapToObj(i -> new Identity(Identity.DIGEST, "user" + i + ":hash"))
                .toList();
        Identity auth = new Identity(Identity.AUTH, "");
        List<AclEntry> requested = List.of(
                new AclEntry(own.get(5), 1),
                new AclEntry(auth, 1),
                new AclEntry(CERTIFICATE, 1),
                new AclEntry(own.getLast(), 2),
                new AclEntry(auth, 2),
                new AclEntry(auth, 1));
        Acl expected = new Acl(requested.stream()
                .flatMap(entry -> entry.identity().equals(auth)
                        ? own.stream().map(identity -> new AclEntry(identity, entry.permissions()))
                        : Stream.of(entry))
                .distinct()
                .toList());

        Acl stored = AclSchemes.stored(new Acl(requested), new Caller(own), false);

        assertThat(stored).isEqualTo(expected).hasSameHashCodeAs(expected);
        assertThat(expected).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource({
        "world, anyone",
        "digest, ann:hash",
        "digest, :h",
        "ip, 10.0.0.0/8",
        "x509, CN=ann",
        "x-token, 7",
        "x-, 7"
    })
    void identityValidForItsSchemeIsStoredUnchanged(String scheme, String id) {
        Acl acl = acl(new Identity(scheme, id));

        assertThat(AclSchemes.stored(acl, Caller.ANONYMOUS, false)).isEqualTo(acl);
    }

    @ParameterizedTest
    @CsvSource({
        "world, somebody",
        "world, ''",
        "digest, ann",
        "digest, ann:",
        "digest, ann:h:h",
        "digest, ''",
        "ip, 10.0.0.0/33",
        "x509, ann",
        "x-token, ''",
        "token, 7",
        "super, root",
        "'', ''"
    })
    void identityInvalidForItsSchemeIsRejected(String scheme, String id) {
        assertThat(AclSchemes.stored(acl(new Identity(scheme, id)), Caller.ENSEMBLE, false))
                .isNull();
        assertThat(AclSchemes.stored(acl(Identity.ANYONE, new Identity(scheme, id)), Caller.ENSEMBLE, false))
                .isNull();
    }

    @Test
    void emptyAclIsRejected() {
        assertThat(AclSchemes.stored(new Acl(List.of()), Caller.ENSEMBLE, false))
                .isNull();
    }

    @Test
    void aclEntryCountIsLimited() {
        List<AclEntry> entries = new ArrayList<>();
        for (int i = 0; i < AclSchemes.FIRST_ENTRIES_MAX; i++) {
            entries.add(new AclEntry(new Identity(Identity.DIGEST, "user" + i + ":hash"), Permission.ALL));
        }
        assertThat(AclSchemes.stored(new Acl(entries), Caller.ANONYMOUS, false)).isEqualTo(new Acl(entries));

        entries.add(new AclEntry(Identity.ANYONE, Permission.ALL));
        assertThat(AclSchemes.stored(new Acl(entries), Caller.ANONYMOUS, false)).isNull();
    }

    @Test
    void authExpandsToCallersAuthenticatedIdentities() {
        Caller caller = new Caller(List.of(
                new Identity(Identity.IP, "10.0.0.1"),
                ANN,
                new Identity(Identity.SUPER, "root"),
                Identity.ANYONE,
                CERTIFICATE));
        Acl auth = acl(new Identity(Identity.AUTH, "is not looked at"));

        assertThat(AclSchemes.stored(auth, caller, false)).isEqualTo(acl(ANN, CERTIFICATE));
        assertThat(AclSchemes.stored(auth, Caller.ANONYMOUS, false)).isNull();
        assertThat(AclSchemes.stored(auth, Caller.ENSEMBLE, false)).isNull();
        assertThat(AclSchemes.stored(auth, Caller.ANONYMOUS.with(new Identity(Identity.IP, "10.0.0.1")), false))
                .isNull();
    }

    @Test
    void repetitionsAreLeftOut() {
        Acl acl = acl(ANN, CERTIFICATE, ANN, new Identity(Identity.AUTH, ""));

        assertThat(AclSchemes.stored(acl, Caller.ANONYMOUS.with(ANN), false)).isEqualTo(acl(ANN, CERTIFICATE));
    }

    @Test
    void openAclIsInterned() {
        Acl copy = new Acl(Acl.OPEN.entries());

        assertThat(AclSchemes.stored(copy, Caller.ANONYMOUS, false)).isSameAs(Acl.OPEN);
    }

    private static Acl acl(Identity... identities) {
        return new Acl(Arrays.stream(identities)
                .map(identity -> new AclEntry(identity, Permission.ALL))
                .toList());
    }

    @Test
    void longAclNeedsFeatureLevel2AndIsEnforcedLikeShortAcl() {
        List<AclEntry> entries = new ArrayList<>(List.of(
                new AclEntry(ANN, Permission.WRITE.bit()), new AclEntry(Identity.ANYONE, Permission.CREATE.bit())));
        while (entries.size() < AclSchemes.ENTRIES_MAX) {
            entries.add(new AclEntry(
                    new Identity(Identity.IP, "10." + entries.size() / 256 + "." + entries.size() % 256 + ".0/24"),
                    Permission.READ.bit()));
        }
        Acl longest = new Acl(entries);
        Caller ann = Caller.ANONYMOUS.with(ANN).with(new Identity(Identity.IP, "10.3.7.9"));

        assertThat(AclSchemes.stored(longest, ann, false)).isNull();
        assertThat(AclSchemes.stored(longest, ann, true)).isEqualTo(longest);
        assertThat(Permission.values())
                .filteredOn(permission -> ann.may(permission, longest))
                .containsExactlyInAnyOrder(Permission.READ, Permission.WRITE, Permission.CREATE);
        assertThat(Caller.ANONYMOUS.with(new Identity(Identity.IP, "10.4.7.9")).may(Permission.READ, longest))
                .isFalse();
        assertThat(Caller.ENSEMBLE.may(Permission.ADMIN, longest)).isTrue();
        entries.add(new AclEntry(CERTIFICATE, Permission.ALL));
        assertThat(AclSchemes.stored(new Acl(entries), ann, true)).isNull();
    }
}
