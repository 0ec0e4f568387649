package reproductions.support;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;

/**
 * Carries requests between the servers of a {@link Cluster}. The newest rule that matches a call handles it. Without a
 * rule, the call is delivered, or fails at once if its receiver is not running.
 */
public final class Network {
    /** Returns the reply to a call. If it throws, the sender gets an {@link IOException}. */
    public interface Handler {
        Message handle(Call call) throws Exception;
    }

    public record Rule(Predicate<Call> matches, Handler handler) {}

    private static final Handler DROP = call -> {
        throw new IOException("The call was dropped");
    };

    final Map<String, RaftServer> servers = new ConcurrentHashMap<>();
    private final Deque<Rule> rules = new ConcurrentLinkedDeque<>();
    private final List<Gate> gates = new CopyOnWriteArrayList<>();

    Network() {}

    /** The handler may play the receiver with {@link Replies}, or change what it passes to {@link #deliver}. */
    public Rule intercept(Predicate<Call> matches, Handler handler) {
        Rule rule = new Rule(matches, handler);
        rules.addFirst(rule);
        return rule;
    }

    public void remove(Rule rule) {
        rules.remove(rule);
    }

    /** Also drops the replies to matching calls that were sent without a rule, and are still in flight. */
    public Rule drop(Predicate<Call> matches) {
        return intercept(matches, DROP);
    }

    /** Drops all calls between these servers and the others. */
    public Rule isolate(String... ids) {
        List<String> side = List.of(ids);
        return drop(call -> side.contains(call.from()) != side.contains(call.to()));
    }

    /** Delivers the matching requests only when the returned gate opens. */
    public Gate holdRequests(Predicate<Call> matches) {
        Gate gate = newGate();
        intercept(matches, call -> {
            gate.pass();
            return deliver(call);
        });
        return gate;
    }

    /** Delivers the matching requests, but returns their replies only when the returned gate opens. */
    public Gate holdReplies(Predicate<Call> matches) {
        Gate gate = newGate();
        intercept(matches, call -> {
            Message reply = deliver(call);
            gate.pass();
            return reply;
        });
        return gate;
    }

    /** Passes a call to its receiver, regardless of the rules. */
    public Message deliver(Call call) throws IOException {
        RaftServer receiver = servers.get(call.to());
        if (receiver == null) {
            throw new IOException(call.to() + " is not running");
        } else if (call.isAppend()) {
            return receiver.appendEntries(call.append());
        } else if (call.isVote()) {
            return receiver.requestVote(call.vote());
        } else if (call.isSnapshot()) {
            return receiver.installSnapshot(call.snapshot());
        }
        return receiver.startLeaderElection((StartLeaderElectionRequestProto) call.request());
    }

    /** As on a real network, the call has its own thread, so interrupting the sender does not affect the receiver. */
    Message send(Call call) throws IOException {
        Handler handler = rules.stream()
                .filter(rule -> rule.matches().test(call))
                .map(Rule::handler)
                .findFirst()
                .orElse(this::deliverUnlessDropped);
        try {
            return Scenario.inBackground(() -> handler.handle(call)).get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** A reply must not cross a partition that has begun meanwhile: it could carry a term from the other side. */
    private Message deliverUnlessDropped(Call call) throws Exception {
        Message reply = deliver(call);
        boolean isDropped = rules.stream()
                .anyMatch(rule -> rule.handler() == DROP && rule.matches().test(call));
        return isDropped ? DROP.handle(call) : reply;
    }

    Gate newGate() {
        Gate gate = new Gate();
        gates.add(gate);
        return gate;
    }

    void openGates() {
        gates.forEach(Gate::open);
    }
}
