package io.grove.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.request.Operation;
import io.grove.server.testing.RepositoryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The recording rules for ZooKeeper's metric names list operations by name, so they must follow {@link Operation}. */
class RecordingRulesTest {
    @Test
    void latenciesCoverTheSameOperationsAsMntr() throws IOException {
        assertThat(selectedBy("readlatency_sum")).isEqualTo(operations(Operation::isRead));
        assertThat(selectedBy("updatelatency_sum")).isEqualTo(operations(Operation::isWrite));
    }

    private static List<Operation> selectedBy(String name) throws IOException {
        String rules = Files.readString(RepositoryFiles.root().resolve("deploy/monitoring/zookeeper.yaml"));
        Matcher selector = Pattern.compile("(?s)record: " + name + "\n.*?operation=~\\s*\"(.*?)\"")
                .matcher(rules);
        assertThat(selector.find()).as(name).isTrue();
        return operations(operation -> operation.label().matches(selector.group(1)));
    }

    private static List<Operation> operations(Predicate<Operation> which) {
        return Stream.of(Operation.values()).filter(which).toList();
    }
}
