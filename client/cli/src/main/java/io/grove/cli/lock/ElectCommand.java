package io.grove.cli.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.cli.program.Program;
import io.grove.cli.program.SignalRelay;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.recipe.LeaderElection;
import io.grove.client.recipe.LeaderElection.Leadership;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** {@code grove elect}: runs a program while this process is the elected leader. */
@Command(
        name = "elect",
        customSynopsis = "grove elect [OPTIONS] PATH -- COMMAND [ARGUMENTS]",
        description = {
            "Runs a program while elected leader at PATH. If leadership is lost, the program is stopped as by 'grove"
                    + " lock', and this command rejoins the election.",
            "It exits once the program and all its child processes have exited. Signals are forwarded to the program;"
                    + " after SIGINT, SIGQUIT or SIGTERM this command does not rejoin. The program gets the variables"
                    + " GROVE_ELECTION_PATH and GROVE_FENCING_TOKEN. --wait limits the wait for the first election."
        },
        footer = {
            "",
            "Exit codes: the program's; 76 not elected in time; 126 the program cannot be executed; 127 it does not"
                    + " exist. Before the program starts, the usual codes also apply."
        })
public final class ElectCommand extends HoldingCommand {
    private boolean hasLed;

    @Override
    public Integer call() throws Exception {
        Program.requireSupportedPlatform(spec());
        Duration limit = connection().waitingLimit();
        return repeat((signals, elapsed) -> lead(hasLed || limit == null ? null : limit.minus(elapsed), signals));
    }

    /**
     * Runs one candidacy in its own session. Returns the exit code, or empty if the command must rejoin the election.
     */
    private OptionalInt lead(@Nullable Duration limit, SignalRelay signals) throws InterruptedException {
        try (GroveClient client = connect(connection().timeout())) {
            LeaderElection election = new LeaderElection(client, path(), name().getBytes(UTF_8)).withNaming(naming());
            Optional<Leadership> elected = await(client, election.campaign(), limit, signals);
            if (elected.isEmpty()) {
                return OptionalInt.of(notHeld(signals, "another candidate is the leader"));
            }
            if (yieldsWhileSuspended(client)) {
                return OptionalInt.empty();
            }
            hasLed = true;
            try (Leadership leadership = elected.get()) {
                output().remark("elected");
                OptionalInt code = run(client, new Holding(leadership.fencingToken(), leadership.ended()), signals);
                if (code.isEmpty()) {
                    output().remark("leadership lost, the program was stopped; rejoining the election");
                }
                return code;
            }
        } catch (GroveException e) {
            if (e.reason() == Reason.SESSION_EXPIRED || e.reason() == Reason.NO_NODE) {
                return OptionalInt.empty();
            }
            throw e;
        }
    }

    @Override
    String pathVariable() {
        return "GROVE_ELECTION_PATH";
    }
}
