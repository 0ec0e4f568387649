package io.grove.client.internal;

import io.grove.api.v1.KillSessionResponse;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.internal.request.Promise;
import java.util.concurrent.CompletableFuture;

/**
 * Kills a session, and waits until it is closed. It repeats the kill, because a read would need a further permission.
 * Runs on the event loop.
 */
final class KillWait implements UnaryCaller.Lasting {
    private static final long PAUSE_MS = 250;

    private final UnaryCaller caller;
    private final UnaryCaller.Call<KillSessionResponse> kill;
    private final int bytes;
    private final Promise<Long> promise;

    /** The zxid of the first kill; 0 until it has succeeded. */
    private long zxid;

    KillWait(UnaryCaller caller, UnaryCaller.Call<KillSessionResponse> kill, int bytes, Promise<Long> promise) {
        this.caller = caller;
        this.kill = kill;
        this.bytes = bytes;
        this.promise = promise;
    }

    /** Returns the zxid of the kill once the session is closed. Callable from any thread. */
    CompletableFuture<Long> begin() {
        caller.execute(
                () -> {
                    caller.begun(this);
                    send();
                },
                promise);
        return promise.future();
    }

    private void send() {
        var _ = caller.ask(bytes, kill, this::responded, this::end);
    }

    private void responded(KillSessionResponse response) {
        zxid = zxid == 0 ? response.getHeader().getWriteZxid() : zxid;
        if (response.getPending() && !promise.future().isDone()) {
            var _ = caller.loop().after(PAUSE_MS, this::send);
        } else {
            succeed();
        }
    }

    private void succeed() {
        long killed = zxid;
        if (caller.ended(this)) {
            caller.callbackQueue().post(promise.successCallback(() -> killed));
        }
    }

    @Override
    public void end(GroveException why) {
        if (zxid != 0 && why.reason() == Reason.SESSION_EXPIRED) {
            succeed();
        } else if (caller.ended(this)) {
            caller.callbackQueue().post(promise.failureCallback(why));
        }
    }
}
