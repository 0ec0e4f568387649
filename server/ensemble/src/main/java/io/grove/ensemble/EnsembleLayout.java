package io.grove.ensemble;

import io.grove.client.ClientTls;
import io.grove.client.MemberAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members of a local ensemble, their ports and folders.
 *
 * @param cluster name of the ensemble
 * @param folder has a folder for each member, named by its id, with data and logs
 * @param members the members
 * @param tls how clients connect; null for plain text
 */
public record EnsembleLayout(
        String cluster,
        Path folder,
        List<MemberPorts> members,
        @Nullable ClientTls tls) {
    /** The address of all members, except those of {@link #atHosts}. */
    public static final String HOST = "127.0.0.1";

    /** Largest base port with which three members have valid ports. */
    public static final int BASE_PORT_MAX = 65_000;

    private static final int PORTS_OF_MEMBER = 6;
    private static final int STRIDE = 100;
    private static final int FREE_PORT_MIN = 12_000;
    private static final int FREE_PORT_MAX = 32_000;

    /** Copies the list. */
    public EnsembleLayout {
        members = List.copyOf(members);
    }

    /** With plain text. */
    public EnsembleLayout(String cluster, Path folder, List<MemberPorts> members) {
        this(cluster, folder, members, null);
    }

    /** The same with TLS; the members need settings for it. */
    public EnsembleLayout withTls(ClientTls how) {
        return new EnsembleLayout(cluster, folder, members, how);
    }

    /** Members m1, m2 and so on, whose ports are 1 to 6 above the base port, the base port + 100 and so on. */
    public static EnsembleLayout atBasePort(Path folder, int basePort, int count) {
        List<MemberPorts> members = IntStream.range(0, count)
                .mapToObj(i -> ports(
                        i,
                        IntStream.rangeClosed(1, PORTS_OF_MEMBER)
                                .map(port -> basePort + STRIDE * i + port)
                                .boxed()
                                .toList()))
                .toList();
        return new EnsembleLayout("grove", folder, members);
    }

    /** Members m1, m2 and so on, at ports that are free now. */
    public static EnsembleLayout atFreePorts(Path folder, int count) {
        List<Integer> free = freePorts(count * PORTS_OF_MEMBER);
        List<MemberPorts> members = IntStream.range(0, count)
                .mapToObj(i -> ports(i, free.subList(i * PORTS_OF_MEMBER, (i + 1) * PORTS_OF_MEMBER)))
                .toList();
        return new EnsembleLayout("grove", folder, members);
    }

    /** Members m1, m2 and so on, each at its own host; their ports are 1 to 6 above the base port. */
    public static EnsembleLayout atHosts(Path folder, int basePort, List<String> hosts) {
        List<MemberPorts> members = IntStream.range(0, hosts.size())
                .mapToObj(i -> new MemberPorts(
                        "m" + (i + 1),
                        hosts.get(i),
                        basePort + 1,
                        basePort + 2,
                        basePort + 3,
                        basePort + 4,
                        basePort + 5,
                        basePort + 6))
                .toList();
        return new EnsembleLayout("grove", folder, members);
    }

    /** The same with the first members only. */
    public EnsembleLayout first(int count) {
        return new EnsembleLayout(cluster, folder, members.subList(0, count), tls);
    }

    /** The same with one more member. */
    EnsembleLayout with(MemberPorts member) {
        return new EnsembleLayout(
                cluster,
                folder,
                Stream.concat(members.stream(), Stream.of(member)).toList(),
                tls);
    }

    /** The same without a member. */
    EnsembleLayout without(String id) {
        return new EnsembleLayout(
                cluster,
                folder,
                members.stream().filter(member -> !member.id().equals(id)).toList(),
                tls);
    }

    private static MemberPorts ports(int i, List<Integer> ports) {
        return new MemberPorts(
                "m" + (i + 1),
                HOST,
                ports.get(0),
                ports.get(1),
                ports.get(2),
                ports.get(3),
                ports.get(4),
                ports.get(5));
    }

    /**
     * Free ports, below the range that systems use for outgoing connections, so that no other process takes the port of
     * a member while it is down.
     */
    private static List<Integer> freePorts(int count) {
        int start = ThreadLocalRandom.current().nextInt(FREE_PORT_MIN, FREE_PORT_MAX);
        List<Integer> free = IntStream.concat(
                        IntStream.range(start, FREE_PORT_MAX), IntStream.range(FREE_PORT_MIN, start))
                .filter(EnsembleLayout::isFree)
                .limit(count)
                .boxed()
                .toList();
        if (free.size() < count) {
            throw new IllegalStateException("cannot find " + count + " free ports");
        }
        return free;
    }

    /** Whether a port can be bound; closed connections that still linger are ignored, as for servers. */
    static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The member with this id. An unknown id is a bug of the caller. */
    public MemberPorts member(String id) {
        return members.stream()
                .filter(member -> member.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no member " + id));
    }

    /** The ids of the members. */
    public List<String> ids() {
        return members.stream().map(MemberPorts::id).toList();
    }

    /** The folder of one member. */
    public Path folder(String id) {
        return folder.resolve(id);
    }

    /** The data folder of one member. */
    public Path dataFolder(String id) {
        return folder(id).resolve("data");
    }

    /** The value of the setting {@code members}. */
    public String memberList() {
        return members.stream().map(member -> member.entry()).collect(Collectors.joining(","));
    }

    /** The client addresses of all members: comma separated {@code host:port}. */
    public String clientAddresses() {
        return members.stream()
                .map(member -> member.host() + ":" + member.client())
                .collect(Collectors.joining(","));
    }

    /** The addresses for clients of ZooKeeper, in the same form. */
    public String zookeeperAddresses() {
        return members.stream()
                .map(member -> member.host() + ":" + member.zookeeper())
                .collect(Collectors.joining(","));
    }

    /** The client address of one member. */
    public MemberAddress clientAddress(String id) {
        return MemberAddress.parse(member(id).host() + ":" + member(id).client());
    }

    /** The flags with which a member starts. */
    public List<String> flags(String id) {
        return List.of(
                "--cluster=" + cluster,
                "--member=" + id,
                "--members=" + memberList(),
                "--data=" + dataFolder(id),
                "--listen.host=" + member(id).host(),
                "--admin.port=" + member(id).admin(),
                (tls == null ? "--zookeeper.port=" : "--zookeeper.secure.port=")
                        + member(id).zookeeper());
    }
}
