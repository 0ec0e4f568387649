package io.grove.migration;

import io.grove.cli.BaseCommand;
import io.grove.cli.ClientSource;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.OutputOptions;
import io.grove.cli.StopSignal;
import io.grove.client.GroveException;
import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.remote.QuorumAccess;
import io.grove.migration.remote.VoterSurvey;
import io.grove.migration.source.DirectoryProof;
import io.grove.migration.source.FinishedMove;
import io.grove.migration.source.FollowedEnsemble;
import io.grove.migration.source.Source;
import io.grove.migration.source.StandaloneServer;
import io.grove.migration.stop.AutomaticSwitch;
import io.grove.migration.stop.Fencing;
import io.grove.migration.stop.SwitchOptions;
import io.grove.server.time.SystemTicker;
import io.grove.server.time.Ticker;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove move}: moves the znodes and sessions of a ZooKeeper into an empty ensemble. */
@Command(
        name = "move",
        mixinStandardHelpOptions = true,
        description = {
            "Moves a live ZooKeeper 3.4 to 3.9, with its sessions, into an empty ensemble.",
            "Clients notice only a restart. The command copies and follows the running ZooKeeper, and stops it with"
                    + " --stop-command, or tells you when to stop it. Then it verifies that it has all acknowledged"
                    + " writes, lets Grove serve, and fences the servers so that they cannot start again. Needs ADMIN"
                    + " on /zookeeper, and the superuser or a member's operator.auth if ZooKeeper restricts that znode."
        },
        footer = {
            "",
            "The command writes nothing to ZooKeeper before Grove serves, and can be repeated after any failure."
                    + " 'grove move-check' prints the settings that the members need.",
            "Exit codes: 0 Grove serves, and ZooKeeper cannot form a quorum again, 1 rejected, 2 usage, 3 no connection"
                    + " to Grove, 5 Grove serves, but too few servers are fenced, a stopped server has started again,"
                    + " or the data of an earlier move could not be compared."
        })
public final class MoveCommand extends BaseCommand {
    private static final String FENCED = "ZooKeeper is fenced, and cannot start again.";
    private static final String UNCHANGED =
            ". Nothing was copied or fenced: run 'grove move-fence ZOO.CFG' on each host of the moved ZooKeeper";

    @Parameters(
            index = "0",
            paramLabel = "ZOO.CFG",
            description = "A ZooKeeper server's configuration file, or a copy of it.")
    private Path file = Path.of("");

    @Parameters(
            index = "1..*",
            paramLabel = "FOLDER",
            description =
                    "Another server's dataDir, or the zoo.cfg that names it. With the directories of a majority, the"
                            + " servers may stop at the same time, or already be stopped (--stopped). For a"
                            + " standalone server whose ZOO.CFG names no dataDir, its data directory.")
    private List<Path> others = new ArrayList<>();

    @Option(
            names = "--stopped",
            paramLabel = "N",
            split = ",",
            arity = "0..1",
            description =
                    "The ids of servers that you know are permanently stopped, although the command has not seen them"
                            + " stop. A standalone server needs no id.")
    private @Nullable Set<Long> stopped;

    @Option(
            names = "--ignore-digest",
            description =
                    "Continues even if ZooKeeper's digests differ from its tree, or are missing after an election.")
    private boolean isDigestIgnored;

    @Mixin
    private final SwitchOptions switching = new SwitchOptions();

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Override
    public Integer call() throws AccessDeniedException, InterruptedException {
        if (!Files.isRegularFile(file)) {
            throw wrongUsage(file + " is not a file: pass a server's configuration file (zoo.cfg)");
        }
        if (switching.mistake().isPresent()) {
            throw wrongUsage(switching.mistake().get());
        }
        // A restarted pod has a new address under the same name.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Ticker ticker = new SystemTicker();
        // A signal must not leave stop commands running, or the operator without advice.
        ClientSource process = (ClientSource) spec().root().userObject();
        StopSignal signal = switching.isAutomatic() ? process.takeStopSignal() : new StopSignal();
        try (MoveSteps steps = new MoveSteps(connection.configWithoutSession(), ticker, this::printRemark)) {
            ZooCfg config = ZooCfg.read(file);
            VoterSurvey survey = VoterSurvey.take(config);
            MoveDirectories directories = new MoveDirectories(config, others, survey);
            if (!directories.isEmbedded()) {
                requireUsage(survey.voters());
            }
            MoveCalls.Progress before = steps.ask(connection.waiting());
            if (before.isFinished()) {
                return reportFinished(directories, before.sourceZxid(), signal, ticker);
            }
            return move(directories, steps, signal, ticker);
        } catch (AccessDeniedException e) {
            throw e; // The message is only a path; the error handler shared by all commands adds the explanation.
        } catch (GroveException e) {
            output.output().failure(e.reason().name(), String.valueOf(e.getMessage()), Optional.empty());
            return GroveCli.exitCode(e);
        } catch (IOException | IllegalArgumentException e) {
            output.output().failure("REFUSED", String.valueOf(e.getMessage()), Optional.empty());
            return GroveCli.REFUSED;
        } finally {
            signal.finished();
            process.giveBack(signal);
        }
    }

    private int move(MoveDirectories directories, MoveSteps steps, StopSignal signal, Ticker ticker)
            throws IOException, InterruptedException {
        ZooCfg config = directories.config();
        VoterSurvey survey = directories.survey();
        MoveChecks checks;
        int exitCode;
        try (Source source = source(directories, ticker);
                AutomaticSwitch automatic =
                        switching.prepare(source, config, survey.voters(), ticker, this::printRemark)) {
            if (automatic != null) {
                var _ = signal.stopped().thenRun(automatic::cancel);
            }
            Fencing fencing = switching.fencing(
                    survey.voters(), directories.fences(stopped == null), signal.stopped(), ticker, this::printRemark);
            checks = new MoveChecks(
                    config, survey, connection.configWithoutSession(), switching, fencing, this::printRemark);
            Move.Done done;
            try {
                done = new Move(steps, checks, automatic, !isDigestIgnored, ticker, this::printRemark).run(source);
            } catch (IOException | GroveException | IllegalArgumentException e) {
                Optional.ofNullable(automatic)
                        .flatMap(AutomaticSwitch::recovery)
                        .ifPresent(this::printRemark);
                throw e;
            }
            exitCode = conclude(done, fencing, automatic, source, survey.voters());
        } catch (IOException | GroveException | IllegalArgumentException e) {
            printRemark(steps.recovery());
            throw e;
        }
        if (switching.isAutomatic() && exitCode == 0) {
            checks.confirmPorts();
        }
        if (checks.losesCuratorClients()) {
            printRemark(
                    "warning: restart the Curator clients with the members' addresses, or they will not find Grove");
        }
        return exitCode;
    }

    /** Once Grove serves, fences ZooKeeper, and checks that no server has started before its fence. */
    private int conclude(
            Move.Done done, Fencing fencing, @Nullable AutomaticSwitch automatic, Source source, Voters voters)
            throws InterruptedException {
        if (automatic != null) {
            automatic.reportOutage();
        }
        Optional<String> unfenced = fencing.run();
        List<Voters.Server> restarted = automatic == null
                ? voters.orStandalone().stream().filter(source::runs).toList()
                : automatic.finish();
        unfenced.ifPresent(this::reportUnfenced);
        if (!restarted.isEmpty()) {
            return reportRestart(restarted);
        }
        if (unfenced.isPresent()) {
            return GroveCli.DEGRADED;
        }
        printResult(done);
        return 0;
    }

    private void reportUnfenced(String problem) {
        output.output()
                .failure(
                        "NOT_FENCED",
                        "Grove serves, with all acknowledged writes, but ZooKeeper may start again: " + problem,
                        Optional.empty());
    }

    private int reportRestart(List<Voters.Server> restarted) {
        String problem = "Grove serves, but ZooKeeper has started again: " + restarted
                + ". The other servers may follow, and Grove will not get the writes that they accept. Stop all servers"
                + " at once, in a way that keeps their supervisors from restarting them";
        output.output().failure("ZOOKEEPER_RESTARTED", problem, Optional.empty());
        return GroveCli.DEGRADED;
    }

    private void requireUsage(Voters voters) {
        Set<Long> numbers = voters.servers().keySet();
        boolean isUnfit = stopped != null && (stopped.isEmpty() || !numbers.containsAll(stopped));
        if (voters.isSingle() ? !others.isEmpty() : isUnfit) {
            throw wrongUsage("--stopped and each FOLDER must refer to one of the voters " + numbers);
        }
    }

    /**
     * Reports an earlier, finished move, and completes its fencing. A source that may be another ZooKeeper is not
     * fenced.
     */
    private int reportFinished(MoveDirectories directories, long zxid, StopSignal signal, Ticker ticker)
            throws IOException, InterruptedException {
        printRemark("Grove already serves after an earlier move. Do not start the old ZooKeeper");
        String finished = "a move into this ensemble has finished at ZooKeeper's zxid 0x%x, but ".formatted(zxid);
        try {
            compare(directories, zxid);
        } catch (FinishedMove.Mismatch e) {
            throw new IOException(finished + e.getMessage() + UNCHANGED, e);
        } catch (IOException | GroveException | IllegalArgumentException e) {
            String reason = e.getMessage() + (e instanceof AccessDeniedException ? " is not readable" : "");
            output.output().failure("NOT_COMPARED", finished + reason + UNCHANGED, Optional.empty());
            return GroveCli.DEGRADED;
        }
        Voters voters = directories.survey().voters();
        Optional<String> unfenced = switching
                .fencing(voters, directories.fences(false), signal.stopped(), ticker, this::printRemark)
                .run();
        if (unfenced.isPresent()) {
            reportUnfenced(unfenced.get());
            return GroveCli.DEGRADED;
        }
        String text = "A move into this ensemble has already finished, at ZooKeeper's zxid 0x" + Long.toHexString(zxid)
                + "; nothing was copied now. Grove matches the given data. " + FENCED;
        output.output().result(new JsonLine().put("zxid", zxid).put("finished_before", true), zxid, text);
        return 0;
    }

    private void compare(MoveDirectories given, long zxid) throws IOException {
        VoterSurvey survey = given.survey();
        if (survey.isAnyRunning()) {
            throw new FinishedMove.Mismatch("a server is running");
        }
        Voters voters = survey.voters();
        List<Source.Item> data;
        boolean isPartial = false;
        if (voters.isSingle()) {
            data = new StandaloneServer(given.config(), survey, false, this::printRemark).whole();
        } else {
            DirectoryProof directories = given.proof();
            if (!directories.isEnoughFor(voters)) {
                throw new IOException(
                        "its data can be compared only with the data directories of a majority: pass them");
            }
            data = directories.rest(voters, -1, 0, this::printRemark);
            isPartial = directories.directories().size() < voters.servers().size();
        }
        if (!isDigestIgnored && data.getFirst() instanceof Source.Tree whole) {
            whole.tree().digest().requireNoDoubt();
        }
        FinishedMove.compare(connection.configWithoutSession(), zxid, data, isPartial);
    }

    private Source source(MoveDirectories directories, Ticker ticker) throws IOException {
        ZooCfg config = directories.config();
        VoterSurvey survey = directories.survey();
        Voters voters = survey.voters();
        if (voters.isSingle()) {
            return new StandaloneServer(config, survey, stopped != null, this::printRemark);
        }
        QuorumAccess access = QuorumAccess.of(config);
        Set<Long> declared = stopped == null ? Set.of() : stopped;
        return new FollowedEnsemble(voters, access, directories.proof(), declared, ticker, this::printRemark).start();
    }

    private void printResult(Move.Done done) {
        JsonLine fields = new JsonLine()
                .put("znodes", done.znodes())
                .put("sessions", done.sessions())
                .put("zxid", done.zxid())
                .put("finished_before", false);
        String text = "Grove serves: %,d znodes, %,d sessions, ZooKeeper's zxid 0x%x."
                .formatted(done.znodes(), done.sessions(), done.zxid());
        output.output()
                .result(
                        fields,
                        done.zxid(),
                        List.of(text, "It has all acknowledged writes: " + done.proof() + ".", FENCED));
    }
}
