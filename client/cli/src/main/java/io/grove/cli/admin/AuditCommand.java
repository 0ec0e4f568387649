package io.grove.cli.admin;

import io.grove.api.internal.text.Spelling;
import io.grove.cli.ConnectedCommand;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.GroveCli;
import io.grove.cli.Listing;
import io.grove.cli.time.PointInTime;
import io.grove.cli.znode.OutputPipe;
import io.grove.client.AuditOptions;
import io.grove.client.AuditRecord;
import io.grove.client.GroveException.Reason;
import io.grove.client.Root;
import io.grove.ratis.directory.FileFault;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove audit}: prints the audit log. */
@Command(
        name = "audit",
        description = {
            "Prints the audit log of all members. It records changes, rejected requests, logins and administration.",
            "The newest record comes last. Exit code 5: a member did not answer, so its records are missing.",
            "Requires an administrator or the observe duty. A tenant's owner sees only that tenant's records."
        })
public final class AuditCommand extends ConnectedCommand {
    private static final long PAUSE_MS = 1_000;
    private static final List<String> OUTCOMES = Stream.concat(
                    Stream.of("OK", "WOULD_REFUSE"),
                    Stream.of(Reason.values()).map(Reason::name).sorted())
            .toList();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PATH",
            description = "Only records about this znode, its descendants, or a deleted subtree that contained it.")
    private String path = "";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Only from this time on: 1h30m ago, yesterday, 09:00, '2026-01-31 09:00' in local time,"
                    + " or 2026-01-31T09:00:00Z.",
            converter = PointInTime.class)
    private @Nullable Instant since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Only before this time.",
            converter = PointInTime.class)
    private @Nullable Instant until;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Only records of this user (ann, x509:CN=ann), address, client name or session; 'service'"
                    + " means the ensemble itself.")
    private String user = "";

    @Option(names = "--operation", paramLabel = "NAME", split = ",", description = "Only these, such as delete,set.")
    private Set<String> operations = Set.of();

    @Option(names = "--tenant", paramLabel = "NAME", description = "Only the records of this tenant.")
    private String tenant = "";

    @Option(names = "--refused", description = "Only requests that were rejected, or would be outside report mode.")
    private boolean isRejected;

    @Option(
            names = "--outcome",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Only these outcomes, such as OK, NO_AUTH or WOULD_REFUSE (see 'grove access close --report').")
    private Set<String> outcomes = Set.of();

    @Option(names = "--limit", paramLabel = "N", description = "Only the newest N records. Default: ${DEFAULT-VALUE}")
    private int limit = 100;

    @Option(names = "--follow", description = "Keeps printing new records until Ctrl-C.")
    private boolean isFollowing;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Reads a member's data directory or audit.folder. The member need not be running.")
    private @Nullable Path data;

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 1) {
            throw wrongUsage("--limit " + limit + " is less than 1");
        }
        for (String outcome : outcomes) {
            String name = outcome.strip().toUpperCase(Locale.ROOT);
            if (!OUTCOMES.contains(name)) {
                throw wrongUsage("--outcome: " + Spelling.unknown("outcome", name, OUTCOMES));
            }
        }
        AuditOptions wanted = new AuditOptions(
                path,
                Optional.ofNullable(since),
                Optional.ofNullable(until),
                user,
                lowerCase(operations),
                isRejected || (!outcomes.isEmpty() && !lowerCase(outcomes).contains("ok")),
                outcomes.isEmpty() ? Math.min(limit, 1_000) : 1_000,
                "",
                "",
                tenant);
        return data == null ? ofEnsemble(wanted) : ofDirectory(wanted, data);
    }

    private static Set<String> lowerCase(Set<String> names) {
        return Set.copyOf(names.stream()
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .toList());
    }

    /** The filter on the records' outcome. It is applied here, because members do not filter by outcome. */
    private Predicate<AuditRecord> hasOutcome() {
        Set<String> names = lowerCase(outcomes);
        return record -> names.isEmpty() || names.contains(record.outcome().toLowerCase(Locale.ROOT));
    }

    private int ofEnsemble(AuditOptions wanted) throws InterruptedException {
        connection().requireReachable();
        try (AuditSurvey survey = new AuditSurvey(connection(), wanted, hasOutcome())) {
            remarkOnRoot();
            List<AuditRecord> records = survey.newest(limit);
            if (!tenant.isEmpty()
                    && records.stream().noneMatch(record -> record.tenants().contains(tenant))) {
                requireTenant();
            }
            print(records);
            boolean isComplete = survey.isComplete();
            Set<String> remarks = survey.remarks();
            remarks.forEach(output()::incomplete);
            if (isFollowing) {
                follow(survey, remarks);
            }
            return isComplete ? 0 : GroveCli.DEGRADED;
        }
    }

    /**
     * Fails if the tenant does not exist. An audit query accepts any name, because a removed tenant still has records.
     * A load query checks the name, and needs the same permission.
     */
    private void requireTenant() {
        try (EachMember members = new EachMember(connection().configWithoutSession(), connection())) {
            members.ask(admin -> admin.load(tenant));
        }
    }

    /**
     * Warns about a path outside the client root: audit paths are absolute, so a root-relative path would seem to have
     * no records.
     */
    private void remarkOnRoot() {
        Root root = connection().root();
        if (path.matches("/.+") && root.relative(path).isEmpty()) {
            output().remark("The audit log uses absolute paths, and " + path + " is outside the root; did you mean "
                    + root + path + "?");
        }
    }

    private void follow(AuditSurvey survey, Set<String> remarksAtFirst) throws InterruptedException {
        AuditText text = new AuditText(path);
        Set<String> known = remarksAtFirst;
        boolean wasComplete = survey.isComplete();
        while (!output().isReaderGone() && !OutputPipe.hasNoReader()) {
            Thread.sleep(PAUSE_MS);
            for (AuditRecord record : survey.newRecords()) {
                output().result(AuditText.fields(record), AuditText.value(record), text.line(record));
            }
            Set<String> remarks = survey.remarks();
            for (String remark : remarks) {
                if (!known.contains(remark)) {
                    output().incomplete(remark);
                }
            }
            if (!wasComplete && survey.isComplete()) {
                output().warning("all members respond again");
            }
            wasComplete = survey.isComplete();
            known = remarks;
        }
    }

    private int ofDirectory(AuditOptions wanted, Path directory) {
        List<String> misplaced =
                new ArrayList<>(ConnectionOptions.givenTo(spec().commandLine().getParseResult()));
        if (isFollowing) {
            misplaced.add("--follow");
        }
        for (String option : misplaced) {
            throw wrongUsage("--data needs no ensemble, so " + option + " cannot be combined with it");
        }
        try {
            List<AuditRecord> records =
                    AuditDirectory.read(directory, wanted, outcomes.isEmpty() ? limit : Integer.MAX_VALUE);
            print(AuditSurvey.merged(records.stream().filter(hasOutcome()).toList(), limit));
            return 0;
        } catch (IllegalArgumentException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            String problem = "the records in " + directory + " cannot be read: " + FileFault.text(e);
            output().failure("UNREADABLE", problem, Optional.empty());
            return GroveCli.REFUSED;
        }
    }

    private void print(List<AuditRecord> records) {
        AuditText text = new AuditText(path);
        boolean hasTenants =
                records.stream().anyMatch(record -> !record.tenants().isEmpty());
        Listing listing = hasTenants
                ? output().listing("TIME", "ZXID", "WHO", "OPERATION", "ABOUT", "OUTCOME", "TENANT")
                : output().listing("TIME", "ZXID", "WHO", "OPERATION", "ABOUT", "OUTCOME");
        records.forEach(record ->
                listing.add(AuditText.fields(record), AuditText.value(record), text.cells(record, hasTenants)));
        listing.end();
        if (records.isEmpty()) {
            output().remark("No records match.");
        }
    }
}
