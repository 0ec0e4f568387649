package io.grove.deploy.chaos.environment;

import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.MemberEnvironment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A network namespace for each member, joined by a bridge on which this process has an address, too. Rules drop packets
 * where they arrive. All names begin with {@code gv} and the id of this process, so that the next run can recognize and
 * remove what a killed run has left. Thread-safe.
 */
public final class Network implements MemberEnvironment, AutoCloseable {
    /** This process and its clients, as one end of a link. */
    public static final String CLIENTS = "clients";

    private static final String MARK = "gv";
    private static final int CLIENTS_NUMBER = 254;

    private final String prefix;
    private final String subnet;
    private final List<String> ids;
    private final List<Drop> drops = new ArrayList<>();
    private boolean isClosed;

    /**
     * Packets that are dropped.
     *
     * @param from the sending end
     * @param to the receiving member, or the clients
     * @param percent percentage of lost packets
     * @param aboveBytes only larger packets are dropped
     */
    public record Drop(String from, String to, int percent, int aboveBytes) {
        /** For packets of any size. */
        public Drop(String from, String to, int percent) {
            this(from, to, percent, 0);
        }

        Drop above(int bytes) {
            return new Drop(from, to, percent, bytes);
        }
    }

    private Network(List<String> ids) {
        long pid = ProcessHandle.current().pid();
        this.prefix = MARK + pid;
        this.subnet = "10.%d.%d.".formatted(200 + pid / 250 % 50, pid % 250);
        this.ids = List.copyOf(ids);
    }

    /** Whether this machine supports network namespaces and their tools. */
    public static boolean isPossible() {
        return System.getProperty("user.name").equals("root") && Tool.has("ip") && Tool.has("nft") && Tool.has("tc");
    }

    /** Creates the namespaces of these members. */
    public static Network create(List<String> ids) throws EnsembleException {
        sweep();
        Network network = new Network(ids);
        try {
            network.make();
            return network;
        } catch (EnsembleException e) {
            network.close();
            throw e;
        }
    }

    /** Removes the remains of runs whose process has ended. */
    private static void sweep() throws EnsembleException {
        for (String line : Tool.run("ip", "netns", "list").split("\n", -1)) {
            String name = line.split(" ", -1)[0];
            if (name.matches(MARK + "\\d+m\\d+")) {
                String pid = name.substring(MARK.length(), name.lastIndexOf('m'));
                if (ProcessHandle.of(Long.parseLong(pid)).isEmpty()) {
                    Tool.tryTo("ip", "netns", "del", name);
                    Tool.tryTo("ip", "link", "del", MARK + pid + "br");
                }
            }
        }
    }

    private void make() throws EnsembleException {
        String bridge = prefix + "br";
        Tool.run("ip", "link", "add", bridge, "type", "bridge");
        Tool.run("ip", "addr", "add", subnet + CLIENTS_NUMBER + "/24", "dev", bridge);
        Tool.run("ip", "link", "set", bridge, "up");
        for (String id : ids) {
            String space = prefix + id;
            Tool.run("ip", "netns", "add", space);
            Tool.run("ip", "link", "add", space, "type", "veth", "peer", "name", "eth0", "netns", space);
            Tool.run("ip", "link", "set", space, "master", bridge, "up");
            Tool.run("ip", "-n", space, "addr", "add", address(id) + "/24", "dev", "eth0");
            Tool.run("ip", "-n", space, "link", "set", "eth0", "up");
            Tool.run("ip", "-n", space, "link", "set", "lo", "up");
        }
    }

    /** Addresses of the members, in the order of their ids. */
    public List<String> hosts() {
        return ids.stream().map(this::address).toList();
    }

    List<String> ids() {
        return ids;
    }

    /**
     * Routes a member's packets to other members through this device first. The route covers only the lower half of the
     * subnet, which excludes the clients' address.
     */
    void routeToMembers(String id, String device) throws EnsembleException {
        String commands = """
                link set %1$s up txqueuelen 10000
                route add %2$s0/25 dev %1$s src %3$s table 100
                rule add iif lo lookup 100
                """.formatted(device, subnet, address(id));
        Tool.feed(commands, "ip", "-n", prefix + id, "-batch", "-");
    }

    /** Limits the total rate at which a member sends to these members, with a queue that holds this much time. */
    void limit(String id, List<String> receivers, int megabitsPerSecond, Duration queue) throws EnsembleException {
        // HTB only selects the packets. TBF limits their rate, and splits large segments as a real link would.
        StringBuilder commands = new StringBuilder("""
                qdisc add dev eth0 root handle 1: htb
                class add dev eth0 parent 1: classid 1:1 htb rate 10gbit quantum 65536
                qdisc add dev eth0 parent 1:1 tbf rate %dmbit burst 32k latency %dms
                """.formatted(megabitsPerSecond, queue.toMillis()));
        for (String receiver : receivers) {
            commands.append("filter add dev eth0 parent 1: protocol ip u32 match ip dst %s flowid 1:1\n"
                    .formatted(address(receiver)));
        }
        Tool.feed(commands.toString(), "tc", "-n", prefix + id, "-batch", "-");
    }

    /** Removes a member's rate limit, if it has one. */
    void removeLimit(String id) {
        Tool.tryTo("tc", "-n", prefix + id, "qdisc", "del", "dev", "eth0", "root");
    }

    /** The IP address of a member. */
    public String address(String end) {
        int number = end.equals(CLIENTS) ? CLIENTS_NUMBER : ids.indexOf(end) + 1;
        return subnet + number;
    }

    @Override
    public ProcessBuilder around(String id, ProcessBuilder member) {
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", prefix + id));
        command.addAll(member.command());
        return member.command(command);
    }

    /** Adds rules that drop these packets. */
    public synchronized void add(List<Drop> more) throws EnsembleException {
        drops.addAll(more);
        apply();
    }

    /** Removes these drop rules. A rule that was added twice has to be removed twice. */
    public synchronized void remove(List<Drop> those) throws EnsembleException {
        those.forEach(drops::remove);
        if (!isClosed) {
            apply();
        }
    }

    /**
     * Installs the drop rules. Only members have a firewall, so packets to clients are dropped at the sending member.
     */
    private void apply() throws EnsembleException {
        Map<String, StringBuilder> in = new HashMap<>();
        Map<String, StringBuilder> out = new HashMap<>();
        for (Drop drop : drops) {
            boolean isToClients = drop.to().equals(CLIENTS);
            String how = drop.percent() >= 100 ? "drop" : "numgen random mod 100 < " + drop.percent() + " drop";
            (isToClients ? out : in)
                    .computeIfAbsent(isToClients ? drop.from() : drop.to(), id -> new StringBuilder())
                    .append(isToClients ? "ip daddr " + address(CLIENTS) : "ip saddr " + address(drop.from()))
                    .append(drop.aboveBytes() > 0 ? " meta length > " + drop.aboveBytes() + " " : " ")
                    .append(how)
                    .append('\n');
        }
        for (String id : ids) {
            replace(id, "chaos", in.get(id), out.get(id));
        }
    }

    /**
     * Atomically replaces the firewall rules of one host, except for those from {@link #add}.
     *
     * @param in rules of nftables for packets that arrive, one per line
     * @param out the same for packets that leave
     */
    public void filter(String id, String in, String out) throws EnsembleException {
        replace(id, "host", in + "\n", out + "\n");
    }

    private void replace(String id, String table, @Nullable CharSequence in, @Nullable CharSequence out)
            throws EnsembleException {
        String rules = "table inet %1$s\ndelete table inet %1$s\ntable inet %1$s {\n".formatted(table)
                + chain("input", in) + chain("output", out) + "}\n";
        Tool.feed(rules, "ip", "netns", "exec", prefix + id, "nft", "-f", "-");
    }

    private static String chain(String hook, @Nullable CharSequence rules) {
        return "chain " + hook + " { type filter hook " + hook + " priority 0; policy accept;\n"
                + (rules == null ? "" : rules) + "}\n";
    }

    /** All pairs of these two groups, in both directions. */
    public static List<Drop> between(List<String> some, List<String> others) {
        List<Drop> all = new ArrayList<>();
        for (String one : some) {
            for (String other : others) {
                all.add(new Drop(one, other, 100));
                all.add(new Drop(other, one, 100));
            }
        }
        return all;
    }

    /** A ring in which each member reaches its two neighbours; with five members, each has a different majority. */
    public static List<Drop> ring(List<String> ids) {
        List<Drop> all = new ArrayList<>();
        int count = ids.size();
        IntStream.range(0, count)
                .forEach(i -> IntStream.range(i + 2, count)
                        .filter(j -> j - i != count - 1)
                        .forEach(j -> all.addAll(between(List.of(ids.get(i)), List.of(ids.get(j))))));
        return all;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        for (String id : ids) {
            Tool.tryTo("ip", "link", "del", prefix + id);
            Tool.tryTo("ip", "netns", "del", prefix + id);
        }
        Tool.tryTo("ip", "link", "del", prefix + "br");
    }
}
