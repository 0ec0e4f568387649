package io.grove.deploy.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Struct;
import io.grove.client.ClientConfig;
import io.grove.ensemble.Launcher;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs link.py, which starts one member behind a faulty link. The script limits the time of each fault. */
final class FaultyLink implements AutoCloseable {
    private final Process process;
    private final BufferedReader responses;
    private final Writer faults;
    private final Struct addresses;

    FaultyLink(Launcher launcher) throws IOException {
        ProcessBuilder builder = launcher.command(List.of());
        builder.command().addAll(0, List.of("python3", ScenarioPlayer.SCENARIOS + "/link.py"));
        process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        responses = process.inputReader(UTF_8);
        faults = process.outputWriter(UTF_8);
        addresses = response();
    }

    /**
     * The client configuration that reaches the member directly ({@code direct}) or through the faulty link
     * ({@code link}).
     */
    ClientConfig config(String address) {
        return ClientConfig.of(Json.string(addresses, address)).withLearnMembers(false);
    }

    /** Applies a fault, and returns the script's response. */
    Struct apply(Struct fault) {
        try {
            faults.write(Json.print(fault) + "\n");
            faults.flush();
            return response();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Struct response() throws IOException {
        String line = responses.readLine();
        assertThat(line).as("the answer of link.py").isNotNull();
        Struct response = Json.parse(line);
        assertThat(response.containsFields("error"))
                .as("link.py answers %s", line)
                .isFalse();
        return response;
    }

    @Override
    public void close() throws IOException {
        faults.close();
        assertThat(process.onExit()).succeedsWithin(1, TimeUnit.MINUTES);
    }
}
