package io.grove.cli.tenant;

import static io.grove.cli.ConnectedCommand.await;

import io.grove.cli.state.AccessValues;
import io.grove.cli.state.PolicyChange;
import io.grove.cli.subtree.Exposure;
import io.grove.cli.subtree.Grants;
import io.grove.client.AccessPolicy;
import io.grove.client.Identity;
import io.grove.client.PathMode;
import io.grove.machine.TenantCopy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks whether the roles that the destination already has would gain access to an arriving tenant. */
final class TenantExposure {
    private TenantExposure() {}

    /** Fails if anyone but the destination's administrators gains access, unless the operator consents. */
    static void require(TenantCopy copy, AccessPolicy source, TenantCalls to, Exposure.Consent consent) {
        AccessPolicy destination = await(to.admin().policy());
        Set<Identity> administrators = new HashSet<>(Omissions.administrators(destination));
        administrators.remove(Identity.ANYONE);
        Exposure exposure = new Exposure(administrators);
        Grants after =
                Grants.of(joined(destination, AccessValues.policy(copy.state().access())));
        new PolicyChange(Grants.of(source), after::at)
                .addTo(exposure, copy.state().tree().walk(copy.tenant().root()));
        exposure.require(
                consent,
                "revoke the destination's grants at, above and below "
                        + copy.tenant().root());
    }

    /** The destination's roles and path modes after the tenant has arrived. */
    private static AccessPolicy joined(AccessPolicy destination, AccessPolicy arriving) {
        Map<String, AccessPolicy.Role> roles = new HashMap<>(destination.roles());
        roles.putAll(arriving.roles());
        Map<String, PathMode> paths = new HashMap<>(destination.paths());
        paths.putAll(arriving.paths());
        return new AccessPolicy(0, Map.of(), roles, paths, Map.of());
    }
}
