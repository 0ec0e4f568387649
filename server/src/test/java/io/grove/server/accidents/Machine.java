package io.grove.server.accidents;

import io.grove.ratis.RatisNode;
import io.grove.replication.MemberId;
import io.grove.server.GroveServer;
import io.grove.server.ServerStartException;
import io.grove.server.config.ConfigException;
import io.grove.server.config.ConfigLoader;
import io.grove.server.testing.TestEnsemble;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A host with a name, an address and a disk, which can run one member. One thread modifies it; any thread may read it.
 */
final class Machine {
    private final Site site;
    private final String id;
    private String address;
    private List<Machine> named = List.of(this);
    private boolean joins;
    private volatile @Nullable Run run;
    private String lastEnd = "";

    /** One start of the member. */
    private record Run(GroveServer server, RatisNode log, ManagedChannel channel, AtomicReference<String> end) {}

    Machine(Site site, String id) {
        this.site = site;
        this.id = id;
        this.address = site.hosts().newAddress();
    }

    String id() {
        return id;
    }

    MemberId memberId() {
        return new MemberId(id);
    }

    String name() {
        return id + "." + site.domain();
    }

    String address() {
        return address;
    }

    /** Changes the machine's address, with effect from the member's next start. */
    void moveTo(String newAddress) {
        address = newAddress;
    }

    String peerAddress() {
        return name() + ":" + site.hosts().peerPort();
    }

    /** The data directory; what a member writes beside it stays on this machine. */
    Path directory() {
        return site.directory().resolve(id).resolve("data");
    }

    /** Where the operator keeps a copy of the data directory. */
    Path copy() {
        return site.directory().resolve("copies").resolve(id);
    }

    /** Sets {@code members} to the given machines plus this machine, and sets {@code join}. */
    void configure(Collection<Machine> members, boolean isJoining) {
        named = Stream.concat(Stream.of(this), members.stream()).distinct().toList();
        joins = isJoining;
    }

    List<Machine> named() {
        return named;
    }

    boolean joins() {
        return joins;
    }

    /** Starts the member and returns whether it is running. If not, {@link #lastEnd} has the reason. */
    boolean start() {
        site.hosts().publish(name(), address);
        site.links().connect(id);
        AtomicReference<String> end = new AtomicReference<>("");
        try {
            GroveServer server =
                    new GroveServer(ConfigLoader.load(flags(), Map.of()).config(), ended -> {
                        end.compareAndSet("", ended.reason());
                    });
            server.start();
            ManagedChannel channel = NettyChannelBuilder.forAddress(
                            new InetSocketAddress(address, site.hosts().clientPort()))
                    .usePlaintext()
                    .build();
            run = new Run(server, logOf(server), channel, end);
            lastEnd = "";
            return true;
        } catch (ServerStartException e) {
            lastEnd = String.valueOf(e.getMessage());
            return false;
        } catch (ConfigException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> flags() {
        Hosts hosts = site.hosts();
        String ports = ":" + hosts.clientPort() + ":" + hosts.peerPort() + ":" + hosts.raftPort();
        List<String> flags = new ArrayList<>(site.flags());
        flags.addAll(List.of(
                "--member=" + id,
                "--members="
                        + named.stream()
                                .map(member -> member.id + "=" + member.name() + ports)
                                .collect(Collectors.joining(",")),
                "--join=" + joins,
                "--data=" + directory(),
                "--listen.host=" + address));
        return TestEnsemble.withBootstrap(flags);
    }

    /**
     * Uses reflection because the campaign polls member lists very often, and the API does not report whether a list is
     * committed.
     */
    private static RatisNode logOf(GroveServer server) {
        try {
            Method log = GroveServer.class.getDeclaredMethod("log");
            log.setAccessible(true);
            return (RatisNode) log.invoke(server);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Cuts the member off and then stops it, so it hands nothing over and responds to no more Raft requests. */
    void crash() {
        site.links().cut(id);
        stop();
        site.links().connect(id);
    }

    /** Stops the member as SIGTERM does. */
    void stop() {
        Run ending = run;
        if (ending != null) {
            run = null;
            ending.channel().shutdownNow();
            ending.server().close();
        }
    }

    /** If the member has reported that it cannot continue, stops it, as its process would exit, and returns true. */
    boolean hasJustEnded() {
        Run now = run;
        if (now == null || now.end().get().isEmpty()) {
            return false;
        }
        lastEnd = now.end().get();
        crash();
        return true;
    }

    /** Why the member exited or failed its last start; empty if it did neither. */
    String lastEnd() {
        return lastEnd;
    }

    boolean runs() {
        return run != null;
    }

    boolean isReady() {
        return Optional.ofNullable(run).filter(now -> now.server().isReady()).isPresent();
    }

    /** The member's Raft node, while it runs. */
    Optional<RatisNode> log() {
        return Optional.ofNullable(run).map(Run::log);
    }

    /** A client's connection to the member, while it runs. */
    Optional<ManagedChannel> channel() {
        return Optional.ofNullable(run).map(Run::channel);
    }

    /** Describes the machine's state in one line, for a failure report. */
    String state() {
        return id + " at " + address + ": "
                + log().map(log -> (isReady() ? "ready" : "not ready") + ", admitted=" + log.isAdmitted() + ", "
                                + log.status() + ", " + Site.text(log.membership()))
                        .orElse("down " + lastEnd);
    }

    @Override
    public String toString() {
        return id;
    }
}
