package io.grove.server;

import io.grove.access.Administrators;
import io.grove.file.PrivateFiles;
import io.grove.replication.Membership;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.peer.OperatorGrpcService;
import io.grove.server.peer.PeerCalls;
import io.grove.server.security.OperatorSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of a member that issues its own operator secret, and finds those of the other members. */
final class Operators implements OperatorSecret.Hashes {
    private static final Logger LOG = LoggerFactory.getLogger(Operators.class);

    private final String self;
    private final Path file;
    private final OperatorSecret secret;
    private final Supplier<Membership> members;
    private final PeerCalls calls;

    Operators(GroveConfig config, Supplier<Membership> members, PeerCalls calls) {
        this.self = config.ensemble().self().value();
        this.file = config.get(Settings.DATA).resolve(Administrators.OPERATOR_FILE);
        this.secret = new OperatorSecret(self);
        this.members = members;
        this.calls = calls;
    }

    /** Writes the secret into the data directory, which this member must hold. A full volume does not stop it. */
    void writeSecret() {
        try {
            Files.deleteIfExists(file);
            Files.writeString(PrivateFiles.createSecretFile(file), secret.credential() + "\n");
        } catch (IOException e) {
            LOG.warn("event=operator_secret_not_written file={} reason=\"{}\"", file, e.toString());
        }
    }

    OperatorGrpcService service() {
        return new OperatorGrpcService(self, secret.hash());
    }

    @Override
    public CompletableFuture<String> of(String member) {
        if (member.equals(self)) {
            return CompletableFuture.completedFuture(secret.hash());
        }
        return members.get()
                .all()
                .filter(other -> other.id().value().equals(member))
                .findAny()
                .map(calls::operatorHash)
                .orElseGet(() -> CompletableFuture.completedFuture(""));
    }
}
