package io.grove.cli.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.cli.context.Reachability;
import io.grove.cli.program.SignalRelay;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.recipe.LeaderElection;
import io.grove.client.recipe.LeaderElection.Leadership;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;

/** {@code grove elect}: runs a program while this process leads. */
@Command(
        name = "elect",
        customSynopsis = "grove elect [OPTIONS] PATH -- COMMAND [ARGUMENTS]",
        description = {
            "Stands for election at PATH and runs COMMAND while elected. When the leadership is lost, the program is"
                    + " ended as by 'grove lock', and this command stands for election again.",
            "It ends when the program and all processes that it started have ended. Signals reach the program"
                    + " unchanged; after SIGINT, SIGQUIT or SIGTERM this command does not stand for election again."
                    + " The program finds GROVE_ELECTION_PATH and GROVE_FENCING_TOKEN in its environment."
                    + " --wait limits the wait for the first election."
        },
        footer = {
            "",
            "Exit codes: that of the program; 76 not elected in time, 126 and 127 the program can't be executed or does"
                    + " not exist; before it starts also those of other commands."
        })
public final class ElectCommand extends HoldingCommand {
    private boolean hasLed;

    @Override
    public Integer call() throws Exception {
        Reachability.require(connection().servers(), connection().waiting());
        try (SignalRelay signals = new SignalRelay()) {
            OptionalInt code;
            do {
                code = lead(signals);
            } while (code.isEmpty());
            return code.getAsInt();
        }
    }

    /** One candidacy, with a session of its own; empty when it is over and another one has to follow. */
    private OptionalInt lead(SignalRelay signals) throws InterruptedException {
        try (GroveClient client = connect()) {
            LeaderElection election = new LeaderElection(client, path(), name().getBytes(UTF_8)).withNaming(naming());
            Optional<Leadership> elected =
                    await(election.campaign(), hasLed ? null : connection().waitingLimit(), signals);
            if (elected.isEmpty()) {
                return OptionalInt.of(notHeld(signals, "another candidate leads"));
            }
            if (missesTurn(client)) {
                return OptionalInt.empty();
            }
            hasLed = true;
            try (Leadership leadership = elected.get()) {
                output().remark("elected");
                OptionalInt code = run(client, new Holding(leadership.fencingToken(), leadership.ended()), signals);
                if (code.isEmpty()) {
                    output().remark("leadership lost, the program was ended; standing for election again");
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
