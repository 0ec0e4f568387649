package io.grove.server;

import io.grove.ratis.directory.DataInspection;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.replication.HostPort;
import io.grove.replication.PeerTls;
import io.grove.server.check.StartProblem;
import io.grove.server.check.StartProblem.Cause;
import io.grove.server.config.ConfigException;
import io.grove.server.config.ConfigSource;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.sasl.Mechanisms;
import io.grove.server.sasl.SaslSetupException;
import io.grove.server.security.CertificateCheck;
import io.grove.server.security.MemberTls;
import io.grove.server.security.TlsFiles;
import io.grove.server.security.TlsFilesException;
import io.grove.server.security.TlsMaterial;
import io.grove.server.time.Ticker;
import io.grove.server.token.IssuersException;
import io.grove.server.token.Tokens;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A dry run of {@link GroveServer#start} in a running member: it reads what the next start would read, and changes
 * nothing. Anything new that startup reads must be added here. Its methods block on the disk.
 */
final class NextStart {
    private final GroveConfig running;
    private final ConfigSource source;
    private final LongSupplier stateBytes;
    private final Ticker ticker;
    private final int knownFeatureLevel;

    /**
     * What the member would start with.
     *
     * @param peerTls the peer TLS, with the certificates on disk
     */
    record Setup(GroveConfig config, MemberTls peerTls) {}

    /**
     * The result of a dry run.
     *
     * @param setup empty if the settings or the peer certificates cannot be read
     */
    record Outcome(List<StartProblem> problems, Optional<Setup> setup) {}

    /** One step of a start. */
    private interface Step {
        void run()
                throws ServerStartException, StartRejectedException, TlsFilesException, IssuersException,
                        SaslSetupException;
    }

    NextStart(GroveConfig running, ConfigSource source, LongSupplier stateBytes, Ticker ticker, int knownFeatureLevel) {
        this.stateBytes = stateBytes;
        this.running = running;
        this.source = source;
        this.ticker = ticker;
        this.knownFeatureLevel = knownFeatureLevel;
    }

    /** Checks everything but the checksums of the data. */
    Outcome check() {
        GroveConfig next;
        try {
            next = source.load();
        } catch (ConfigException e) {
            String message = String.join("; ", e.problemsWithoutUnknownText());
            return new Outcome(List.of(new StartProblem(Cause.SETTINGS, message)), Optional.empty());
        }
        List<StartProblem> problems = new ArrayList<>();
        run(problems, Cause.SETTINGS, () -> Port.requireFreeAfter(running, next));
        run(problems, Cause.SETTINGS, () -> requireReachableListenHost(next));
        run(problems, Cause.SETTINGS, () -> requireStateFits(next));
        run(problems, Cause.FILES, () -> Tokens.checkFiles(next));
        run(problems, Cause.FILES, () -> Mechanisms.read(next));
        GroveConfig.Tls clientTls = next.clientTls();
        if (clientTls != null) {
            run(problems, Cause.CERTIFICATES, () -> read(clientTls.files(), CertificateCheck.forClients()));
        }
        MemberTls peerTls = new MemberTls(next.peerPorts().mode(), ticker);
        boolean hasPeerTls = run(problems, Cause.CERTIFICATES, () -> loadPeerCertificates(next, peerTls));
        checkData(problems, next, false);
        return new Outcome(problems, hasPeerTls ? Optional.of(new Setup(next, peerTls)) : Optional.empty());
    }

    /** Verifies the checksums of the data, and returns only what {@link #check} cannot find. */
    List<StartProblem> verifyData() {
        GroveConfig next;
        try {
            next = source.load();
        } catch (ConfigException reportedByCheck) {
            next = running;
        }
        List<StartProblem> obvious = new ArrayList<>();
        checkData(obvious, next, false);
        List<StartProblem> problems = new ArrayList<>();
        checkData(problems, next, true);
        problems.removeIf(problem -> obvious.stream().anyMatch(known -> known.cause() == problem.cause()));
        return problems;
    }

    /** Runs one startup step, and adds its failure to {@code problems}. Returns whether the step has passed. */
    private static boolean run(List<StartProblem> problems, Cause cause, Step step) {
        try {
            step.run();
            return true;
        } catch (ServerStartException
                | StartRejectedException
                | TlsFilesException
                | IssuersException
                | SaslSetupException e) {
            problems.add(new StartProblem(cause, String.valueOf(e.getMessage())));
            return false;
        }
    }

    /**
     * Rejects a {@code listen.host} that is not this member's address in the member list. The member would start, but
     * the other members could not reach it.
     */
    private void requireReachableListenHost(GroveConfig next) throws ServerStartException {
        String host = next.listenHost();
        if (host.equals(running.listenHost())) {
            return;
        }
        HostPort own = HostPort.parse(next.ensemble().selfAddress().raftAddress());
        try {
            InetAddress listening = InetAddress.getByName(host);
            if (!listening.isAnyLocalAddress() && !List.of(own.addresses()).contains(listening)) {
                throw new ServerStartException(
                        "listen.host=" + host + " is not an address of " + own.host()
                                + ", where the other members call this one",
                        null);
            }
        } catch (UnknownHostException e) {
            throw new ServerStartException("listen.host=" + host + " cannot be checked: " + e.getMessage(), e);
        }
    }

    /**
     * Rejects a lowered {@code state.bytes.max} that the state already exceeds. The smallest limit of any member
     * applies to all, so one restart could block writes in the whole ensemble.
     */
    private void requireStateFits(GroveConfig next) throws ServerStartException {
        long limit = next.get(Settings.STATE_BYTES_MAX);
        if (limit < running.get(Settings.STATE_BYTES_MAX) && limit < stateBytes.getAsLong()) {
            throw new ServerStartException(
                    "state.bytes.max=" + limit + " is less than the state's size, so all members would reject writes"
                            + " that grow it",
                    null);
        }
    }

    private void loadPeerCertificates(GroveConfig next, MemberTls peerTls) throws TlsFilesException {
        TlsFiles files = next.peerPorts().files();
        if (peerTls.mode() != PeerTls.Mode.OFF && files != null) {
            String host = next.ensemble().selfAddress().host();
            peerTls.use(read(files, CertificateCheck.forMembers(host)));
        }
    }

    /**
     * Reads the TLS files, and rejects an unsuitable certificate. A member would start with a certificate that its
     * peers reject, but then serve nobody.
     */
    private TlsMaterial read(TlsFiles files, CertificateCheck suitability) throws TlsFilesException {
        TlsMaterial material = files.read();
        Optional<String> objection = suitability.objection(material, Instant.ofEpochMilli(ticker.wallMillis()));
        if (objection.isPresent()) {
            throw TlsFilesException.ofUnfit(files, objection.get());
        }
        return material;
    }

    private void checkData(List<StartProblem> problems, GroveConfig next, boolean readsContent) {
        Path data = next.get(Settings.DATA);
        Path inUse = running.get(Settings.DATA);
        if (!data.toAbsolutePath().normalize().equals(inUse.toAbsolutePath().normalize())) {
            problems.add(new StartProblem(Cause.SETTINGS, "data=" + data + " is not the directory in use, " + inUse));
            return;
        }
        if (!next.ensemble().self().equals(running.ensemble().self())
                || !next.ensemble().cluster().equals(running.ensemble().cluster())) {
            problems.add(new StartProblem(Cause.SETTINGS, "the setting member or cluster has changed"));
            return;
        }
        RatisSettings settings;
        try {
            settings = CoreSettings.ratis(next, new MemberTls(PeerTls.Mode.OFF, ticker), ticker::wallMillis);
        } catch (IllegalArgumentException e) {
            problems.add(new StartProblem(Cause.SETTINGS, String.valueOf(e.getMessage())));
            return;
        }
        DataInspection inspection = new DataInspection(settings, knownFeatureLevel);
        boolean isOtherBackup = !next.get(Settings.RESTORE_FILE).equals(running.get(Settings.RESTORE_FILE));
        if (run(problems, Cause.DATA, () -> inspection.checkDirectory(readsContent))) {
            // If the disk is full only by the new, higher limit, the running member is unaffected, so the settings are
            // the cause.
            boolean isFull = data.toFile().getUsableSpace() < running.get(Settings.DISK_FREE_MIN);
            run(problems, isFull ? Cause.DISK : Cause.SETTINGS, () -> requireFreeSpace(next));
        }
        run(problems, Cause.FILES, () -> inspection.checkBackup(readsContent || isOtherBackup));
    }

    /**
     * Fails if less than {@code disk.free.min} is free. A real start would try to free space, but a dry run cannot know
     * whether that would be enough.
     */
    private static void requireFreeSpace(GroveConfig next) throws ServerStartException {
        Path data = next.get(Settings.DATA);
        long needed = next.get(Settings.DISK_FREE_MIN);
        if (data.toFile().getUsableSpace() < needed) {
            throw new ServerStartException(
                    "data directory " + data + " has less than the " + (needed >> 20) + " MiB free of disk.free.min",
                    null);
        }
    }
}
