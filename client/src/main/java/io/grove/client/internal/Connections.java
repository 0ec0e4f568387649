package io.grove.client.internal;

import com.google.common.util.concurrent.MoreExecutors;
import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.GroveReader;
import io.grove.client.MemberAddress;
import io.grove.client.MemberClient;
import io.grove.client.ReadOptions;
import io.grove.client.Root;
import io.grove.client.internal.session.ClientRuntime;
import io.grove.client.internal.session.StreamClient;
import io.grove.client.internal.transport.Channels;
import io.grove.client.internal.transport.CuttableDialer;
import io.grove.client.internal.transport.Dialer;
import io.grove.client.internal.transport.Loop;
import io.grove.client.internal.transport.SharedThreads;
import io.grove.client.internal.transport.ThreadLoop;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Creates clients. This is the only class that wires in the real clock, threads and network. */
public final class Connections {
    private static final long KEEP_ALIVE_SECONDS = 10;

    private Connections() {}

    /** A running client. */
    public static GroveClient client(ClientConfig config) {
        return client(config, (_, dialer) -> dialer);
    }

    /**
     * A running client whose connection a test can cut.
     *
     * @param created receives the client's dialer
     */
    public static GroveClient clientOfTest(ClientConfig config, Consumer<CuttableDialer> created) {
        return client(config, (loop, dialer) -> {
            CuttableDialer made = new CuttableDialer(loop, dialer);
            created.accept(made);
            return made;
        });
    }

    private static GroveClient client(ClientConfig config, BiFunction<Loop, Dialer, Dialer> way) {
        Channels channels = new Channels(config.tls());
        ThreadLoop loop = new ThreadLoop();
        GrpcDialer dialer = new GrpcDialer(loop, channels);
        ClientRuntime runtime = environment(loop, way.apply(loop, dialer));
        StreamClient client = new StreamClient(config, runtime);
        client.start();
        return client;
    }

    /** A reader without a session. */
    public static GroveReader reader(ClientConfig config) {
        return new UnaryReader(caller(config), config.tracing(), config.root());
    }

    /** A client for administration. */
    public static GroveAdmin admin(ClientConfig config) {
        return new UnaryAdmin(caller(config, Connections::withKeepAlive));
    }

    /**
     * Enables keepalive pings. A membership change sends nothing for up to an hour, so only pings can detect a member
     * that has gone silent.
     */
    private static NettyChannelBuilder withKeepAlive(NettyChannelBuilder builder) {
        return builder.keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(2 * KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
    }

    static UnaryCaller caller(ClientConfig config) {
        return caller(config, UnaryOperator.identity());
    }

    private static UnaryCaller caller(ClientConfig config, UnaryOperator<NettyChannelBuilder> options) {
        Channels secured = new Channels(config.tls());
        ThreadLoop loop = new ThreadLoop();
        Channels channels = secured.servedBy(builder -> loop.open(options.apply(builder)));
        UnaryCaller caller = new UnaryCaller(config, environment(loop, new GrpcDialer(loop, channels)), channels);
        if (config.learnMembers()) {
            GroveReader reader = new UnaryReader(caller, null, Root.NONE);
            new MemberListRefresher(
                            loop,
                            () -> reader.get(MemberListRefresher.CONFIG, ReadOptions.stale()),
                            caller::membersLearned)
                    .start();
        }
        if (!config.zone().isEmpty()) {
            caller.followZone();
        }
        return caller;
    }

    private static ClientRuntime environment(Loop loop, Dialer dialer) {
        return new ClientRuntime(loop, dialer, callbacks(), new Random(), (state, event) -> {}, loop::stop);
    }

    static Executor callbacks() {
        return MoreExecutors.newSequentialExecutor(SharedThreads.OF_PROCESS.callbacks());
    }

    /** A client for one member. */
    public static MemberClient member(MemberAddress address, Duration timeout, @Nullable ClientTls tls) {
        return new GrpcMemberClient(address, timeout, new Channels(tls), callbacks());
    }
}
