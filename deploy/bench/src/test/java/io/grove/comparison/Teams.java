package io.grove.comparison;

import io.grove.Grove;
import io.grove.client.AccessEdit;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.ClientConfig;
import io.grove.client.Credential;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.Identity;
import io.grove.client.PathMode;
import io.grove.client.Permission;
import io.grove.client.Tenant;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;

/**
 * How the two teams of {@link TenantComparison} reach a system. In Grove each is a tenant with a password; the other
 * systems check no permissions.
 *
 * @param system the name of the system
 * @param addresses the addresses of the system's members
 */
record Teams(String system, List<String> addresses) {
    static final String QUIET = "quiet";
    static final String NOISY = "noisy";

    boolean isGrove() {
        return system.equals("grove");
    }

    /** Connects a team's client to a member, chosen round-robin by {@code number}. */
    LoadClient client(String team, int number) throws IOException {
        String address = addresses.get(number % addresses.size());
        if (isGrove()) {
            return new GroveLoad(config(address, team));
        }
        URI parts = URI.create("//" + address);
        return system.equals("etcd")
                ? new EtcdLoad(parts.getHost(), parts.getPort())
                : ZooKeeperSystem.loadClientAt(address);
    }

    private static ClientConfig config(String address, String user) {
        return ClientConfig.of(address).withCredentials(List.of(Credential.digest(user, user)));
    }

    /** Makes the root of each team; in Grove, a tenant without limits. The members' data is in this directory. */
    void create(Path members) throws IOException {
        if (!isGrove()) {
            try (LoadClient client = client(QUIET, 0)) {
                List.of(QUIET, NOISY)
                        .forEach(team -> client.create("/" + team, new byte[0]).join());
            }
            return;
        }
        String operator =
                Files.readString(members.resolve("m1/data/operator.auth")).strip();
        ClientConfig administrator = config(addresses.get(0), "admin");
        List<Credential> both = List.of(Credential.digest("admin", "admin"), Credential.parse(operator));
        try (GroveClient client = Grove.connect(administrator.withCredentials(both))) {
            client.setAcl("/zookeeper", Acl.callerOnly(), AclOptions.any()).join();
        }
        try (GroveAdmin admin = Grove.admin(administrator)) {
            admin.changePolicy(tenant(QUIET, 0)).join();
            admin.changePolicy(tenant(NOISY, 0)).join();
        }
    }

    /** Sets the noisy tenant's rate limit in Grove, in requests per second. */
    void limit(long requests) {
        try (GroveAdmin admin = Grove.admin(config(addresses.get(0), "admin"))) {
            admin.changePolicy(tenant(NOISY, requests)).join();
        }
    }

    private List<AccessEdit> tenant(String team, long requests) {
        Tenant tenant = new Tenant(team, "/" + team, new Tenant.Limits(0, 0, 0, 0, requests, requests / 10), false);
        try (GroveClient owner = Grove.connect(config(addresses.get(0), team))) {
            Identity digest = owner.whoAmI().join().stream()
                    .filter(own -> own.scheme().equals("digest"))
                    .findFirst()
                    .orElseThrow();
            return List.of(
                    new AccessEdit.AddRole(tenant.ownerRole()),
                    new AccessEdit.SetGrant(tenant.ownerRole(), tenant.root(), EnumSet.allOf(Permission.class)),
                    new AccessEdit.Bind(tenant.ownerRole(), digest),
                    new AccessEdit.SetMode(tenant.root(), PathMode.CLOSED),
                    new AccessEdit.SetTenant(tenant));
        }
    }
}
