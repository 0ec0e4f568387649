package io.grove.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.config.GroveConfig;
import io.grove.server.endpoint.EndpointTls;
import io.grove.server.http.PageGuard;
import io.grove.server.security.Authenticator;
import io.grove.server.security.CertificateMonitor;
import io.grove.server.security.ClientAuth;
import io.grove.server.security.PasswordGuard;
import io.grove.server.security.TlsFiles;
import io.grove.server.testing.TestAuthority;
import io.grove.server.time.SystemTicker;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminGuardTest {
    private static final String PASSWORD = "grün: und lang";
    private static final PageGuard PAGES = new PageGuard(List.of(), "");

    private static AdminHttp start(AdminGuard guard) throws Exception {
        return AdminHttp.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new AdminPages(
                        () -> "grove_x 1\n",
                        () -> new Probe.Finding(true, "alive"),
                        () -> new Probe.Finding(true, "ready"),
                        name -> Responses.of(200, "application/json", "{}")),
                guard);
    }

    private static HttpResponse<String> get(HttpClient client, String url, String credentials) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
        if (credentials != null) {
            request.header("Authorization", credentials);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String basic(String text) {
        return "Basic " + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void everythingButProbesNeedsThePassword() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        AdminPassword password = new AdminPassword(
                PASSWORD,
                new PasswordGuard(new Authenticator("SHA-1", "", List.of()), new SystemTicker()),
                (address, page) -> {});
        try (AdminHttp admin = start(new AdminGuard(null, PAGES, password))) {
            String url = "http://127.0.0.1:" + admin.port();
            for (String path : new String[] {"/metrics", "/commands/srvr", "/other"}) {
                for (String wrong : new String[] {
                    null, basic("prometheus:" + PASSWORD + "!"), basic("x:"), "Basic ?", "Bearer " + PASSWORD
                }) {
                    HttpResponse<String> rejected = get(client, url + path, wrong);
                    assertThat(rejected.statusCode())
                            .as(path + " with " + wrong)
                            .isEqualTo(401);
                    assertThat(rejected.headers().firstValue("WWW-Authenticate"))
                            .hasValue("Basic realm=\"grove\"");
                    assertThat(rejected.body()).contains("admin.password").doesNotContain("grove_x");
                }
            }
            assertThat(get(client, url + "/metrics", basic("prometheus:" + PASSWORD))
                            .body())
                    .isEqualTo("grove_x 1\n");
            assertThat(get(client, url + "/livez", null).statusCode()).isEqualTo(200);
            assertThat(get(client, url + "/readyz", null).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void plaintextRequestToTlsPortGetsExplanatoryError(@TempDir Path directory) throws Exception {
        TestAuthority authority = TestAuthority.of("ca");
        TlsFiles files = authority.write(directory, "m1", authority.issue("CN=m1"));
        try (CertificateMonitor certificates = new CertificateMonitor(new SystemTicker())) {
            EndpointTls tls = new EndpointTls(new GroveConfig.Tls(files, ClientAuth.REQUIRED, 10_000), certificates);
            certificates.start();
            try (AdminHttp admin = start(new AdminGuard(tls, PAGES, null))) {
                HttpClient client = HttpClient.newBuilder()
                        .sslContext(trusting(files.trust()))
                        .build();
                String there = "://127.0.0.1:" + admin.port() + "/metrics";
                assertThat(get(client, "https" + there, null).body()).isEqualTo("grove_x 1\n");

                HttpResponse<String> rejected = get(client, "http" + there, null);
                assertThat(rejected.statusCode()).isEqualTo(400);
                assertThat(rejected.body()).isEqualTo("this port accepts only TLS: use https://\n");
            }
        }
    }

    private static SSLContext trusting(Path authority) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream in = Files.newInputStream(authority)) {
            store.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
