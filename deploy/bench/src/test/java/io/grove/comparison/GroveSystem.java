package io.grove.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.Grove;
import io.grove.client.BlockingGrove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.MemberAddress;
import io.grove.client.MemberClient;
import io.grove.client.SetOptions;
import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Grove, as {@code grove up} starts it. */
class GroveSystem implements ComparedSystem {
    static final String NAME = "Grove";

    /** The first port of members that have their own hosts, where every port is free. */
    private static final int BASE_PORT = 4100;

    final LocalEnsemble ensemble;
    private final Launcher launcher;

    GroveSystem(Path directory, Launcher launcher, JvmTerms terms) throws Exception {
        this(directory, launcher, terms, Hosts.LOOPBACK);
    }

    GroveSystem(Path directory, Launcher launcher, JvmTerms terms, Hosts hosts) throws Exception {
        if (!Files.isExecutable(launcher.script())) {
            throw new IllegalArgumentException("no launcher " + launcher.script());
        }
        this.launcher = launcher;
        // With the default heap size and snapshot interval, members get no settings, so that each build runs with its
        // own defaults.
        boolean isDefault = terms.equals(JvmTerms.DEFAULT);
        ensemble = LocalEnsemble.at(
                hosts.isLoopback()
                        ? EnsembleLayout.atFreePorts(directory, hosts.members().size())
                        : EnsembleLayout.atHosts(
                                directory,
                                BASE_PORT,
                                hosts.members().stream().map(hosts::address).toList()),
                launcher,
                isDefault ? List.of() : List.of("--snapshot.entries=" + terms.snapshotEntries()),
                (id, member) -> {
                    if (!isDefault) {
                        member.environment().put("GROVE_HEAP", terms.heap());
                    }
                    return hosts.environment().around(id, member);
                });
    }

    @Override
    public List<String> memberIds() {
        return ensemble.layout().ids();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void start() throws Exception {
        ensemble.startAll();
    }

    /** A refused connection is not retried for seconds, so this first waits until all ports are open. */
    @Override
    public void awaitReady(Deadline deadline) throws Exception {
        for (String member : memberIds()) {
            deadline.await("port of " + member, () -> isOpen(ensemble.layout().clientAddress(member)));
        }
        ensemble.awaitReady(deadline);
    }

    private static boolean isOpen(MemberAddress address) {
        try (Socket socket = new Socket(address.host(), address.port())) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public boolean isReady(String member) {
        return ReadinessPage.isGood(ensemble.layout().member(member), "/readyz");
    }

    @Override
    public String leader() throws Exception {
        return ensemble.awaitLeader(Deadline.after(Duration.ofSeconds(20)));
    }

    @Override
    public ChildProcess process(String member) {
        return ensemble.process(member);
    }

    /** Kills a member, which the waiting methods then ignore until it is started again. */
    void kill(String member) throws Exception {
        ensemble.kill(member);
    }

    @Override
    public void stop(String member) throws Exception {
        process(member).stop();
        kill(member);
    }

    @Override
    public void restart(String member) throws Exception {
        ensemble.start(member);
    }

    @Override
    public Path data(String member) {
        return ensemble.layout().dataDirectory(member);
    }

    /** Returns how many audit records the members have dropped since they started. */
    long lostAuditRecords() throws IOException {
        long lost = 0;
        for (String member : memberIds()) {
            lost += metric(member, "grove_audit_lost_total");
        }
        return lost;
    }

    /** The value of a member's metric, summed over its labels. */
    long metric(String member, String name) throws IOException {
        return ReadinessPage.text(ensemble.layout().member(member), "/metrics", Ensembles.TIMEOUT)
                .lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToLong(line -> Math.round(Double.parseDouble(line.substring(line.lastIndexOf(' ')))))
                .sum();
    }

    /** The highest term that a member reports; zero if none responds. */
    long term() {
        return ensemble.statuses().values().stream()
                .mapToLong(status -> status.raft().term())
                .max()
                .orElse(0);
    }

    /** The client addresses of all members. */
    String addresses() {
        return ensemble.layout().clientAddresses();
    }

    @Override
    public Writer writer(int number) throws Exception {
        GroveClient client = Grove.connect(ClientConfig.of(addresses())
                .withClientName("writer " + number)
                .withSessionTimeout(Duration.ofSeconds(10))
                .withRequestTimeout(Duration.ofSeconds(60)));
        BlockingGrove blocking = client.blocking();
        String path = "/w" + number;
        blocking.create(path, null, CreateOptions.persistent());
        return new Writer() {
            @Override
            public void write(long value) throws Exception {
                blocking.set(path, Long.toString(value).getBytes(UTF_8), SetOptions.any());
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }

    @Override
    public String address(String member) {
        return ensemble.layout().clientAddress(member).toString();
    }

    @Override
    public ClientLibrary library() {
        return ClientLibrary.GROVE;
    }

    /** The launcher's jars come first, so that each build is measured with its own client. */
    @Override
    public String clientClassPath() {
        return launcher.script().resolveSibling("../lib/*")
                + File.pathSeparator
                + ComparedSystem.super.clientClassPath();
    }

    @Override
    public List<String> readCommand(String key) {
        return List.of(launcher.script().toString(), "get", key, "--servers=" + addresses());
    }

    @Override
    public int voters() {
        MemberAddress any = ensemble.layout().clientAddress(memberIds().get(0));
        try (MemberClient member = Grove.member(any, Duration.ofSeconds(5), null)) {
            return member.status().join().raft().voters().size();
        }
    }

    @Override
    public void close() {
        ensemble.close();
    }
}
