package io.grove.server.sim;

import io.grove.access.AccessEdit;
import io.grove.access.PathMode;
import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.command.FeatureLevel;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** An administrator who adds, limits and removes the tenants {@code a} and {@code b}, which every client may use. */
final class SimTenants {
    private final SimEnsemble ensemble;
    private boolean isQuiet;

    /** Prepares an ensemble without faults for tenants. */
    SimTenants(SimEnsemble ensemble) {
        this.ensemble = ensemble;
        ensemble.time.advance(1_000);
        settle(ensemble.anyNode()
                .core()
                .pipeline()
                .unary()
                .raiseFeatureLevel(FeatureLevel.ACCESS, Caller.ENSEMBLE, 500));
        Command restrict = new Command.SetAcl(SystemPaths.ZOOKEEPER, Acl.WORLD_READ, OptionalLong.empty());
        settle(ensemble.anyNode()
                .core()
                .pipeline()
                .unary()
                .submitUnary(new Request.Write(restrict, null), Caller.ENSEMBLE, 500));
    }

    private void settle(CompletableFuture<ServerResponse> call) {
        ensemble.time.advance(300);
        if (call.getNow(null) == null || call.join().isRejected()) {
            throw new AssertionError(call.getNow(null));
        }
    }

    /** The policy edits that create a tenant at {@code /name}. */
    static List<AccessEdit> edits(String name, Identity owner, Tenant.Limits limits) {
        Tenant tenant = new Tenant(name, ZnodePath.ROOT.child(name), limits, false);
        return List.of(
                new AccessEdit.AddRole(tenant.ownerRole()),
                new AccessEdit.SetGrant(tenant.ownerRole(), tenant.root(), Permission.ALL),
                new AccessEdit.Bind(tenant.ownerRole(), owner),
                new AccessEdit.SetMode(tenant.root(), PathMode.CLOSED),
                new AccessEdit.SetTenant(tenant));
    }

    /** Changes the policy, and waits until the change is applied. */
    void apply(List<AccessEdit> edits) {
        settle(change(ensemble.anyNode(), edits));
    }

    private static CompletableFuture<ServerResponse> change(SimNode node, List<AccessEdit> edits) {
        return node.core()
                .pipeline()
                .unary()
                .changeAccess(new Command.ChangeAccess(edits, OptionalLong.empty()), Caller.ENSEMBLE, 500);
    }

    /** Makes random changes until {@link #quiet}, and then lifts all limits. */
    void begin() {
        Random random = ensemble.random;
        for (String name : List.of("a", "b")) {
            Tenant present = ensemble.oracle.state().access().tenants().get(name);
            if (isQuiet
                    ? present != null && !present.limits().equals(Tenant.Limits.NONE)
                    : present == null || random.nextInt(3) == 0) {
                List<AccessEdit> edits = !isQuiet && present != null && random.nextInt(4) == 0
                        ? List.of(new AccessEdit.RemoveTenant(name))
                        : edits(name, Identity.ANYONE, isQuiet ? Tenant.Limits.NONE : limits(random));
                SimNode node = ensemble.anyNode();
                node.clock().execute(() -> {
                    var _ = change(node, edits);
                });
            }
        }
        ensemble.time.schedule(this::begin, 100 + random.nextInt(600));
    }

    private static Tenant.Limits limits(Random random) {
        return new Tenant.Limits(
                random.nextBoolean() ? 0 : 5 + random.nextInt(100),
                random.nextInt(5),
                0,
                random.nextBoolean() ? 0 : 5 + random.nextInt(20),
                1 + random.nextInt(random.nextInt(4) == 0 ? 5 : 300),
                random.nextInt(10));
    }

    void quiet() {
        isQuiet = true;
    }
}
