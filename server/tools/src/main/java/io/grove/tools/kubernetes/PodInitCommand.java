package io.grove.tools.kubernetes;

import io.grove.cli.GroveCli;
import io.grove.ratis.directory.FileFault;
import io.grove.ratis.directory.InitFile;
import io.grove.server.kubernetes.KubernetesApi;
import io.grove.server.kubernetes.KubernetesException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Lets the pods of a first installation create the ensemble. The Helm chart's start script runs it until a ConfigMap
 * records that this has happened. The record is written first, and outlives the volumes, so no later pod creates one.
 */
@Command(
        name = "pod-init",
        hidden = true,
        mixinStandardHelpOptions = true,
        description = "Records the installation in a ConfigMap, and lets this member create the ensemble once.")
public final class PodInitCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Option(names = "--api", required = true, paramLabel = "HOST:PORT", description = "The Kubernetes API server.")
    private String address = "";

    @Option(names = "--account", required = true, description = "The directory of the service account.")
    private Path account = Path.of("");

    @Option(names = "--config-map", required = true, description = "The ConfigMap that records the installation.")
    private String configMap = "";

    @Option(names = "--data", required = true, description = "The member's data directory.")
    private Path data = Path.of("");

    @Override
    public Integer call() {
        try {
            new KubernetesApi(address, account, TIMEOUT).put(configMap, "initialized", "true");
            new InitFile(data).create();
            return 0;
        } catch (KubernetesException e) {
            System.err.println("grove: the installation is not recorded: " + e.getMessage());
        } catch (IOException e) {
            System.err.println("grove: the data directory " + data + " cannot be written: " + FileFault.text(e));
        }
        return GroveCli.REFUSED;
    }
}
