package io.grove.deploy.chaos.locks;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveReader;
import io.grove.client.ReadOptions;
import io.grove.client.SessionDescription;
import io.grove.client.SessionsOptions;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.LocalEnsemble;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/**
 * Queries one member for the facts that decide whether a test of a network failure is conclusive. May throw
 * {@link GroveException}.
 */
final class MemberInspector implements AutoCloseable {
    private final LocalEnsemble ensemble;
    private final String id;
    private final GroveReader reader;
    private final GroveAdmin admin;

    MemberInspector(LocalEnsemble ensemble, String id) {
        ClientConfig config = ClientConfig.of(List.of(ensemble.layout().clientAddress(id)));
        this.ensemble = ensemble;
        this.id = id;
        this.reader = Grove.reader(config);
        this.admin = Grove.admin(config);
    }

    /** Makes the member the leader or a follower. */
    void giveRole(boolean leads) throws EnsembleException, InterruptedException, TimeoutException {
        if (!hasRole(leads)) {
            admin.transferLeadership(leads ? id : "").join();
            ensemble.awaitReady(Deadline.after(LockSite.READY_TIMEOUT));
        }
    }

    boolean hasRole(boolean leads) {
        return ensemble.leader().filter(leader -> leader.equals(id) == leads).isPresent();
    }

    /** The names of the contenders for a lock. */
    List<String> contenders(String lock) throws InterruptedException {
        return reader.blocking().children(lock, ReadOptions.linearizable()).names();
    }

    /** The sessions of the contenders for a lock. */
    List<Long> owners(String lock) throws InterruptedException {
        List<Long> owners = new ArrayList<>();
        for (String name : contenders(lock)) {
            owners.add(reader.blocking().get(lock + "/" + name).stat().ephemeralOwner());
        }
        return owners;
    }

    /** The sessions that are attached at this member now. */
    List<Long> attached() {
        return admin.sessions(SessionsOptions.first()).join().items().stream()
                .filter(SessionDescription::isConnectedHere)
                .map(SessionDescription::id)
                .toList();
    }

    /** Kills these sessions, unless they have expired, and does not wait for their leases. */
    void kill(Collection<Long> sessions) {
        for (CompletableFuture<Boolean> kill :
                sessions.stream().map(admin::beginKillSession).toList()) {
            try {
                kill.join();
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof GroveException failure
                        && failure.reason() == GroveException.Reason.SESSION_EXPIRED)) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void close() {
        reader.close();
        admin.close();
    }
}
