package io.grove.ratis.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.command.FeatureLevel;
import io.grove.ratis.TestGroup;
import io.grove.ratis.TestPeers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member that has stopped writes nothing, because its directory may be reused or deleted. */
@Timeout(60)
class MemberDirectoryTest {
    @TempDir
    Path temporary;

    private Path data;
    private MemberDirectory directory;

    @BeforeEach
    void enter() throws Exception {
        try (TestGroup group = new TestGroup(temporary, 1)) {
            RatisSettings settings = group.settings("n1");
            data = settings.storage().directory();
            directory = new MemberDirectory(settings, FeatureLevel.KNOWN);
        }
        directory.enter();
    }

    @AfterEach
    void release() {
        directory.release();
    }

    @Test
    void theReleaseWaitsForAWriteInProgress() throws Exception {
        Thread releasing = new Thread(() -> directory.release(Long.MAX_VALUE));

        directory.whileEntered(() -> {
            releasing.start();
            await().atMost(TestGroup.LIMIT)
                    .until(() -> !releasing.isAlive() || releasing.getState() == Thread.State.TIMED_WAITING);
            assertThat(releasing.isAlive()).isTrue();
        });

        releasing.join();
    }

    @Test
    void nothingIsWrittenAfterTheRelease() throws Exception {
        directory.release();

        directory.quarantine("another digest");
        directory.writeNote(List.of(TestPeers.next("n2")));

        assertThat(Quarantine.isOn(data)).isFalse();
        assertThat(directory.note().file()).doesNotExist();
    }
}
