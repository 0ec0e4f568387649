package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchMode;
import io.grove.testing.States;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The events that a ZooKeeper client gets when it restores its watches (REPLAY_IS_TRUE). */
class ZooKeeperReplayTest {
    private static final int HISTORY = 20;
    private static final int LONG_MS = 1_000;
    private static final Acl SECRET = new Acl(List.of(new AclEntry(new Identity("digest", "a:b"), Permission.ALL)));

    // Where the member finds the changed znodes.
    private static final String HISTORY_SOURCE = "history";
    private static final String TREE_SOURCE = "tree";

    private TestConfig config =
            new TestConfig().with(Settings.HISTORY_CHANGES_MAX, HISTORY).with(ZooKeeperSettings.WATCH_REPLAY, true);
    private final List<Long> responseZxids = new ArrayList<>();
    private Executor reads;
    private SimMember member;
    private SessionStream writer;
    private SessionStream client;
    private long seenZxid;
    private long xid;

    @ParameterizedTest
    @ValueSource(strings = {HISTORY_SOURCE, TREE_SOURCE})
    void eachChangedZnodeGetsOneEventOfItsPresentState(String source) {
        start(source, "/a", "/a/again", "/a/set", "/a/gone", "/a/quiet");
        write("delete /a/again", "set /a/set", "create /a/again", "create /a/new", "create /a/new/below");
        write("set /a/new", "set /a/gone", "delete /a/gone", "set /a/set");

        restore("recursive /a", "recursive /a/new", "persistent /a/set", "persistent /a/again", "persistent /a/never");

        assertThat(events())
                .containsExactly(
                        "created /a/again",
                        "created /a/new",
                        "created /a/new/below",
                        "deleted /a/gone",
                        "data_changed /a/set");
        assertThat(responseZxids).containsExactly(seenZxid);
    }

    @ParameterizedTest
    @ValueSource(strings = {HISTORY_SOURCE, TREE_SOURCE})
    void onlyPersistentWatchesGetChildrenEvents(String source) {
        start(source, "/a", "/a/b", "/a-b", "/p", "/p/gone");
        write("create /a/b/c", "create /p/new", "delete /p/gone", "set /a-b");

        restore("recursive /a", "persistent /p", "persistent /p/never");

        assertThat(events()).containsExactly("created /a/b/c", "children_changed /p");
    }

    @ParameterizedTest
    @ValueSource(strings = {HISTORY_SOURCE, TREE_SOURCE})
    void unreadableZnodesGetNoEvents(String source) {
        start(source, "/a", "/a/set", "/a/gone", "/a/again");
        write("set /a/set", "hide /a/set", "hide /a/gone", "delete /a/gone");
        write("delete /a/again", "create /a/again", "hide /a/again");

        restore("recursive /a", "persistent /a/gone");

        assertThat(events()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneShotWatchesFireOnlyForReadableZnodes(boolean isReplayOn) {
        config.with(ZooKeeperSettings.WATCH_REPLAY, isReplayOn);
        start(HISTORY_SOURCE, "/hidden", "/open");
        write("set /hidden", "create /hidden/child", "hide /hidden", "create /new", "hide /new");
        write("set /open", "create /open/child", "hide /open/child");

        restore("data /hidden", "children /hidden", "exists /new", "data /open", "children /open", "data /never");

        assertThat(events()).containsExactly("data_changed /open", "children_changed /open", "deleted /never");
    }

    @ParameterizedTest
    @ValueSource(strings = {HISTORY_SOURCE, TREE_SOURCE})
    void oneShotAndPersistentWatchesShareAnEvent(String source) {
        start(source, "/a", "/a/set", "/a/gone", "/a/again", "/other");
        write("create /a/first", "set /a/set", "delete /a/gone", "delete /a/again", "create /a/again");
        write("create /a/brief", "delete /a/brief", "set /other");

        restore("recursive /a");
        restore("children /a/gone", "exists /a/brief");
        restore("data /a/gone", "data /a/set", "data /a/again", "data /other");

        assertThat(events())
                .containsExactly(
                        "data_changed /other",
                        "created /a/first",
                        "data_changed /a/set",
                        "deleted /a/gone",
                        "data_changed /a/again");
    }

    @Test
    void theEventsOfOneWriteKeepTheirOrder() {
        start(HISTORY_SOURCE, "/a", "/b", "/c");
        submit(new Command.Multi(Stream.of("/c", "/a", "/b")
                .<Command.Operation>map(path -> new Command.SetData(new ZnodePath(path), null, Expected.ANY))
                .toList()));

        restore("persistent /a", "persistent /b", "persistent /c");

        assertThat(events()).containsExactly("data_changed /c", "data_changed /a", "data_changed /b");
    }

    @Test
    void aSplitRestoreHasOneOrderDespiteWritesBetweenItsRequests() {
        start(HISTORY_SOURCE, "/a", "/b", "/c");
        write("set /b", "set /a");

        client.expectRestore();
        restore("persistent /a", "persistent /c");
        write("set /c");
        restore("persistent /b", "recursive /a");

        assertThat(events()).containsExactly("data_changed /b", "data_changed /a", "data_changed /c");
        assertThat(responseZxids).containsExactly(seenZxid, seenZxid);
    }

    @Test
    void aSmallRestoreSoonGetsEveryEvent() {
        start(HISTORY_SOURCE, "/a", "/a/leader");
        restore("recursive /a");
        member.time().advance(30);

        write("delete /a/leader", "create /a/leader");

        assertThat(events()).containsExactly("deleted /a/leader", "created /a/leader");
    }

    @Test
    void aLargeReplayIsComputedOnAnotherThreadForTheStateOfItsRestore() {
        config.with(Settings.HISTORY_CHANGES_MAX, 1_000).with(Settings.CHEAP_READ_MAX, 1);
        List<Runnable> costly = new ArrayList<>();
        reads = costly::add;
        start(HISTORY_SOURCE, "/a", "/a/set", "/a/gone");
        write("set /a/set", "delete /a/gone");
        restore("recursive /a");
        assertThat(events()).isEmpty();

        write("create /a/brief", "delete /a/brief");
        costly.forEach(Runnable::run);

        assertThat(events())
                .containsExactly("data_changed /a/set", "deleted /a/gone", "created /a/brief", "deleted /a/brief");
    }

    @Test
    void aWriteThatCreatesAZnodeWithAChildChangesItsChildren() {
        start(HISTORY_SOURCE);
        submit(new Command.Multi(List.of(States.create("/a", null), States.create("/a/b", null))));

        restore("persistent /a");

        assertThat(events()).containsExactly("created /a", "children_changed /a");
    }

    @Test
    void aRestoreWaitsForARequestThatIsBeingDecoded() {
        start(HISTORY_SOURCE, "/a", "/b");
        write("set /b", "set /a");

        restore("persistent /a");
        client.expectRestore();
        assertThat(events()).isEmpty();
        restore("persistent /b");

        assertThat(events()).containsExactly("data_changed /b", "data_changed /a");
    }

    @Test
    void aLatePartNeitherRepeatsNorReordersEvents() {
        start(HISTORY_SOURCE, "/a", "/a/set", "/a/gone", "/early", "/late", "/other");
        write("set /early", "set /a/set", "delete /a/gone", "set /late", "set /other");
        restore("recursive /a");
        assertThat(events()).containsExactly("data_changed /a/set", "deleted /a/gone");

        restore("data /a/set", "data /a/gone", "data /other", "children /a");
        assertThat(events()).containsExactly("data_changed /other", "children_changed /a");

        restore("persistent /early", "persistent /a/set", "persistent /late");
        assertThat(events()).containsExactly("data_changed /late");
    }

    @Test
    void otherRequestsAndOneShotWatchesDoNotWait() {
        start(HISTORY_SOURCE, "/a", "/b");
        write("set /a", "set /b");

        restore("data /b");
        assertThat(queuedEvents()).containsExactly("data_changed /b");
        restore("persistent /a");
        client.submit(++xid, 0, new Request.WhoAmI());

        assertThat(queuedEvents()).containsExactly("data_changed /a");
        assertThat(responseZxids).hasSize(3);
    }

    @Test
    void byDefaultOnlyOneShotWatchesFire() {
        config = new TestConfig();
        start(HISTORY_SOURCE, "/a", "/a/set", "/a/gone");
        write("set /a/set", "delete /a/gone");

        restore("recursive /a", "data /a/gone");
        assertThat(queuedEvents()).containsExactly("deleted /a/gone");

        write("set /a");
        assertThat(events()).containsExactly("data_changed /a");
    }

    @ParameterizedTest
    @ValueSource(ints = {HISTORY, 1_000})
    void aReplayThatDoesNotFitKeepsItsNewestEventsAndThoseOfOneShotWatches(int history) {
        config.with(Settings.HISTORY_CHANGES_MAX, history).with(Settings.OUTBOXES_BYTES_MAX, 128 << 10);
        List<String> all = createManyLongPaths();
        String first = all.get(0).substring("created ".length());

        restore("recursive /", "exists " + first);

        List<String> events = events();
        assertThat(events).hasSizeBetween(10, all.size() - 1).startsWith(all.get(0));
        assertThat(all).endsWith(events.stream().skip(1).toArray(String[]::new));
    }

    @Test
    void aReplayMayExceedTheLimitOfGrpcClients() {
        config.with(Settings.OUTBOX_BYTES_MAX, 64 << 10).with(Settings.OUTBOXES_BYTES_MAX, 1 << 20);
        List<String> all = createManyLongPaths();

        restore("recursive /");

        assertThat(events()).isEqualTo(all);
    }

    @Test
    void frozenClientsDoNotShortenAReplay() {
        config.with(Settings.OUTBOXES_BYTES_MAX, 1 << 20);
        List<String> all = createManyLongPaths();
        for (int i = 0; i < 4; i++) {
            SessionStream frozen = open();
            frozen.submit(
                    1,
                    0,
                    new Request.RearmWatches(
                            seenZxid, List.of(new Watch(1, ZnodePath.ROOT, WatchMode.PERSISTENT_RECURSIVE))));
            member.time().advance(LONG_MS);
            frozen.outbox().transportFull();
            member.time().advance(LONG_MS);
        }

        restore("recursive /");

        assertThat(events()).isEqualTo(all);
    }

    private List<String> createManyLongPaths() {
        start(HISTORY_SOURCE);
        List<String> paths = IntStream.rangeClosed(0, 200)
                .mapToObj(i -> "/" + "n".repeat(1_000) + i)
                .toList();
        paths.forEach(path -> write("create " + path));
        return paths.stream().map(path -> "created " + path).toList();
    }

    /** Creates znodes that the client has seen. For the tree as the source, the history then moves on. */
    private void start(String source, String... paths) {
        member = reads == null ? new SimMember(config.build()) : new SimMember(config.build(), reads);
        writer = open();
        client = open();
        write("create /busy");
        Stream.of(paths).forEach(path -> write("create " + path));
        seenZxid = member.core().state().zxid();
        for (int i = 0; source.equals(TREE_SOURCE) && i <= HISTORY; i++) {
            write("set /busy");
        }
    }

    private SessionStream open() {
        SessionStream stream = member.core()
                .pipeline()
                .streams()
                .connectUnnumbered(Caller.ANONYMOUS, member.time(), () -> {}, ResponseEncoder.NONE);
        stream.open(new OpenSessionParams(30_000, "test", Map.of()));
        member.time().advance(50);
        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Opened.class);
        return stream;
    }

    private void write(String... writes) {
        for (String write : writes) {
            ZnodePath path = pathIn(write);
            submit(
                    switch (write.substring(0, write.indexOf(' '))) {
                        case "create" -> States.create(path.value(), null);
                        case "set" -> new Command.SetData(path, null, Expected.ANY);
                        case "hide" -> new Command.SetAcl(path, SECRET, OptionalLong.empty());
                        default -> new Command.Delete(path, Expected.ANY);
                    });
        }
    }

    private void submit(Command command) {
        writer.submit(++xid, 1, new Request.Write(command, null));
        member.time().advance(20);
        assertThat(writer.outbox().poll())
                .isInstanceOfSatisfying(
                        OutboundFrame.ResponseFrame.class,
                        frame -> assertThat(frame.response().isRejected()).isFalse());
    }

    private void restore(String... watches) {
        List<Watch> all = Stream.of(watches)
                .map(watch -> new Watch(1, pathIn(watch), modeIn(watch)))
                .toList();
        client.submit(++xid, 0, new Request.RearmWatches(seenZxid, all));
    }

    private static ZnodePath pathIn(String text) {
        return new ZnodePath(text.substring(text.indexOf(' ') + 1));
    }

    private static WatchMode modeIn(String text) {
        return switch (text.substring(0, text.indexOf(' '))) {
            case "recursive" -> WatchMode.PERSISTENT_RECURSIVE;
            case "persistent" -> WatchMode.PERSISTENT;
            case "data" -> WatchMode.ONE_SHOT_DATA;
            case "exists" -> WatchMode.ONE_SHOT_EXISTS;
            default -> WatchMode.ONE_SHOT_CHILDREN;
        };
    }

    private List<String> events() {
        member.time().advance(LONG_MS);
        return queuedEvents();
    }

    private List<String> queuedEvents() {
        assertThat(client.outbox().isEnded()).isFalse();
        List<String> events = new ArrayList<>();
        for (OutboundFrame frame = client.outbox().poll();
                frame != null;
                frame = client.outbox().poll()) {
            if (frame instanceof OutboundFrame.Events some) {
                some.events()
                        .forEach(event -> events.add(
                                event.type().name().substring("NODE_".length()).toLowerCase(Locale.ROOT) + " "
                                        + event.path()));
            } else if (frame instanceof OutboundFrame.ResponseFrame response) {
                responseZxids.add(response.response().zxid());
            }
        }
        return events;
    }
}
