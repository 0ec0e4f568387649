package io.grove.server.security;

import io.grove.server.time.ThreadScheduler;
import io.grove.server.time.Ticker;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the TLS files of this member, and checks regularly whether they were renewed, on a thread of its own because
 * disks can hang. Files that cannot be used change nothing and are reported, so that a certificate and its key need not
 * be replaced in one step. Add all files before the start.
 *
 * <p>A certificate that peers would reject never replaces an acceptable one. If there is no better certificate, it is
 * used with a warning, because it works for a member that never connects to others, or whose clients do not verify it.
 */
public final class CertificateMonitor implements AutoCloseable {
    // The logger's name differs from the class name, because operators already know it.
    private static final Logger LOG = LoggerFactory.getLogger(CertificateMonitor.class);

    private final Ticker ticker;
    private final CertificateExpiryTracker ends = new CertificateExpiryTracker();
    private final List<Watched> watched = new ArrayList<>();
    private final ThreadScheduler reader = new ThreadScheduler("grove-certificates");
    private final AtomicBoolean isReloadRequested = new AtomicBoolean();

    /** Receives the files' content at startup and after each change. */
    @FunctionalInterface
    public interface User {
        /** Starts using the material, or throws and keeps the previous material. */
        void use(TlsMaterial material) throws TlsFilesException;
    }

    public CertificateMonitor(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Adds files that are checked this often. */
    public void add(TlsFiles files, long intervalMs, CertificateCheck suitability, User user) {
        watched.add(new Watched(files, intervalMs, suitability, user));
    }

    /**
     * Reads all files for the first time.
     *
     * @throws TlsFilesException when some cannot be used
     */
    public synchronized void start() throws TlsFilesException {
        for (Watched files : watched) {
            files.use(files.files.read());
        }
        ends.check(now());
        for (Watched files : watched) {
            reader.repeat(files::check, files.intervalMs);
        }
    }

    /** Checks all files now, and logs again what is wrong with them. Returns immediately. */
    public void reload() {
        if (isReloadRequested.compareAndSet(false, true)) {
            reader.schedule(this::checkAll, 0);
        }
    }

    /**
     * Reloads the TLS files, except those never read, which a later {@link #start} reads. Synchronized to wait for a
     * running start.
     */
    private synchronized void checkAll() {
        isReloadRequested.set(false);
        for (Watched files : watched) {
            if (files.present != null) {
                files.problem = "";
                files.check();
            }
        }
    }

    private Instant now() {
        return Instant.ofEpochMilli(ticker.wallMillis());
    }

    /** Seconds until the first of the certificates in use expires, negative afterwards; infinite if there is none. */
    public double remainingSeconds() {
        return ends.remainingSeconds(now());
    }

    /** The certificates in use that connections depend on, the earliest expiry first. */
    public List<CertificateExpiry> expiries() {
        return ends.expiries();
    }

    @Override
    public void close() {
        reader.close();
    }

    /** A set of monitored files, and the component that uses them. */
    private final class Watched {
        private final TlsFiles files;
        private final long intervalMs;
        private final CertificateCheck suitability;
        private final User user;
        private @Nullable TlsMaterial present;
        private String problem = "";

        Watched(TlsFiles files, long intervalMs, CertificateCheck suitability, User user) {
            this.files = files;
            this.intervalMs = intervalMs;
            this.suitability = suitability;
            this.user = user;
        }

        void use(TlsMaterial material) throws TlsFilesException {
            Optional<String> objection = suitability.objection(material, now());
            if (objection.isPresent() && hasBetterThan(material)) {
                useAuthoritiesOf(material);
                throw TlsFilesException.ofUnfit(files, objection.get());
            }
            user.use(material);
            present = material;
            ends.use(this, files, material);
            objection.ifPresent(why -> LOG.warn(
                    "event=certificate_unfit file={}: connections will be rejected, replace the file; {}",
                    files.certificate(),
                    why));
        }

        /**
         * Adopts the trusted CAs of reloaded files whose certificate was rejected, because a rejected certificate must
         * not delay the revocation of a CA.
         */
        private void useAuthoritiesOf(TlsMaterial rejected) throws TlsFilesException {
            TlsMaterial old = Objects.requireNonNull(present);
            TlsMaterial kept = new TlsMaterial(old.chain(), old.key(), rejected.trusted());
            if (!kept.equals(old) && suitability.objection(kept, now()).isEmpty()) {
                use(kept);
            }
        }

        /**
         * Whether the current certificate is acceptable and differs from the next. A change of only the CAs always
         * applies, because it may revoke a CA.
         */
        private boolean hasBetterThan(TlsMaterial next) {
            return present != null
                    && !present.chain().equals(next.chain())
                    && suitability.objection(present, now()).isEmpty();
        }

        void check() {
            readAgain();
            ends.check(now());
        }

        private void readAgain() {
            try {
                TlsMaterial read = files.read();
                if (!read.equals(present)) {
                    use(read);
                    LOG.info(
                            "event=certificates_renewed now={} valid_until={}",
                            read,
                            read.chain().getFirst().getNotAfter().toInstant());
                }
                problem = "";
            } catch (TlsFilesException e) {
                String again = String.valueOf(e.getMessage());
                if (!again.equals(problem)) {
                    LOG.warn("event=certificates_unusable going_on_with={} problem={}", present, again);
                }
                problem = again;
            }
        }
    }
}
