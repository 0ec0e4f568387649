package io.grove.server.token;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.config.TokenSettings;
import io.grove.server.kubernetes.KubernetesApi;
import io.grove.server.security.Sha256;
import io.grove.server.security.TokenVerdict;
import io.grove.server.security.TokenVerdict.Outcome;
import io.grove.server.security.TokenVerifier;
import io.grove.server.shares.FairWork;
import io.grove.server.shares.Owner;
import io.grove.server.time.ClockSkew;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.server.time.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks JWTs with the keys of this member's issuers. Thread-safe. A caller's thread only hashes the token; this
 * class's own threads parse and verify it, serving clients round-robin.
 */
public final class Tokens implements TokenVerifier, AutoCloseable {
    /**
     * The maximum number of checks that wait for a thread, or for one issuer's keys. It is large, because all clients
     * may reconnect together.
     */
    static final int WAITING_MAX = 10_000;

    /** The size limit of the cache of accepted tokens: enough for about 40,000 service account tokens. */
    static final long CACHE_BYTES_MAX = 32 << 20;

    /**
     * Longer tokens that await verification share the budget {@link #LONG_CHARS_MAX}, so that they can neither fill the
     * heap nor displace tokens of a usual length.
     */
    private static final int USUAL_CHARS_MAX = 2 << 10;

    private static final long LONG_CHARS_MAX = 32 << 20;

    /**
     * How long before its {@code nbf} time a token is accepted, because the issuer's clock may be ahead. There is no
     * such leeway for the expiry.
     */
    private static final long NOT_BEFORE_LEEWAY_MS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(Tokens.class);
    private static final TokenVerdict BUSY = TokenVerdict.rejected(Outcome.BUSY, "too many tokens await verification");

    private static final long REDIRECT_DELAY_MS = 500;

    private final GroveConfig config;
    private final Ticker ticker;
    private final ClockSkew skew;
    private final Scheduler scheduler;
    private final Workers threads;
    private final FairWork work;
    private final AcceptedTokens accepted = new AcceptedTokens(CACHE_BYTES_MAX);
    private final AtomicLong longChars = new AtomicLong();
    private volatile List<IssuerKeys> issuers = List.of();

    /** The result of a check with the known keys, and the issuer whose newest keys could change that result. */
    private record Check(TokenVerdict verdict, @Nullable IssuerKeys lacksKey) {}

    /** Creates the verifier without issuers; nothing is read, and nothing runs. */
    public Tokens(GroveConfig config, Ticker ticker, ClockSkew skew, Scheduler scheduler) {
        this.config = config;
        this.ticker = ticker;
        this.skew = skew;
        this.scheduler = scheduler;
        int count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        threads = new Workers("grove-tokens", count);
        work = new FairWork(threads, count, WAITING_MAX, RejectedExecutionException::new);
    }

    /** Reads the issuers, the files that they name, and the saved keys. It writes nothing and calls no issuer. */
    public void open() throws IssuersException {
        List<IssuerKeys> opened = new ArrayList<>();
        for (Issuer issuer : configured(config)) {
            IssuerKeys keys = new IssuerKeys(
                    issuer,
                    config.get(Settings.DATA),
                    config.get(TokenSettings.KEYS_REFRESH_INTERVAL),
                    ticker,
                    scheduler);
            try {
                keys.open();
            } catch (IOException e) {
                throw unusable(issuer, e);
            }
            opened.add(keys);
        }
        issuers = List.copyOf(opened);
    }

    /** Throws what {@link #open} would throw with this configuration. */
    public static void checkFiles(GroveConfig config) throws IssuersException {
        for (Issuer issuer : configured(config)) {
            try {
                var _ = issuer.source().open();
            } catch (IOException e) {
                throw unusable(issuer, e);
            }
        }
    }

    private static IssuersException unusable(Issuer issuer, IOException failure) {
        return new IssuersException(keyOfFile(issuer) + " can't be used: " + failure.getMessage());
    }

    private static String keyOfFile(Issuer issuer) {
        if (issuer.source() instanceof KubernetesKeys) {
            return "kubernetes.account.folder, which jwt.kubernetes needs,";
        }
        return issuer.name() + (issuer.source() instanceof FileKeys ? ".keys" : ".trust.file") + " of jwt.issuers.file";
    }

    private static List<Issuer> configured(GroveConfig config) throws IssuersException {
        List<Issuer> all = new ArrayList<>();
        Optional<Path> file = config.get(TokenSettings.ISSUERS_FILE);
        if (file.isPresent()) {
            all.addAll(IssuersFile.read(file.get()));
        }
        if (config.get(TokenSettings.KUBERNETES)) {
            if (all.stream().anyMatch(issuer -> issuer.name().equals(Issuer.KUBERNETES))) {
                throw new IssuersException(
                        "jwt.issuers.file has k8s.issuer, but jwt.kubernetes reserves the name k8s: rename it");
            }
            Path account = config.get(Settings.KUBERNETES_ACCOUNT).orElse(KubernetesApi.POD_ACCOUNT);
            KeySource source = new KubernetesKeys(TokenSettings.kubernetesApi(config), account);
            all.add(new Issuer(Issuer.KUBERNETES, config.get(TokenSettings.KUBERNETES_AUDIENCE), "sub", "", source));
        }
        return all;
    }

    /** Begins to fetch keys in the background. This member must own its data directory by now. */
    public void start() {
        issuers.forEach(IssuerKeys::start);
    }

    /** For each issuer's name, the seconds since its keys were fetched; infinite while it has none. */
    public Map<String, DoubleSupplier> keyAges() {
        Map<String, DoubleSupplier> ages = new TreeMap<>();
        issuers.forEach(keys -> ages.put(keys.issuer().name(), keys::ageSeconds));
        return ages;
    }

    @Override
    public List<String> issuerNames() {
        return issuers.stream().map(keys -> keys.issuer().name()).toList();
    }

    @Override
    public long expiryTimeMs(long wallMs) {
        return skew.majorityTimeMs(wallMs);
    }

    @Override
    public CompletableFuture<TokenVerdict> verify(Owner owner, String token) {
        if (issuers.isEmpty()) {
            return NONE.verify(owner, token);
        }
        // Wait for the first clock comparison, because a member may start with a wrong clock.
        return skew.firstComparison()
                .thenCompose(compared -> findOrCheck(owner, token))
                .thenCompose(this::delayedIfSkewed)
                .toCompletableFuture();
    }

    /**
     * Delays a CLOCK_SKEWED verdict, because a client without another member reconnects immediately, and each attach is
     * a write.
     */
    private CompletableFuture<TokenVerdict> delayedIfSkewed(TokenVerdict verdict) {
        if (verdict.outcome() != Outcome.CLOCK_SKEWED) {
            return CompletableFuture.completedFuture(verdict);
        }
        CompletableFuture<TokenVerdict> later = new CompletableFuture<>();
        scheduler.schedule(() -> later.complete(verdict), REDIRECT_DELAY_MS);
        return later;
    }

    private CompletableFuture<TokenVerdict> findOrCheck(Owner owner, String token) {
        String hash = Sha256.hex(token);
        long nowMs = ticker.wallMillis();
        TokenVerdict known = accepted.find(hash, Math.max(nowMs, skew.majorityTimeMs(nowMs)));
        if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        int chars = token.length() > USUAL_CHARS_MAX ? token.length() : 0;
        if (longChars.addAndGet(chars) > LONG_CHARS_MAX && chars > 0) {
            longChars.addAndGet(-chars);
            return CompletableFuture.completedFuture(BUSY);
        }
        return work.submit(owner, () -> check(token, hash))
                .thenCompose(first -> withNewestKeys(owner, token, hash, first))
                .exceptionally(Tokens::ofFailure)
                .whenComplete((verdict, never) -> longChars.addAndGet(-chars));
    }

    private CompletableFuture<TokenVerdict> withNewestKeys(Owner owner, String token, String hash, Check first) {
        IssuerKeys keys = first.lacksKey();
        if (keys == null) {
            return CompletableFuture.completedFuture(first.verdict());
        }
        return keys.nextFetch(owner).thenCompose(fetch -> {
            if (fetch == IssuerKeys.Fetch.TOO_MANY_WAIT) {
                return CompletableFuture.completedFuture(BUSY);
            }
            // Check again even after a failed fetch: the previous fetch may have brought the key.
            return work.submit(owner, () -> {
                Check second = check(token, hash);
                return second.lacksKey() == null || fetch == IssuerKeys.Fetch.DONE
                        ? second.verdict()
                        : TokenVerdict.rejected(
                                Outcome.UNAVAILABLE,
                                "this member does not know the token's key, and the issuer "
                                        + keys.issuer().name() + " is slow or failing; see the member's log");
            });
        });
    }

    private static TokenVerdict ofFailure(Throwable failure) {
        if (failure.getCause() instanceof RejectedExecutionException) {
            return BUSY;
        }
        // Log without the exception's message, which may quote the token.
        Throwable bug = Objects.requireNonNullElse(failure.getCause(), failure);
        LOG.error("event=token_check_failed type={} at={}", bug.getClass().getName(), List.of(bug.getStackTrace()));
        return TokenVerdict.rejected(Outcome.INVALID, "token verification failed; see the member's log");
    }

    private Check check(String text, String hash) {
        try {
            Token token = Token.parse(text);
            IssuerKeys issuer = issuerOf(token);
            KeySet keys = issuer.keys();
            long nowMs = ticker.wallMillis();
            long majorityMs = skew.majorityTimeMs(nowMs);
            if (hasExpired(token, nowMs) != hasExpired(token, majorityMs)
                    || isEarly(token, nowMs) != isEarly(token, majorityMs)) {
                String reason = "this member's clock shows " + Instant.ofEpochMilli(nowMs)
                        + ", but the clocks of a majority of voters show " + Instant.ofEpochMilli(majorityMs)
                        + ": try another member";
                return new Check(TokenVerdict.rejected(Outcome.CLOCK_SKEWED, reason), null);
            }
            boolean isSigned = keys != null && keys.issuer().equals(token.issuer()) && token.isSignedBy(keys);

            // Report the expiry even if the key is unknown: an old token may have outlived its key, and its client
            // should send a new one.
            if (hasExpired(token, nowMs)) {
                String reason = "the token expired at " + Instant.ofEpochMilli(token.expiresAtMs())
                        + ", and this member's clock shows " + Instant.ofEpochMilli(nowMs) + ": send a new one";
                return new Check(TokenVerdict.rejected(Outcome.EXPIRED, reason), null);
            }
            // Refetch even if the key id is known: some issuers give a new key the old key's id.
            if (keys == null || !isSigned) {
                String reason = keys == null || keys.issuer().equals(token.issuer())
                        ? "the token is not signed by a key of the issuer "
                                + issuer.issuer().name()
                        : unknown(token.issuer());
                return new Check(TokenVerdict.rejected(Outcome.NOT_YET, reason), issuer);
            }
            if (isEarly(token, nowMs)) {
                String reason = "the token is not valid before " + Instant.ofEpochMilli(token.beginsAtMs())
                        + ", and this member's clock shows " + Instant.ofEpochMilli(nowMs);
                return new Check(TokenVerdict.rejected(Outcome.NOT_YET, reason), null);
            }
            TokenVerdict verdict = TokenVerdict.accepted(token.caller(issuer.issuer()), token.expiresAtMs());
            accepted.add(hash, new AcceptedTokens.Accepted(verdict, issuer, keys), nowMs);
            return new Check(verdict, null);
        } catch (InvalidTokenException e) {
            return new Check(e.verdict(), null);
        }
    }

    private static boolean hasExpired(Token token, long nowMs) throws InvalidTokenException {
        return token.expiresAtMs() <= nowMs;
    }

    private static boolean isEarly(Token token, long nowMs) throws InvalidTokenException {
        return token.beginsAtMs() > nowMs + NOT_BEFORE_LEEWAY_MS;
    }

    private IssuerKeys issuerOf(Token token) throws InvalidTokenException {
        String claimed = token.issuer();
        List<String> audiences = new ArrayList<>();
        for (IssuerKeys keys : issuers) {
            String name = keys.claimedName();
            // The Kubernetes issuer is last. It matches any issuer name, because the next fetch may find a new name.
            boolean mayBeAny = keys.issuer().source().issuer() == null && audiences.isEmpty();
            if ((mayBeAny || claimed.equals(name)) && token.isFor(keys.issuer().audience())) {
                return keys;
            }
            if (claimed.equals(name)) {
                audiences.add(keys.issuer().audience());
            }
        }
        throw new InvalidTokenException(
                audiences.isEmpty()
                        ? unknown(claimed)
                        : "the token is not for the audience " + String.join(" or ", audiences));
    }

    private static String unknown(String issuer) {
        return "this member does not know the token's issuer " + Documents.shown(issuer);
    }

    @Override
    public void close() {
        issuers.forEach(IssuerKeys::close);
        threads.close();
    }
}
