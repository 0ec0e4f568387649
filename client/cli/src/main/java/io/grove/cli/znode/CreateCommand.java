package io.grove.cli.znode;

import io.grove.cli.ConnectionOptions;
import io.grove.cli.ConnectionWarnings;
import io.grove.cli.JsonLine;
import io.grove.cli.StopSignal;
import io.grove.cli.policy.Texts;
import io.grove.client.Acl;
import io.grove.client.CreateMode;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.IfExists;
import io.grove.client.OperationResult;
import io.grove.client.SessionEvent;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove create}: creates a znode. */
@Command(name = "create", description = "Creates a znode. With -e, the command keeps its session open until Ctrl-C.")
public final class CreateCommand extends ClientCommand {
    @Mixin
    private final WriteArguments write = new WriteArguments();

    @Option(names = "-e", description = "Ephemeral: deleted when its session ends.")
    private boolean isEphemeral;

    @Option(names = "-s", description = "Sequential: appends an increasing number to the name.")
    private boolean isSequential;

    @Option(names = "-c", description = "Container: deleted some time after its last child is gone.")
    private boolean isContainer;

    @Option(
            names = {"-p", "--parents"},
            description = "Creates missing parents, too.")
    private boolean withParents;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "TTL: deleted when it has no children and its data was not set for this time, such as 30s.",
            converter = ConnectionOptions.Time.class)
    private @Nullable Duration ttl;

    @Option(
            names = "--acl",
            paramLabel = "ACL",
            description = "The ACL; 'grove acl --help' explains the format. Default: world:anyone:rwcda",
            converter = Texts.AclText.class)
    private @Nullable Acl acl;

    @Option(
            names = "--if-exists",
            paramLabel = "WHAT",
            description = "If the znode exists: fail, keep (change nothing) or set_data. Default: ${DEFAULT-VALUE}")
    private IfExists ifExists = IfExists.FAIL;

    @Override
    int run(GroveClient client) throws Exception {
        CreateOptions options = options();
        byte[] bytes = ifExists == IfExists.SET_DATA ? write.replacement(output()) : write.bytes(output());
        CompletableFuture<SessionEvent> ended = new CompletableFuture<>();
        client.addSessionListener(event -> {
            if (event == SessionEvent.EXPIRED || event == SessionEvent.CLOSED) {
                ended.complete(event);
            }
        });
        OperationResult.Created created = client.blocking().create(write.path(), bytes, options);
        JsonLine fields = new JsonLine()
                .put("path", created.path())
                .put("outcome", created.outcome().name().toLowerCase(Locale.ROOT))
                .put("zxid", created.zxid());
        output().result(fields, created.path(), created.path());
        if (isEphemeral && !source().isSessionShared()) {
            hold(client, ended);
        }
        return 0;
    }

    private CreateOptions options() {
        return fromArguments(() -> new CreateOptions(
                mode(),
                Optional.ofNullable(acl),
                Optional.ofNullable(ttl),
                ifExists,
                withParents ? CreateParents.PERSISTENT : CreateParents.NO,
                null,
                0,
                0));
    }

    private CreateMode mode() {
        if (isContainer && (isEphemeral || isSequential)) {
            throw wrongUsage("-c cannot be combined with -e or -s");
        }
        if (ttl != null && (isEphemeral || isContainer)) {
            throw wrongUsage("--ttl cannot be combined with -e or -c");
        }
        if (ttl != null) {
            return isSequential ? CreateMode.TTL_SEQUENTIAL : CreateMode.TTL;
        }
        if (isContainer) {
            return CreateMode.CONTAINER;
        }
        if (isEphemeral) {
            return isSequential ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
        }
        return isSequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
    }

    /** Keeps the session until the command is stopped. */
    private void hold(GroveClient client, CompletableFuture<SessionEvent> ended) {
        output().remark("holding the session; Ctrl-C ends it");
        StopSignal signal = source().takeStopSignal();
        ConnectionWarnings warnings = ConnectionWarnings.start(client::connectionProblem, output()::warning);
        try {
            if (CompletableFuture.anyOf(signal.stopped(), ended).join() != null) {
                throw new GroveException(
                        Reason.SESSION_EXPIRED, "the session has ended, and its znode is deleted or soon will be");
            }
        } finally {
            warnings.stop();
            source().giveBack(signal);
        }
    }
}
