package io.grove.tools.up;

import io.grove.Grove;
import io.grove.cli.ClientVariables;
import io.grove.cli.certs.CertificateFolder;
import io.grove.cli.certs.CertsException;
import io.grove.cli.certs.Holder;
import io.grove.cli.file.NewFile;
import io.grove.cli.file.OwnerOnly;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import io.grove.client.Credential;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Identity;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.EnsembleLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Secures a local ensemble with certificates, a superuser password and restrictive ACLs. The files are in the
 * ensemble's directory, and each start reuses those that exist.
 */
final class Safeguards {
    /** The password file's name in the ensemble's directory. */
    static final String PASSWORD_FILE = "superuser.password";

    private static final String CLIENT = "client";
    static final String SUPERUSER = "root";
    private static final int PASSWORD_BYTES = 16;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path directory;
    private final CertificateFolder certificates;
    private String password = "";

    Safeguards(Path directory) {
        this.directory = directory;
        certificates = new CertificateFolder(directory.resolve("certs"), Clock.systemUTC());
    }

    /** Whether the ensemble was secured by an earlier start. */
    boolean exist() {
        return Files.exists(certificates.certificate(CertificateFolder.AUTHORITY));
    }

    /** The TLS settings for clients. */
    ClientTls clientTls() {
        return ClientTls.trusting(certificates.certificate(CertificateFolder.AUTHORITY))
                .showing(certificates.certificate(CLIENT), certificates.key(CLIENT));
    }

    /** Creates missing files, and renews certificates that expire soon. */
    void prepare(List<String> members) throws EnsembleException {
        try {
            if (!exist()) {
                certificates.init();
            }
            List<String> present = certificates.names();
            for (String id : members) {
                if (!present.contains(id)) {
                    certificates.add(id, Holder.member(id, List.of(EnsembleLayout.HOST)), CertificateFolder.DAYS);
                }
            }
            if (!present.contains(CLIENT)) {
                certificates.add(CLIENT, Holder.client(CLIENT), CertificateFolder.DAYS);
            }
            for (String due : certificates.due()) {
                certificates.renew(due, CertificateFolder.DAYS);
            }
            password = password();
        } catch (CertsException | IOException | UncheckedIOException e) {
            throw new EnsembleException(String.valueOf(e.getMessage()));
        }
    }

    private String password() throws IOException {
        Path file = directory.resolve(PASSWORD_FILE);
        if (!Files.exists(file)) {
            byte[] random = new byte[PASSWORD_BYTES];
            new SecureRandom().nextBytes(random);
            new NewFile(file).create(HexFormat.of().formatHex(random) + "\n", OwnerOnly.file());
        }
        String saved = Files.readString(file).strip();
        if (saved.isEmpty()) {
            throw new IOException(file + " is empty: write a password into it, or delete it to get a new one");
        }
        return saved;
    }

    /**
     * Passes a member's settings as environment variables, because other users on this machine can read a process's
     * arguments.
     */
    ProcessBuilder around(String id, ProcessBuilder member) {
        Map<String, String> environment = member.environment();
        environment.put(
                "GROVE_CLIENT_TLS_CERTIFICATE_FILE",
                certificates.certificate(id).toString());
        environment.put("GROVE_CLIENT_TLS_KEY_FILE", certificates.key(id).toString());
        environment.put(
                "GROVE_CLIENT_TLS_TRUST_FILE",
                certificates.certificate(CertificateFolder.AUTHORITY).toString());
        environment.put("GROVE_CLIENT_TLS_CLIENT_AUTH", "required");
        environment.put("GROVE_PEER_TLS_MODE", "required");
        environment.put(
                "GROVE_SUPER_DIGEST", Identity.digest(SUPERUSER, password).id());
        return member;
    }

    /**
     * Restricts the root znode to the generated client certificate, and administration to the superuser. ACLs that were
     * changed before are kept.
     */
    void restrictAcls(String servers) throws EnsembleException, InterruptedException {
        ClientConfig config = ClientConfig.of(servers)
                .withTls(clientTls())
                .withCredentials(List.of(Credential.digest(SUPERUSER, password)))
                .withRequestTimeout(TIMEOUT);
        try (GroveClient client = Grove.connect(config)) {
            close(client, "/", Acl.parse("x509:CN=" + CLIENT + ":rwcda"));
            close(client, "/zookeeper", Acl.readOnly());
            close(client, "/zookeeper/quota", Acl.readOnly());
        } catch (GroveException e) {
            throw new EnsembleException("the ACLs cannot be restricted: " + e.getMessage());
        }
    }

    private static void close(GroveClient client, String path, Acl acl) throws InterruptedException {
        try {
            client.blocking().setAcl(path, acl, AclOptions.ifAversion(0));
        } catch (GroveException e) {
            if (e.reason() != Reason.BAD_VERSION) {
                throw e;
            }
        }
    }

    /** Writes a shell file with the environment variables that let commands connect as the superuser. */
    Path writeVariables(String servers) throws EnsembleException {
        List<String> lines = new ArrayList<>(ClientVariables.tls(certificates, CLIENT));
        lines.add(ClientVariables.export("GROVE_SERVERS", servers));
        lines.add(ClientVariables.export("GROVE_AUTH", "digest:" + SUPERUSER + ":" + password));
        Path file = directory.resolve(ClientVariables.fileName());
        try {
            new NewFile(file).replace(String.join("\n", lines) + "\n", OwnerOnly.file());
            return file;
        } catch (UncheckedIOException e) {
            throw new EnsembleException(String.valueOf(e.getMessage()));
        }
    }
}
