package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.level2.LevelTwo;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.server.request.Consistency;
import io.grove.server.request.Query;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.watch.EventNode;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchEventType;
import io.grove.server.watch.WatchFilter;
import io.grove.server.watch.WatchMode;
import io.grove.server.watch.WatchSelection;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Checks each response of one session against the oracle's state at the response's zxid. */
final class ResponseChecker {
    private final SimEnsemble ensemble;
    private final SimClient client;
    /** Zxids of completed writes, by write number. */
    private final TreeMap<Long, Long> writeZxids = new TreeMap<>();
    /** Highest read zxid, by the number of the last write sent before the read. */
    private final TreeMap<Long, Long> readZxids = new TreeMap<>();

    final Map<RejectionReason, Integer> rejections = new EnumMap<>(RejectionReason.class);
    int responses;
    int removedWatches;
    int carriedNodes;

    ResponseChecker(SimEnsemble ensemble, SimClient client) {
        this.ensemble = ensemble;
        this.client = client;
    }

    void newSession() {
        writeZxids.clear();
        readZxids.clear();
    }

    void check(SimClient.Sent sent, ServerResponse response) {
        responses++;
        if (response.reply() instanceof Reply.Rejection rejection) {
            rejections.merge(rejection.reason(), 1, Integer::sum);
        }
        if (sent.writeNumber > 0) {
            checkWrite(sent, response);
        } else if (sent.request instanceof Request.Read read) {
            checkRead(sent, read, response);
        } else if (sent.request instanceof Request.Sync && !response.isRejected()) {
            assertThat(response.zxid()).as("SYNC").isGreaterThanOrEqualTo(sent.acknowledgedZxid);
        } else if (sent.request instanceof Request.AddWatch add && response.reply() instanceof Reply.WatchAdded) {
            registerWatch(add.watch(), response.zxid());
        } else if (sent.request instanceof Request.RemoveWatch remove) {
            checkRemoved(remove.which(), response.reply());
        }
    }

    private void registerWatch(Watch left, long zxid) {
        SimWatch watch = new SimWatch(left, zxid, ensemble.oracle);
        watch.registered(zxid, client.receiver());
        client.watches.put(left.id(), watch);
    }

    private void checkRemoved(WatchSelection which, Reply reply) {
        List<SimWatch> meant = client.watches.values().stream()
                .filter(SimWatch::isLive)
                .filter(watch -> which.has(watch.watch))
                .toList();
        List<Long> standing = meant.stream()
                .filter(SimWatch::isStanding)
                .map(watch -> watch.watch.id())
                .sorted()
                .toList();
        if (reply instanceof Reply.WatchesRemoved removed) {
            assertThat(removed.watchIds()).as("%s", which).isEqualTo(standing);
            removedWatches += standing.size();
        } else {
            RejectionReason reason = ((Reply.Rejection) reply).reason();
            assertThat(reason).isIn(RejectionReason.NO_WATCH, RejectionReason.OVERLOADED);
            if (reason == RejectionReason.OVERLOADED) {
                return;
            }
            assertThat(standing).as("%s", which).isEmpty();
        }
        client.watches.values().removeAll(meant);
    }

    /** Checks the stat and data that a watch event carries. */
    void checkNode(WatchEvent event, boolean isReplayed) {
        List<WatchFilter> filters = event.watchIds().stream()
                .map(client.watches::get)
                .filter(Objects::nonNull)
                .map(watch -> watch.watch.filter())
                .toList();
        boolean withData = filters.stream().anyMatch(WatchFilter::withData);
        boolean isAskedFor = withData || filters.stream().anyMatch(WatchFilter::withStat);
        Znode znode = event.type() == WatchEventType.RESYNC
                ? null
                : ensemble.oracle.stateAt(event.zxid()).tree().find(event.path());
        EventNode node = event.node();
        if (!isAskedFor || znode == null || !client.receiver().may(Permission.READ, znode.acl())) {
            assertThat(node).as("%s", event).isNull();
        } else if (node != null) {
            carriedNodes++;
            assertThat(node.stat()).isEqualTo(znode.stat());
            assertThat(node.data()).isEqualTo(withData ? znode.data() : null);
        } else {
            assertThat(isReplayed).as("only old states are not kept: %s", event).isTrue();
        }
    }

    private void checkWrite(SimClient.Sent sent, ServerResponse response) {
        Applied applied = ensemble.oracle.at(response.writeZxid());
        assertThat(applied.envelope().sessionId()).as("ANSWER_IS_OF_ITS_WRITE").isEqualTo(client.sessionId);
        assertThat(applied.envelope().writeNumber())
                .as("ANSWER_IS_OF_ITS_WRITE")
                .isEqualTo(sent.writeNumber);
        if (!sent.isResent) {
            assertThat(applied.envelope().caller()).isEqualTo(sent.caller);
        }
        switch (applied.envelope().command()) {
            case Command.Barrier _ -> checkForgottenRejection(sent, (Reply.Rejection) response.reply());
            case Command.Rejected rejected
            when rejected.cause() == Command.Rejected.Cause.DENIAL -> checkDenied(sent, applied, response.reply());
            case Command.Rejected rejected -> checkRejectedRequest(rejected, (Reply.Rejection) response.reply());
            default -> checkResult(applied, response.reply());
        }
        assertThat(response.writeZxid()).isLessThanOrEqualTo(response.zxid());

        Map.Entry<Long, Long> before = writeZxids.lowerEntry(sent.writeNumber);
        assertThat(before == null ? 0 : before.getValue())
                .as("SESSION_FIFO: writes")
                .isLessThan(response.writeZxid());
        writeZxids.put(sent.writeNumber, response.writeZxid());
        assertThat(readZxids.headMap(sent.writeNumber).values())
                .as("SESSION_FIFO: a read saw write %s, which came after it", sent.writeNumber)
                .allMatch(zxid -> zxid < response.writeZxid());
        ensemble.acknowledgedZxid = Math.max(ensemble.acknowledgedZxid, response.writeZxid());
    }

    private static void checkRejectedRequest(Command.Rejected logged, Reply.Rejection rejection) {
        assertThat(logged.code()).isIn(ErrorCode.TOO_LARGE, ErrorCode.OVERLOADED);
        assertThat(rejection).isEqualTo(Reply.Rejection.of(logged.failure(), logged.explanationWithPath(), 0));
    }

    /** From level 3 on, a resent write gets the explanation of its failure too. */
    private static void checkResult(Applied applied, Reply reply) {
        boolean isLevelTwo = LevelTwo.appliesAt(applied.next().featureLevel());
        assertThat(reply)
                .as("result of %s", applied.envelope())
                .isIn(Reply.of(applied), Reply.of(isLevelTwo ? unexplained(applied) : applied));
    }

    /** Below level 3, the log has only a barrier, so the error of a resent write is a guess. */
    private static void checkForgottenRejection(SimClient.Sent sent, Reply.Rejection rejection) {
        List<RejectionReason> reasons = new ArrayList<>(List.of(RejectionReason.TOO_LARGE, RejectionReason.OVERLOADED));
        if (sent.isResent) {
            reasons.addAll(List.of(RejectionReason.QUOTA_EXCEEDED, RejectionReason.BAD_ARGUMENTS));
        }
        assertThat(rejection.reason()).as("%s", rejection).isIn(reasons);
    }

    /**
     * Checks that the original write fails with this reply in some state between when it was sent and when
     * {@code standIn}, the command logged in its place, was applied.
     */
    private void checkDenied(SimClient.Sent sent, Applied standIn, Reply reply) {
        Command write = ((Request.Write) sent.request).command();
        CommandEnvelope original = CommandEnvelope.ofEnsemble(standIn.envelope().caller(), owned(write));
        List<Reply.Rejection> errors = LongStream.range(sent.acknowledgedZxid, standIn.writeZxid())
                .mapToObj(zxid -> Reply.of(CoordinationMachine.apply(ensemble.oracle.stateAt(zxid), 0, original)))
                .filter(Reply.Rejection.class::isInstance)
                .map(Reply.Rejection.class::cast)
                .toList();
        Reply.Rejection actual = (Reply.Rejection) reply;
        // The log lacks the metadata below level 3.
        boolean isShort = sent.isResent
                && LevelTwo.appliesAt(
                        ensemble.oracle.stateAt(sent.acknowledgedZxid).featureLevel());
        assertThat(errors)
                .as("result of %s", write)
                .anyMatch(error -> isShort
                        ? error.reason() == actual.reason() && error.failedOperation() == actual.failedOperation()
                        : error.equals(actual));
    }

    private Command owned(Command write) {
        if (write instanceof Command.Multi multi) {
            return new Command.Multi(multi.operations().stream()
                    .map(part -> (Command.Operation) owned(part))
                    .toList());
        }
        return write instanceof Command.Create create
                ? new Command.Create(
                        create.path(),
                        create.data(),
                        create.mode(),
                        client.sessionId,
                        create.ttlMs(),
                        create.acl(),
                        create.ifExists(),
                        create.parents(),
                        create.first())
                : write;
    }

    /** Drops the failure explanation, as the response to a resent write does. */
    private static Applied unexplained(Applied applied) {
        return new Applied(
                applied.next(), applied.envelope(), applied.writeZxid(), applied.result(), applied.changes());
    }

    private void checkRead(SimClient.Sent sent, Request.Read read, ServerResponse response) {
        Consistency consistency = read.options().consistency();
        if (consistency != Consistency.STALE) {
            Map.Entry<Long, Long> write = writeZxids.floorEntry(sent.lastWriteNumber);
            assertThat(response.zxid())
                    .as("READ_YOUR_WRITES")
                    .isGreaterThanOrEqualTo(write == null ? 0 : write.getValue());
        }
        if (response.reply() instanceof Reply.Rejection rejection
                && rejection.reason() != RejectionReason.NO_NODE
                && rejection.reason() != RejectionReason.NO_AUTH) {
            assertThat(rejection.reason())
                    .isIn(RejectionReason.STALE_READ_REFUSED, RejectionReason.NO_LEADER, RejectionReason.OVERLOADED);
            return;
        }
        assertThat(response.zxid()).isGreaterThanOrEqualTo(read.options().minZxid());
        if (consistency == Consistency.LINEARIZABLE) {
            assertThat(response.zxid()).as("LINEARIZABLE_READ").isGreaterThanOrEqualTo(sent.acknowledgedZxid);
        }
        if (consistency != Consistency.STALE && !sent.isResent) {
            readZxids.merge(sent.lastWriteNumber, response.zxid(), Math::max);
        }
        Query.OfPath query = (Query.OfPath) read.query();
        checkReply(ensemble.oracle.stateAt(response.zxid()), query, sent.caller, response.reply());
        if (read.watchId() != 0 && !response.isRejected()) {
            registerWatch(new Watch(read.watchId(), query.path(), modeOf(query)), response.zxid());
        }
    }

    private static WatchMode modeOf(Query query) {
        if (query instanceof Query.Exists) {
            return WatchMode.ONE_SHOT_EXISTS;
        }
        return query instanceof Query.Get ? WatchMode.ONE_SHOT_DATA : WatchMode.ONE_SHOT_CHILDREN;
    }

    private static void checkReply(MachineState truth, Query.OfPath read, Caller caller, Reply reply) {
        Znode znode = truth.tree().find(read.path());
        boolean isSecret = znode != null && !caller.may(Permission.READ, znode.acl());
        assertThat(reply instanceof Reply.Rejection rejection && rejection.reason() == RejectionReason.NO_AUTH)
                .as("%s of %s", reply, read.path())
                .isEqualTo(isSecret);
        if (isSecret) {
            return;
        }
        if (reply instanceof Reply.Existence existence) {
            assertThat(existence.stat()).as("READ_IS_TRUE").isEqualTo(znode == null ? null : znode.stat());
        } else if (reply instanceof Reply.Rejection) {
            assertThat(znode).as("NO_NODE at %s", read.path()).isNull();
        } else {
            assertThat(znode).as("%s", read.path()).isNotNull();
            if (reply instanceof Reply.Node node) {
                assertThat(node.data()).as("READ_IS_TRUE").isEqualTo(znode.data());
                assertThat(node.stat()).as("READ_IS_TRUE").isEqualTo(znode.stat());
            } else {
                List<String> names = new ArrayList<>();
                znode.children().forEach((name, child) -> names.add(name));
                assertThat(((Reply.Children) reply).names()).isEqualTo(names);
            }
        }
    }
}
