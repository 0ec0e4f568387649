package io.grove.cli.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import java.time.Duration;

/**
 * A znode below a lock which says that its program was started a short time ago. The ensemble deletes it after that
 * time, so no machine has to wait for it and no machine's clock matters.
 *
 * @param path the znode
 */
record RunRecord(String path) {
    /** The name is that of no contender, so the lock's queue ignores it. */
    static RunRecord ofLock(String lock) {
        return new RunRecord(lock + "/started");
    }

    /** Records a start by this client for this time. Returns false, and changes nothing, when there is a record. */
    boolean claim(GroveClient client, String name, Duration time) throws InterruptedException {
        try {
            client.blocking().create(path, name.getBytes(UTF_8), CreateOptions.withTtl(time));
            return true;
        } catch (GroveException e) {
            if (e.reason() == Reason.NODE_EXISTS) {
                return false;
            }
            throw e;
        }
    }
}
