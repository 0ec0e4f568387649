package io.grove.comparison;

import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.Launcher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** An ensemble of processes of one of the systems compared, each with its default timing. */
interface ComparedSystem extends AutoCloseable {
    /** The system's name and version. */
    String name();

    /** Starts all members. */
    void start() throws Exception;

    /** Waits until all members serve and follow the same leader. */
    void awaitReady(Deadline deadline) throws Exception;

    /** Whether a member is ready for clients, by the system's own probe. Only that member is probed. */
    boolean isReady(String member);

    /** The member that leads. */
    String leader() throws Exception;

    /** Rejects a measurement of the leader during which another member was elected. */
    default void requireLeader(String measured) throws Exception {
        if (!leader().equals(measured)) {
            throw new IllegalStateException(name() + " has changed its leader during a measurement");
        }
    }

    /** The process of a member, whether it is running or has exited. */
    ChildProcess process(String member);

    /** Stops a member as a service manager would, and waits until it has exited. */
    default void stop(String member) throws Exception {
        process(member).stop();
    }

    /** Restarts a member that has exited. */
    void restart(String member) throws Exception;

    /** The directory with the data of a member. */
    Path data(String member);

    /** A client that knows all members. */
    Writer writer(int number) throws Exception;

    /** A load client that is connected to one member. */
    default LoadClient loadClient(String member) throws Exception {
        return library().connect(address(member));
    }

    /** The library that load clients use. */
    ClientLibrary library();

    /** The class path for running load clients in another process. */
    default String clientClassPath() {
        return System.getProperty("java.class.path");
    }

    /** A member's client address, as {@code HOST:PORT}. */
    String address(String member);

    /** The number of voting members, as reported by the system. */
    int voters() throws Exception;

    /** The shell command that reads a key; empty if no CLI is installed. */
    default List<String> readCommand(String key) {
        return List.of();
    }

    /** A client that writes. */
    interface Writer extends AutoCloseable {
        /** Writes to this writer's own key, and retries until the write is acknowledged. */
        void write(long value) throws Exception;

        @Override
        void close();
    }

    /** CPU time that the process of each member has used. */
    default Map<String, Duration> cpu() {
        return memberIds().stream()
                .collect(Collectors.toMap(
                        Function.identity(),
                        member -> ProcessHandle.of(process(member).pid())
                                .flatMap(process -> process.info().totalCpuDuration())
                                .orElseThrow()));
    }

    /** CPU time that the processes of all members have used together. */
    default Duration totalCpu() {
        return cpu().values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    void close();

    /** The names of this system's members, which are {@link #members} unless it has more {@link Hosts}. */
    default List<String> memberIds() {
        return members();
    }

    /** The names of the usual three members. */
    static List<String> members() {
        return List.of("m1", "m2", "m3");
    }

    /** The system of this name, with its data in this directory; {@code launcher} starts Grove. */
    static ComparedSystem named(String name, Path directory, Launcher launcher) throws Exception {
        return named(name, directory, launcher, JvmTerms.DEFAULT);
    }

    /** Creates the named system with these settings for members that run on a JVM. */
    static ComparedSystem named(String name, Path directory, Launcher launcher, JvmTerms terms) throws Exception {
        return named(name, directory, launcher, terms, Hosts.LOOPBACK);
    }

    /** Creates the named system on these hosts instead of loopback. */
    static ComparedSystem named(String name, Path directory, Launcher launcher, JvmTerms terms, Hosts hosts)
            throws Exception {
        return switch (name) {
            case "grove" -> new GroveSystem(directory, launcher, terms, hosts);
            case "grove-zookeeper" -> new GroveForZooKeeperClients(directory, launcher, terms, hosts);
            case "zookeeper" -> new ZooKeeperSystem(directory, terms, hosts);
            case "etcd" -> new EtcdSystem(directory, hosts);
            default -> throw new IllegalArgumentException("no system " + name);
        };
    }
}
