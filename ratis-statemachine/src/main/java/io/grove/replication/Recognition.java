package io.grove.replication;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks, on both ports, that the peer of a connection is the expected member, and reports each mismatch. Both sides
 * check, each against its own data directory and member list. Thread-safe; its lock is a leaf lock.
 */
public final class Recognition {
    private static final Logger LOG = LoggerFactory.getLogger(Recognition.class);
    private static final long LOG_AGAIN_NS = TimeUnit.MINUTES.toNanos(1);
    /** How long a caller or a mismatch counts as recent. Members call a missing member every second. */
    private static final long RECENT_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int KEPT_MAX = 64;
    private static final int HANDSHAKE_CHARS_MAX = 4 << 10;

    private final Self self;
    private final LongSupplier nanos;
    private final Baseline baseline;

    private final Map<String, Long> logged = new LinkedHashMap<>();
    private final Map<Member, Long> callers = new LinkedHashMap<>();
    private long mismatches;
    private String lastMismatch = "";
    private long lastMismatchNanos;

    /** Supplies this member's current identity and member list. */
    public interface Self {
        /** This member's identity. */
        Identity identity();

        /** This member's member list. */
        Membership membership();

        /**
         * The admission numbers in the member list, which distinguish successive members with the same id; initial
         * members have none.
         */
        Map<MemberId, Long> admissions();
    }

    /** {@code nanos} is a monotonic clock. */
    public Recognition(Self self, LongSupplier nanos) {
        this.self = self;
        this.nanos = nanos;
        this.baseline = new Baseline(nanos, this::mismatch);
    }

    /** The check of the peers' releases, whose rejections are reported as mismatches. */
    public Baseline baseline() {
        return baseline;
    }

    /** This member's member list. */
    public Membership membership() {
        return self.membership();
    }

    /** The handshake to send to a member. */
    public IdentityHandshake handshake(MemberId receiver) {
        return new IdentityHandshake(
                self.identity(),
                Optional.of(new IdentityHandshake.Receiver(
                        receiver, listed(receiver), self.membership().hasVoter(receiver))));
    }

    /** The response to a handshake, and the handshake for an address whose owner is not known. */
    public IdentityHandshake handshake() {
        return new IdentityHandshake(self.identity(), Optional.empty());
    }

    private long listed(MemberId member) {
        return self.admissions().getOrDefault(member, 0L);
    }

    /**
     * Checks a caller's handshake.
     * @param from the caller's host
     * @return why the caller is rejected, in a sentence that names both sides; empty if it is accepted
     */
    public Optional<String> rejectionOfCaller(String text, String from) {
        Identity own = self.identity();
        Optional<IdentityHandshake> handshake = parse(text);
        if (handshake.isEmpty()) {
            return mismatch("a caller at " + from + " sent an identity handshake that " + own + " cannot read");
        }
        Identity caller = handshake.get().sender();
        Optional<IdentityHandshake.Receiver> wanted = handshake.get().receiver();
        if (wanted.isPresent() && wanted.get().id().equals(own.member().id()) && hasSameClusterName(own, caller)) {
            called(caller.member());
        }
        if (isExpected(handshake.get(), own) && isMember(own, caller)) {
            return Optional.empty();
        }
        return mismatch(sentence(handshake.get(), "from " + from, own));
    }

    /**
     * Whether the caller has a running log in an ensemble of the same name, and is not still joining. The Raft group id
     * is ignored: it is derived from a backup and from initial members that the settings may no longer name.
     */
    private static boolean hasSameClusterName(Identity own, Identity caller) {
        return caller.admission() >= 0 && own.cluster().equals(caller.cluster());
    }

    /**
     * Checks the response to a handshake.
     * @param text the other side's handshake
     * @return whether it is the member that was called
     */
    public boolean recognises(IdentityHandshake sent, String text) {
        return parse(text)
                .filter(response -> isExpected(sent, response.sender()) && isMember(sent.sender(), response.sender()))
                .isPresent();
    }

    /**
     * Reports that a call has failed, because one side has not recognised the other.
     *
     * @param text the other side's handshake
     * @return the reason, in a sentence that names both sides
     */
    public String callFailed(IdentityHandshake sent, String address, String text) {
        String found =
                parse(text).map(response -> response.sender().toString()).orElse("a process that is not a member");
        return mismatch(sentence(sent, "at " + address, found)).orElseThrow();
    }

    private static boolean isExpected(IdentityHandshake handshake, Identity found) {
        return handshake.receiver().map(wanted -> wanted.is(found)).orElse(true);
    }

    /**
     * Whether the other side is a member of this ensemble. An admission number larger than the listed one is accepted:
     * that member was added after this member's list was written.
     */
    private boolean isMember(Identity own, Identity other) {
        long listed = listed(other.member().id());
        boolean wasReplaced = other.admission() >= 0 && other.admission() < listed;
        return !wasReplaced && !own.disowns(other, listed);
    }

    private static Optional<IdentityHandshake> parse(String text) {
        try {
            return text.length() > HANDSHAKE_CHARS_MAX ? Optional.empty() : Optional.of(IdentityHandshake.parse(text));
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    private static String sentence(IdentityHandshake handshake, String where, Object found) {
        return handshake.sender() + " called "
                + handshake.receiver().map(Object::toString).orElse("a member") + " " + where + " and reached " + found
                + ": the identities do not match";
    }

    private synchronized Optional<String> mismatch(String sentence) {
        long now = nanos.getAsLong();
        mismatches++;
        lastMismatch = sentence;
        lastMismatchNanos = now;
        logged.values().removeIf(at -> now - at > LOG_AGAIN_NS);
        if (logged.size() < KEPT_MAX && logged.putIfAbsent(sentence, now) == null) {
            LOG.warn("event=member_mismatch: {}", sentence);
        }
        return Optional.of(sentence);
    }

    private synchronized void called(Member caller) {
        forgetOldCallers();
        if (callers.size() < KEPT_MAX || callers.containsKey(caller)) {
            callers.put(caller, nanos.getAsLong());
        }
    }

    private void forgetOldCallers() {
        long now = nanos.getAsLong();
        callers.values().removeIf(at -> now - at > RECENT_NS);
    }

    /**
     * The members that called this member by its id in the last few seconds, and whose ensemble has the same name. They
     * may know of data that this member has lost.
     */
    public synchronized List<Member> callers() {
        forgetOldCallers();
        return List.copyOf(callers.keySet());
    }

    /** The number of identity mismatches with peers so far. */
    public synchronized long mismatches() {
        return mismatches;
    }

    /** The message of the last identity mismatch with a peer, if it occurred in the last few seconds. */
    public synchronized Optional<String> recentMismatch() {
        return mismatches > 0 && nanos.getAsLong() - lastMismatchNanos <= RECENT_NS
                ? Optional.of(lastMismatch)
                : Optional.empty();
    }
}
