package io.grove.ratis.inside;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ratis.inside.PrivateAccesses.Lookup;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrivateAccessesTest {
    @Test
    void everyPrivateAccessResolves() throws Exception {
        List<Lookup> lookups = PrivateAccesses.lookUpAll();

        assertThat(lookups).extracting(Lookup::user).contains("ElectionState", "LogWriterEnd");
        assertThat(lookups).filteredOn(lookup -> !lookup.failure().isEmpty()).isEmpty();
    }

    @Test
    void aMemberWithAnotherNameOrTypeDoesNotResolve() {
        List<PrivateAccess> accesses = List.of(
                new RatisField("impl.Missing", "RoleInfo", "role"),
                new RatisField("impl.RaftServerImpl", "RoleInfo", "missing"),
                new RatisField("impl.RaftServerImpl", "String", "role"),
                new RatisMethod("impl.RaftServerImpl", "RoleInfo", "missing"),
                new RatisMethod("impl.RaftServerImpl", "String", "getRole"),
                new RatisMethod("impl.RaftServerImpl", "RoleInfo", "getRole", "long"));

        assertThat(accesses)
                .extracting(access -> PrivateAccesses.lookUp("test", access))
                .noneMatch(lookup -> lookup.failure().isEmpty());
    }
}
