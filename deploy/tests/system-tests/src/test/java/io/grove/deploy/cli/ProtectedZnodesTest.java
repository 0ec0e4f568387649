package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import io.grove.tools.GroveMain;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every command anonymously and as another user, against a znode behind a digest ACL and one behind a closed path,
 * on members with default settings. None may reveal or change the znode.
 */
@Timeout(120)
class ProtectedZnodesTest {
    private static final String MARK = "hidden";

    /** The commands that contact no running ensemble, or only the one that they start. */
    private static final Set<String> LOCAL = Set.of(
            "help",
            "completion",
            "context",
            "certs",
            "server",
            "up",
            "demo",
            "prepare",
            "snapshot",
            "import",
            "export",
            "move-check",
            "move-fence");

    /**
     * The commands that run until they are stopped, or need another system. They make only calls that the other
     * commands or the server's tests make too.
     */
    private static final Set<String> LONG_RUNNING = Set.of("shell", "bench", "lock", "elect", "watch", "move");

    private static final String LINES = """
            get /top/secret
            get /top/secret --at-zxid ZXID
            stat /top/secret
            edit /top/secret
            ls -l /top/secret
            tree /top
            scan / --data
            count /top/secret
            diff /top/secret /top/open
            set /top/secret changed
            add /top/secret 1
            create /top/secret/new
            rm -r /top/secret
            rm -r /top
            cp -r /top/secret /copy
            cp -r /top/secret file:FOLDER/copy
            mv /top/secret /moved
            apply -f FOLDER/znodes.yaml --prune
            apply -f FOLDER/policy.yaml
            acl get /top/secret
            acl set /zookeeper auth::rwcda
            acl set /top/secret world:anyone:rwcda
            acl set /top/secret world:anyone:rwcda --force
            quota ls /
            locks /top
            history list /
            history list /top/secret
            history show /top --at ZXID -o yaml
            history diff /top --at ZXID
            history restore /top/secret --to /restored --at ZXID --yes --allow-exposure
            history purge --yes
            backup FOLDER/all.grove
            backup FOLDER/then.grove --at ZXID
            audit
            audit /top/secret
            sessions ls
            top --once
            status
            doctor
            whoami
            sync
            can-i read /top/secret
            init
            members list
            members transfer m1
            upgrade finish
            user add eve
            role bind admins world:anyone
            access open /top/secret
            access show
            tenant add mine --root /top/secret --owner world:anyone --report
            """;

    @TempDir
    static Path directory;

    private static final List<Site> SITES = new ArrayList<>();

    /** An ensemble with a protected znode, and the commands of its operator. */
    private record Site(TestEnsemble ensemble, Commands anonymous, Commands operator, String zxid) {
        String state() {
            return operator.ok("tree", "/top/secret", "-o", "yaml")
                    + operator.ok("acl", "get", "/zookeeper")
                    + operator.ok("access", "show");
        }
    }

    @BeforeAll
    static void start() throws Exception {
        Files.writeString(directory.resolve("znodes.yaml"), "/top/secret: changed\n");
        Files.writeString(
                directory.resolve("policy.yaml"),
                "access: {roles: {all: {members: ['world:anyone'], duties: [backup]}}}\n");
        SITES.add(site("acl", "digest:ann:" + Base64.getEncoder().encodeToString(new byte[20]) + ":rwcda"));
        Site closed = site("closed", "world:anyone:rwcda");
        closed.operator().ok("access", "close", "/zookeeper");
        closed.operator().ok("access", "close", "/top/secret");
        SITES.add(closed);
    }

    private static Site site(String name, String acl) throws Exception {
        TestEnsemble ensemble = TestEnsemble.start(directory.resolve(name), 1);
        Commands anonymous = Commands.at("127.0.0.1:" + ensemble.clientPort("m1"));
        Commands operator = anonymous.with("--auth-file=" + ensemble.operatorFile("m1"));
        operator.ok("create", "-p", "/top/open");
        operator.ok("create", "/top/secret", MARK, "--acl=" + acl);
        operator.ok("create", "/top/secret/" + MARK, MARK, "--acl=" + acl);
        String zxid = Long.toString(ensemble.status("m1").getHeader().getZxid());
        assertThat(operator.ok("history", "show", "/top", "--at", zxid)).contains(MARK);
        return new Site(ensemble, anonymous, operator, zxid);
    }

    @AfterAll
    static void stop() {
        SITES.forEach(site -> site.ensemble().close());
    }

    static Stream<String> commands() {
        return GroveMain.commandLineFor(List.of("--help")).getSubcommands().values().stream()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .map(command -> command.getCommandName())
                .distinct()
                .filter(name -> !LOCAL.contains(name) && !LONG_RUNNING.contains(name));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void noCommandRevealsOrChangesTheZnode(String command) {
        List<String> lines = LINES.lines()
                .filter(line -> (line + " ").startsWith(command + " "))
                .toList();
        assertThat(lines).as("the lines of %s", command).isNotEmpty();
        for (Site site : SITES) {
            String before = site.state();
            for (String line : lines) {
                String[] words = Stream.of(line.split(" "))
                        .map(word -> word.replace("ZXID", site.zxid()).replace("FOLDER", directory.toString()))
                        .toArray(String[]::new);
                for (Commands stranger :
                        List.of(site.anonymous(), site.anonymous().with("--auth=digest:eve:password"))) {
                    Outcome outcome = stranger.run(words);
                    assertThat(outcome.exitCode())
                            .as("%s is no usage error: %s", line, outcome)
                            .isNotEqualTo(2);
                    assertThat(outcome.toString()).as(line).doesNotContain(MARK);
                }
            }
            assertThat(site.state()).isEqualTo(before);
        }
        assertThat(directory).isDirectoryNotContaining("regex:.*(\\.grove|copy)");
    }
}
