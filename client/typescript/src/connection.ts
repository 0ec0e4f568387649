import type { Address } from "./address.js";
import { ClosedError, errorOf, GroveError, isBreak, rejectionOf, SessionExpiredError, tooOld } from "./errors.js";
import type { ZoneAdvice } from "./generated/grove/v1/common.js";
import type { ConnectResponse, Item, Opened, Response } from "./generated/grove/v1/session.js";
import { Heartbeats } from "./heartbeats.js";
import { now, type Moment } from "./lease.js";
import type { Log } from "./log.js";
import type { Members } from "./members.js";
import { durationOf, millisecondsOf } from "./model.js";
import { Outage } from "./outage.js";
import { endsStream } from "./rejections.js";
import { withoutRoot } from "./root.js";
import { Session } from "./session.js";
import type { Settings } from "./settings.js";
import { States } from "./states.js";
import { Stream } from "./stream.js";
import { Tokens } from "./tokens.js";
import { onAbort, pause, sharedController } from "./waiting.js";
import { Watches } from "./watches.js";
import { Pending, type Operation } from "./window.js";

const ENDS_SESSION = new Set(["SESSION_EXPIRED", "WRONG_SECRET", "AUTH_FAILED"]);
/** The member cannot serve this client until an operator changes one of them. */
const UNUSABLE = new Set(["TLS_FAILED", "UNIMPLEMENTED"]);
const STALLS_MAX = 5;
const PROXY_HINT = "a proxy probably limits the size of requests or responses (in nginx: client_max_body_size)";
const GOAWAY_MS = { early: 1_000, step: 250, max: 60_000 };

/**
 * Sends the requests of one client in order, each write exactly once, at whichever member serves it.
 *
 * Each stream has its own connection. When it breaks, the next stream attaches to the session, re-registers the
 * watches, and resends the pending requests with their original numbers. After an expiry, the next stream may open a
 * new session.
 */
export class Connection {
  readonly log: Log;
  readonly states: States;
  /** Called when a new session has replaced an expired one, before a member has opened it. */
  renewed = (): void => undefined;
  session: Session;
  readonly watches = new Watches((...request) => this.#sendOfStream(...request));
  readonly #opening = Promise.withResolvers<undefined>();
  /** Settled when the session is open, or has ended before. */
  readonly opened: Promise<void> = this.#opening.promise;
  /** Aborted with the causing error when the last session has ended. */
  readonly end = sharedController();
  readonly #outage: Outage;
  readonly #members: Members;
  #cluster: string | undefined;
  /** Empty if unknown. */
  #ensembleId = "";
  #lastZxid = 0n;
  #stream: Stream | undefined;
  /** Present while a member serves the session. */
  #heartbeats: Heartbeats | undefined;
  /** Whether the member of the last stream has served the session. */
  #wasServed = false;
  /** The stream is authenticated, and accepts requests. */
  #isReady = false;
  #wasReady = false;
  /** Whether the last stream could have served requests, because it was authenticated. */
  #couldServe = false;
  #moveDelayMs = 0;
  #moveTimer: NodeJS.Timeout | undefined;
  readonly #tokens: Tokens | undefined;
  /** The error for which the client closes its session before ever using it: an expired first token. */
  #rejection: GroveError | undefined;
  #hasSentClose = false;
  #isScheduled = false;
  /**
   * Set once the client is closing. It keeps trying members at least until the time `until`, and until pass number
   * `round` over all addresses has failed.
   */
  #closing: { readonly until: number; round: number } | undefined;
  readonly #stopped = new AbortController();
  readonly #task: Promise<void>;

  constructor(private readonly settings: Settings) {
    this.log = settings.log;
    this.states = new States(settings.log);
    this.#members = settings.members;
    this.#outage = new Outage(settings.members.configured, settings.log);
    this.session = new Session(settings.sessionTimeoutMs, settings.root);
    this.#tokens = settings.token && new Tokens(settings.token, () => this.#wake());
    this.opened.catch(() => undefined); // Avoids an unhandled rejection if no caller waits any longer.
    this.#task = this.#run().then(
      (end) => this.#finish(this.#rejection ?? end),
      (bug: unknown) => this.#finish(new GroveError(`internal error in the client: ${String(bug)}`)),
    );
  }

  get isConnected(): boolean {
    return this.#isReady;
  }

  /** A call fails with its signal's reason, which cannot name an outage. If that is a timeout, the log does. */
  aborted(reason: unknown): void {
    if (reason instanceof DOMException && reason.name === "TimeoutError") {
      this.#outage.warnNow();
    }
  }

  /** Why a request has no response: each address that was tried, with its last problem. */
  get problem(): string {
    if (this.#isReady) {
      return `member ${this.#members.current.text} is connected, but has not responded`;
    }
    if (this.#outage.summary === undefined && !this.#wasReady) {
      return "the token source has not answered yet"; // Nothing else precedes the first attempt.
    }
    return this.#outage.summary ?? `the connection to member ${this.#members.current.text} has ended`;
  }

  /** The highest zxid that the client has seen. */
  get lastZxid(): bigint {
    return this.#lastZxid;
  }

  /** Queues a request for sending. */
  send(pending: Pending): void {
    if (this.end.signal.aborted) {
      pending.fail(this.end.signal.reason as GroveError);
    } else if (this.#closing) {
      pending.fail(new ClosedError("the client is being closed", "CLOSED"));
    } else {
      this.session.window.add(pending);
      this.#wake();
    }
  }

  /** Sends a request that concerns the current stream only, if there is one. */
  #sendOfStream(operation: Operation, onResponse: Pending["onResponse"], failed: Pending["failed"]): void {
    if (this.isConnected && !this.#closing) {
      this.session.window.add(new Pending(operation, onResponse, failed, "stream"));
      this.#wake();
    }
  }

  /**
   * Lets pending requests complete, and closes the session, at another member if necessary. Always returns after this
   * time, or when the signal is aborted.
   */
  async close(limitMs: number, signal?: AbortSignal): Promise<void> {
    this.#closing ??= { until: performance.now() + this.session.lease.remainingMs(), round: this.#members.rounds + 1 };
    this.#outage.stop();
    this.#wake();
    if ((!this.session.credential && !this.session.window.oldest) || signal?.aborted) {
      this.#stop();
    }
    const limit = setTimeout(() => this.#stop(), limitMs);
    const forget = onAbort(signal, () => this.#stop());
    await this.#task;
    clearTimeout(limit);
    forget();
  }

  #stop(): void {
    this.#stopped.abort();
    this.#stream?.fail(new ClosedError("the client is closed", "CLOSED"));
  }

  /** Serves the session until it ends; returns why. */
  async #run(): Promise<GroveError> {
    if (this.#tokens) {
      await this.#tokens.fetch(this.#stopped.signal);
      if (this.#tokens.problem) {
        return this.#tokens.problem;
      }
      void this.#tokens.renew(this.end.signal);
    }
    while (!this.#stopped.signal.aborted) {
      const address = this.#members.current;
      let problem: GroveError;
      try {
        await this.#serve(address);
        return new ClosedError("the client is closed", "CLOSED");
      } catch (failure) {
        if (!(failure instanceof GroveError)) {
          throw failure;
        }
        problem = failure;
      }
      if (problem.reason === "GOAWAY") {
        this.session.window.broken();
        continue; // After GOAWAY, retry the same address at once; the session is suspended only if that fails.
      }
      if (problem.reason !== "CLOSED") {
        this.#outage.failed(address.text, problem.message);
      }
      this.states.broken(problem);
      const end =
        this.#rejection ?? (this.#isFinal(problem) ? this.#endAfter(problem) : await this.#giveUpIfStalled(problem));
      if (end) {
        if (end.reason !== "SESSION_EXPIRED" || !this.settings.continues) {
          return end;
        }
        if (this.#closing) {
          this.states.ended(end, this.session.id);
          return new ClosedError("the client is closed; its session had expired", "CLOSED");
        }
        this.#renew(end);
      }
      const { window, lease } = this.session;
      if (problem.reason === "OVERLOADED") {
        window.overloaded();
      }
      window.broken();
      const backoff = this.#members.failed(lease.timeoutMs, lease.remainingMs(), window.stalledStreams);
      const delay = Math.max(backoff, Number(/^\d{1,9}$/.exec(problem.metadata["retry_after_ms"] ?? "") ?? 0));
      if (this.#closing && performance.now() > this.#closing.until && this.#members.rounds > this.#closing.round) {
        break;
      }
      await pause(delay, this.#stopped.signal);
    }
    const text = "the client is closed, but no member has confirmed it: the session may remain until its timeout";
    return new ClosedError(`${text} (${this.problem})`, "CLOSED", { unconfirmed: "true" });
  }

  /** Fails a request that breaks every stream. A session cannot skip a write, so that returns the session's end. */
  async #giveUpIfStalled(problem: GroveError): Promise<GroveError | undefined> {
    const { window, lease } = this.session;
    const suspect = this.#couldServe && isBreak(problem) ? window.blame() : undefined;
    if (!suspect || window.stalledStreams < STALLS_MAX) {
      return undefined;
    }
    const reason = `the request (${suspect.size} bytes) broke ${STALLS_MAX} connections in a row; ${PROXY_HINT}`;
    if (suspect.isWrite) {
      lease.ended();
      await this.#serve(this.#members.current, true).catch(() => undefined); // If closing fails, the session expires.
      return new SessionExpiredError(reason, "SESSION_EXPIRED");
    }
    this.log.write("warn", "read_failed", { reason });
    suspect.fail(new GroveError(reason, "TOO_LARGE"));
    return undefined;
  }

  /** Returns the error with which a final problem ends the session. */
  #endAfter(problem: GroveError): GroveError {
    if (UNUSABLE.has(problem.reason)) {
      return errorOf(problem.reason, this.problem); // Every address has failed, each for its own reason.
    }
    return problem.reason === "WRONG_SECRET" ? new SessionExpiredError(problem.message, "SESSION_EXPIRED") : problem;
  }

  #isFinal({ reason }: GroveError): boolean {
    if (!this.session.credential && this.#wasReady) {
      return reason === "AUTH_FAILED" && this.#members.current.isConfigured; // Retry any other failure to reopen.
    }
    if (!this.session.credential) {
      return UNUSABLE.has(reason) ? this.#members.recordUnusable() : ["BAD_ARGUMENTS", "AUTH_FAILED"].includes(reason);
    }
    if (!ENDS_SESSION.has(reason)) {
      return false;
    }
    // An address that was learned rather than configured may lead to another ensemble, which does not know the session.
    const isOwn = this.#members.current.isConfigured || this.#wasServed;
    return isOwn || (this.#members.denied() && this.session.lease.remainingMs() === 0);
  }

  /**
   * Replaces the expired session. Listeners for its end already see the new session, and their requests are queued
   * after those that the `renewed` callback makes.
   */
  #renew(why: GroveError): void {
    const expired = this.session;
    this.session = expired.successor();
    this.states.ended(why, expired.id);
    expired.window.end(why);
    this.watches.expired(why);
    this.renewed();
    expired.end(why);
  }

  #finish(end: GroveError): void {
    this.#outage.stop();
    this.states.ended(end, this.session.id);
    this.session.lease.ended();
    this.end.abort(end);
    this.session.end(end);
    this.watches.end(end);
    this.#opening.reject(end);
  }

  /** Opens a stream to this member and uses it until the session is closed; is rejected when the stream ends before. */
  async #serve(address: Address, onlyCloses = false): Promise<void> {
    const { lease } = this.session;
    const limits = this.#members.limitsMs(lease.timeoutMs, this.session.credential !== undefined, lease.remainingMs());
    let requestedAt = now();
    this.#wasServed = this.#couldServe = false;
    this.#outage.trying(address.text);
    const stream = new Stream(address.text, this.settings.dialer.dial(address), this.settings.headers, {
      connected: () => {
        stream.timeout.limit(limits.open, "did not open the session in time");
        requestedAt = now();
        stream.write(this.#firstFrame());
      },
      received: (frame) => {
        if (onlyCloses && frame.frame?.$case === "opened") {
          stream.write({ $case: "close", value: { linger: undefined } });
        } else if (onlyCloses) {
          stream.finish();
        } else if (this.#heartbeats) {
          this.#take(frame, stream, this.#heartbeats);
        } else if (frame.frame?.$case === "opened") {
          this.#attached(frame.frame.value, stream, requestedAt);
        } else {
          throw new GroveError(`member ${address.text} sent an unexpected frame`);
        }
      },
      drained: () => this.#wake(),
    });
    this.#stream = stream;
    stream.timeout.limit(limits.connect, "does not respond");
    try {
      await stream.ended;
    } finally {
      clearTimeout(this.#moveTimer);
      this.#heartbeats?.stop();
      this.#heartbeats = undefined;
      this.#isReady = false;
      this.#stream = undefined;
      this.watches.endTurns();
      await stream.closed;
    }
  }

  #firstFrame(): Parameters<Stream["write"]>[0] {
    const { credential } = this.session;
    const { sessionTimeoutMs, name, zone } = this.settings;
    return credential
      ? { $case: "attach", value: { session: credential, lastZxidSeen: this.#lastZxid, zone } }
      : { $case: "open", value: { timeout: durationOf(sessionTimeoutMs), clientName: name, labels: {}, zone } };
  }

  #attached(response: Opened, stream: Stream, requestedAt: Moment): void {
    const { text, isConfigured } = this.#members.current;
    const cluster = response.header?.cluster;
    const { session } = this;
    const zxid = response.header?.zxid ?? 0n;
    const ensembleId = response.header?.ensemble ?? "";
    const isOtherId = ensembleId !== "" && this.#ensembleId !== "" && ensembleId !== this.#ensembleId;
    const isOtherTimeline = isOtherId || cluster !== this.#cluster || (!session.credential && zxid < this.#lastZxid);
    if (isOtherTimeline && !isConfigured) {
      throw new GroveError(`member ${text} belongs to another ensemble: ${String(cluster)} at zxid ${String(zxid)}`);
    }
    const limitMs = millisecondsOf(response.confirmationLimit);
    if (limitMs <= 0) {
      throw tooOld(text); // Such a member would extend the lease without the leader.
    }
    if (isOtherTimeline && !session.credential && this.#wasReady) {
      this.#lastZxid = zxid; // The ensemble was recreated, so the zxids seen so far are meaningless.
      this.watches.restart(zxid);
    }
    this.#cluster = cluster;
    this.#ensembleId = ensembleId;
    session.opened(response);
    this.#members.served();
    this.#members.learn(response.members);
    if (this.#closing) {
      this.#closing.round = 0;
    }
    this.#saw(zxid);
    this.#hasSentClose = false;
    this.#wasServed = true;
    this.#heartbeats = new Heartbeats(stream, session.lease, requestedAt, limitMs, session.window);
    this.#followZone(response.zoneAdvice);
    void this.#moveAtGoaway(stream);
    if (this.#tokens) {
      this.#tokens.restart();
      this.#outage.failed(text, "the token has not been accepted yet");
    } else {
      this.#ready();
    }
    this.#wake();
  }

  /** Reconnects immediately after a GOAWAY. If each new connection gets a GOAWAY right away, the delay doubles. */
  async #moveAtGoaway(stream: Stream): Promise<void> {
    const attachedMs = performance.now();
    await stream.goaway;
    const delayMs = performance.now() - attachedMs < GOAWAY_MS.early ? this.#moveDelayMs : 0;
    this.#moveDelayMs = Math.min(GOAWAY_MS.max, 2 * delayMs + GOAWAY_MS.step);
    const why = new GroveError(`member ${this.#members.current.text} asked for a new connection`, "GOAWAY");
    this.#moveTimer = setTimeout(() => this.#closing ?? stream.fail(why), delayMs);
  }

  #followZone(advice: ZoneAdvice | undefined): void {
    const { members = [], inside = false } = advice ?? {};
    if (this.#members.advise(members, inside, this.session.lease.timeoutMs) && !this.#closing) {
      throw new GroveError(`member ${this.#members.current.text} is outside of the client's zone`);
    }
  }

  #ready(): void {
    if (!this.#isReady && !this.#rejection) {
      this.session.window.resume(this.watches.carryOver());
      this.#isReady = this.#wasReady = this.#couldServe = true;
      this.#outage.connected(this.#members.current.text);
      this.states.connected(this.#members.current.text, this.session.id);
      this.#opening.resolve(undefined);
    }
  }

  /** Handles the response to a token. After a rejection the stream stays open, and keeps the session alive. */
  #handleTokenResponse(tokens: Tokens, { result }: Response): void {
    tokens.recordResponse(result?.$case !== "error");
    if (result?.$case !== "error") {
      this.#ready();
      return;
    }
    const rejection = rejectionOf(result.value);
    const isExpired = rejection.reason === "TOKEN_EXPIRED";
    if (!this.#isReady) {
      this.#outage.failed(this.#members.current.text, ((isExpired ? tokens.problem : undefined) ?? rejection).message);
    }
    if (isExpired && !this.#wasReady) {
      this.#rejection = rejection;
      this.#closing ??= { until: 0, round: 0 };
    }
  }

  #take({ frame }: ConnectResponse, stream: Stream, heartbeats: Heartbeats): void {
    switch (frame?.$case) {
      case "items":
        frame.value.items.forEach((item) =>
          this.#takeItem(this.settings.root ? withoutRoot(this.settings.root, item) : item),
        );
        this.#wake();
        break;
      case "heartbeatAck":
        this.#saw(frame.value.zxid);
        if (this.#isReady) {
          this.watches.completeUpTo(frame.value.zxid); // A stream has no watches until it is ready.
        }
        this.#members.learn(frame.value.members);
        heartbeats.acknowledge();
        this.#followZone(frame.value.zoneAdvice);
        break;
      case "contactChanged":
        throw tooOld(this.#members.current.text); // No supported member sends this frame.
      case "closed":
        if (!this.#closing) {
          throw new SessionExpiredError("the session was closed by another client", "SESSION_EXPIRED");
        }
        stream.finish();
    }
  }

  #takeItem({ item }: Item): void {
    if (item?.$case === "event") {
      this.#saw(item.value.zxid);
      this.watches.take(item.value);
      return;
    }
    const response = item?.value;
    if (response && response.xid === this.#tokens?.xid) {
      this.#handleTokenResponse(this.#tokens, response);
      return;
    }
    const pending = response && this.session.window.find(response.xid);
    if (!pending) {
      return;
    }
    if (response.result?.$case === "error") {
      const error = rejectionOf(response.result.value);
      if (endsStream(error, pending, this.watches)) {
        throw error;
      }
    }
    this.session.window.onResponse(pending);
    this.#saw(response.zxid);
    this.watches.completeUpTo(response.zxid);
    pending.onResponse(response);
  }

  #saw(zxid: bigint): void {
    if (zxid > this.#lastZxid) {
      this.#lastZxid = zxid;
    }
  }

  /** Schedules a flush, so that all requests that the application makes before it yields share one frame. */
  #wake(): void {
    if (!this.#isScheduled && this.#heartbeats) {
      this.#isScheduled = true;
      setImmediate(() => {
        this.#isScheduled = false;
        this.#flush();
      });
    }
  }

  #flush(): void {
    const stream = this.#stream;
    const heartbeats = this.#heartbeats;
    if (!stream || !heartbeats || this.#hasSentClose) {
      return;
    }
    while (!stream.isBlocked) {
      const { window } = this.session;
      const requests = this.#tokens?.nextFrame(window) ?? (this.#isReady ? window.nextFrame(heartbeats) : undefined);
      if (requests) {
        stream.write({ $case: "requests", value: requests });
      } else {
        // Close does not wait for a valid token, only for a pending token's response.
        if (this.#closing && (this.#isReady ? window.isEmpty : this.#tokens?.xid === undefined)) {
          this.session.lease.ended(); // Ends the lease now: the session may end long before Close gets its response.
          stream.write({ $case: "close", value: { linger: undefined } });
          this.#hasSentClose = true;
        }
        return;
      }
    }
  }
}
