package io.grove.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.sim.SimTime;
import org.junit.jupiter.api.Test;

class LoginsTest {
    private final Logins logins = new Logins(new SimTime());

    @Test
    void manyLoginsOfOneUserEndOnlyItsOwn() {
        Login ann = logins.begin("a", "ann", "", false);
        Login first = logins.begin("a", "ben", "", false);

        for (int i = 0; i < Logins.MAX; i++) {
            logins.begin("a", "ben", "", false);
        }

        assertThat(logins.find(ann.id(), ann.token())).isEqualTo(ann);
        assertThat(logins.find(first.id(), first.token())).isNull();
    }

    @Test
    void inventedUsersEndNeitherLoginsFromElsewhereNorTheSuperuser() {
        Login elsewhere = logins.begin("b", "ann", "", false);
        Login root = logins.begin("a", "root", "", true);

        for (int i = 0; i < Logins.MAX + 10; i++) {
            Login invented = logins.begin("a", "user " + i, "", false);
            assertThat(logins.find(invented.id(), invented.token())).isEqualTo(invented);
        }

        assertThat(logins.find(elsewhere.id(), elsewhere.token())).isEqualTo(elsewhere);
        assertThat(logins.find(root.id(), root.token())).isEqualTo(root);
    }

    @Test
    void aLoginThatIsUsedOutlivesThoseThatNeverWere() {
        Login ann = logins.begin("a", "ann", "", false);
        logins.find(ann.id(), ann.token());

        for (int i = 0; i < Logins.MAX + 10; i++) {
            logins.begin("a", "user " + i, "", false);
        }

        assertThat(logins.find(ann.id(), ann.token())).isEqualTo(ann);
    }
}
