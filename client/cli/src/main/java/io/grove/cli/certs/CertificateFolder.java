package io.grove.cli.certs;

import io.grove.api.internal.platform.Platform;
import io.grove.api.internal.text.SavedText;
import io.grove.cli.certs.CertsException.Reason;
import io.grove.cli.file.NewFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A directory with a CA and the certificates that it has signed: {@code ca.crt} and {@code ca.key}, and
 * {@code NAME.crt} and {@code NAME.key} for each member and client. Each file is replaced atomically, but a certificate
 * and its key are not replaced together: a member that reads a mismatched pair keeps its current pair, and retries.
 */
public final class CertificateFolder {
    /** The base name of the CA's files. The first certificate in {@code ca.crt} is the signing CA. */
    public static final String AUTHORITY = "ca";

    /**
     * The longest validity that clients on all platforms accept: Apple's clients reject longer-lived server
     * certificates.
     */
    public static final int DAYS = 825;

    static final String PUBLIC = "rw-r--r--";
    static final String SECRET = "rw-------";

    private static final String LOCK_FILE = ".lock";

    private final Path directory;
    private final Clock clock;

    private interface Change {
        void run() throws CertsException;
    }

    /** Does not access the directory yet. */
    public CertificateFolder(Path directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
    }

    /**
     * The file attributes for these POSIX permissions. None on Windows, where a new file inherits the ACL of its
     * directory.
     */
    private static FileAttribute<?>[] attributes(String permissions) {
        return Platform.isWindows()
                ? new FileAttribute<?>[0]
                : new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                };
    }

    /** The certificate file for this name. */
    public Path certificate(String name) {
        return directory.resolve(name + CertificateFile.ENDING);
    }

    /** The private key file for this name. */
    public Path key(String name) {
        return directory.resolve(name + ".key");
    }

    /** Resolves a file name in the directory. */
    public Path file(String name) {
        return directory.resolve(name);
    }

    /** The certificates in the directory. */
    public List<CertificateFile> content() throws CertsException {
        return CertificateFile.read(directory, clock.instant());
    }

    /** Creates the directory and a CA in it. */
    public void init() throws CertsException {
        String advice = "use 'grove certs add' for more certificates, or --folder for another directory";
        rejectExisting(certificate(AUTHORITY), advice);
        rejectExisting(key(AUTHORITY), advice);
        if (Files.isDirectory(directory) && !CertificateFile.filesIn(directory).isEmpty()) {
            throw new CertsException(Reason.EXISTS, directory + " has certificates already: " + advice);
        }
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new CertsException(
                    Reason.UNUSABLE, "the directory " + directory + " can't be made: " + e.getMessage());
        }
        create(AUTHORITY, CertifiedKey.authority(clock.instant()));
    }

    /** Issues a certificate and its key. */
    public void add(String name, Holder holder, int days) throws CertsException {
        String advice = "'grove certs renew " + name + "' replaces it, with --host for other hosts; to start over,"
                + " delete it and its key";
        rejectExisting(certificate(name), advice);
        rejectExisting(key(name), advice);
        create(name, authority().issue(holder, clock.instant(), Duration.ofDays(days)));
    }

    static void rejectExisting(Path file, String advice) throws CertsException {
        if (Files.exists(file)) {
            throw new CertsException(Reason.EXISTS, file + " exists: " + advice);
        }
    }

    /** The names of the certificates that this directory's CA can renew. */
    public List<String> names() throws CertsException {
        List<String> names = new ArrayList<>();
        for (Path file : CertificateFile.filesIn(directory)) {
            String name = name(file);
            if (!name.equals(AUTHORITY) && Files.exists(key(name))) {
                names.add(name);
            }
        }
        return names;
    }

    /** The renewable certificates that expire soon, have expired, or do not match their keys. */
    public List<String> due() throws CertsException {
        List<String> all = names();
        return content().stream()
                .filter(file -> !file.concern().isEmpty())
                .map(file -> name(file.file()))
                .distinct()
                .filter(all::contains)
                .toList();
    }

    private static String name(Path file) {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - CertificateFile.ENDING.length());
    }

    /** Reissues a certificate for the same holder, with a new key. */
    public void renew(String name, int days) throws CertsException {
        renew(name, List.of(), days);
    }

    /** Reissues a member's certificate for other hosts; an empty list keeps the hosts. */
    public void renew(String name, List<String> hosts, int days) throws CertsException {
        X509Certificate old = Pem.certificates(certificate(name)).getFirst();
        CertifiedKey authority = authority();
        if (Pem.certificates(certificate(AUTHORITY)).stream().noneMatch(any -> isFrom(any, old))) {
            throw new CertsException(
                    Reason.UNUSABLE,
                    certificate(name) + " is from another authority, "
                            + old.getIssuerX500Principal().getName());
        }
        Holder holder = hosts.isEmpty() ? Holder.of(old) : Holder.of(old).at(hosts);
        CertifiedKey made = authority.issue(holder, clock.instant(), Duration.ofDays(days));
        exclusively(() -> {
            write(key(name), Pem.of(made.key()), SECRET);
            write(certificate(name), Pem.of(List.of(made.certificate())), PUBLIC);
        });
    }

    private static boolean isFrom(X509Certificate authority, X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Creates a new CA, which signs from now on. Earlier CAs stay in {@code ca.crt}, so they remain trusted. */
    public void renewAuthority() throws CertsException {
        Path file = authorityFile();
        exclusively(() -> addAuthority(file));
    }

    private void addAuthority(Path file) throws CertsException {
        Instant now = clock.instant();
        CertifiedKey next = CertifiedKey.authority(now);
        List<X509Certificate> trusted = new ArrayList<>(List.of(next.certificate()));
        Pem.certificates(file).stream()
                .filter(old -> old.getNotAfter().toInstant().isAfter(now))
                .forEach(trusted::add);
        // Writes ca.crt before the key, so that it always contains the certificate of the current key.
        write(file, Pem.of(trusted), PUBLIC);
        write(key(AUTHORITY), Pem.of(next.key()), SECRET);
    }

    /**
     * Removes all but the signing CA from {@code ca.crt}, once that CA has issued all certificates in the directory.
     */
    public void finishAuthority() throws CertsException {
        Path file = authorityFile();
        exclusively(() -> removeOldAuthorities(file));
    }

    private void removeOldAuthorities(Path file) throws CertsException {
        CertifiedKey present = authority();
        for (String name : names()) {
            if (!isFrom(
                    present.certificate(), Pem.certificates(certificate(name)).getFirst())) {
                throw new CertsException(
                        Reason.TOO_EARLY,
                        certificate(name) + " is not from the new authority yet: 'grove certs renew --all' comes first,"
                                + " and its files have to reach the members and clients");
            }
        }
        write(file, Pem.of(List.of(present.certificate())), PUBLIC);
    }

    private CertifiedKey authority() throws CertsException {
        CertifiedKey authority = Pem.key(key(AUTHORITY), Pem.certificates(authorityFile()));
        String algorithm = authority.key().getAlgorithm();
        if (!algorithm.equals("EC")) {
            throw new CertsException(
                    Reason.UNUSABLE,
                    key(AUTHORITY) + " is of the kind " + algorithm + ", and this command signs with EC keys only");
        }
        return authority;
    }

    private Path authorityFile() throws CertsException {
        Path file = certificate(AUTHORITY);
        if (!Files.exists(file)) {
            throw new CertsException(
                    Reason.NOT_FOUND,
                    file + " does not exist: create a CA with 'grove certs init', or name its directory with --folder");
        }
        return file;
    }

    /**
     * Writes the key first, so that it exists when the certificate appears. Of two commands for one name, only the one
     * that creates the key continues.
     */
    private void create(String name, CertifiedKey made) throws CertsException {
        store(key(name), file -> file.create(Pem.of(made.key()), attributes(SECRET)));
        store(certificate(name), file -> file.create(Pem.of(List.of(made.certificate())), attributes(PUBLIC)));
    }

    /** Runs a change of existing files under a lock, so that two commands cannot mix their keys and certificates. */
    private void exclusively(Change change) throws CertsException {
        Path file = directory.resolve(LOCK_FILE);
        try (FileChannel lock = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            var _ = lock.lock();
            change.run();
        } catch (IOException e) {
            throw new CertsException(Reason.UNUSABLE, "cannot lock " + file + ": " + SavedText.fault(e));
        }
    }

    static void write(Path file, String text, String permissions) throws CertsException {
        store(file, target -> target.replace(text, attributes(permissions)));
    }

    private static void store(Path file, Consumer<NewFile> writing) throws CertsException {
        try {
            writing.accept(new NewFile(file));
        } catch (UncheckedIOException e) {
            throw new CertsException(Reason.UNUSABLE, String.valueOf(e.getMessage()));
        } catch (UnsupportedOperationException e) {
            throw new CertsException(
                    Reason.UNUSABLE, "the file system of " + file + " has no permissions that could keep a key secret");
        }
    }
}
