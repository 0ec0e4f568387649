package io.grove.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.AccessEdit;
import io.grove.access.PathMode;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.server.config.TestConfig;
import io.grove.server.state.LocalState;
import io.grove.server.state.RootHistory;
import io.grove.server.time.SystemTicker;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A recursive watch gets RESYNC exactly if a policy change alters what its client may read: live and resumed. */
class PolicyChangeTest {
    private static final Identity ANN = new Identity(Identity.JWT, "local/ann");
    private static final Watch RECURSIVE = recursive("/app", OptionalInt.empty());
    private static final List<String> RESYNC = List.of("RE /app [1]");

    private final RootHistory roots = new RootHistory(new SystemTicker(), new TestConfig().build());
    private final LocalState state = new LocalState(
            new WatchTable(),
            new ChangeHistory(new ChangeHistory.Limits(10, 10_000), roots::view),
            roots,
            new SystemTicker(),
            Long.MAX_VALUE);
    private final TestSink sink = new TestSink(Caller.ANONYMOUS.with(ANN));

    @BeforeEach
    void createRoles() {
        apply(new Command.RaiseFeatureLevel(FeatureLevel.ACCESS));
        apply(new Command.SetAcl(SystemPaths.ZOOKEEPER, Acl.WORLD_READ, OptionalLong.empty()));
        change(Stream.of(
                new AccessEdit.AddRole("own"), new AccessEdit.Bind("own", ANN), new AccessEdit.AddRole("other")));
    }

    @ParameterizedTest(name = "[{0}], then [{1}]: {2}")
    @CsvSource({
        "'', close /app/db, true",
        "close /app/db, open /app/db, true",
        "close /app/db, read own /app/db, true",
        "close /app/db, read own /app/db/deep/below, true",
        "close /app/db, read own /, true",
        "close /app, read own /app, true",
        "close /app/db; read own /app, none own /app, true",
        "close /app/db; read other /app/db, bind other, true",
        "close /app/db; read own /app/db, unbind own, true",
        "'', close /elsewhere, false",
        "'', close /app2, false",
        "'', report /app/db, false",
        "read own /app, close /app/db, false",
        "close /app/db, close /app/db/below, false",
        "close /app/db, read other /app/db, false",
        "close /app/db, write own /app/db, false",
        "close /app/db; read own /app, read own /app/db, false",
    })
    void onlyAChangeOfReadPermissionCausesResync(String earlier, String later, boolean isAffected) {
        change(earlier);
        long before = state.current().zxid();
        add(sink, RECURSIVE);

        change(later);

        assertThat(sink.texts()).isEqualTo(isAffected ? RESYNC : List.of());
        assertThat(resumed(RECURSIVE, before)).isEqualTo(sink.texts());
        assertThat(resumed(RECURSIVE, state.current().zxid())).isEmpty();
    }

    @Test
    void otherWatchesAndClientsGetNothing() {
        TestSink ofZooKeeper = TestSink.withoutIds();
        TestSink granted = new TestSink(Caller.ANONYMOUS.with(ANN));
        TestSink others = new TestSink();
        Watch shallow = recursive("/app", OptionalInt.of(1));
        change("read own /app");
        long before = state.current().zxid();
        add(ofZooKeeper, new Watch(Watch.NO_ID, RECURSIVE.path(), WatchMode.PERSISTENT_RECURSIVE));
        add(granted, RECURSIVE);
        add(others, shallow);
        add(others, new Watch(2, RECURSIVE.path(), WatchMode.PERSISTENT));
        add(others, new Watch(3, ZnodePath.ROOT, WatchMode.PERSISTENT_RECURSIVE));

        change("close /app/db/secret");

        assertThat(others.texts()).containsExactly("RE / [3]");
        assertThat(ofZooKeeper.delivered).isEmpty();
        assertThat(granted.delivered).isEmpty();
        change("none own /app");
        assertThat(resumed(shallow, before)).isEmpty();
    }

    @Test
    void aResumedWatchGetsResyncForALossThatWasUndone() {
        long open = state.current().zxid();
        change("close /app/db");
        change("read own /app");
        long granted = state.current().zxid();
        change("close /elsewhere");
        change("close /app/mail");

        assertThat(resumed(RECURSIVE, open)).isEqualTo(RESYNC);
        assertThat(resumed(RECURSIVE, granted)).isEmpty();
    }

    @Test
    void aRecursiveWatchGetsResyncIfItsPolicyIsNoLongerKept() {
        long before = state.current().zxid();
        String deep = "/x".repeat(20);
        change(IntStream.range(0, (int) RecentPolicies.ENTRIES_MAX / 20)
                .mapToObj(i -> edit("read other /elsewhere" + i + deep)));
        change("close /elsewhere");

        assertThat(resumed(RECURSIVE, before)).isEqualTo(RESYNC);
        assertThat(resumed(new Watch(1, RECURSIVE.path(), WatchMode.PERSISTENT), before))
                .isEmpty();
    }

    private static Watch recursive(String path, OptionalInt depth) {
        WatchFilter filter = new WatchFilter(Set.of(), depth, false, false);
        return new Watch(1, new ZnodePath(path), WatchMode.PERSISTENT_RECURSIVE, filter);
    }

    private void add(TestSink to, Watch watch) {
        state.locked(() -> state.watches().add(to, watch));
    }

    private List<String> resumed(Watch watch, long zxid) {
        Replay replay = state.computeLocked(() -> state.resume(new TestSink(sink.caller), watch, zxid, 10));
        return WatchMatrixTest.texts(replay.events());
    }

    private void change(String edits) {
        if (!edits.isEmpty()) {
            change(Stream.of(edits.split("; ", -1)).map(PolicyChangeTest::edit));
        }
    }

    private void change(Stream<AccessEdit> edits) {
        apply(new Command.ChangeAccess(edits.toList(), OptionalLong.empty()));
    }

    private void apply(Command command) {
        Applied applied = CoordinationMachine.apply(state.current(), 1, CommandEnvelope.ofEnsemble(command));
        assertThat(applied.result()).isNotInstanceOf(Result.Failure.class);
        state.applied(applied);
    }

    private static AccessEdit edit(String text) {
        String[] words = text.split(" ", -1);
        return switch (words[0]) {
            case "close" -> new AccessEdit.SetMode(new ZnodePath(words[1]), PathMode.CLOSED);
            case "report" -> new AccessEdit.SetMode(new ZnodePath(words[1]), PathMode.REPORT);
            case "open" -> new AccessEdit.SetMode(new ZnodePath(words[1]), PathMode.OPEN);
            case "read" -> new AccessEdit.SetGrant(words[1], new ZnodePath(words[2]), Permission.READ.bit());
            case "write" -> new AccessEdit.SetGrant(words[1], new ZnodePath(words[2]), Permission.WRITE.bit());
            case "none" -> new AccessEdit.SetGrant(words[1], new ZnodePath(words[2]), 0);
            case "bind" -> new AccessEdit.Bind(words[1], ANN);
            case "unbind" -> new AccessEdit.Unbind(words[1], ANN);
            default -> throw new IllegalArgumentException(text);
        };
    }
}
