package io.grove.server.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.v1.AddWatchRequest;
import io.grove.api.v1.AllWatches;
import io.grove.api.v1.CheckRequest;
import io.grove.api.v1.CommitOperation;
import io.grove.api.v1.CreateMode;
import io.grove.api.v1.CreateResponse;
import io.grove.api.v1.DeleteRequest;
import io.grove.api.v1.ErrorReason;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.GetRequest;
import io.grove.api.v1.Item;
import io.grove.api.v1.ListChildrenRequest;
import io.grove.api.v1.Open;
import io.grove.api.v1.RemoveWatchRequest;
import io.grove.api.v1.Request;
import io.grove.api.v1.Turn;
import io.grove.api.v1.TurnWatch;
import io.grove.api.v1.WatchEvent;
import io.grove.api.v1.WatchMode;
import io.grove.api.v1.WatchesOfPath;
import io.grpc.Channel;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the compatibility kit on the session stream, and tests the features that only a stream has. */
final class StreamEndpointTest extends EndpointKit {
    @Override
    Endpoint open(Channel channel, Open opening) {
        return new StreamEndpoint(channel, opening);
    }

    private List<WatchEvent> eventsSoFar() {
        return ((StreamEndpoint) endpoint())
                .items().stream().filter(Item::hasEvent).map(Item::getEvent).toList();
    }

    private void addWatch(long id, String path, WatchMode mode) {
        AddWatchRequest.Builder watch = Asks.watch(path, mode).setWatchId(id);
        endpoint().ask(Request.newBuilder().setAddWatch(watch));
    }

    private List<Long> removed(RemoveWatchRequest.Builder which) {
        return endpoint()
                .ask(Request.newBuilder().setRemoveWatch(which))
                .getRemoveWatch()
                .getWatchIdsList();
    }

    @Test
    void rejectedCommitReportsEachOperationsOutcome() {
        Rejected rejected = rejection(
                endpoint(),
                Asks.commit(
                        CommitOperation.newBuilder().setCreate(Asks.creation(at("a"), "")),
                        CommitOperation.newBuilder()
                                .setCheck(
                                        CheckRequest.newBuilder().setPath(top()).setExpectedVersion(9)),
                        CommitOperation.newBuilder()
                                .setDelete(DeleteRequest.newBuilder().setPath(at("none"))),
                        CommitOperation.newBuilder().setCreate(Asks.creation(at("b"), ""))));

        assertThat(rejected.error().getOperationReasonsList())
                .containsExactly(
                        ErrorReason.ERROR_REASON_UNSPECIFIED,
                        ErrorReason.ERROR_REASON_BAD_VERSION,
                        ErrorReason.ERROR_REASON_RUNTIME_INCONSISTENCY,
                        ErrorReason.ERROR_REASON_RUNTIME_INCONSISTENCY);
    }

    @Test
    void readsRegisterOneShotWatches() {
        endpoint().ask(Asks.znode(at("n"), ""));
        endpoint()
                .ask(Request.newBuilder()
                        .setGet(GetRequest.newBuilder().setPath(at("n")).setWatchId(101)));
        endpoint()
                .ask(Request.newBuilder()
                        .setListChildren(ListChildrenRequest.newBuilder()
                                .setPath(at("n"))
                                .setWatchId(102)));
        endpoint()
                .ask(Request.newBuilder()
                        .setExists(ExistsRequest.newBuilder().setPath(at("n/c")).setWatchId(103)));
        endpoint().ask(Asks.set(at("n"), "1"));
        endpoint().ask(Asks.set(at("n"), "2"));
        endpoint().ask(Asks.znode(at("n/c"), ""));
        endpoint().ask(Asks.delete(at("n/c")));

        assertThat(eventsSoFar())
                .extracting(event -> event.getWatchIdsList() + " " + event.getType())
                .containsExactly(
                        "[101] EVENT_TYPE_NODE_DATA_CHANGED",
                        "[103] EVENT_TYPE_NODE_CREATED",
                        "[102] EVENT_TYPE_NODE_CHILDREN_CHANGED");
    }

    private static Request.Builder queued(String path, CreateMode mode, TurnWatch.Builder turn) {
        return Request.newBuilder()
                .setCreate(Asks.creation(path, "").setMode(mode).setTurn(turn));
    }

    @Test
    void contenderIsNotifiedWhenItHeadsTheQueue() {
        CreateMode mode = CreateMode.CREATE_MODE_EPHEMERAL_SEQUENTIAL;
        CreateResponse first = endpoint()
                .ask(queued(at("n-"), mode, TurnWatch.newBuilder().setWatchId(101)))
                .getCreate();
        CreateResponse second = endpoint()
                .ask(queued(at("n-"), mode, TurnWatch.newBuilder().setWatchId(102)))
                .getCreate();
        CreateResponse third = endpoint()
                .ask(queued(at("n-"), mode, TurnWatch.newBuilder().setWatchId(102)))
                .getCreate();
        assertThat(List.of(first.getTurn(), second.getTurn(), third.getTurn()))
                .as("the last one's id is in use, so there is no watch")
                .containsExactly(Turn.TURN_COME, Turn.TURN_OF_OTHERS, Turn.TURN_UNSPECIFIED);

        endpoint().ask(Asks.delete(first.getPath()));
        endpoint().ask(Asks.delete(second.getPath()));

        assertThat(eventsSoFar())
                .extracting(event -> event.getWatchIdsList() + " " + event.getType() + " " + event.getPath())
                .containsExactly(
                        "[101] EVENT_TYPE_NODE_DELETED " + first.getPath(),
                        "[102] EVENT_TYPE_NODE_TURN " + second.getPath(),
                        "[102] EVENT_TYPE_NODE_DELETED " + second.getPath());
    }

    private CreateResponse contend(String prefix, String data, int permits, long watchId) {
        return endpoint()
                .ask(Request.newBuilder()
                        .setCreate(Asks.creation(at(prefix), data)
                                .setMode(CreateMode.CREATE_MODE_EPHEMERAL_SEQUENTIAL)
                                .setTurn(TurnWatch.newBuilder()
                                        .setWatchId(watchId)
                                        .setPlaces(permits))))
                .getCreate();
    }

    @ParameterizedTest
    @CsvSource({
        "lock-, shared, lock-, exclusive b, TURN_OF_OTHERS",
        "lock-, slots=2 a, lock-, slots=2 b, TURN_OF_OTHERS",
        "candidate-, slots=2, candidate-, b, TURN_OF_OTHERS",
        "other-, a, lock-, b, TURN_COME",
        "lock-, a, other-, b, TURN_COME",
        "candidate-, a, lock-, b, TURN_UNSPECIFIED",
        "lock-, a, candidate-, b, TURN_UNSPECIFIED",
        "_c_1-lock-, a, lock-, b, TURN_UNSPECIFIED",
        "lock-0__lock__, a, lock-, b, TURN_UNSPECIFIED",
        "lock-x__READ__, a, lock-, b, TURN_UNSPECIFIED",
        "0f__rlock__, a, grove__lock__, b, TURN_UNSPECIFIED",
        "lock-, slots=2, lock-, b, TURN_UNSPECIFIED",
        "lock-, a, lock-, slots=2, TURN_UNSPECIFIED",
        "lock-, slots=100, lock-, slots=1000, TURN_UNSPECIFIED"
    })
    void contenderGetsALockWatchOnlyAmongCompatibleContenders(
            String earlier, String itsData, String prefix, String data, Turn turn) {
        contend(earlier, itsData, 1, 101);

        assertThat(contend(prefix, data, 1, 102).getTurn()).isEqualTo(turn);
    }

    @Test
    void aLongQueueIsComparedAtItsEnds() {
        for (int i = 1; i <= 40; i++) {
            contend("lock-", "slots=50", 50, i);
        }
        CreateResponse lock = contend("lock-", "", 1, 101);
        CreateResponse behindLock = contend("lock-", "slots=50", 50, 102);
        CreateResponse last = contend("lock-", "slots=50", 50, 103);

        assertThat(List.of(lock.getTurn(), behindLock.getTurn(), last.getTurn()))
                .as("the last one does not see the lock, but does not share its turn")
                .containsExactly(Turn.TURN_UNSPECIFIED, Turn.TURN_UNSPECIFIED, Turn.TURN_OF_OTHERS);
        endpoint().ask(Asks.delete(lock.getPath()));
        assertThat(eventsSoFar())
                .extracting(event -> event.getType() + " " + event.getPath())
                .containsExactly("EVENT_TYPE_NODE_TURN " + last.getPath());
    }

    @Test
    void otherChildrenAreSearchedUpToALimit() {
        CommitOperation.Builder[] others = new CommitOperation.Builder[100];
        Arrays.setAll(
                others,
                i -> CommitOperation.newBuilder()
                        .setCreate(Asks.creation(at("other-lock-"), "")
                                .setMode(CreateMode.CREATE_MODE_PERSISTENT_SEQUENTIAL)));
        for (int i = 0; i < 10; i++) {
            endpoint().ask(Asks.commit(others));
        }
        assertThat(contend("lock-", "", 1, 101).getTurn()).isEqualTo(Turn.TURN_COME);

        endpoint().ask(Asks.commit(others[0]));
        assertThat(contend("lock-", "", 1, 102).getTurn()).isEqualTo(Turn.TURN_UNSPECIFIED);
    }

    @Test
    void lockWatchNeedsASequentialModeAWatchIdAndValidPermits() {
        TurnWatch.Builder turn = TurnWatch.newBuilder().setWatchId(101);
        CreateMode sequential = CreateMode.CREATE_MODE_PERSISTENT_SEQUENTIAL;
        for (Request.Builder wrong : List.of(
                queued(at("n"), CreateMode.CREATE_MODE_EPHEMERAL, turn),
                queued(at("n-"), sequential, TurnWatch.newBuilder()),
                queued(at("n-"), sequential, turn.clone().setPlaces(-1)),
                queued(at("n-"), sequential, turn.clone().setPlaces(1_001)),
                Asks.commit(CommitOperation.newBuilder()
                        .setCreate(queued(at("n-"), sequential, turn).getCreate())))) {
            assertRejected(ErrorReason.ERROR_REASON_BAD_ARGUMENTS, wrong);
        }
    }

    @Test
    void aReadThatFailsLeavesNoWatch() {
        assertRejected(
                ErrorReason.ERROR_REASON_NO_NODE,
                Request.newBuilder()
                        .setGet(GetRequest.newBuilder().setPath(at("n")).setWatchId(101)));
        assertRejected(
                ErrorReason.ERROR_REASON_NO_NODE,
                Request.newBuilder()
                        .setListChildren(ListChildrenRequest.newBuilder()
                                .setPath(at("n"))
                                .setWatchId(102)));
        endpoint().ask(Asks.znode(at("n"), ""));
        endpoint().ask(Asks.set(at("n"), ""));

        assertThat(eventsSoFar()).isEmpty();
        assertRejected(
                ErrorReason.ERROR_REASON_NO_WATCH,
                Request.newBuilder()
                        .setRemoveWatch(RemoveWatchRequest.newBuilder().setWatchId(101)));
    }

    @Test
    void writersEventComesBeforeItsResponse() {
        addWatch(101, top(), WatchMode.WATCH_MODE_PERSISTENT);
        endpoint().ask(Asks.set(top(), "1"));
        List<Item> items = ((StreamEndpoint) endpoint()).items();

        assertThat(items.get(items.size() - 2).hasEvent()).isTrue();
        assertThat(items.get(items.size() - 1).getResponse().hasSet()).isTrue();
        assertThat(items.get(items.size() - 2).getEvent().getZxid())
                .isEqualTo(items.get(items.size() - 1).getResponse().getWriteZxid());
    }

    @Test
    void oneEventNamesAllWatchesOfAStream() {
        addWatch(102, top(), WatchMode.WATCH_MODE_ONE_SHOT_DATA);
        addWatch(101, top(), WatchMode.WATCH_MODE_PERSISTENT);
        addWatch(103, "/", WatchMode.WATCH_MODE_PERSISTENT_RECURSIVE);
        endpoint().ask(Asks.set(top(), "1"));

        // The watch on the root also reports the expiry of other tests' ephemerals.
        List<WatchEvent> events = eventsSoFar().stream()
                .filter(event -> event.getPath().equals(top()))
                .toList();
        assertThat(events).hasSize(1);
        assertThat(events.get(0).getWatchIdsList()).containsExactlyInAnyOrder(101L, 102L, 103L);
    }

    @Test
    void watchesAreRemovedById() {
        addWatch(101, top(), WatchMode.WATCH_MODE_PERSISTENT);
        addWatch(102, top(), WatchMode.WATCH_MODE_PERSISTENT);

        assertThat(removed(RemoveWatchRequest.newBuilder().setWatchId(101))).containsExactly(101L);
        endpoint().ask(Asks.set(top(), "1"));
        assertThat(eventsSoFar())
                .extracting(WatchEvent::getWatchIdsList)
                .as("the other stays")
                .containsExactly(List.of(102L));
        assertRejected(
                ErrorReason.ERROR_REASON_NO_WATCH,
                Request.newBuilder()
                        .setRemoveWatch(RemoveWatchRequest.newBuilder().setWatchId(101)));
    }

    @Test
    void watchesAreRemovedByPathAndModeOrAllTogether() {
        addWatch(101, top(), WatchMode.WATCH_MODE_PERSISTENT);
        addWatch(102, top(), WatchMode.WATCH_MODE_ONE_SHOT_DATA);
        addWatch(103, top(), WatchMode.WATCH_MODE_PERSISTENT_RECURSIVE);
        addWatch(104, at("other"), WatchMode.WATCH_MODE_PERSISTENT);
        WatchesOfPath.Builder ofTop = WatchesOfPath.newBuilder().setPath(top());
        RemoveWatchRequest.Builder oneMode =
                RemoveWatchRequest.newBuilder().setOfPath(ofTop.clone().setMode(WatchMode.WATCH_MODE_ONE_SHOT_DATA));

        assertThat(removed(oneMode)).containsExactly(102L);
        assertRejected(ErrorReason.ERROR_REASON_NO_WATCH, Request.newBuilder().setRemoveWatch(oneMode));
        assertThat(removed(RemoveWatchRequest.newBuilder().setOfPath(ofTop))).containsExactly(101L, 103L);
        assertThat(removed(RemoveWatchRequest.newBuilder().setAll(AllWatches.getDefaultInstance())))
                .containsExactly(104L);
        assertThat(removed(RemoveWatchRequest.newBuilder().setAll(AllWatches.getDefaultInstance())))
                .isEmpty();
    }
}
