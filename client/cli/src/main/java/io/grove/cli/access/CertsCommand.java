package io.grove.cli.access;

import io.grove.cli.BaseCommand;
import io.grove.cli.ClientVariables;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.Listing;
import io.grove.cli.Output;
import io.grove.cli.OutputOptions;
import io.grove.cli.certs.CertificateFile;
import io.grove.cli.certs.CertificateFolder;
import io.grove.cli.certs.CertsException;
import io.grove.cli.certs.EnsembleSetup;
import io.grove.cli.certs.Holder;
import io.grove.cli.certs.MemberNames;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove certs}: creates the certificates of members and clients. */
@Command(
        name = "certs",
        description = {
            "Creates TLS certificates, and the configuration of a secure ensemble.",
            "The certificates are PEM files in one directory: ca.crt and ca.key for the certificate authority (CA), and"
                    + " NAME.crt and NAME.key for each member and client.",
            "Keep ca.key secret: anyone who has it can issue certificates. Members and clients do not need it."
        },
        subcommands = {
            CertsCommand.Init.class,
            CertsCommand.Add.class,
            CertsCommand.Renew.class,
            CertsCommand.Show.class,
            CertsCommand.Authority.class
        })
public final class CertsCommand {
    private static final String FIRST_CLIENT = "client";

    private CertsCommand() {}

    /** The base of the {@code grove certs} subcommands. Reports a failure as one line. */
    abstract static class Step extends BaseCommand {
        @Mixin
        private final OutputOptions output = new OutputOptions();

        abstract void run() throws CertsException;

        @Override
        public Integer call() {
            try {
                run();
                return 0;
            } catch (CertsException e) {
                output().failure(e.reason().name(), String.valueOf(e.getMessage()), Optional.empty());
                return GroveCli.REFUSED;
            }
        }

        final Output output() {
            return output.output();
        }

        final boolean isGiven(String option) {
            return spec().commandLine().getParseResult().hasMatchedOption(option);
        }

        final void print(List<CertificateFile> files) {
            Listing listing = output().listing("FILE", "NAME", "FOR", "FROM", "UNTIL");
            for (CertificateFile file : files) {
                String use = file.isAuthority() ? "authority" : file.names().isEmpty() ? "client" : "member";
                String hosts = String.join(",", file.names());
                listing.add(
                        new JsonLine()
                                .put("file", file.file().toString())
                                .put("name", file.subject())
                                .put("use", use)
                                .put("hosts", hosts)
                                .put("authority", file.issuer())
                                .put("end_ms", file.end().toEpochMilli())
                                .put("concern", file.concern()),
                        file.file(),
                        file.file().getFileName(),
                        file.subject(),
                        hosts.isEmpty() ? use : hosts,
                        file.issuer(),
                        file.end());
            }
            listing.end();
            files.stream()
                    .filter(file -> !file.concern().isEmpty())
                    .forEach(file -> output().remark("grove: " + file.file() + " " + file.concern()));
        }
    }

    /** A subcommand that works with a certificate directory. */
    abstract static class DirectoryStep extends Step {
        @Option(
                names = "--folder",
                paramLabel = "DIR",
                description = "The certificate directory. Default: ${DEFAULT-VALUE}")
        private Path directory = Path.of("grove-certs");

        final Path directoryPath() {
            return directory;
        }

        final CertificateFolder directory() {
            return new CertificateFolder(directory, Clock.systemUTC());
        }

        final void print(List<String> names, CertificateFolder directory) throws CertsException {
            List<Path> files = names.stream().map(directory::certificate).toList();
            print(directory.content().stream()
                    .filter(file -> files.contains(file.file()))
                    .toList());
        }
    }

    /** A subcommand that issues member and client certificates. */
    abstract static class SigningStep extends DirectoryStep {
        private static final int DAYS_MAX = 3650;

        @Option(
                names = "--days",
                paramLabel = "N",
                description = "How many days the certificates are valid. Default: ${DEFAULT-VALUE}")
        private int days = CertificateFolder.DAYS;

        final int days() {
            if (days < 1 || days > DAYS_MAX) {
                throw wrongUsage("--days is 1 to " + DAYS_MAX);
            }
            return days;
        }
    }

    /** {@code init}: creates the CA and the first certificates, and on request the whole configuration. */
    @Command(
            name = "init",
            description = "Creates a CA and certificates, and with --cluster the configuration of a secure ensemble.")
    static final class Init extends SigningStep {
        @Option(
                names = "--members",
                required = true,
                paramLabel = "ID=HOST,...",
                description = "The members, such as m1=grove-1.example. The value of the setting members works, too.")
        private String members = "";

        @Option(
                names = "--cluster",
                paramLabel = "NAME",
                description = "Names the ensemble, and also writes ID.properties, admin.crt and policy.yaml.")
        private @Nullable String cluster;

        @Override
        void run() throws CertsException {
            int days = days();
            Map<String, Holder> holders = MemberNames.parse(members);
            CertificateFolder dir = directory();
            EnsembleSetup setup = cluster == null ? null : EnsembleSetup.create(dir, cluster, members);
            for (String client : setup == null ? List.of(FIRST_CLIENT) : List.of(FIRST_CLIENT, "admin")) {
                if (holders.put(client, Holder.client(client)) != null) {
                    throw wrongUsage("a member can't be named '" + client + "': a client certificate has that name");
                }
            }
            dir.init();
            for (Map.Entry<String, Holder> holder : holders.entrySet()) {
                dir.add(holder.getKey(), holder.getValue(), days);
            }
            print(dir.content());
            if (setup == null) {
                advise(dir);
            } else {
                String directory = ClientVariables.quoted(directoryPath().toString());
                setup.write(dir, directory).lines().forEach(output()::remark);
            }
        }

        private void advise(CertificateFolder directory) {
            output().remark("Each member needs ca.crt, its .crt and .key, and these settings (--cluster writes all):");
            output().remark("  client.tls.certificate.file=NAME.crt");
            output().remark("  client.tls.key.file=NAME.key");
            output().remark("  client.tls.trust.file=ca.crt");
            output().remark("  client.tls.client.auth=required");
            output().remark("  peer.tls.mode=required");
            output().remark("Commands on this machine connect with:");
            ClientVariables.tls(directory, FIRST_CLIENT).forEach(line -> output().remark("  " + line));
        }
    }

    /** {@code add}: issues a certificate for a new member or client. */
    @Command(
            name = "add",
            description =
                    "Creates the certificate and settings of a new member, or with --client a client certificate.")
    static final class Add extends SigningStep {
        @Parameters(index = "0", paramLabel = "NAME", description = "The member id, or the client's name.")
        private String name = "";

        @Option(
                names = "--host",
                split = ",",
                paramLabel = "HOST",
                description = "The member's hosts; other members use the first one. May be repeated. Default: NAME")
        private @Nullable List<String> hosts;

        @Option(names = "--client", description = "Creates a client certificate, with the identity x509:CN=NAME.")
        private boolean isClient;

        @Override
        void run() throws CertsException {
            if (isClient && hosts != null) {
                throw wrongUsage("--host is for members, and does not go with --client");
            }
            List<String> where = hosts == null ? List.of(name) : hosts;
            CertificateFolder directory = directory();
            EnsembleSetup setup = isClient ? null : EnsembleSetup.join(directory, name, where.getFirst());
            directory.add(name, isClient ? Holder.client(name) : Holder.member(name, where), days());
            print(List.of(name), directory);
            if (setup != null) {
                setup.write(directory, "").lines().forEach(output()::remark);
            }
        }
    }

    /** Replaces certificates. */
    @Command(
            name = "renew",
            description = {
                "Renews certificates, with new keys, and with the same names and hosts unless --host is given.",
                "Without arguments, it renews the certificates that expire within 30 days."
            })
    static final class Renew extends SigningStep {
        @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "Renews only this certificate.")
        private @Nullable String name;

        @Option(names = "--all", description = "Renews all certificates.")
        private boolean isAll;

        @Option(
                names = "--host",
                split = ",",
                paramLabel = "HOST",
                description = "Replaces the hosts in the certificate of the member NAME. May be repeated.")
        private @Nullable List<String> hosts;

        @Override
        void run() throws CertsException {
            int days = days();
            CertificateFolder directory = directory();
            if (name != null && isAll) {
                throw wrongUsage("NAME does not go with --all");
            }
            if (hosts != null && name == null) {
                throw wrongUsage("--host needs the NAME of a member");
            }
            if (hosts != null && hosts.isEmpty()) {
                throw wrongUsage("--host needs at least one host");
            }
            List<String> names = name != null ? List.of(name) : isAll ? directory.names() : directory.due();
            for (String each : names) {
                directory.renew(each, hosts == null ? List.of() : hosts, days);
            }
            if (names.isEmpty()) {
                output().remark("No certificate has to be renewed yet.");
            } else {
                print(names, directory);
            }
        }
    }

    /** Prints the contents of certificates. */
    @Command(
            name = "show",
            description = {
                "Prints the subject, hosts, issuer and expiry of certificates.",
                "It warns 30 days before a certificate expires, and also reads certificates from other tools."
            })
    static final class Show extends DirectoryStep {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "FILE|DIR",
                description = "A certificate file, or a directory with *.crt files. Default: the value of --folder")
        private @Nullable Path path;

        @Option(names = "--password-file", paramLabel = "FILE", description = "A file with the key store's password.")
        private @Nullable Path passwordFile;

        @Override
        void run() throws CertsException {
            if (path != null && isGiven("--folder")) {
                throw wrongUsage("FILE|DIR does not go with --folder");
            }
            print(CertificateFile.read(
                    path == null ? directoryPath() : path,
                    passwordFile,
                    Clock.systemUTC().instant()));
        }
    }

    /** Rotates the CA. */
    @Command(
            name = "authority",
            description = "Replaces the CA in three steps: 'renew', then 'grove certs renew --all', then 'finish'.",
            subcommands = {RenewAuthority.class, FinishAuthority.class})
    static final class Authority {
        private Authority() {}
    }

    /** Creates a new CA, which is trusted alongside the old CA. */
    @Command(
            name = "renew",
            description = {
                "Creates a new CA, which signs from now on.",
                "ca.crt then contains both CAs. Copy it to all members and clients before you renew their certificates."
            })
    static final class RenewAuthority extends DirectoryStep {
        @Override
        void run() throws CertsException {
            CertificateFolder directory = directory();
            directory.renewAuthority();
            print(List.of(CertificateFolder.AUTHORITY), directory);
            output().remark("Copy ca.crt to all members and clients. Then: grove certs renew --all");
        }
    }

    /** Stops trusting the old CA. */
    @Command(
            name = "finish",
            description = "Removes the old CA from ca.crt, once all certificates in the directory are renewed.")
    static final class FinishAuthority extends DirectoryStep {
        @Override
        void run() throws CertsException {
            CertificateFolder directory = directory();
            directory.finishAuthority();
            print(List.of(CertificateFolder.AUTHORITY), directory);
            output().remark("Copy ca.crt to all members and clients.");
        }
    }
}
