package io.grove.server.endpoint.grpc;

import io.grove.api.v1.ResponseHeader;
import io.grove.api.v1.ScanRequest;
import io.grove.api.v1.ScanResponse;
import io.grove.server.endpoint.Overloads;
import io.grove.server.endpoint.grpc.json.Departures;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.ReadMapping;
import io.grove.server.endpoint.grpc.mapping.ReadReplyMapping;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.request.Departure;
import io.grove.server.request.Operation;
import io.grove.server.request.Overload;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.shares.Owner;
import io.grove.server.shares.Shares;
import io.grove.server.time.ScheduledTask;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.tree.Caller;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans of clients without a session stream: all pages come from one state, and each is read only when the client has
 * taken the previous pages. So a scan holds one page in memory, and no thread, however slow its client is; if the
 * client stops reading, the scan ends after a while.
 */
final class ScanCalls {
    private static final Logger LOG = LoggerFactory.getLogger(ScanCalls.class);

    /** The maximum concurrent scans, which limits their total memory. */
    private static final int SCANS_MAX = 256;

    private static final long RETRY_AFTER_MS = 1_000;

    /** A scan whose page has been unread for this long is evicted first. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long a client may leave a page unread. */
    static final long UNREAD_TIMEOUT_MS = 30_000;

    private final Pages pages;
    private final Function<ServerResponse, ResponseHeader> headers;
    private final ServerMeters meters;
    private final Ticker ticker;
    private final Executor executor;
    private final Scheduler scheduler;

    /** Guarded by itself. */
    private final Shares<Scan> slots = new Shares<>(SCANS_MAX, Scan::isIdle);

    /** The source of the pages. */
    interface Pages {
        CompletableFuture<ServerResponse> read(Request.Read page, Caller caller, Departure departure);

        /** Records the scan of the current call, once for all its pages. */
        default void record(Request.Read first) {}

        /** The tenant that the pages are charged to; empty if there is none. */
        default String tenantOf(Request.Read page, Caller caller) {
            return "";
        }

        /** The pages that a member reads. */
        static Pages of(CallRequests requests, long timeoutMs) {
            RequestPipeline pipeline = requests.core().pipeline();
            return new Pages() {
                @Override
                public CompletableFuture<ServerResponse> read(Request.Read page, Caller caller, Departure departure) {
                    return pipeline.unary().submitUnary(page, caller, Owner.ANY_CONNECTION, departure, timeoutMs);
                }

                @Override
                public void record(Request.Read first) {
                    requests.record(Operation.SCAN, first);
                }

                @Override
                public String tenantOf(Request.Read page, Caller caller) {
                    return pipeline.unary().tenantOf(page, caller);
                }
            };
        }
    }

    /**
     * Creates the handler.
     *
     * @param headers creates the header of each message
     * @param executor sends the pages
     * @param scheduler ends scans whose clients do not read
     */
    ScanCalls(
            Pages pages,
            Function<ServerResponse, ResponseHeader> headers,
            ServerMeters meters,
            Ticker ticker,
            Executor executor,
            Scheduler scheduler) {
        this.pages = pages;
        this.headers = headers;
        this.meters = meters;
        this.ticker = ticker;
        this.executor = executor;
        this.scheduler = scheduler;
    }

    void run(ScanRequest request, StreamObserver<ScanResponse> observer) {
        ServerCallStreamObserver<ScanResponse> call = (ServerCallStreamObserver<ScanResponse>) observer;
        try {
            Request.Read first = ReadMapping.UNARY.scan(request);
            Scan scan = new Scan(call, Callers.current(), first);
            pages.record(first);
            call.setOnReadyHandler(scan::resume);
            call.setOnCancelHandler(scan::end);
            begin(scan);
        } catch (RejectedException e) {
            call.onError(ErrorMapping.toException(e.rejection()));
            meters.requestCompleted(Operation.SCAN, e.rejection().reason().label(), 0);
        }
    }

    private void begin(Scan scan) {
        Owner owner = Callers.owner().in(pages.tenantOf(scan.next, scan.caller));
        Scan loser;
        synchronized (slots) {
            loser = slots.add(owner, scan);
            scan.isBegun = true;
        }
        if (scan.equals(loser)) {
            scan.reject(tooMany());
            return;
        }
        if (loser != null) {
            loser.evict();
        }
        scan.readPage();
    }

    private static Rejection tooMany() {
        return Rejection.overloaded(
                Overload.SCANS,
                "this member is running " + SCANS_MAX + " scans, and this client has its share of them",
                RETRY_AFTER_MS);
    }

    /** One scan. Its work moves from thread to thread, but only one works on it at a time. */
    private final class Scan {
        private final ServerCallStreamObserver<ScanResponse> call;
        private final Caller caller;
        private final Departure departure = Departures.current();
        private final long start = ticker.nanos();
        private final AtomicBoolean isEnded = new AtomicBoolean();

        /** Whether a page is being read or sent; the thread that sets it requests the next page. */
        private final AtomicBoolean isBusy = new AtomicBoolean(true);

        private volatile ScheduledTask unreadTimer = () -> {};
        private volatile Request.Read next;
        private volatile long sentNanos;
        private volatile boolean isEvicted;

        /** Guarded by {@code slots}. */
        private boolean isBegun;

        Scan(ServerCallStreamObserver<ScanResponse> call, Caller caller, Request.Read first) {
            this.call = call;
            this.caller = caller;
            this.next = first;
        }

        boolean isIdle() {
            return !isBegun || (!isBusy.get() && ticker.nanos() - sentNanos > IDLE_NANOS);
        }

        /** Evicts the scan now, or after the page that is being read. */
        void evict() {
            isEvicted = true;
            resume();
        }

        void readPage() {
            UnaryResponses.onResponse(pages.read(next, caller, departure), executor, this::onPage);
        }

        private void onPage(ServerResponse response) {
            try {
                if (response.reply() instanceof Reply.Scanned page && !isEnded.get()) {
                    send(page, response);
                } else if (response.reply() instanceof Rejection rejection) {
                    reject(rejection);
                }
            } catch (RuntimeException | Error e) {
                LOG.error("event=defect operation={}", Operation.SCAN, e);
                reject(Rejection.of(RejectionReason.INTERNAL, "internal member error"));
            }
        }

        private void send(Reply.Scanned page, ServerResponse response) {
            call.onNext(ReadReplyMapping.scan(page)
                    .clearNextPageToken()
                    .setHeader(headers.apply(response))
                    .build());
            if (page.nextPageToken().isEmpty()) {
                call.onCompleted();
                ended(ServerMeters.OK);
            } else {
                next = ReadMapping.nextPage(next, page.nextPageToken());
                unreadTimer = scheduler.schedule(this::cutOff, UNREAD_TIMEOUT_MS);
                sentNanos = ticker.nanos();
                isBusy.set(false);
                resume();
            }
        }

        /** Requests the next page if the client can take it; otherwise gRPC calls this again when it can. */
        void resume() {
            if (!isEnded.get() && (isEvicted || call.isReady()) && isBusy.compareAndSet(false, true)) {
                unreadTimer.cancel();
                if (isEvicted) {
                    reject(tooMany());
                } else {
                    readPage();
                }
            }
        }

        void reject(Rejection rejection) {
            if (!isEnded.get()) {
                call.onError(ErrorMapping.toException(rejection));
                Overloads.count(meters, rejection);
                ended(rejection.reason().label());
            }
        }

        private void ended(String result) {
            end();
            meters.requestCompleted(Operation.SCAN, result, ticker.nanos() - start);
        }

        /** The client has stopped reading. */
        private void cutOff() {
            if (!isEnded.get() && isBusy.compareAndSet(false, true)) {
                reject(Rejection.overloaded(Overload.SCANS, "the scan was not read in time", RETRY_AFTER_MS));
            }
        }

        /** The scan has ended, or the client has disconnected. May be called repeatedly. */
        void end() {
            unreadTimer.cancel();
            if (isEnded.compareAndSet(false, true)) {
                synchronized (slots) {
                    slots.remove(this);
                }
            }
        }
    }
}
