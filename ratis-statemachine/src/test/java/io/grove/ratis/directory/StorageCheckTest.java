package io.grove.ratis.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The startup check of the stored term against a log whose entries are of term 3 (RB-10). */
class StorageCheckTest {
    @TempDir
    Path group;

    /** The member's memory copies the term file, so it does not reveal that a later write has failed. */
    private Path startWithTerm(long term) throws IOException, StartRejectedException {
        Path current = Files.createDirectories(group.resolve("current"));
        Files.write(
                current.resolve("log_inprogress_0"),
                new LogFileText(0).entries(2, 10).withZeros(0));
        Path file = Files.writeString(current.resolve("raft-meta"), "term=" + term + "\nvotedFor=n2\n");
        assertThat(StorageCheck.run(group, new MemberMemory(term, "n2", 1, -1, "", Map.of()), bytes -> {}))
                .isEqualTo(1);
        return file;
    }

    @Test
    void aTermBehindTheLogIsReplacedByOneInWhichTheMemberCannotHaveVoted() throws Exception {
        assertThat(startWithTerm(2)).hasContent("term=" + (3 + (1L << 34)) + "\nvotedFor=\n");
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 4})
    void otherTermsKeepTheirVote(long term) throws Exception {
        assertThat(startWithTerm(term)).hasContent("term=" + term + "\nvotedFor=n2\n");
    }
}
