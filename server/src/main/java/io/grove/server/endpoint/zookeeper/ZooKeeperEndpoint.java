package io.grove.server.endpoint.zookeeper;

import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.endpoint.AddressLimit;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.EndpointTls;
import io.grove.server.endpoint.EventLoops;
import io.grove.server.endpoint.LargeRequests;
import io.grove.server.endpoint.NetworkBuffers;
import io.grove.server.http.HttpReply;
import io.grove.server.sasl.SaslSetupException;
import io.grove.server.time.Workers;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Listens for ZooKeeper clients, in plaintext, with TLS, or both. */
public final class ZooKeeperEndpoint implements AutoCloseable {
    private final EndpointServices services;
    private final @Nullable EndpointTls tls;
    private final EventLoops loops = new EventLoops();
    private final Connections connections;
    private final Workers wordWorker = new Workers("grove-words", 1);
    private final Workers parsers = LargeRequests.threads("grove-decode");
    private final HttpCommands commands;
    private final EndpointContext endpoint;
    private final List<Channel> listening = new ArrayList<>();

    /**
     * Builds the endpoint; nothing is bound yet.
     *
     * @param tls secures its second port; null if there is none
     */
    public ZooKeeperEndpoint(EndpointServices services, NetworkBuffers buffers, @Nullable EndpointTls tls) {
        this.services = services;
        this.tls = tls;
        connections = new Connections(
                services.ticker(), new AddressLimit(services.config().get(Settings.CONNECTIONS_PER_ADDRESS_MAX)));
        commands = new HttpCommands(services, connections);
        endpoint = new EndpointContext(
                services,
                connections,
                new FourLetterWords(services, connections),
                wordWorker,
                buffers,
                new LargeRequests(parsers),
                new RestoreQueue(),
                new SaslWork());
    }

    /** Reads the SASL files, if any are configured. */
    public void openSasl() throws SaslSetupException {
        endpoint.sasl().open(services.config());
    }

    /**
     * Binds the plaintext port, if it is enabled.
     *
     * @throws IOException when it can't be bound
     */
    public void start() throws IOException {
        listen(services.config().get(ZooKeeperSettings.PORT), channel -> {
            // Clients that send a four-letter command often close their side immediately.
            channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
            channel.pipeline().addLast(new ZooKeeperConnection(endpoint, channel, Callers.of(channel, null)));
        });
    }

    /**
     * Binds the TLS port, if it is enabled.
     *
     * @throws IOException when it can't be bound
     */
    public void startSecure() throws IOException {
        if (tls == null) {
            return;
        }
        SslContext context = EndpointTls.build(tls.context());
        listen(
                services.config().get(ZooKeeperSettings.SECURE_PORT),
                channel ->
                        channel.pipeline().addLast(context.newHandler(channel.alloc()), new AfterHandshake(endpoint)));
    }

    private void listen(int port, Consumer<Channel> serve) throws IOException {
        if (port == 0) {
            return;
        }
        ChannelHandler accepting = new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                if (isAdmitted(channel)) {
                    serve.accept(channel);
                } else {
                    var _ = channel.close();
                }
            }
        };
        ChannelFuture binding = loops.server(endpoint.buffers().connections())
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(accepting)
                .bind(new InetSocketAddress(services.config().listenHost(), port))
                .awaitUninterruptibly();
        if (!binding.isSuccess()) {
            throw new IOException(String.valueOf(binding.cause().getMessage()), binding.cause());
        }
        listening.add(binding.channel());
    }

    /**
     * Whether the address may have one more connection. Allows for a reconnect, because only the first frame shows
     * whether it is one.
     */
    private boolean isAdmitted(Channel channel) {
        String address = Callers.address(channel);
        connections.enter(address);
        Future<?> _ = channel.closeFuture().addListener(closed -> connections.leave(address));
        return connections.admits(channel, true);
    }

    /** Returns the response to ZooKeeper's HTTP command {@code /commands/NAME}. Thread-safe; may take a while. */
    public HttpReply command(String name) {
        return commands.response(name);
    }

    /** Accepts no new connections; open ones continue. */
    public void drain() {
        for (Channel bound : listening) {
            var _ = bound.close().awaitUninterruptibly();
        }
        listening.clear();
    }

    /** Ends all connections. */
    @Override
    public void close() {
        drain();
        wordWorker.close();
        parsers.close();
        endpoint.sasl().close();
        loops.close();
    }
}
