package io.grove.deploy.chaos;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.grove.deploy.chaos.JsonCaller.RejectedException;
import io.grove.deploy.chaos.JsonCaller.Responses;
import io.grove.deploy.chaos.environment.Recorder;
import io.grove.deploy.history.Entry;
import io.grove.deploy.history.Entry.Life.What;
import io.grove.deploy.history.Invariant;
import io.grove.deploy.history.NodeView;
import io.grove.deploy.history.Outcome;
import io.grove.deploy.history.Request;
import io.grove.deploy.history.Request.Kind;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * One session that makes unary calls, and records each as the tree operation that it stands for. The checker therefore
 * finds a repeated write, or a contender that a duplicated or late {@code Lock} request has added, as a change that no
 * request explains. For use by one thread.
 */
final class UnarySession {
    private final JsonCaller caller;
    private final Recorder recorder;
    private final String name;
    private final JsonObject credential;
    private final long id;
    private long writeNumber;
    private long contenders;
    private long highestZxid;

    /** An entry of this session in a lock's queue. */
    record Contender(String queue, String value, long afterZxid, String znode, long token) {}

    UnarySession(JsonCaller caller, Recorder recorder, String name) throws RejectedException, InterruptedException {
        this.caller = caller;
        this.recorder = recorder;
        this.name = name;
        long sent = recorder.now();
        JsonObject opened = caller.call("SessionService/OpenSession", Map.of("timeout", "9s", "clientName", name))
                .last();
        credential = opened.getAsJsonObject("session");
        id = credential.get("sessionId").getAsLong();
        highestZxid = JsonCaller.zxid(opened);
        recorder.lifecycle(name, id, What.OPENED, 0);
        recordLease(sent, opened);
    }

    void heartbeat() throws RejectedException, InterruptedException {
        long sent = recorder.now();
        try {
            recordLease(sent, send("SessionService/Heartbeat", Map.of()).last());
        } catch (RejectedException e) {
            throw ended("Heartbeat", e);
        }
    }

    private void recordLease(long sent, JsonObject response) {
        long leaseMs = response.get("leaseMs").getAsLong();
        recorder.lifecycle(name, id, What.RENEWED, sent + TimeUnit.MILLISECONDS.toNanos(leaseMs));
    }

    /** Enters a lock's queue without waiting for the lock. */
    Contender enqueue(String queue) throws RejectedException, InterruptedException {
        // The value is unique, so this acquisition cannot adopt, and thereby hide, a contender of an earlier one.
        // It begins like a kind of contender, so the data names its kind whether or not all members are upgraded.
        String value = "exclusive contender " + ++contenders + " of " + name;
        String data = "exclusive " + value;
        Entry.Call entry = recorder.called(
                name, id, Request.write(Kind.CREATE, queue + "/lock-", data, "EPHEMERAL_SEQUENTIAL", -1));
        long afterZxid = highestZxid;
        while (true) {
            try {
                Responses responses = lock(queue, value, afterZxid, "0s");
                long token = same(responses, UnarySession::token);
                String znode = responses.last().get("znode").getAsString();
                NodeView view = new NodeView(token, token, token, 0, 0, id, 0, data.length());
                recorder.responded(entry, Outcome.of(token, znode, view, null, List.of()));
                return new Contender(queue, value, afterZxid, znode, token);
            } catch (RejectedException e) {
                // A member that has restored a snapshot does not know the deletions before it.
                afterZxid = Long.parseLong(e.metadata("after_zxid").orElseThrow(() -> failed(entry, "Lock", e)));
            }
        }
    }

    /** Waits for a moment, and returns whether the contender holds the lock. */
    boolean await(Contender contender) throws RejectedException, InterruptedException {
        Responses responses;
        try {
            responses = lock(contender.queue(), contender.value(), contender.afterZxid(), "0.3s");
        } catch (RejectedException e) {
            throw ended("Lock", e);
        }
        if (same(responses, UnarySession::token) != contender.token()) {
            recorder.trouble(Invariant.APPLIED_ONCE, "Lock has not continued " + contender + ": " + responses);
        }
        return responses.last().has("fencingToken");
    }

    /** Calls {@code Lock}, and has a copy arrive later: often after {@code Unlock}, or during the next acquisition. */
    private Responses lock(String queue, String value, long afterZxid, String wait)
            throws RejectedException, InterruptedException {
        Map<String, ?> request = Map.of("path", queue, "value", value, "afterZxid", afterZxid, "wait", wait);
        caller.sendLate("LockService/Lock", inSession(request));
        return send("LockService/Lock", request);
    }

    /** Reads the holders, and then proves by a fenced write that the contender held the lock meanwhile. */
    void writeUnder(Contender held, String path) throws RejectedException, InterruptedException {
        JsonArray holders = caller.call("LockService/GetHolders", Map.of("path", held.queue()))
                .last()
                .getAsJsonArray("holders");
        String data = nextData();
        List<Request> parts = List.of(
                Request.write(Kind.CHECK, held.znode(), null, "", -1), Request.write(Kind.SET, path, data, "", -1));
        List<Object> operations = List.of(
                Map.of("check", Map.of("path", held.znode())),
                Map.of("set", Map.of("path", path, "data", base64(data))));
        Entry.Call entry = recorder.called(name, id, Request.commit(parts, held.token()));
        JsonObject response = write(entry, "commit", Map.of("operations", operations));
        long zxid = JsonCaller.writeZxid(response);
        JsonObject set = response.getAsJsonObject("commit")
                .getAsJsonArray("results")
                .get(1)
                .getAsJsonObject()
                .getAsJsonObject("set");
        recorder.responded(
                entry,
                Outcome.committed(zxid, List.of(Outcome.at(zxid), Outcome.of(zxid, null, view(set), null, List.of()))));
        if (holders.size() != 1 || token(holders.get(0).getAsJsonObject()) != held.token()) {
            recorder.trouble(Invariant.MUTUAL_EXCLUSION, "GetHolders returned " + holders + " instead of " + held);
        }
    }

    /**
     * Unlocks, and records the deletion of the lock znode and a read that finds it gone. If the request was duplicated,
     * only the response to the duplicate that deleted the znode has the deletion's zxid.
     */
    void unlock(Contender contender) throws RejectedException, InterruptedException {
        Entry.Call entry = recorder.called(name, id, Request.write(Kind.DELETE, contender.znode(), null, "", -1));
        Responses responses =
                recorded(entry, "LockService/Unlock", Map.of("path", contender.queue(), "token", contender.token()));
        long deleted = responses.successes().stream()
                .mapToLong(JsonCaller::writeZxid)
                .max()
                .orElseThrow();
        long zxid = JsonCaller.zxid(responses.last());
        recorder.responded(entry, deleted == 0 ? Outcome.failed("OUTCOME_UNKNOWN", zxid) : Outcome.at(deleted));
        Request gone = Request.read(Kind.EXISTS, contender.znode(), Request.STALE, 0, 0);
        recorder.responded(recorder.called(name, id, gone), Outcome.at(zxid));
    }

    /** Repeats the {@code Lock} request of a contender that was unlocked, which must create nothing. */
    void repeatReleased(Contender contender) throws RejectedException, InterruptedException {
        try {
            Responses responses = lock(contender.queue(), contender.value(), contender.afterZxid(), "0s");
            recorder.trouble(Invariant.APPLIED_ONCE, "a late Lock has revived " + contender + ": " + responses);
        } catch (RejectedException e) {
            if (!"NO_NODE".equals(e.getMessage())) {
                throw ended("Lock", e);
            }
        }
    }

    /** Creates a sequential znode, so that applying the write twice would create a second znode. */
    void append(String prefix) throws RejectedException, InterruptedException {
        String data = nextData();
        Entry.Call entry =
                recorder.called(name, id, Request.write(Kind.CREATE, prefix, data, "PERSISTENT_SEQUENTIAL", -1));
        JsonObject response = write(
                entry,
                "create",
                Map.of("path", prefix, "data", base64(data), "mode", "CREATE_MODE_PERSISTENT_SEQUENTIAL"));
        JsonObject created = response.getAsJsonObject("create");
        recorder.responded(
                entry,
                Outcome.of(
                        JsonCaller.writeZxid(response),
                        created.get("path").getAsString(),
                        view(created),
                        null,
                        List.of()));
    }

    void close() throws InterruptedException {
        recorder.lifecycle(name, id, What.CLOSING, 0);
        try {
            caller.call("SessionService/CloseSession", Map.of("session", credential));
        } catch (RejectedException e) {
            // If the request was duplicated or retried, each later attempt fails with SESSION_EXPIRED.
            checkExpiry("CloseSession", e);
        }
        recorder.lifecycle(name, id, What.CLOSED, 0);
    }

    private JsonObject write(Entry.Call entry, String operation, Map<String, ?> request)
            throws RejectedException, InterruptedException {
        Responses responses =
                recorded(entry, "SessionService/Write", Map.of("writeNumber", ++writeNumber, operation, request));
        same(responses, JsonCaller::writeZxid);
        return responses.last();
    }

    /** Makes a call; if it is rejected, records the failure as the outcome of this history entry. */
    private Responses recorded(Entry.Call entry, String method, Map<String, ?> request)
            throws RejectedException, InterruptedException {
        try {
            return send(method, request);
        } catch (RejectedException e) {
            throw failed(entry, method, e);
        }
    }

    private Responses send(String method, Map<String, ?> request) throws RejectedException, InterruptedException {
        Responses responses = caller.call(method, inSession(request));
        highestZxid = Math.max(highestZxid, JsonCaller.zxid(responses.last()));
        return responses;
    }

    private Map<String, ?> inSession(Map<String, ?> request) {
        Map<String, Object> whole = new HashMap<>(request);
        whole.put("session", credential);
        return whole;
    }

    /** Records a rejection as the outcome of a history entry, and as the end of the session. */
    private RejectedException failed(Entry.Call entry, String method, RejectedException e) {
        ended(method, e);
        recorder.responded(entry, Outcome.failed(String.valueOf(e.getMessage()), 0));
        return e;
    }

    /** Records the end of the session, which is the only acceptable reason for a rejection. */
    private RejectedException ended(String method, RejectedException e) {
        checkExpiry(method, e);
        recorder.lifecycle(name, id, What.EXPIRED, 0);
        return e;
    }

    private void checkExpiry(String method, RejectedException e) {
        if (!"SESSION_EXPIRED".equals(e.getMessage())) {
            recorder.trouble(Invariant.EVERY_CALL_IS_ANSWERED, method + " of " + name + " got " + e.getMessage());
        }
    }

    /**
     * Returns the zxid in a call's responses, and records a violation if duplicates of the call got different zxids.
     */
    private long same(Responses responses, ToLongFunction<JsonObject> zxid) {
        if (responses.successes().stream().mapToLong(zxid).distinct().count() > 1) {
            recorder.trouble(Invariant.APPLIED_ONCE, "copies of one call have different results: " + responses);
        }
        return zxid.applyAsLong(responses.last());
    }

    private String nextData() {
        return name + " write " + (writeNumber + 1);
    }

    private static String base64(String data) {
        return Base64.getEncoder().encodeToString(data.getBytes(StandardCharsets.UTF_8));
    }

    private static long token(JsonObject lock) {
        return lock.get(lock.has("fencingToken") ? "fencingToken" : "waitingToken")
                .getAsLong();
    }

    private static NodeView view(JsonObject result) {
        JsonObject stat = result.getAsJsonObject("stat");
        return new NodeView(
                stat.get("czxid").getAsLong(),
                stat.get("mzxid").getAsLong(),
                stat.get("pzxid").getAsLong(),
                stat.get("version").getAsLong(),
                stat.get("cversion").getAsLong(),
                stat.get("ephemeralOwner").getAsLong(),
                stat.get("numChildren").getAsInt(),
                stat.get("dataLength").getAsInt());
    }
}
