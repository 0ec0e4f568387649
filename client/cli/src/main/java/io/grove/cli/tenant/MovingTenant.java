package io.grove.cli.tenant;

import io.grove.access.Tenant;
import io.grove.cli.tenant.TenantCalls.TenantStatus;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.command.Command;
import io.grove.command.TenantStep;
import io.grove.machine.MachineState;
import io.grove.machine.TenantCopy;
import java.util.Objects;
import java.util.function.Consumer;

/** The steps for one tenant that both the source and the destination of a move need. */
final class MovingTenant {
    private final String name;
    private final Consumer<String> progress;

    MovingTenant(String name, Consumer<String> progress) {
        Tenant.checkName(name);
        this.name = name;
        this.progress = progress;
    }

    String name() {
        return name;
    }

    TenantStatus status(TenantCalls calls) {
        return calls.apply(new Command.MoveTenant(TenantStep.ASK, name, 0));
    }

    TenantCopy copy(TenantCalls calls, Consumer<String> omissions) {
        MachineState state = calls.backup(name, omissions);
        return new TenantCopy(
                state, Objects.requireNonNull(state.access().tenants().get(name)));
    }

    void awaitLeases(long restMs) throws InterruptedException {
        if (restMs > 0) {
            progress.accept("Waiting " + restMs + " ms, until all locks held at the source have expired.");
            Thread.sleep(restMs);
        }
    }

    static GroveException rejected(String why) {
        return new GroveException(Reason.BAD_ARGUMENTS, why);
    }
}
