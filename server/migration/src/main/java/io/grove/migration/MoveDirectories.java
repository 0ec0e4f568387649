package io.grove.migration;

import io.grove.migration.config.ServerConfig;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.remote.VoterSurvey;
import io.grove.migration.source.DirectoryProof;
import io.grove.migration.source.ServerDirectory;
import io.grove.migration.stop.Fence;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The ZooKeeper directories that the arguments of {@code grove move} name.
 *
 * @param given the first argument
 * @param others the other arguments: data directories and configuration files
 */
record MoveDirectories(ZooCfg given, List<Path> others, VoterSurvey survey) {
    /** Whether the only other argument is the data directory of an embedded server, whose configuration names none. */
    boolean isEmbedded() {
        return survey.voters().isSingle() && given.get("dataDir").isEmpty() && others.size() == 1;
    }

    /** The configuration, with the data directory of an embedded server. */
    ZooCfg config() {
        return isEmbedded() ? given.withDataDir(others.getFirst()) : given;
    }

    /** The directories of an ensemble's servers, which may be copies. */
    DirectoryProof proof() throws IOException {
        List<ServerDirectory> directories = new ArrayList<>();
        own().ifPresent(directories::add);
        survey.voters().requireAddresses(directories.isEmpty() ? -1 : number(directories.getFirst()));
        for (Path other : others) {
            directories.add(ServerDirectory.of(other));
        }
        return DirectoryProof.of(directories, survey.voters());
    }

    /**
     * The fences for the directories from which the servers start, by server id. A directory that no configuration
     * names may be a copy if its server has already stopped, and a fence there would prove nothing.
     *
     * @param isStandaloneRunning whether a standalone server has to be seen running
     */
    Map<Long, Fence> fences(boolean isStandaloneRunning) throws IOException {
        Map<Long, Fence> fences = new TreeMap<>();
        if (survey.voters().isSingle()) {
            Fence fence = new Fence(ServerConfig.of(config()));
            if (!isEmbedded() || isStandaloneRunning || fence.isPlaced()) {
                fences.put(survey.voters().orStandalone().getFirst().number(), fence);
            }
            return fences;
        }
        Optional<ServerDirectory> own = own();
        if (own.isPresent() && isOnThisMachine(number(own.get()))) {
            fences.put(number(own.get()), new Fence(own.get().paths()));
        }
        for (Path other : others) {
            ServerDirectory directory = ServerDirectory.of(other);
            Fence fence = new Fence(directory.paths());
            if (Files.isRegularFile(other) || survey.running().contains(number(directory)) || fence.isPlaced()) {
                fences.put(number(directory), fence);
            }
        }
        return fences;
    }

    /** The directory in the first argument. If that file is a copy, its dataDir is on another machine. */
    private Optional<ServerDirectory> own() throws IOException {
        if (given.get("dataDir").isEmpty()) {
            return Optional.empty();
        }
        ServerDirectory own = new ServerDirectory(ServerConfig.of(given));
        return own.exists() && survey.voters().servers().containsKey(number(own)) ? Optional.of(own) : Optional.empty();
    }

    /** The machine that has a copy of the configuration may run an unrelated ZooKeeper in the same directory. */
    private boolean isOnThisMachine(long number) throws IOException {
        String host =
                Objects.requireNonNull(survey.voters().servers().get(number)).host();
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isAnyLocalAddress()
                    || address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (UnknownHostException elsewhere) {
            return false;
        }
    }

    private static long number(ServerDirectory directory) throws IOException {
        return directory.number().orElse(-1);
    }
}
