package io.grove.server.pipeline.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.codec.LogCodec;
import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.command.FeatureLevel;
import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import io.grove.server.request.ClientKind;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.security.Authenticator;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.AclSchemes;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.FirstNumbers;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestRulesTest {
    private static final int DATA_MAX = 60 << 10;
    private static final int REQUEST_MAX = 64 << 10;

    private final RequestRules rules = new RequestRules(
            new TestConfig()
                    .with(Settings.DATA_BYTES_MAX, DATA_MAX)
                    .with(Settings.REQUEST_BYTES_MAX, REQUEST_MAX)
                    .build(),
            Set.of(),
            new OtherMembers(() -> FeatureLevel.KNOWN));

    @Test
    void pathLimitReservesSpaceForTheSequenceNumber() {
        String prefix = "/" + "a".repeat(Request.PATH_CHARS_MAX - 20);

        assertThat(check(create(prefix, CreateMode.PERSISTENT_SEQUENTIAL, Acl.OPEN)))
                .isNull();
        assertThat(check(create(prefix + "a", CreateMode.PERSISTENT_SEQUENTIAL, Acl.OPEN)))
                .isEqualTo(RejectionReason.TOO_LARGE);
        assertThat(check(create(prefix + "a", CreateMode.PERSISTENT, Acl.OPEN))).isNull();
    }

    /** A tree walk, which each snapshot does, holds the paths of all of a znode's ancestors in memory. */
    @Test
    void veryLongPathIsCreatedOnlyWithFewSegments() {
        RequestRules zooKeeper = new RequestRules(
                        new TestConfig().build(), Set.of(), new OtherMembers(() -> FeatureLevel.KNOWN))
                .of(ClientKind.ZOOKEEPER);
        String top = "/" + "n".repeat(500_000);
        Command shallow = create(top + "/n".repeat(30), CreateMode.PERSISTENT, Acl.OPEN);
        Command deep = create(top + "/n".repeat(40), CreateMode.PERSISTENT, Acl.OPEN);
        Command delete = new Command.Delete(new ZnodePath(deep.target()), Expected.ANY);

        assertThat(zooKeeper.check(new Request.Write(shallow, null))).isNull();
        assertThat(zooKeeper.check(new Request.Write(deep, null)))
                .extracting(Reply.Rejection::reason)
                .isEqualTo(RejectionReason.TOO_LARGE);
        assertThat(zooKeeper.check(new Request.Write(delete, null))).isNull();
    }

    @Test
    void aWriteAboveTheFeatureLevelIsRejected() {
        AtomicInteger level = new AtomicInteger(FeatureLevel.FIRST);
        RequestRules gated = new RequestRules(new TestConfig().build(), Set.of(), new OtherMembers(level::get));
        Request write = new Request.Write(
                new Command.Create(
                        "/a",
                        null,
                        CreateMode.PERSISTENT,
                        SessionId.NONE,
                        0,
                        Acl.OPEN,
                        Command.IfExists.FAIL,
                        Command.CreateParents.NO,
                        new FirstNumbers(0, 1)),
                null);

        assertThat(gated.check(write).message()).contains("needs feature level 2");
        level.set(FeatureLevel.ACCESS);
        assertThat(gated.check(write)).isNull();
    }

    @Test
    void writeAboveTheRequestSizeLimitIsRejected() {
        Command.Create small = create("/a", CreateMode.PERSISTENT, acl(1));
        assertThat(check(small)).isNull();

        assertThat(check(create("/a", CreateMode.PERSISTENT, acl(AclSchemes.FIRST_ENTRIES_MAX))))
                .isEqualTo(RejectionReason.TOO_LARGE);
        assertThat(check(new Command.Multi(List.of(small, small)))).isEqualTo(RejectionReason.TOO_LARGE);
    }

    /** A command that does not fit into a log entry would be retried forever. */
    @Test
    void largestCallerFitsInALogEntry() {
        Caller caller = new Caller(IntStream.range(0, RequestRules.IDENTITIES_MAX)
                .mapToObj(i -> new Identity("x-" + "s".repeat(60), i + "\u65e5".repeat(Authenticator.ID_CHARS_MAX - 2)))
                .toList());
        CommandEnvelope envelope = new CommandEnvelope(
                new SessionId(Long.MAX_VALUE),
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                caller,
                new Command.Barrier());

        byte[] encoded = LogCodec.encode(new Batch(Long.MAX_VALUE, List.of(envelope)));

        assertThat(encoded.length).isLessThanOrEqualTo((int) envelope.encodedBytesMax());
        assertThat(envelope.encodedBytesMax()).isLessThanOrEqualTo(RequestRules.ENVELOPE_BYTES_MAX);
    }

    private RejectionReason check(Command command) {
        Reply.Rejection rejection = rules.check(new Request.Write(command, null));
        return rejection == null ? null : rejection.reason();
    }

    private static Command.Create create(String path, CreateMode mode, Acl acl) {
        return new Command.Create(
                path,
                new byte[DATA_MAX - 20_000],
                mode,
                SessionId.NONE,
                0,
                acl,
                Command.IfExists.FAIL,
                Command.CreateParents.NO);
    }

    private static Acl acl(int entries) {
        return new Acl(IntStream.range(0, entries)
                .mapToObj(i -> new AclEntry(new Identity("digest", "u" + i + ":" + "x".repeat(1_000)), Permission.ALL))
                .toList());
    }
}
