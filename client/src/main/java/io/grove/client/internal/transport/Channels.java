package io.grove.client.internal.transport;

import io.grove.api.internal.pem.Identity;
import io.grove.api.internal.pem.Password;
import io.grove.api.internal.pem.PemException;
import io.grove.api.internal.pem.PemFiles;
import io.grove.client.ClientTls;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberAddress;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates connections to members, with TLS if configured. Thread-safe. */
public final class Channels {
    private static final Logger LOG = LoggerFactory.getLogger(Channels.class);
    private static final int FRAME_BYTES_MAX = 64 << 20;

    /**
     * The HTTP/2 flow control window. A fixed size avoids the pings with which gRPC would tune it for each new
     * connection.
     */
    private static final int WINDOW_BYTES = NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW;

    private final @Nullable ClientTls tls;
    private final Function<NettyChannelBuilder, ManagedChannel> threads;
    private final AddressRotation addresses = new AddressRotation();
    private volatile @Nullable Secured lastGood;

    /**
     * The cached TLS context.
     *
     * @param versions the versions of the TLS files when they were read
     * @param context built from those files, or from the last usable files
     */
    private record Secured(List<String> versions, SslContext context) {}

    /**
     * Reads the TLS files, if any. Threads that all clients share serve the connections.
     *
     * @throws GroveException TLS_FAILED when the files cannot be used
     */
    public Channels(@Nullable ClientTls tls) {
        this(tls, tls == null ? null : new Secured(versions(tls), read(tls)), NettyChannelBuilder::build);
    }

    private Channels(
            @Nullable ClientTls tls,
            @Nullable Secured lastGood,
            Function<NettyChannelBuilder, ManagedChannel> threads) {
        this.tls = tls;
        this.lastGood = lastGood;
        this.threads = threads;
    }

    /** Returns a copy that builds its channels with this function, which thereby chooses their threads. */
    public Channels servedBy(Function<NettyChannelBuilder, ManagedChannel> others) {
        return new Channels(tls, lastGood, others);
    }

    /** A connection, which opens when it is first used. */
    public ManagedChannel to(MemberAddress member) {
        return threads.apply(configured(member));
    }

    /** A connection for a session's stream, without gRPC's retries. See {@link ThreadLoop#open}. */
    public ManagedChannel forStreamTo(MemberAddress member, ThreadLoop loop, IntConsumer bytesArrived) {
        return loop.open(configured(member).disableRetry(), bytesArrived);
    }

    private NettyChannelBuilder configured(MemberAddress member) {
        NettyChannelBuilder builder = MemberTarget.connectionTo(member, addresses);
        builder.maxInboundMessageSize(FRAME_BYTES_MAX).flowControlWindow(WINDOW_BYTES);
        // With stats or tracing enabled, gRPC would search all jars for OpenCensus for each connection.
        InternalNettyChannelBuilder.setStatsEnabled(builder, false);
        InternalNettyChannelBuilder.setTracingEnabled(builder, false);
        SslContext secured = present();
        return secured == null ? builder.usePlaintext() : builder.sslContext(secured);
    }

    /**
     * The current TLS context; null for plaintext. The files are reread only when they have changed, because this runs
     * on threads that all clients share, even when a thousand clients reconnect.
     */
    @Nullable SslContext present() {
        Secured last = lastGood;
        if (tls == null || last == null) {
            return null;
        }
        List<String> versions = versions(tls);
        if (versions.equals(last.versions())) {
            return last.context();
        }
        SslContext context = last.context();
        try {
            context = read(tls);
        } catch (GroveException e) {
            LOG.warn("event=certificates_unusable reason=\"{}\": keeping the previous ones", e.getMessage());
        }
        lastGood = new Secured(versions, context);
        return context;
    }

    private static List<String> versions(ClientTls tls) {
        return Stream.of(tls.trust(), tls.certificate(), tls.key(), tls.trustPasswordFile(), tls.keyPasswordFile())
                .filter(Objects::nonNull)
                .map(Channels::version)
                .toList();
    }

    private static String version(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.lastModifiedTime() + " " + attributes.size();
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static SslContext read(ClientTls tls) {
        try {
            Password ofTrust = Password.read(
                    tls.trustPasswordFile(), "use --tls-ca-password-file, or withTrustPasswordFile in Java");
            Password ofKey =
                    Password.read(tls.keyPasswordFile(), "use --tls-key-password-file, or withKeyPasswordFile in Java");
            // Netty puts the chain into a key store. A PKCS #12 store would reject cross-signed CAs.
            SslContextBuilder builder = SslContextBuilder.forClient()
                    .keyStoreType("JKS")
                    .trustManager(PemFiles.certificates(tls.trust(), ofTrust));
            if (tls.certificate() != null && tls.key() != null) {
                Identity own = PemFiles.identity(tls.certificate(), tls.key(), ofKey);
                builder.keyManager(own.key(), own.chain());
            }
            return GrpcSslContexts.configure(builder, SslProvider.JDK).build();
        } catch (PemException e) {
            throw new GroveException(Reason.TLS_FAILED, e.getMessage());
        } catch (IllegalArgumentException | SSLException e) {
            Path file = Objects.requireNonNullElse(tls.certificate(), tls.trust());
            String cause = e.getCause() == null ? "" : " (" + e.getCause() + ")";
            throw new GroveException(Reason.TLS_FAILED, file + " can't be used: " + e.getMessage() + cause);
        }
    }
}
