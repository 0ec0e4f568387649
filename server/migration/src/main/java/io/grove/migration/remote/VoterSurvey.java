package io.grove.migration.remote;

import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks the servers in a configuration file for the current voters. The file may be outdated, but each running server
 * from 3.5 on sends the configuration that it uses.
 * @param voters the voters that the running servers name; the file's voters if no server names any
 * @param isConfirmed whether a running server has named them
 * @param running the ids of the servers that have responded
 * @param configurations what each running server names; the file's configuration if no server names any
 */
public record VoterSurvey(Voters voters, boolean isConfirmed, Set<Long> running, List<Voters> configurations) {
    public boolean isAnyRunning() {
        return !running.isEmpty();
    }

    /** Queries the servers, and fails if they disagree. */
    public static VoterSurvey take(ZooCfg config) throws IOException {
        Voters listed = Voters.of(config);
        QuorumAccess access = listed.servers().isEmpty() ? QuorumAccess.PLAIN : QuorumAccess.of(config);
        SortedMap<Long, Voters> responses = new TreeMap<>();
        for (Voters.Server server : listed.servers().values()) {
            ServerMonitor.votersOf(server, access).ifPresent(named -> responses.put(server.number(), named));
        }
        return of(listed, responses);
    }

    /** Combines the file's voters with the voters that each responding server has named. */
    static VoterSurvey of(Voters listed, SortedMap<Long, Voters> responses) throws IOException {
        Voters named = responses.values().stream()
                .filter(response -> !response.servers().isEmpty())
                .findFirst()
                .orElse(null);
        if (named == null) {
            return new VoterSurvey(listed, false, Set.copyOf(responses.keySet()), List.of(listed));
        }
        SortedMap<Long, Voters.Server> servers = new TreeMap<>(named.servers());
        Voters voters = new Voters(servers, named.isMajority() && listed.isMajority(), named.observers());
        for (var response : responses.entrySet()) {
            voters.requireNamedBy(response.getKey(), response.getValue());
            // Keeps the address from zoo.cfg, which is known to work from this machine. The server may report its own
            // as 0.0.0.0.
            servers.computeIfPresent(
                    response.getKey(), (number, own) -> listed.servers().get(number));
        }
        return new VoterSurvey(
                new Voters(servers, voters.isMajority(), voters.observers()),
                true,
                Set.copyOf(responses.keySet()),
                List.copyOf(responses.values()));
    }
}
