package io.grove.server.pipeline;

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
 * requests can wait in their connection leave a quarter of the capacity to those whose requests would be rejected.
 *
 * <p>Thread-safe; no other lock is taken under its lock.
 */
final class AdmissionController {
    private static final long RETRY_AFTER_MS = 100;

    private final int requestsMax;
    private final long bytesMax;

    // Guarded by this object.
    private final Map<Owner, Share> unaryShares = new HashMap<>();
    private final Usage allRequests = new Usage();
    private final Usage allBytes = new Usage();
    private long stalledShares;
    private long stalledRequests;
    private long stalledBytes;

    AdmissionController(int requestsMax, long bytesMax) {
        this.requestsMax = requestsMax;
        this.bytesMax = bytesMax;
    }

    /** Creates the share that counts one stream's requests in flight. */
    Share share(Owner owner, ClientKind kind) {
        return new Share(owner, !kind.repeatsRequests());
    }

    /** Admits a unary request, see {@link Share#admit}. */
    synchronized Reply.@Nullable Rejection admit(Owner owner, long requestBytes) {
        Share share = unaryShares.getOrDefault(owner, new Share(owner, false));
        Reply.Rejection rejection = share.admit(requestBytes);
        if (rejection == null) {
            unaryShares.put(owner, share);
        }
        return rejection;
    }

    /** Releases a unary request. */
    synchronized void release(Owner owner, long requestBytes) {
        Share share = unaryShares.get(owner);
        if (share == null) {
            throw new IllegalStateException("nothing is in flight for " + owner.address());
        }
        share.release(requestBytes);
        if (share.requests == 0) {
            unaryShares.remove(owner);
        }
    }

    int requests() {
        return (int) allRequests.total();
    }

    long bytes() {
        return allBytes.total();
    }

    /** The requests that one client has in flight. Thread-safe. */
    final class Share {
        private final boolean canWait;
        private Owner owner;
        private int requests;
        private long bytes;
        private boolean isStalled;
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
        Reply.@Nullable Rejection admit(long requestBytes) {
            synchronized (AdmissionController.this) {
                long freeRequests = free(requestsMax, allRequests.total(), requests);
                long freeBytes = free(bytesMax, allBytes.total(), bytes);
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

        /** If this client can wait, what others hold counts four thirds, so a client that is alone loses nothing. */
        private long free(long max, long total, long own) {
            return Math.max(0, max - total - (canWait || isPaused ? (total - own) / 3 : 0));
        }

        private Reply.Rejection rejection(Overload limit, long own, long free, long max) {
            return Reply.Rejection.overloaded(
                    limit,
                    "this member has " + free + " of " + max + " " + limit.label()
                            + " in flight free, and no client may hold more than remains free: this client holds " + own
                            + Usage.neighboursOf(owner),
                    RETRY_AFTER_MS);
        }

        /** Records whether this share's reads wait for its client. It then leaves capacity as if it could wait. */
        void setPaused(boolean isPaused) {
            this.isPaused = isPaused;
        }

        /** Records whether this share's requests wait for a client that has stopped reading. */
        void setStalled(boolean isStalled) {
            synchronized (AdmissionController.this) {
                int sign = isStalled == this.isStalled ? 0 : isStalled ? 1 : -1;
                this.isStalled = isStalled;
                stalledShares += sign;
                stalledRequests += (long) sign * requests;
                stalledBytes += sign * bytes;
            }
        }

        /**
         * Whether the stalled shares together hold more than a quarter of the capacity, and this share at least as much
         * as their average.
         */
        boolean mustGiveWay() {
            synchronized (AdmissionController.this) {
                return isStalled
                        && ((stalledRequests > requestsMax / 4 && requests * stalledShares >= stalledRequests)
                                || (stalledBytes > bytesMax / 4 && bytes * stalledShares >= stalledBytes));
            }
        }

        void release(long requestBytes) {
            synchronized (AdmissionController.this) {
                add(-1, -requestBytes);
            }
        }

        /** Charges this share to a tenant from now on, or to no tenant if the name is empty. */
        void moveTo(String tenant) {
            synchronized (AdmissionController.this) {
                int heldRequests = requests;
                long heldBytes = bytes;
                add(-heldRequests, -heldBytes);
                owner = owner.in(tenant);
                add(heldRequests, heldBytes);
            }
        }

        /** Releases all remaining requests. */
        void releaseAll() {
            synchronized (AdmissionController.this) {
                setStalled(false);
                add(-requests, -bytes);
            }
        }

        private void add(int moreRequests, long moreBytes) {
            requests += moreRequests;
            bytes += moreBytes;
            if (isStalled) {
                stalledRequests += moreRequests;
                stalledBytes += moreBytes;
            }
            allRequests.add(owner, moreRequests);
            allBytes.add(owner, moreBytes);
        }
    }
}
