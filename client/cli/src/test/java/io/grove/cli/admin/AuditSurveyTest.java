package io.grove.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.cli.SafeText;
import io.grove.client.AuditRecord;
import io.grove.client.Identity;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Merging the audit records of several members into one list. */
class AuditSurveyTest {
    private static AuditRecord record(String member, long zxid, long ms, String operation, boolean isService) {
        return new AuditRecord(
                Instant.ofEpochMilli(ms),
                zxid,
                member,
                new AuditRecord.Client(
                        isService ? List.of() : List.of(new Identity("digest", "ann")), "10.0.0.7", 0, "", isService),
                operation,
                List.of("/a\nb", "/c"),
                "OK",
                "",
                List.of());
    }

    @Test
    void recordsAreOrderedAndEnsembleRecordsAreDeduplicated() {
        List<AuditRecord> merged = AuditSurvey.merged(
                List.of(
                        record("m1", 7, 700, "delete", false),
                        record("m1", 5, 500, "expire_session", true),
                        record("m2", 6, 601, "get", false),
                        record("m2", 6, 600, "set", false),
                        record("m2", 5, 500, "expire_session", true),
                        record("m3", 1, 100, "create", false)),
                4);

        assertThat(merged).extracting(AuditRecord::operation).containsExactly("expire_session", "set", "get", "delete");
    }

    @Test
    void recordIsOneLineAndListsTheRequestedPathFirst() {
        AuditRecord record = record("m1", 7, 700, "delete", false);

        assertThat(SafeText.line(new AuditText("/c").line(record)))
                .isEqualTo("1970-01-01T00:00:00.700Z  7  digest:ann 10.0.0.7  delete  /c /a\\nb  OK");
        assertThat(AuditText.who(record("m1", 7, 700, "delete", true))).isEqualTo("the ensemble 10.0.0.7");
    }
}
