package io.grove.tools.up;

import static io.grove.ensemble.Deadline.seconds;

import io.grove.api.internal.health.InitialMembers;
import io.grove.api.internal.platform.Platform;
import io.grove.cli.ClientVariables;
import io.grove.cli.JsonLine;
import io.grove.cli.OutputFormat;
import io.grove.cli.OutputOptions;
import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import io.grove.ensemble.MemberEnvironment;
import io.grove.ensemble.MemberPorts;
import io.grove.file.PrivateFiles;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove up}: runs three members as processes on this machine, until Ctrl-C. */
@Command(
        name = "up",
        description = "Runs three members on this machine, on loopback, until Ctrl-C or SIGTERM.",
        footer = {
            "",
            "Running 'grove up' again with the same directory restarts the same ensemble.",
            "Exit codes: 2 usage error; 4 the ensemble could not start, or all members have exited."
        })
public final class UpCommand implements Callable<Integer> {
    private static final int CANNOT_START = 4;
    private static final int DEFAULT_BASE_PORT = 4100;
    private static final String CONSOLE_PORT = "console.port";
    private static final String OFF = "0";

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Directory for data and logs. Default: ${DEFAULT-VALUE}")
    private Path data = Path.of("grove-data");

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description = "m1 uses the ports PORT+1 to PORT+6 (client, peer, Raft, admin, ZooKeeper, console), m2"
                    + " PORT+101 to PORT+106, and so on. 0 picks free ports. Default: ${DEFAULT-VALUE}")
    private int basePort = DEFAULT_BASE_PORT;

    @Option(names = "--members", paramLabel = "N", description = "1, 3 or 5 members. Default: ${DEFAULT-VALUE}")
    private int members = 3;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A setting for all members. May be repeated.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--secure", description = "Permanently enables TLS, a superuser and restrictive ACLs.")
    private boolean secure;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private volatile boolean stopping;
    /** The shell file with the environment variables that clients of a secure ensemble need. */
    private @Nullable Path variables;

    @Override
    public Integer call() throws InterruptedException {
        if (basePort < 0 || basePort > EnsembleLayout.BASE_PORT_MAX || !InitialMembers.isValidCount(members)) {
            err.println("grove: --base-port must be 0 to " + EnsembleLayout.BASE_PORT_MAX + ", and --members must be "
                    + InitialMembers.COUNTS);
            return 2;
        }
        try {
            LocalEnsemble ensemble = start();
            announce(ensemble);
            return watchOver(ensemble);
        } catch (EnsembleException | TimeoutException e) {
            // It is not an error if members exit because the user stops them.
            if (!stopping) {
                err.println("grove: " + e.getMessage());
            }
            return CANNOT_START;
        }
    }

    private static void createDirectory(Path directory) throws EnsembleException {
        try {
            PrivateFiles.ensureDirectoryAndParents(directory);
        } catch (IOException e) {
            throw EnsembleException.ofDirectory(directory, e);
        }
    }

    private LocalEnsemble start() throws EnsembleException, InterruptedException, TimeoutException {
        Path directory = data.toAbsolutePath().normalize();
        Safeguards guards = new Safeguards(directory);
        boolean isSecure = secure || guards.exist();
        EnsembleLayout open = basePort == 0
                ? EnsembleLayout.atFreePorts(directory, members)
                : EnsembleLayout.atBasePort(directory, basePort, members);
        EnsembleLayout layout = isSecure ? open.withTls(guards.clientTls()) : open;
        if (!settings.getOrDefault(CONSOLE_PORT, OFF).equals(OFF)) {
            throw new EnsembleException(
                    "--set " + CONSOLE_PORT + ": each member has its own port; 0 turns the console off");
        }
        for (String key : settings.keySet()) {
            if (layout.flags("m1").stream().anyMatch(flag -> flag.startsWith("--" + key + "="))) {
                throw new EnsembleException(
                        "--set " + key + ": each member has its own value (set by --base-port, --data and --members)");
            }
        }
        settings.putIfAbsent("development", "true");
        List<String> flags = settings.entrySet().stream()
                .map(setting -> "--" + setting.getKey() + "=" + setting.getValue())
                .toList();
        MemberEnvironment environment = isSecure ? guards::around : MemberEnvironment.NONE;
        createDirectory(directory);
        LocalEnsemble ensemble = LocalEnsemble.at(
                layout,
                Launcher.ofEnvironment(),
                flags,
                (id, member) -> environment.around(id, withConsole(layout.member(id), member)));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(ensemble), "stop"));
        ensemble.requireFreePorts();
        if (output.format() == OutputFormat.TEXT) {
            String noun = members == 1 ? "member" : "members";
            err.println("Starting " + members + " " + noun + ", data in " + directory + " ...");
        }
        if (isSecure) {
            guards.prepare(layout.ids());
        }
        ensemble.startAll();
        ensemble.awaitStart(err::println);
        if (isSecure) {
            guards.restrictAcls(layout.clientAddresses());
            variables = guards.writeVariables(layout.clientAddresses());
        }
        return ensemble;
    }

    /** Sets the console port as an environment variable, so that a flag from `--set` overrides it. */
    private static ProcessBuilder withConsole(MemberPorts ports, ProcessBuilder member) {
        member.environment().put("GROVE_CONSOLE_PORT", Integer.toString(ports.console()));
        return member;
    }

    /** Where a browser finds the console of a member; null when it is turned off. */
    private @Nullable String console(MemberPorts member) {
        return settings.containsKey(CONSOLE_PORT)
                ? null
                : (variables == null ? "http://" : "https://") + member.host() + ":" + member.console() + "/";
    }

    /** Runs whenever this process exits, except after SIGKILL; the members then notice that their parent is gone. */
    private void stop(LocalEnsemble ensemble) {
        stopping = true;
        Deadline began = Deadline.after(Duration.ZERO);
        List<String> killed = ensemble.stopAll();
        killed.forEach(name -> err.println("grove: " + name + " did not stop in time and was killed"));
        ensemble.close();
        err.println("Stopped all members in " + seconds(began.elapsed()) + ".");
    }

    private void announce(LocalEnsemble ensemble) {
        EnsembleLayout layout = ensemble.layout();
        if (output.format() != OutputFormat.TEXT) {
            JsonLine fields = new JsonLine()
                    .put("data", layout.directory().toString())
                    .put("servers", layout.clientAddresses())
                    .put("zookeeper", layout.zookeeperAddresses())
                    .put("console", console(layout.members().getFirst()))
                    .put("variables", variables == null ? null : variables.toString())
                    .put(
                            "members",
                            layout.members().stream()
                                    .map(member -> asJson(member, ensemble.process(member.id())))
                                    .toList());
            output.output().result(fields, layout.clientAddresses(), "");
            return;
        }
        String leader = ensemble.leader().orElse("");
        for (MemberPorts member : layout.members()) {
            out.printf(
                    "%-3s pid %-7d clients %s:%d  metrics http://%s:%d/metrics%s%n",
                    member.id(),
                    ensemble.process(member.id()).pid(),
                    EnsembleLayout.HOST,
                    member.client(),
                    EnsembleLayout.HOST,
                    member.admin(),
                    member.id().equals(leader) ? "  (leads)" : "");
        }
        String servers =
                basePort == DEFAULT_BASE_PORT || variables != null ? "" : " --servers " + layout.clientAddresses();
        if (variables != null) {
            out.println("First, in each shell: " + ClientVariables.loadCommand(variables));
        }
        out.println("Try it: grove status" + servers);
        out.println("              grove shell" + servers);
        String console = console(layout.members().getFirst());
        if (console != null) {
            out.println("Console: " + console
                    + (variables == null
                            ? ""
                            : "   Log in as " + Safeguards.SUPERUSER + ", with the password in "
                                    + layout.directory().resolve(Safeguards.PASSWORD_FILE)));
        }
        out.println("ZooKeeper clients connect " + (variables == null ? "to " : "with TLS to ")
                + layout.zookeeperAddresses());
        String kill = Platform.isWindows()
                ? ""
                : ", or kill " + ProcessHandle.current().pid();
        out.println("Logs: " + String.join(File.separator, layout.directory().toString(), "m*", "m*.log")
                + "   Stop: Ctrl-C" + kill);
        out.flush();
    }

    private JsonLine asJson(MemberPorts member, ChildProcess process) {
        return new JsonLine()
                .put("id", member.id())
                .put("pid", process.pid())
                .put("client", member.client())
                .put("peer", member.peer())
                .put("raft", member.raft())
                .put("admin", member.admin())
                .put("zookeeper", member.zookeeper())
                .put("console", console(member));
    }

    /** Reports when a member exits; returns when none is left. */
    private int watchOver(LocalEnsemble ensemble) throws InterruptedException {
        CountDownLatch running = new CountDownLatch(ensemble.layout().members().size());
        for (String id : ensemble.layout().ids()) {
            ChildProcess process = ensemble.process(id);
            process.onExit(() -> {
                if (!stopping) {
                    err.println("grove: " + id + " has exited: " + process.lastErrorLine());
                }
                running.countDown();
            });
        }
        running.await();
        return CANNOT_START;
    }
}
