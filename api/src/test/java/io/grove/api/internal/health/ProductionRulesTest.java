package io.grove.api.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Health;
import io.grove.api.v1.MemberSetup;
import io.grove.api.v1.OpenPort;
import io.grove.api.v1.ResponseHeader;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests each production check by changing two members that initially pass all checks. */
class ProductionRulesTest {
    private static final long MIB = 1 << 20;

    private final GetStatusResponse.Builder first = healthy("m1");
    private final GetStatusResponse.Builder second = healthy("m2");

    private static GetStatusResponse.Builder healthy(String id) {
        return GetStatusResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setMember(id))
                .setStateBytesMax(100 * MIB)
                .addOpenPorts(port("client", "encryption"))
                .addOpenPorts(port("console", "encryption"))
                .setHealth(Health.newBuilder()
                        .setDiskFreeBytes(1_000 * MIB)
                        .setBackupInterval(Duration.newBuilder().setSeconds(60)))
                .setSetup(MemberSetup.newBuilder()
                        .setAuthenticationRequired(true)
                        .setTenantBytes(100 * MIB)
                        .setHeapBytes(500 * MIB)
                        .setDiskBytes(10_000 * MIB)
                        .setDiskNeededBytes(2_000 * MIB));
    }

    private static OpenPort port(String name, String protection) {
        return OpenPort.newBuilder().setName(name).setProtection(protection).build();
    }

    private List<String> found() {
        return found(List.of());
    }

    private List<String> found(List<String> missing) {
        return ProductionRules.findings(List.of(first.build(), second.build()), missing).stream()
                .map(finding -> finding.name() + ": " + finding.sentence())
                .toList();
    }

    @Test
    void membersAtTheLimitsPass() {
        assertThat(found()).isEmpty();
    }

    @Test
    void eachOpenPortIsReportedOnceWithItsMembers() {
        for (GetStatusResponse.Builder member : List.of(first, second)) {
            member.addOpenPorts(port("peer", "loopback")).addOpenPorts(port("raft", "loopback"));
        }
        first.addOpenPorts(port("admin", "read-only")).addOpenPorts(port("zookeeper", "none"));
        first.getSetupBuilder().setAuthenticationRequired(false);
        second.addOpenPorts(port("client", "none")).addOpenPorts(port("console", "none"));

        assertThat(found())
                .containsExactlyInAnyOrder(
                        "GroveOpenPort: m1 and m2: the peer and Raft ports lack mTLS",
                        "GroveOpenPort: m1: the admin port has no password",
                        "GroveOpenPort: m1: the ZooKeeper port has no TLS",
                        "GroveOpenPort: m1: the client port admits anonymous clients",
                        "GroveOpenPort: m2: the client port has no TLS",
                        "GroveOpenPort: m2: the console port has no TLS");
    }

    @Test
    void requiredClientCertificatesAreAuthentication() {
        first.clearOpenPorts().addOpenPorts(port("console", "encryption"));
        first.getSetupBuilder().setAuthenticationRequired(false);

        assertThat(found()).isEmpty();
    }

    @Test
    void policyIsTakenFromTheMemberWithTheHighestAppliedIndex() {
        second.getSetupBuilder().addBroadAdministrators("world:anyone").setTenantBytes(101 * MIB);
        first.setAppliedIndex(1);
        assertThat(found()).isEmpty();

        second.setAppliedIndex(2);
        assertThat(found())
                .containsExactly(
                        "GroveOpenAdministration: no administrator is named, or a role gives duties to every"
                                + " authenticated client",
                        "GroveTenantsOvercommitted: the tenants' byte and znode limits need 101 MiB, but"
                                + " state.bytes.max is 100 MiB");
    }

    @Test
    void oneMemberWithWorkingBackupsIsNeeded() {
        second.getHealthBuilder().clearBackupInterval();
        assertThat(found()).isEmpty();

        first.getSetupBuilder().setBackupProblem("no space");
        assertThat(found()).containsExactly("GroveBackupFails: m1: no space");

        first.getHealthBuilder().clearBackupInterval();
        assertThat(found()).as("before the first backup").containsExactly("GroveBackupFails: m1: no space");

        first.getSetupBuilder().clearBackupProblem();
        assertThat(found()).containsExactly("GroveNoBackups: no backups are scheduled");
    }

    @Test
    void heapsAreComparedWithEachOther() {
        first.getSetupBuilder().setHeapBytes(480 * MIB);
        assertThat(found()).isEmpty();

        first.getSetupBuilder().setHeapBytes(400 * MIB);
        assertThat(found())
                .containsExactly("GroveHeapTooSmall: m1: the heap of 400 MiB is less than other members have");
    }

    @Test
    void volumesAreTooSmallOrAlmostFull() {
        first.getSetupBuilder().setDiskBytes(1_999 * MIB);
        second.getHealthBuilder().setDiskFreeBytes(999 * MIB);

        assertThat(found())
                .containsExactly(
                        "GroveDiskTooSmall: m1: the data volume has 1999 MiB, but log, snapshots, history and audit"
                                + " records may need 2000 MiB",
                        "GroveDiskTooSmall: m2: the data volume has only 999 MiB free");
    }

    @Test
    void whatCannotBeCheckedDoesNotPass() {
        second.clearSetup().addOpenPorts(port("console", "none"));

        assertThat(found(List.of("m3")))
                .hasSize(3)
                .contains("GroveOpenPort: m2: the console port has no TLS", "GroveNotChecked: m3: not checked")
                .anyMatch(line -> line.startsWith("GroveNotChecked: m2: not fully checked"));
    }
}
