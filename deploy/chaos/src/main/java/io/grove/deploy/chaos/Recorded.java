package io.grove.deploy.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.client.Children;
import io.grove.client.Committed;
import io.grove.client.Existence;
import io.grove.client.Operation;
import io.grove.client.OperationResult;
import io.grove.client.Read;
import io.grove.client.ReadOptions;
import io.grove.client.ReadResult;
import io.grove.client.Stat;
import io.grove.client.Znode;
import io.grove.deploy.history.NodeView;
import io.grove.deploy.history.Outcome;
import io.grove.deploy.history.Request;
import io.grove.deploy.history.Request.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts requests and results of the client library to those of a history. */
final class Recorded {
    private Recorded() {}

    static Request request(Operation operation) {
        return switch (operation) {
            case Operation.Create create -> {
                String mode = create.options().mode().name();
                yield Request.write(Kind.CREATE, create.path(), text(create.data()), mode, -1);
            }
            case Operation.Set set -> {
                long version = set.options().expectedVersion().orElse(-1);
                yield Request.write(Kind.SET, set.path(), text(set.data()), "", version);
            }
            case Operation.Delete delete -> {
                long version = delete.options().expectedVersion().orElse(-1);
                yield Request.write(Kind.DELETE, delete.path(), null, "", version);
            }
            case Operation.Check check ->
                Request.write(
                        Kind.CHECK,
                        check.path(),
                        null,
                        "",
                        check.expectedVersion().orElse(-1));
            case Operation.Reading(Read.Get(String path)) -> Request.read(Kind.GET, path, "", 0, 0);
            case Operation.Reading _, Operation.DeleteTree _, Operation.Add _, Operation.CheckNotExists _ ->
                throw new IllegalArgumentException("not recorded: " + operation);
        };
    }

    static Request request(Kind kind, String path, ReadOptions options, long watch) {
        return Request.read(kind, path, options.consistency().name(), options.minZxid(), watch);
    }

    static Outcome outcome(OperationResult result) {
        return switch (result) {
            case OperationResult.Created created ->
                Outcome.of(created.zxid(), created.path(), view(created.stat()), null, List.of());
            case OperationResult.Updated updated ->
                Outcome.of(updated.zxid(), null, view(updated.stat()), null, List.of());
            case OperationResult.ReadDone done when done.result() instanceof ReadResult.Got got -> outcome(got.znode());
            case OperationResult.ReadDone _, OperationResult.Checked _ -> Outcome.at(result.zxid());
            case OperationResult.Deleted _, OperationResult.TreeDeleted _ -> Outcome.at(result.zxid());
            case OperationResult.Added _ -> Outcome.at(result.zxid());
        };
    }

    static Outcome outcome(Committed committed) {
        return Outcome.committed(
                committed.zxid(),
                committed.results().stream().map(Recorded::outcome).toList());
    }

    static Outcome outcome(Znode znode) {
        return Outcome.of(znode.zxid(), null, view(znode.stat()), text(znode.data()), List.of());
    }

    static Outcome outcome(Existence existence) {
        return Outcome.of(
                existence.zxid(), null, existence.stat().map(Recorded::view).orElse(null), null, List.of());
    }

    static Outcome outcome(Children children) {
        return Outcome.of(children.zxid(), null, view(children.stat()), null, children.names());
    }

    static NodeView view(Stat stat) {
        return new NodeView(
                stat.czxid(),
                stat.mzxid(),
                stat.pzxid(),
                stat.version(),
                stat.cversion(),
                stat.ephemeralOwner(),
                stat.numChildren(),
                stat.dataLength());
    }

    static @Nullable String text(byte @Nullable [] data) {
        return data == null ? null : new String(data, UTF_8);
    }
}
