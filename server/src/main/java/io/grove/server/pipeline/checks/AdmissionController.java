package io.grove.server.pipeline.checks;

import io.grove.server.request.ClientKind;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.shares.Owner;
import io.grove.server.shares.Usage;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits the requests that wait at this member, by number and by bytes, and shares the capacity by the rule of
 * {@link Usage}. A share belongs to one session stream, or to one owner's unary requests. Clients whose
 * requests can wait in their connection leave a quarter of the remaining capacity to those whose requests would be
 * rejected.
 *
 * <p>A client is <em>ahead</em> while it waits for a zxid that this member has not reached. Such a wait costs the
 * client nothing, and lasts until its timeout if the zxid is wrong, so these clients together get only a quarter of the
 * capacity.
 *
 * <p>Thread-safe; no other lock is taken under its lock.
 */
public final class AdmissionController {
    private static final long RETRY_AFTER_MS = 100;

    private final int requestsMax;
    private final long bytesMax;

    // Guarded by this object.
    private final Map<UnaryKey, Share> unaryShares = new HashMap<>();
    private final Usage allRequests = new Usage();
    private final Usage allBytes = new Usage();
    private final Group patient = new Group();
    private final Group stalled = new Group();
    private final Group ahead = new Group();

    /** An owner's unary requests that are ahead have a share of their own, so that they do not limit its others. */
    private record UnaryKey(Owner owner, boolean isAhead) {}

    /** What the shares in one condition hold together. */
    private static final class Group {
        private long shares;
        private long requests;
        private long bytes;

        void add(long moreRequests, long moreBytes) {
            requests += moreRequests;
            bytes += moreBytes;
        }

        /** Adds or removes a share whose condition has changed. */
        void update(Share share, boolean wasMember, boolean isMember) {
            long sign = Boolean.compare(isMember, wasMember);
            shares += sign;
            add(sign * share.requests, sign * share.bytes);
        }
    }

    public AdmissionController(int requestsMax, long bytesMax) {
        this.requestsMax = requestsMax;
        this.bytesMax = bytesMax;
    }

    /** Creates the share that counts one stream's requests in flight. */
    public Share share(Owner owner, ClientKind kind) {
        return new Share(owner, !kind.repeatsRequests());
    }

    /** Admits a unary request, see {@link Share#admit}. */
    public Reply.@Nullable Rejection admit(Owner owner, long requestBytes) {
        return admit(owner, requestBytes, false);
    }

    /** Admits a unary request, which may wait for a zxid that this member has not reached. */
    public synchronized Reply.@Nullable Rejection admit(Owner owner, long requestBytes, boolean isAhead) {
        UnaryKey key = new UnaryKey(owner, isAhead);
        Share share = unaryShares.get(key);
        if (share == null) {
            share = new Share(owner, false);
            share.addWaitsAhead(isAhead ? 1 : 0);
        }
        Reply.Rejection rejection = share.admit(requestBytes);
        retain(key, share);
        return rejection;
    }

    /** Releases a unary request. */
    public void release(Owner owner, long requestBytes) {
        release(owner, requestBytes, false);
    }

    /** Releases a unary request, which was admitted with the same arguments. */
    public synchronized void release(Owner owner, long requestBytes, boolean isAhead) {
        UnaryKey key = new UnaryKey(owner, isAhead);
        Share share = unaryShares.get(key);
        if (share == null) {
            throw new IllegalStateException("nothing is in flight for " + owner.address());
        }
        share.release(requestBytes);
        retain(key, share);
    }

    /** Keeps a unary share for as long as it has requests. */
    private void retain(UnaryKey key, Share share) {
        if (share.requests > 0) {
            unaryShares.put(key, share);
        } else {
            share.releaseAll();
            unaryShares.remove(key);
        }
    }

    public int requests() {
        return (int) allRequests.total();
    }

    public long bytes() {
        return allBytes.total();
    }

    /** The requests that one client has in flight. Thread-safe. */
    public final class Share {
        private final boolean canWait;
        private Owner owner;
        private int requests;
        private long bytes;
        private boolean isStalled;
        private int waitsAhead;
        private volatile boolean isPaused;

        private Share(Owner owner, boolean canWait) {
            this.owner = owner;
            this.canWait = canWait;
        }

        /**
         * Admits a request, which must then be released once. Returns null, or the rejection.
         *
         * @param requestBytes size of the request while it waits
         */
        public Reply.@Nullable Rejection admit(long requestBytes) {
            synchronized (AdmissionController.this) {
                long freeRequests = free(requestsMax, allRequests.total(), requests, patient.requests, ahead.requests);
                long freeBytes = free(bytesMax, allBytes.total(), bytes, patient.bytes, ahead.bytes);
                if (!allRequests.allows(owner, requests, 1, freeRequests)) {
                    return rejection(Overload.REQUESTS, requests, freeRequests, requestsMax);
                }
                if (!allBytes.allows(owner, bytes, requestBytes, freeBytes)) {
                    return rejection(Overload.BYTES, bytes + requestBytes, freeBytes, bytesMax);
                }
                add(1, requestBytes);
                return null;
            }
        }

        /** Like {@link #admit(long)}, for a request that may be about to wait for a future zxid. */
        public Reply.@Nullable Rejection admit(long requestBytes, boolean isAhead) {
            synchronized (AdmissionController.this) {
                int waits = isAhead ? 1 : 0;
                addWaitsAhead(waits);
                Reply.Rejection rejection = admit(requestBytes);
                addWaitsAhead(-waits);
                return rejection;
            }
        }

        /**
         * The capacity that is free for this client. For a client that can wait, what the other such clients hold
         * counts four thirds, so a client that is alone loses nothing. A paused client counts all others so.
         */
        private long free(long max, long total, long own, long ofPatient, long ofAhead) {
            long reserve = isPaused ? (total - own) / 3 : canWait ? (ofPatient - own) / 3 : 0;
            long free = max - total - reserve;
            return Math.max(0, waitsAhead > 0 ? Math.min(free, max / 4 - ofAhead) : free);
        }

        private Reply.Rejection rejection(Overload limit, long own, long free, long max) {
            return Reply.Rejection.overloaded(
                    limit,
                    "this member has " + free + " of " + max + " " + limit.label()
                            + " in flight free" + (waitsAhead > 0 ? " for clients that wait for a future zxid" : "")
                            + ", and no client may hold more than remains free: this client holds " + own
                            + Usage.neighboursOf(owner),
                    RETRY_AFTER_MS);
        }

        /** Records whether this share's reads wait for its client. It then leaves capacity as if it could wait. */
        public void setPaused(boolean isPaused) {
            this.isPaused = isPaused;
        }

        /** Records whether this share's requests wait for a client that has stopped reading. */
        public void setStalled(boolean isStalled) {
            synchronized (AdmissionController.this) {
                stalled.update(this, this.isStalled, isStalled);
                this.isStalled = isStalled;
            }
        }

        /** Records that more requests wait for a zxid that this member has not reached, or fewer if negative. */
        public void addWaitsAhead(int more) {
            synchronized (AdmissionController.this) {
                int waits = Math.max(0, waitsAhead + more);
                ahead.update(this, waitsAhead > 0, waits > 0);
                waitsAhead = waits;
            }
        }

        /**
         * Whether the stalled shares together hold more than a quarter of the capacity, and this share at least as much
         * as their average.
         */
        public boolean mustGiveWay() {
            synchronized (AdmissionController.this) {
                return isStalled
                        && ((stalled.requests > requestsMax / 4 && requests * stalled.shares >= stalled.requests)
                                || (stalled.bytes > bytesMax / 4 && bytes * stalled.shares >= stalled.bytes));
            }
        }

        public void release(long requestBytes) {
            synchronized (AdmissionController.this) {
                add(-1, -requestBytes);
            }
        }

        /** Charges this share to a tenant from now on, or to no tenant if the name is empty. */
        public void moveTo(String tenant) {
            synchronized (AdmissionController.this) {
                int heldRequests = requests;
                long heldBytes = bytes;
                add(-heldRequests, -heldBytes);
                owner = owner.in(tenant);
                add(heldRequests, heldBytes);
            }
        }

        /** Releases all remaining requests. */
        public void releaseAll() {
            synchronized (AdmissionController.this) {
                setStalled(false);
                addWaitsAhead(-waitsAhead);
                add(-requests, -bytes);
            }
        }

        private void add(int moreRequests, long moreBytes) {
            requests += moreRequests;
            bytes += moreBytes;
            if (isStalled) {
                stalled.add(moreRequests, moreBytes);
            }
            if (canWait) {
                patient.add(moreRequests, moreBytes);
            }
            if (waitsAhead > 0) {
                ahead.add(moreRequests, moreBytes);
            }
            allRequests.add(owner, moreRequests);
            allBytes.add(owner, moreBytes);
        }
    }
}
