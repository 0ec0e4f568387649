package io.grove.api.internal.health;

import static io.grove.api.internal.health.Diagnosis.id;

import io.grove.api.internal.health.Finding.Next;
import io.grove.api.internal.health.Finding.Severity;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.MemberSetup;
import io.grove.api.v1.OpenPort;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The production checklist, for {@code grove doctor} and the console. A check with missing data never passes. */
public final class ProductionRules {
    /** The name of the finding that the tenants' limits exceed the ensemble's capacity. */
    public static final String OVERCOMMITTED = "GroveTenantsOvercommitted";

    /** The members that each finding applies to, so that equal findings are reported once. */
    private final Map<Finding, Set<String>> found = new LinkedHashMap<>();

    private ProductionRules() {}

    /** The failed checks, given the members' responses and the names of the unresponsive members. */
    public static List<Finding> findings(Collection<GetStatusResponse> responses, List<String> silent) {
        ProductionRules rules = new ProductionRules();
        responses.stream()
                .filter(GetStatusResponse::hasSetup)
                .max(Comparator.comparingLong(GetStatusResponse::getAppliedIndex))
                .ifPresent(rules::policy);
        if (!responses.isEmpty() && responses.stream().noneMatch(ProductionRules::schedulesBackups)) {
            String next = "set backup.folder, or backup.plan.file if another program takes the backups";
            rules.add("", "GroveNoBackups", "no backups are scheduled", next);
        }
        for (GetStatusResponse status : responses) {
            status.getOpenPortsList().forEach(port -> rules.port(status, port));
            if (status.hasSetup()) {
                rules.resources(status, responses);
            } else {
                String why = "not fully checked: you lack the duty observe";
                rules.add(id(status), "GroveNotChecked", why, "ask as an administrator");
            }
        }
        silent.forEach(name -> rules.add(name, "GroveNotChecked", "not checked", "run 'grove status'"));
        return rules.found.keySet().stream().map(rules::withMembers).toList();
    }

    private Finding withMembers(Finding finding) {
        String members = Diagnosis.and(List.copyOf(found.getOrDefault(finding, Set.of())));
        String sentence = (members.isEmpty() ? "" : members + ": ") + finding.sentence();
        return new Finding(finding.name(), finding.severity(), sentence, finding.next());
    }

    private void policy(GetStatusResponse status) {
        List<String> broad = status.getSetup().getBroadAdministratorsList();
        String who = status.getSetup().getAuthenticationRequired() ? "every authenticated client" : "every client";
        if (broad.contains("world:anyone")) {
            String problem = "no administrator is named, or a role gives duties to " + who;
            String next =
                    "run 'grove apply -f grove-certs/policy.yaml', if necessary with a member's operator.auth, and"
                            + " give duties only to named clients";
            add("", "GroveOpenAdministration", problem, next);
        } else if (!broad.isEmpty()) {
            String next = "name only administrators in the ACL of /zookeeper and in roles with duties";
            add(
                    "",
                    "GroveOpenAdministration",
                    who + " in " + Diagnosis.and(broad) + " has administrative rights",
                    next);
        }
        long promised = status.getSetup().getTenantBytes();
        if (promised > status.getStateBytesMax()) {
            String sentence = "the tenants' byte and znode limits need " + mib(promised) + ", but state.bytes.max is "
                    + mib(status.getStateBytesMax());
            String next = "lower the limits with 'grove tenant set NAME --bytes SIZE --znodes N', or raise GROVE_HEAP";
            add("", OVERCOMMITTED, sentence, next);
        }
        long sessions = status.getSetup().getTenantSessions();
        if (sessions > status.getHealth().getSessionsMax()) {
            String sentence = "the tenants' session limits add up to " + sessions + ", but sessions.max is "
                    + status.getHealth().getSessionsMax();
            String next = "lower the limits with 'grove tenant set NAME --sessions N', or raise sessions.max";
            add("", OVERCOMMITTED, sentence, next);
        }
    }

    /**
     * Checks the security of one port. A loopback port needs no encryption, but it needs authentication: every local
     * user reaches it.
     */
    private void port(GetStatusResponse status, OpenPort port) {
        String name = port.getName();
        if (name.equals("peer") || name.equals("raft")) {
            open(status, "the peer and Raft ports lack mTLS", "peer.tls.mode=required");
        } else if (name.equals("admin")) {
            open(status, "the admin port has no password", "admin.password and admin.tls=true");
        } else if (name.equals("zookeeper")) {
            open(status, "the ZooKeeper port has no TLS", "zookeeper.secure.port instead of zookeeper.port");
        } else if (port.getProtection().equals("none")) {
            open(status, "the " + name + " port has no TLS", "client.tls.certificate.file and client.tls.key.file");
        }
        // Only the client port is checked for anonymous access: the console and the secure ZooKeeper port admit the
        // same callers.
        if (name.equals("client") && status.hasSetup() && !status.getSetup().getAuthenticationRequired()) {
            open(status, "the client port admits anonymous clients", "authentication.required=true");
        }
    }

    /**
     * Whether the member has scheduled backups. Before its first backup, it reports a backup problem but no interval.
     */
    private static boolean schedulesBackups(GetStatusResponse status) {
        return status.getHealth().hasBackupInterval()
                || !status.getSetup().getBackupProblem().isEmpty();
    }

    private void open(GetStatusResponse status, String sentence, String setting) {
        add(id(status), "GroveOpenPort", sentence, "set " + setting + ", and restart");
    }

    private void resources(GetStatusResponse status, Collection<GetStatusResponse> all) {
        MemberSetup setup = status.getSetup();
        if (!setup.getBackupProblem().isEmpty()) {
            String next = setup.getBackupProblem().startsWith("there is no backup yet")
                    ? "apply your policy or write data; the first backup follows at once"
                    : "check that backup.folder exists and that the member can write to it";
            add(id(status), "GroveBackupFails", setup.getBackupProblem(), next);
        }
        long heap = setup.getHeapBytes();
        // Tolerates 15%, because different garbage collectors report slightly different heap sizes for the same
        // setting.
        if (all.stream().anyMatch(other -> heap < 0.85 * other.getSetup().getHeapBytes())) {
            String more = "raise GROVE_HEAP to the same size on all members, and restart";
            add(id(status), "GroveHeapTooSmall", "the heap of " + mib(heap) + " is less than other members have", more);
        }
        long needed = setup.getDiskNeededBytes();
        long free = status.getHealth().getDiskFreeBytes();
        String moreDisk = "enlarge the data volume, or remove other files from it";
        if (setup.getDiskBytes() < needed) {
            String sentence = "the data volume has " + mib(setup.getDiskBytes())
                    + ", but log, snapshots, history and audit records may need " + mib(needed);
            add(id(status), "GroveDiskTooSmall", sentence, moreDisk);
        } else if (free < Math.min(needed, setup.getDiskBytes() / 10)) {
            add(id(status), "GroveDiskTooSmall", "the data volume has only " + mib(free) + " free", moreDisk);
        }
    }

    private void add(String member, String name, String sentence, String next) {
        Finding finding = new Finding(name, Severity.WARNING, sentence, new Next(next, false));
        found.computeIfAbsent(finding, key -> new TreeSet<>()).add(member);
    }

    private static String mib(long bytes) {
        return bytes < 2 << 20 ? bytes + " bytes" : (bytes >> 20) + " MiB";
    }
}
