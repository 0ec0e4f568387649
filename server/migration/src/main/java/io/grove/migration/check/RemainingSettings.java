package io.grove.migration.check;

import io.grove.migration.config.ZooSettings;
import java.util.ArrayList;
import java.util.List;

/** Reports the settings that no translation has consumed. No value is shown, as it may be a password. */
public final class RemainingSettings {
    private static final String OFF = "(?i)|false|no|0|-1";
    private static final String OWN_TLS = "members choose protocols and ciphers themselves";

    /**
     * A setting that changes what clients or operators can rely on.
     *
     * @param names a pattern for the names of the setting
     * @param harmless a pattern for the values with which ZooKeeper behaves as members do
     * @param instead what Grove does instead
     */
    private record Difference(String names, String harmless, String instead) {}

    private static final List<Difference> DIFFERENCES = List.of(
            new Difference("skipACL", OFF, "members always check ACLs, so correct the ACLs before the move"),
            new Difference("(client\\.)?portUnification", OFF, "a port uses either TLS or plaintext"),
            new Difference(
                    "ssl\\.(quorum\\.)?(crl|ocsp)|com\\.sun\\.net\\.ssl\\.checkRevocation",
                    OFF,
                    "members do not check revocation; use short-lived certificates"),
            new Difference(
                    "ssl\\.(quorum\\.)?(ciphersuites|enabledProtocols|context\\.supplier\\.class)", OFF, OWN_TLS),
            new Difference("ssl\\.(quorum\\.)?protocol", "|TLS|TLSv1\\.2", OWN_TLS),
            new Difference(
                    "ssl\\.clientHostnameVerification",
                    OFF,
                    "members do not compare a client's address with its certificate"),
            new Difference("(weight|group)\\.\\d+|oraclePath", "", "each voter has one vote, and a majority decides"),
            new Difference(
                    "localSessions(Upgrading)?Enabled",
                    OFF,
                    "all sessions are replicated; local sessions are not moved, so their clients open new ones"),
            new Difference(
                    "X509AuthenticationProvider\\.superUser", OFF, "use super.digest, or give the certificate a role"),
            new Difference("allowSaslFailedClients", OFF, "a client whose SASL fails is disconnected"),
            new Difference("letAnySaslUserDoX", OFF, "only ACLs and roles grant permissions"),
            new Difference("ensembleAuthName", OFF, "clients that send the scheme ensemble get AUTHFAILED"),
            new Difference("emulate353TTLNodes", OFF, "TTLs in the 3.5.3 format are not recognized"),
            new Difference("maxCnxns", OFF, "members limit connections per address, and sessions with sessions.max"),
            new Difference(
                    "znode\\.container\\.maxNeverUsedIntervalMs", OFF, "a container that never had a child stays"),
            new Difference(
                    "serverCnxnFactory",
                    "|org\\.apache\\.zookeeper\\.server\\.(NIO|Netty)ServerCnxnFactory",
                    "members do not load a custom connection factory"),
            new Difference(
                    "watchManagerName",
                    "|org\\.apache\\.zookeeper\\.server\\.watch\\.WatchManager(Optimized)?",
                    "members do not load a custom watch manager"));

    private RemainingSettings() {}

    /** Call this after all translations. */
    public static void report(ZooSettings zoo, MoveAdvice advice) {
        List<String> unneeded = new ArrayList<>();
        for (Difference difference : DIFFERENCES) {
            zoo.takeAll(difference.names()).forEach((name, value) -> {
                if (value.matches(difference.harmless())) {
                    unneeded.add(name);
                } else {
                    advice.decide(name + " has no equivalent: " + difference.instead());
                }
            });
        }
        for (String name : zoo.takeAll("(?s).*").keySet()) {
            if (UnneededSettings.contains(name)) {
                unneeded.add(name);
            } else {
                advice.decide(name + " is not known to this check, and is left out");
            }
        }
        unneeded.removeAll(List.of("dataDir", "dataLogDir"));
        if (!unneeded.isEmpty()) {
            advice.remark("members need no equivalent of " + String.join(", ", unneeded));
        }
        zoo.ignored()
                .forEach(key -> advice.remark(
                        key + " is left out: it is a JVM flag, which ZooKeeper ignores in its configuration file"));
    }
}
