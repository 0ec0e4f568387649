package io.grove.test;

import io.grove.Grove;
import io.grove.client.BlockingGrove;
import io.grove.client.ClientConfig;
import io.grove.client.Credential;
import io.grove.client.DeleteTreeOptions;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.SessionInfo;
import io.grove.client.internal.Connections;
import io.grove.client.internal.transport.CuttableDialer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** A test's clients with their dialers, and the superuser operations that the test needs. Thread-safe. */
final class Clients {
    /** A superuser, who may delete what a test has protected. */
    private static final Credential SUPERUSER = Credential.digest("super", "test");

    static final String SUPERUSER_DIGEST = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    private final String servers;
    private final Map<GroveClient, CuttableDialer> clients = new ConcurrentHashMap<>();

    Clients(String servers) {
        this.servers = servers;
    }

    GroveClient connect(UnaryOperator<ClientConfig> settings) {
        ClientConfig config = settings.apply(ClientConfig.of(servers).withClientName("test"));
        CuttableDialer[] dialer = new CuttableDialer[1];
        GroveClient client = Connections.clientOfTest(config, made -> dialer[0] = made);
        clients.put(client, dialer[0]);
        client.connectedInTime().join();
        return client;
    }

    CuttableDialer dialer(GroveClient client) {
        CuttableDialer dialer = clients.get(client);
        if (dialer == null) {
            throw new IllegalArgumentException("this client does not come from connect() of this member or ensemble");
        }
        return dialer;
    }

    void endSession(GroveClient client) {
        SessionInfo session =
                client.session().orElseThrow(() -> new IllegalArgumentException("the client has no session yet"));
        try (GroveAdmin admin = Grove.admin(asSuperuser())) {
            admin.killSessionNow(session.id()).join();
        }
    }

    private ClientConfig asSuperuser() {
        return ClientConfig.of(servers).withCredentials(List.of(SUPERUSER));
    }

    void emptyTree() throws InterruptedException {
        try (GroveClient client = Grove.connect(asSuperuser())) {
            BlockingGrove grove = client.blocking();
            for (String name : grove.children("/")) {
                if (!name.equals("zookeeper")) {
                    deleteTree(grove, "/" + name);
                }
            }
        }
    }

    void closeAll() {
        clients.forEach((client, dialer) -> {
            dialer.restore();
            client.closeAsync().join();
        });
        clients.clear();
    }

    /** Deletes a znode with its descendants, in several steps when there are too many for one. */
    private static void deleteTree(BlockingGrove grove, String path) throws InterruptedException {
        try {
            grove.deleteTree(path, DeleteTreeOptions.any());
        } catch (GroveException e) {
            if (e.reason() == Reason.NOT_EMPTY) {
                for (String name : grove.children(path)) {
                    deleteTree(grove, path + "/" + name);
                }
                deleteTree(grove, path);
            } else if (e.reason() != Reason.NO_NODE) {
                throw e;
            }
        }
    }
}
