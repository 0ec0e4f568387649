package io.grove.cli.access;

import static io.grove.cli.ClientVariables.quoted;

import io.grove.cli.ClientVariables;
import io.grove.cli.certs.CertificateFolder;
import io.grove.cli.certs.EnsembleSetup;

/** The next steps that {@code grove certs} prints. */
final class SetupAdvice {
    private SetupAdvice() {}

    /** For users who write their own settings. */
    static String settings(CertificateFolder folder, String client) {
        return """
                Each member needs ca.crt, its own .crt and .key, and these TLS settings:
                  client.tls.certificate.file=NAME.crt
                  client.tls.key.file=NAME.key
                  client.tls.trust.file=ca.crt
                  client.tls.client.auth=required
                  peer.tls.mode=required
                They name no administrator; 'grove certs init --cluster NAME' writes a complete configuration.
                Commands on this machine connect with:
                """ + String.join("\n", ClientVariables.tls(folder, client)).indent(2);
    }

    /** For a new ensemble. */
    static String start(CertificateFolder folder, EnsembleSetup setup) {
        return """

                Next steps. On each member's machine, install the package, copy the member's files there, and start it.
                %sThen, on this machine:
                  grove context add %s --use --servers %s \\
                    --tls-ca %s --tls-cert %s --tls-key %s
                  grove apply -f %s
                  grove doctor --production
                Keep ca.key and admin.key secret. No member needs them.
                """.formatted(
                        install(setup.addresses().keySet().iterator().next()),
                        setup.cluster(),
                        quoted(setup.servers()),
                        quoted(folder.certificate(CertificateFolder.AUTHORITY).toString()),
                        quoted(folder.certificate(EnsembleSetup.ADMINISTRATOR).toString()),
                        quoted(folder.key(EnsembleSetup.ADMINISTRATOR).toString()),
                        quoted(folder.policy().toString()));
    }

    /** For a member that joins a running ensemble. */
    static String join(EnsembleSetup setup, String member) {
        return """

                Next steps. On the new machine, install the package, copy the member's files there, and start it.
                %1$sThen, on this machine, run one of:
                  grove members add %2$s --promote
                  grove members replace OLD-ID %2$s
                """.formatted(install(member), quoted(setup.peerAddress(member)));
    }

    private static String install(String member) {
        return """
                For %1$s:
                  sudo install -D -o grove -m 600 -t /etc/grove/tls ca.crt %1$s.crt %1$s.key
                  sudo install -g grove -m 640 %1$s.properties /etc/grove/grove.properties
                  sudo systemctl enable --now grove
                """.formatted(member);
    }
}
