package io.grove.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.AccessEdit;
import io.grove.access.PathMode;
import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.server.audit.AuditRecord.Client;
import io.grove.server.read.Visibility;
import io.grove.server.shares.Owner;
import io.grove.server.sim.SimClock;
import io.grove.server.sim.SimTime;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A flood of audit records displaces only records of its own group: the same operation, or all rejections, of the same
 * tenants.
 */
class AuditThinningTest {
    private static final long DAY_MS = 86_400_000;
    private static final long BYTES_MAX = 128 << 10;
    private static final Owner READER = new Owner("10.0.0.1", "", Owner.ANY_CONNECTION);

    @TempDir
    private Path directory;

    private final SimTime time = new SimTime();
    private final SimClock clock = new SimClock(time, 0);
    private AuditLog log;
    private long zxid;

    @BeforeEach
    void start() {
        AuditAppender.Limits limits = new AuditAppender.Limits(BYTES_MAX, 10 * DAY_MS, 0);
        log = new AuditLog(directory, true, limits, clock, Runnable::run, Runnable::run);
    }

    @AfterEach
    void stop() {
        log.close();
    }

    private long add(String tenant, String operation, String outcome, String path) {
        List<String> tenants = tenant.isEmpty() ? List.of() : List.of(tenant);
        Client client = Client.of(Caller.ANONYMOUS);
        log.add(new AuditRecord(
                clock.wallMillis(), ++zxid, "m1", client, operation, List.of(path), outcome, "", tenants, false));
        return zxid;
    }

    /** Writes about three times the size limit. */
    private void flood(String tenant, String operation, String outcome, String path) throws IOException {
        for (int i = 1; i <= 3_000; i++) {
            add(tenant, operation, outcome, path);
            if (i % 20 == 0) {
                page(1, "");
                assertThat(bytes()).isLessThanOrEqualTo(BYTES_MAX - BYTES_MAX / 20);
            }
        }
    }

    private long bytes() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    private AuditPage page(int count, String token) {
        return log.find(READER, new AuditQuery(AuditFilter.ALL, count, token, ""))
                .join();
    }

    private List<Long> zxids() {
        return page(10_000, "").records().stream().map(AuditRecord::zxid).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "billing, set, OK, /billing/x",
        "billing, set, OK, '/billing/\",\"tenants\":[\"shipping\"]}'",
        "shipping, delete, NO_AUTH, /shipping/x",
        "shipping, set, OK, /shipping/x",
        "'', delete, OK, /x",
        "'', open_session, OK, /",
        "'', authenticate, AUTH_FAILED, /",
        "'', change_access, NO_AUTH, /"
    })
    void aFloodKeepsTheRecordsOfOtherGroups(String tenant, String operation, String outcome, String path)
            throws IOException {
        long deletion = add("shipping", "delete", "OK", "/shipping/caf\u00e9");
        long administration = add("", "change_access", "OK", "/");
        long ownDeletion = add("billing", "delete", "OK", "/billing/evidence");

        flood(tenant, operation, outcome, path);
        stop();
        start();
        flood(tenant, operation, outcome, path);

        assertThat(zxids()).startsWith(zxid).endsWith(ownDeletion, administration, deletion);
        assertThat(page(10_000, "").records())
                .last()
                .extracting(AuditRecord::paths)
                .isEqualTo(List.of("/shipping/caf\u00e9"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAnEnsembleWithTenantsThinsItsRecords(boolean hasTenant) throws IOException {
        Tenant tenant = new Tenant("a", new ZnodePath("/a"), Tenant.Limits.NONE, false);
        List<AccessEdit> edits = List.of(
                new AccessEdit.AddRole(tenant.ownerRole()),
                new AccessEdit.SetMode(tenant.root(), PathMode.REPORT),
                new AccessEdit.SetTenant(tenant));
        MachineState plain = after(MachineState.EMPTY, new Command.RaiseFeatureLevel(FeatureLevel.ACCESS));
        MachineState state = hasTenant ? after(plain, new Command.ChangeAccess(edits, OptionalLong.empty())) : plain;
        log.follow(() -> state);
        long deletion = add("", "delete", "OK", "/x");

        for (int i = 0; i < 3_000; i++) {
            add("", "set", "OK", "/x");
            if (i % 20 == 0) {
                page(1, "");
            }
        }

        assertThat(zxids().contains(deletion)).isEqualTo(hasTenant);
    }

    private static MachineState after(MachineState state, Command command) {
        return CoordinationMachine.apply(state, 1, CommandEnvelope.ofEnsemble(command))
                .next();
    }

    @Test
    void busyGroupsKeepEqualSharesOfTheirNewestRecords() throws IOException {
        flood("shipping", "set", "OK", "/shipping/x");
        long last = zxid;
        flood("billing", "set", "OK", "/billing/xxx");

        List<Long> kept = zxids().stream().filter(one -> one <= last).toList();
        assertThat(kept)
                .as("half of 8 KiB")
                .hasSizeBetween(25, 32)
                .startsWith(last)
                .endsWith(last - kept.size() + 1);
    }

    @Test
    void anOwnerSeesWhereTheThinnedRecordsEnd() throws IOException {
        add("shipping", "delete", "OK", "/shipping/routes");
        flood("billing", "set", "OK", "/billing/x");

        Tenant shipping = new Tenant("shipping", new ZnodePath("/shipping"), Tenant.Limits.NONE, false);
        AuditFilter filter = new AuditFilter("", 0, Long.MAX_VALUE, "", Set.of(), false, Set.of("shipping"));
        AuditQuery query = new AuditQuery(filter, 10, "", "", new Visibility(false, List.of(shipping)));
        assertThat(log.find(READER, query).join().records())
                .extracting(AuditRecord::operation)
                .containsExactly("records_thinned", "delete");
        AuditFilter byPath = new AuditFilter("/shipping", 0, Long.MAX_VALUE, "", Set.of("delete"), false);
        assertThat(log.find(READER, new AuditQuery(byPath, 10, "", "")).join().records())
                .extracting(AuditRecord::operation)
                .containsExactly("records_thinned", "delete");
    }

    @Test
    void aPageTokenSkipsNoKeptRecord() throws IOException {
        long first = add("shipping", "delete", "OK", "/shipping/a");
        add("shipping", "delete", "OK", "/shipping/b");
        String token = page(1, "").nextPageToken();
        flood("billing", "set", "OK", "/billing/x");

        assertThat(page(10_000, token).records()).extracting(AuditRecord::zxid).endsWith(first);
    }

    @Test
    void thinnedRecordsExpireAlthoughTheirFileIsNewer() throws IOException {
        long old = add("shipping", "delete", "OK", "/shipping/old");
        time.advance(6 * DAY_MS);
        long recent = add("shipping", "delete", "OK", "/shipping/recent");
        flood("billing", "set", "OK", "/billing/x");
        assertThat(zxids()).endsWith(recent, old);
        Files.setLastModifiedTime(directory.resolve(AuditFiles.THINNED), FileTime.fromMillis(clock.wallMillis()));

        time.advance(6 * DAY_MS);

        assertThat(zxids()).endsWith(recent);
    }

    @Test
    void theSizeLimitHoldsIfThinningFails() throws IOException {
        Files.createDirectories(directory.resolve(AuditFiles.THINNED + ".part/obstacle"));
        AuditAppender.Limits limits = new AuditAppender.Limits(BYTES_MAX, 10 * DAY_MS, 0);
        AuditQueue queue = new AuditQueue(100, 1 << 20);
        AuditWriter writer = new AuditWriter(directory, limits, clock, queue);
        for (int i = 0; i < 3_000; i++) {
            queue.add(new AuditRecord(i, i, "m1", Client.SERVICE, "set", List.of("/x"), "OK", ""));
            writer.write();
        }
        writer.close();

        assertThat(bytes()).isLessThan(BYTES_MAX);
        assertThat(queue.lost()).isZero();
    }
}
