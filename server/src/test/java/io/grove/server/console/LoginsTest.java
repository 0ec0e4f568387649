package io.grove.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.pipeline.checks.Proof;
import io.grove.server.sim.SimTime;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import org.junit.jupiter.api.Test;

class LoginsTest {
    private final Logins logins = new Logins(new SimTime());

    @Test
    void manyLoginsOfOneUserEvictOnlyThatUsersLogins() {
        Login ann = logins.begin("", "a", "ann", "", Proof.NONE);
        Login first = logins.begin("", "a", "ben", "", Proof.NONE);

        for (int i = 0; i < Logins.MAX; i++) {
            logins.begin("", "a", "ben", "", Proof.NONE);
        }

        assertThat(logins.find(ann.id(), ann.token())).isEqualTo(ann);
        assertThat(logins.find(first.id(), first.token())).isNull();
    }

    @Test
    void inventedUsersEvictNeitherVerifiedLoginsNorLoginsFromOtherAddresses() {
        Login elsewhere = logins.begin("", "b", "ann", "", Proof.NONE);
        Login root = logins.begin("", "a", "root", "", Proof.of(Caller.ENSEMBLE));
        Login user =
                logins.begin("", "a", "user 1", "", Proof.of(Caller.ANONYMOUS.with(new Identity(Identity.USER, "u"))));

        for (int i = 0; i < Logins.MAX + 10; i++) {
            Login invented = logins.begin("", "a", "user " + i, "", Proof.NONE);
            assertThat(logins.find(invented.id(), invented.token())).isEqualTo(invented);
        }

        assertThat(logins.find(elsewhere.id(), elsewhere.token())).isEqualTo(elsewhere);
        assertThat(logins.find(root.id(), root.token())).isEqualTo(root);
        assertThat(logins.find(user.id(), user.token())).isEqualTo(user);
    }

    @Test
    void usedLoginOutlivesUnusedLogins() {
        Login ann = logins.begin("", "a", "ann", "", Proof.NONE);
        logins.find(ann.id(), ann.token());

        for (int i = 0; i < Logins.MAX + 10; i++) {
            logins.begin("", "a", "user " + i, "", Proof.NONE);
        }

        assertThat(logins.find(ann.id(), ann.token())).isEqualTo(ann);
    }

    @Test
    void tenantWithManyAddressesEvictsNoOtherTenantsLogin() {
        Login first = logins.begin("quiet", "a", "ann", "", Proof.NONE);
        Login second = logins.begin("quiet", "a", "ann", "", Proof.NONE);

        for (int i = 0; i < Logins.MAX + 10; i++) {
            logins.begin("loud", "address " + i, "ben", "", Proof.NONE);
        }

        assertThat(logins.find(first.id(), first.token())).isEqualTo(first);
        assertThat(logins.find(second.id(), second.token())).isEqualTo(second);
    }
}
