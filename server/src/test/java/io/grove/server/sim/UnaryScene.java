package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.replication.MemberId;
import io.grove.server.config.Settings;
import io.grove.server.request.Credential;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A settled simulated ensemble for scenarios of unary calls. Member 0 leads. */
final class UnaryScene {
    /** Enough simulated time for any call that does not wait. */
    static final long STEP_MS = 300;

    final SimEnsemble ensemble;

    private final List<SimNode> nodes;

    UnaryScene() {
        this(FeatureLevel.KNOWN);
    }

    UnaryScene(int featureLevel) {
        ensemble = SimEnsemble.withDefaultTiming(
                1, featureLevel, config -> config.with(Settings.SESSION_EPHEMERALS_MAX, 100));
        ensemble.time.advance(2_000);
        nodes = ensemble.nodes().stream()
                .sorted(Comparator.comparing(node -> !ensemble.leads(node)))
                .toList();
    }

    SimCalls at(int member) {
        return new SimCalls(nodes.get(member));
    }

    MemberId id(int member) {
        return nodes.get(member).id();
    }

    Credential open() {
        Reply.SessionOpened opened = (Reply.SessionOpened) reply(at(0).open());
        return new Credential(opened.sessionId(), opened.secret());
    }

    ServerResponse done(CompletableFuture<ServerResponse> call) {
        ensemble.time.advance(STEP_MS);
        assertThat(call).isCompleted();
        return call.join();
    }

    Reply reply(CompletableFuture<ServerResponse> call) {
        return done(call).reply();
    }

    Reply.Rejection rejection(CompletableFuture<ServerResponse> call) {
        Reply reply = reply(call);
        assertThat(reply).isInstanceOf(Reply.Rejection.class);
        return (Reply.Rejection) reply;
    }

    void assertWaits(CompletableFuture<ServerResponse> call) {
        ensemble.time.advance(STEP_MS);
        assertThat(call).isNotDone();
    }

    /** Makes a write that must succeed. */
    Result write(Credential session, Command command) {
        Reply reply = reply(at(0).write(session, 0, command));
        assertThat(reply).isInstanceOf(Reply.Written.class);
        return ((Reply.Written) reply).result();
    }

    /** Logs a numbered write as a member of an earlier version proposes it. */
    void proposeWithoutOrigin(Credential session, long number, Command command) {
        CommandEnvelope write = new CommandEnvelope(session.sessionId(), 1, number, 0, Caller.ANONYMOUS, command);
        nodes.get(0).core().peerInbox().commandsReceived(List.of(write), () -> {});
        ensemble.time.advance(STEP_MS);
    }

    List<String> children(String path) {
        List<String> names = new ArrayList<>();
        Znode parent = ensemble.oracle.state().tree().find(new ZnodePath(path));
        if (parent != null) {
            parent.children().forEach((name, child) -> names.add(name));
        }
        return names;
    }

    static Command.Create create(String path, CreateMode mode) {
        return new Command.Create(
                path, null, mode, SessionId.NONE, 0, Acl.OPEN, Command.IfExists.FAIL, Command.CreateParents.PERSISTENT);
    }
}
