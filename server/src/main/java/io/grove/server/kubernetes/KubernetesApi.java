package io.grove.server.kubernetes;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.grove.server.security.TrustedAuthorities;
import io.grove.server.text.BoundedText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Calls the Kubernetes API as the service account of this pod, in its namespace. Thread-safe; all calls block. */
public final class KubernetesApi {
    /** Where Kubernetes mounts the service account of a pod. */
    public static final Path POD_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    private static final int OK = 200;
    private static final int RESPONSE_BYTES_MAX = 4 << 20;
    private static final int MESSAGE_LENGTH_MAX = 300;

    private final String address;
    private final Path account;
    private final Duration timeout;

    private @Nullable HttpClient client;
    private String caCertificates = "";

    /**
     * The content of a secret.
     *
     * @param version changes with each change of the secret
     * @param files the texts by their keys
     */
    public record Secret(String version, Map<String, String> files) {}

    /**
     * Creates the client; nothing is read yet.
     *
     * @param address {@code host:port}; an IPv6 address may lack its brackets, as in a pod's environment variables
     * @param account the directory with {@code token}, {@code ca.crt} and {@code namespace}. They are read for each
     *     call, because the kubelet replaces them
     * @param timeout the timeout of each call
     */
    public KubernetesApi(String address, Path account, Duration timeout) {
        this.address = address.replaceFirst("^([^\\[]*:.*):(\\d+)$", "[$1]:$2");
        this.account = account;
        this.timeout = timeout;
    }

    /** A StatefulSet's desired number of pods. */
    public int replicas(String statefulSet) throws KubernetesException {
        return call("apis/apps/v1", "statefulsets/" + statefulSet + "/scale", null, scale -> {
            // Kubernetes omits the field if the replica count is zero.
            JsonElement replicas = field(scale, "spec").getAsJsonObject().get("replicas");
            return replicas == null ? 0 : replicas.getAsBigDecimal().intValueExact();
        });
    }

    /** Reads a secret. */
    public Secret secret(String name) throws KubernetesException {
        return call("api/v1", "secrets/" + name, null, KubernetesApi::secretOf);
    }

    /** Adds files to a secret and makes it immutable, unless it has changed since it had this version. */
    public Secret seal(String name, String version, Map<String, String> files) throws KubernetesException {
        JsonObject metadata = new JsonObject();
        metadata.addProperty("resourceVersion", version);
        JsonObject data = new JsonObject();
        files.forEach((key, text) ->
                data.addProperty(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        JsonObject patch = new JsonObject();
        patch.add("metadata", metadata);
        patch.add("data", data);
        patch.addProperty("immutable", true);
        return call("api/v1", "secrets/" + name, patch, KubernetesApi::secretOf);
    }

    /** Sets one key of a ConfigMap. */
    public void put(String configMap, String key, String text) throws KubernetesException {
        JsonObject data = new JsonObject();
        data.addProperty(key, text);
        JsonObject patch = new JsonObject();
        patch.add("data", data);
        JsonElement _ = call("api/v1", "configmaps/" + configMap, patch, changed -> field(changed, "data"));
    }

    /** The JSON object at a path outside the namespace, such as {@code /openid/v1/jwks}. */
    public String document(String path) throws KubernetesException {
        return call(null, path, null, JsonObject::toString);
    }

    private static Secret secretOf(JsonObject secret) {
        Map<String, String> files = new TreeMap<>();
        if (secret.has("data")) {
            for (Map.Entry<String, JsonElement> file :
                    field(secret, "data").getAsJsonObject().entrySet()) {
                byte[] content = Base64.getDecoder().decode(file.getValue().getAsString());
                files.put(file.getKey(), new String(content, StandardCharsets.UTF_8));
            }
        }
        JsonObject metadata = field(secret, "metadata").getAsJsonObject();
        return new Secret(field(metadata, "resourceVersion").getAsString(), Map.copyOf(files));
    }

    private static JsonElement field(JsonObject object, String name) {
        JsonElement field = object.get(name);
        if (field == null) {
            throw new JsonParseException("no field " + name);
        }
        return field;
    }

    private <T> T call(
            @Nullable String group, String object, @Nullable JsonObject patch, Function<JsonObject, T> reader)
            throws KubernetesException {
        HttpResponse<String> response = send(group, object, patch);
        if (response.statusCode() != OK) {
            throw new KubernetesException(
                    response.statusCode(),
                    "Kubernetes returned " + response.statusCode() + " for " + object + reason(response.body()));
        }
        try {
            return reader.apply(JsonParser.parseString(response.body()).getAsJsonObject());
        } catch (RuntimeException e) {
            // Gson throws many exception types. Their messages are dropped, because they may quote the response,
            // including a key.
            throw new KubernetesException("the Kubernetes response for " + object + " has an unknown format");
        }
    }

    private static String reason(String body) {
        try {
            String message = field(JsonParser.parseString(body).getAsJsonObject(), "message")
                    .getAsString()
                    .replaceAll("\\p{Cntrl}", " ");
            return ": " + message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX));
        } catch (RuntimeException notOfKubernetes) {
            return "";
        }
    }

    private HttpResponse<String> send(@Nullable String group, String object, @Nullable JsonObject patch)
            throws KubernetesException {
        CompletableFuture<HttpResponse<String>> response;
        try {
            String path = group == null ? object : "/" + group + "/namespaces/" + read("namespace") + "/" + object;
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("https://" + address + path))
                    .header("Authorization", "Bearer " + read("token").replaceAll("[^!-~]", ""))
                    // The endpoint with the keys that sign service account tokens responds with the media type
                    // jwk-set+json.
                    .header("Accept", group == null ? "application/json, application/jwk-set+json" : "application/json")
                    .timeout(timeout);
            if (patch != null) {
                request.header("Content-Type", "application/merge-patch+json")
                        .method("PATCH", HttpRequest.BodyPublishers.ofString(patch.toString()));
            }
            response = client().sendAsync(request.build(), head -> new BoundedText(RESPONSE_BYTES_MAX));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new KubernetesException("Kubernetes at " + address + " can't be called with " + account + ": " + e);
        }
        try {
            // The request's own timeout covers only the response's head.
            return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new KubernetesException("Kubernetes at " + address + " does not answer: " + e.getCause());
        } catch (TimeoutException e) {
            throw new KubernetesException("Kubernetes at " + address + " does not answer in time");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubernetesException("the call to Kubernetes was interrupted");
        } finally {
            response.cancel(true);
        }
    }

    private String read(String file) throws IOException {
        return Files.readString(account.resolve(file)).strip();
    }

    /** Returns the HTTP client, which is recreated when the cluster's CA certificates have changed. */
    private synchronized HttpClient client() throws IOException, GeneralSecurityException {
        String now = read("ca.crt");
        if (client == null || !now.equals(caCertificates)) {
            client = HttpClient.newBuilder()
                    .sslContext(trusting(account.resolve("ca.crt")))
                    .proxy(HttpClient.Builder.NO_PROXY)
                    // With HTTP/2, calls would continue to use a connection that has fallen silent.
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(timeout)
                    .build();
            caCertificates = now;
        }
        return client;
    }

    private static SSLContext trusting(Path file) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            return TrustedAuthorities.context(
                    CertificateFactory.getInstance("X.509").generateCertificates(in));
        }
    }
}
