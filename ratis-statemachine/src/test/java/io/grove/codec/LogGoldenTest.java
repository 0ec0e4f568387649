package io.grove.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.level2.LevelTwo;
import io.grove.testing.Described;
import io.grove.testing.Goldens;
import io.grove.testing.Samples;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Bytes of every released format of the log, which must stay readable forever. A golden file is never changed, only
 * added: a new command or field gets its own file.
 */
final class LogGoldenTest {
    /** Writes the golden file for a command that was added after the first golden file, if writing was requested. */
    private static void writeIfMissing(String name, Class<? extends Command> kind) {
        Batch batch = new Batch(
                1_750_000_000_123L,
                Samples.envelopes().stream()
                        .filter(envelope -> kind.isInstance(envelope.command()))
                        .toList());
        Goldens.writeIfMissing(name, LogCodec.encode(batch), Described.text(batch));
    }

    private static List<String> goldens() {
        return List.of(
                "log-v1",
                "log-v1-feature-level",
                "log-v1-revocation",
                "log-v1-access",
                "log-v1-move",
                "log-v1-move-tenant",
                "log-v1-first-numbers",
                "log-v1-tenants",
                "log-v1-add",
                "log-v1-session-secret",
                "log-v1-level-3");
    }

    @ParameterizedTest
    @MethodSource("goldens")
    void goldenFileDecodesAsDescribed(String name) throws FormatException {
        writeIfMissing("log-v1-feature-level", Command.RaiseFeatureLevel.class);
        writeIfMissing("log-v1-access", Command.ChangeAccess.class);
        writeIfMissing("log-v1-add", Command.Add.class);
        writeIfMissing("log-v1-move", Command.Move.class);
        writeIfMissing("log-v1-move-tenant", Command.MoveTenant.class);
        writeIfMissing("log-v1-session-secret", Command.ReplaceSessionSecret.class);
        Batch revocations = new Batch(
                1_750_000_000_123L,
                Samples.envelopes().stream()
                        .filter(envelope -> envelope.command() instanceof Command.CloseSession close
                                && close.reason() == Command.CloseReason.REVOKED)
                        .toList());
        Goldens.writeIfMissing("log-v1-revocation", LogCodec.encode(revocations), Described.text(revocations));

        Batch first = new Batch(
                1_750_000_000_123L,
                Samples.envelopes().stream()
                        .filter(envelope -> envelope.command() instanceof Command.Create create
                                && !create.first().isNone())
                        .toList());
        Goldens.writeIfMissing("log-v1-first-numbers", LogCodec.encode(first), Described.text(first));

        Batch tenants = new Batch(
                1_750_000_000_123L,
                Samples.envelopes().stream()
                        .filter(envelope -> envelope.command() instanceof Command.JoinTenant
                                || (envelope.command() instanceof Command.ChangeAccess change
                                        && change.edits().equals(Samples.tenantEdits())))
                        .toList());
        Goldens.writeIfMissing("log-v1-tenants", LogCodec.encode(tenants), Described.text(tenants));

        Batch third = new Batch(
                1_750_000_000_123L,
                Samples.envelopes().stream()
                        .filter(envelope -> !LevelTwo.write(envelope).equals(envelope))
                        .toList());
        Goldens.writeIfMissing("log-v1-level-3", LogCodec.encode(third), Described.text(third));
        Goldens.assertDescribes(name, Described.text(LogCodec.decode(Goldens.bytes(name))));
    }

    @ParameterizedTest
    @MethodSource("goldens")
    void goldenFileReencodesToTheSameBytes(String name) throws FormatException {
        byte[] golden = Goldens.bytes(name);

        assertThat(LogCodec.encode(LogCodec.decode(golden))).isEqualTo(golden);
    }

    @Test
    void everyCommandTypeIsInAGoldenFile() throws FormatException {
        Set<String> seen = new TreeSet<>();
        for (String golden : goldens()) {
            for (CommandEnvelope envelope :
                    LogCodec.decode(Goldens.bytes(golden)).envelopes()) {
                parts(envelope.command())
                        .forEach(part -> seen.add(part.getClass().getSimpleName()));
            }
        }

        assertThat(seen).isEqualTo(leavesOf(Command.class).collect(Collectors.toCollection(TreeSet::new)));
    }

    private static Stream<Command> parts(Command command) {
        return command instanceof Command.Multi multi
                ? Stream.concat(Stream.of(command), multi.operations().stream())
                : Stream.of(command);
    }

    private static Stream<String> leavesOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(LogGoldenTest::leavesOf)
                : Stream.of(type.getSimpleName());
    }
}
