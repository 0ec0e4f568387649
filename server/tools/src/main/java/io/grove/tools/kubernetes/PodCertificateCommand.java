package io.grove.tools.kubernetes;

import io.grove.cli.GroveCli;
import io.grove.cli.certs.CertsException;
import io.grove.cli.certs.SharedCertificate;
import io.grove.cli.file.NewFile;
import io.grove.ratis.directory.FileFault;
import io.grove.server.kubernetes.KubernetesApi;
import io.grove.server.kubernetes.KubernetesException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Provides a pod's certificate. Run by the Helm chart's start script, because the chart always renders an empty secret.
 */
@Command(
        name = "pod-certificate",
        hidden = true,
        mixinStandardHelpOptions = true,
        description = "Fills an empty Kubernetes Secret with a certificate, or publishes its CA.")
public final class PodCertificateCommand implements Callable<Integer> {
    private static final String AUTHORITY = "ca.crt";
    private static final List<String> FILES = List.of(AUTHORITY, "tls.crt", "tls.key");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int TRIES = 5;

    @Option(names = "--api", required = true, paramLabel = "HOST:PORT", description = "The Kubernetes API server.")
    private String address = "";

    @Option(names = "--account", required = true, description = "The directory of the service account.")
    private Path account = Path.of("");

    @Option(names = "--folder", required = true, description = "The directory of ca.crt, tls.crt and tls.key.")
    private Path folder = Path.of("");

    @Option(names = "--secret", description = "Fills this secret if it is empty, and copies it into the directory.")
    private @Nullable String secret;

    @Option(names = "--hosts", split = ",", description = "The names in a new certificate.")
    private List<String> hosts = List.of();

    @Option(names = "--config-map", description = "Copies ca.crt from the directory into this ConfigMap.")
    private @Nullable String configMap;

    @Override
    public Integer call() {
        KubernetesApi api = new KubernetesApi(address, account, TIMEOUT);
        try {
            if (secret != null) {
                copy(secret, filled(api, secret));
            }
            if (configMap != null) {
                api.put(configMap, AUTHORITY, Files.readString(folder.resolve(AUTHORITY)));
            }
            return 0;
        } catch (KubernetesException | CertsException e) {
            System.err.println("grove: " + e.getMessage());
        } catch (IOException e) {
            System.err.println("grove: the files in " + folder + " cannot be used: " + FileFault.text(e));
        } catch (UncheckedIOException e) {
            System.err.println("grove: " + e.getMessage());
        }
        return GroveCli.REFUSED;
    }

    /** All pods try concurrently. Kubernetes accepts the first certificate, and the other pods then read it. */
    private Map<String, String> filled(KubernetesApi api, String name) throws KubernetesException, CertsException {
        for (int tries = 1; ; tries++) {
            KubernetesApi.Secret found = api.secret(name);
            if (FILES.stream().anyMatch(found.files()::containsKey)) {
                return found.files();
            }
            SharedCertificate made = SharedCertificate.make(hosts, Instant.now());
            Map<String, String> files =
                    Map.of(AUTHORITY, made.authority(), "tls.crt", made.certificate(), "tls.key", made.key());
            try {
                return api.seal(name, found.version(), files).files();
            } catch (KubernetesException e) {
                if (!e.isConflict() || tries == TRIES) {
                    throw e;
                }
            }
        }
    }

    private void copy(String name, Map<String, String> files) throws IOException {
        for (String file : FILES) {
            String text = files.get(file);
            if (text == null) {
                throw new IOException("the secret " + name + " has a part of a certificate, but no " + file);
            }
            // The file may be a link into the secret's volume. This replaces the link, not its target.
            new NewFile(folder.resolve(file)).replace(text);
        }
    }
}
