import { errorOf, OverloadedError, type GroveError } from "./errors.js";
import { Request, type Requests, type Response } from "./generated/grove/v1/session.js";
import { Queue } from "./queue.js";
import { withRoot } from "./root.js";

const FRAME_BYTES_MAX = 256 * 1024;
const READS_IN_FLIGHT_MAX = 1_000;
/** Further requests wait at this weight. A member would end the stream of a client that exceeds its share of memory. */
const WEIGHT_IN_FLIGHT_MAX = 4 * 1024 * 1024;
const OPERATION_WEIGHT = 100;
const WAITING_MAX = 100_000;
const LARGE_BYTES = 64 * 1024;
/** After this many streams have broken without progress, the oldest request is sent alone. */
const STALLS_TO_ISOLATE = 2;
const NO_TRACE = { traceparent: "", tracestate: "" };
const WRITES: ReadonlySet<string> = new Set<NonNullable<Request["operation"]>["$case"]>([
  "add",
  "create",
  "delete",
  "deleteTree",
  "set",
  "setAcl",
  "setQuota",
  "commit",
]);

/** One request on a session stream. */
export type Operation = NonNullable<Request["operation"]>;

/** A request that waits for its response. */
export class Pending {
  readonly isWrite: boolean;
  size: number;
  readonly request: Request;
  /**
   * Whether the caller has given up. A write that already has its write number is still resent, since later writes
   * cannot take effect before it.
   */
  isAbandoned = false;

  /**
   * Exactly one of `onResponse` and `failed` is called, unless the stream ends before. A request does not outlast its
   * `scope`, and no write outlasts its session.
   */
  constructor(
    operation: Operation,
    readonly onResponse: (response: Response) => void,
    readonly failed: (why: GroveError) => void,
    readonly scope: "stream" | "session" | "client",
    { traceparent, tracestate } = NO_TRACE,
  ) {
    this.request = { xid: 0n, writeNumber: 0n, operation, traceparent, tracestate };
    this.isWrite = WRITES.has(operation.$case);
    this.size = Request.encode(this.request).finish().length; // Also throws early if the request cannot be encoded.
  }

  get isNumbered(): boolean {
    return this.request.xid !== 0n;
  }

  /** About how many bytes of a member's memory the request takes. */
  get weight(): number {
    const { operation } = this.request;
    const hasOperations = operation?.$case === "commit" || operation?.$case === "batchRead";
    return this.size + (hasOperations ? OPERATION_WEIGHT * operation.value.operations.length : 0);
  }

  get isWanted(): boolean {
    return !this.isAbandoned || (this.isWrite && this.isNumbered);
  }

  /** Prefixes the request's paths with the client's root, before it is sent for the first time. */
  applyRoot(root: string): this {
    if (root) {
      this.request.operation = withRoot(root, this.request.operation);
      this.size = Request.encode(this.request).finish().length;
    }
    return this;
  }

  fail(why: GroveError): void {
    const mayBeApplied = this.isWrite && this.isNumbered;
    this.failed(errorOf(why.reason, why.message, why.metadata, mayBeApplied));
  }
}

/**
 * The unsent and in-flight requests of a session. Writes get their write numbers when first sent, and return to the
 * front of the queue when a stream breaks.
 */
export class Window {
  #outgoing = new Queue<Pending>();
  readonly #inFlight = new Map<bigint, Pending>();
  /** The numbers of completed writes that follow the first pending write. */
  readonly #responded = new Set<bigint>();
  /** All responses up to this write number have arrived. */
  acknowledged = 0n;
  #lastXid = 0n;
  #lastWrite = 0n;
  #writesInFlight = 0;
  #weightInFlight = 0;
  #inFlightMax = WAITING_MAX;
  writesMax = 1;
  requestBytesMax = 0;
  /** The request suspected of breaking streams: the oldest request when the last stream began or ended. */
  #suspect: Pending | undefined;
  /** The number of streams that carried the oldest request from their start, and broke before its response. */
  stalledStreams = 0;

  constructor(private readonly root: string) {}

  /** Adds a request at the end. Locks and watches have a higher limit, so that a full queue does not reject them. */
  add(pending: Pending): void {
    const limit = pending.scope === "client" ? WAITING_MAX : 2 * WAITING_MAX;
    if (this.#outgoing.length + this.#inFlight.size >= limit) {
      throw new OverloadedError(`too many pending requests: ${limit}`, "OVERLOADED", { limit: String(limit) });
    }
    this.#outgoing.push(pending.applyRoot(this.root));
  }

  /** A new stream is ready. It sends these requests before all others, in this order. */
  resume(requests: readonly Pending[]): void {
    this.#outgoing = new Queue([
      ...requests.map((pending) => pending.applyRoot(this.root)),
      ...this.#outgoing.toArray(),
    ]);
    this.#updateSuspect();
  }

  /** The oldest pending request, not counting watch registrations. */
  get oldest(): Pending | undefined {
    return this.#all().find((pending) => pending.isWanted && pending.scope !== "stream");
  }

  /**
   * Records that a ready stream broke. Returns the oldest request if it got no response during the whole stream, and so
   * may be the cause.
   */
  blame(): Pending | undefined {
    const suspect = this.#suspect === this.oldest ? this.#suspect : undefined;
    this.stalledStreams = suspect ? this.stalledStreams + 1 : 0;
    return suspect;
  }

  #updateSuspect(): void {
    const { oldest } = this;
    this.stalledStreams = oldest === this.#suspect ? this.stalledStreams : 0;
    this.#suspect = oldest;
  }

  get hasLargeInFlight(): boolean {
    return [...this.#inFlight.values()].some(({ size }) => size > LARGE_BYTES);
  }

  /** Whether there is nothing to send. */
  get isEmpty(): boolean {
    return this.#outgoing.length === 0;
  }

  /** Takes the requests that may be sent now. A large request is preceded by a heartbeat. */
  nextFrame(heartbeats: { beat(): void }): Requests | undefined {
    const requests: Request[] = [];
    let size = 0;
    for (let pending = this.#outgoing.first; pending; pending = this.#outgoing.first) {
      if (!pending.isWanted) {
        this.#outgoing.shift();
        continue;
      }
      if ((size > 0 && size + pending.size > FRAME_BYTES_MAX) || !this.#hasCapacity(pending)) {
        break;
      }
      this.#outgoing.shift();
      if (this.requestBytesMax > 0 && pending.size > this.requestBytesMax && !pending.isNumbered) {
        const facts = { actual: String(pending.size), limit: String(this.requestBytesMax) };
        const text = `the request has ${pending.size} bytes, the limit is ${this.requestBytesMax}`;
        pending.fail(errorOf("TOO_LARGE", text, facts));
        continue;
      }
      if (pending.size > LARGE_BYTES) {
        heartbeats.beat(); // Extends the lease now, because later heartbeats have to wait behind the large request.
      }
      this.#number(pending);
      this.#inFlight.set(pending.request.xid, pending);
      this.#writesInFlight += Number(pending.isWrite);
      this.#weightInFlight += pending.weight;
      requests.push(pending.request);
      size += pending.size;
    }
    return requests.length > 0 ? { requests, acknowledgedWriteNumber: this.acknowledged } : undefined;
  }

  #hasCapacity(pending: Pending): boolean {
    const isAlone = this.stalledStreams >= STALLS_TO_ISOLATE && this.#inFlight.has(this.#suspect?.request.xid ?? 0n);
    const isFull = this.#inFlight.size >= this.#inFlightMax || this.#weightInFlight >= WEIGHT_IN_FLIGHT_MAX;
    if (isFull || (isAlone && pending.scope !== "stream")) {
      return false;
    }
    return pending.isWrite
      ? this.#writesInFlight < this.writesMax
      : this.#inFlight.size - this.#writesInFlight < Math.min(READS_IN_FLIGHT_MAX, this.writesMax);
  }

  /** Returns an xid that no other request has. */
  nextXid(): bigint {
    return ++this.#lastXid;
  }

  #number(pending: Pending): void {
    if (!pending.isNumbered) {
      pending.request.xid = this.nextXid();
      pending.request.writeNumber = pending.isWrite ? ++this.#lastWrite : 0n;
    }
  }

  /** Returns the request in flight with this xid. */
  find(xid: bigint): Pending | undefined {
    return this.#inFlight.get(xid);
  }

  /** Records the response to a request in flight. */
  onResponse(pending: Pending): void {
    this.#inFlight.delete(pending.request.xid);
    this.#weightInFlight -= pending.weight;
    this.#inFlightMax = Math.min(WAITING_MAX, this.#inFlightMax + 1);
    if (pending.isWrite) {
      this.#writesInFlight--;
      this.#responded.add(pending.request.writeNumber);
      while (this.#responded.delete(this.acknowledged + 1n)) {
        this.acknowledged++;
      }
    }
  }

  /** A member ended the stream because too many requests were in flight: the next stream starts with half as many. */
  overloaded(): void {
    if (this.#inFlight.size > 0) {
      this.#inFlightMax = Math.max(1, Math.floor(Math.min(this.#inFlightMax, this.#inFlight.size) / 2));
    }
  }

  /** The stream has ended: requests in flight are resent, with the same numbers. */
  broken(): void {
    this.#outgoing = new Queue(this.#all().filter((pending) => pending.scope !== "stream"));
    this.#inFlight.clear();
    this.#weightInFlight = 0;
    this.#writesInFlight = 0;
    this.#updateSuspect();
  }

  /** The session has expired: its reads are resent in the next session, which numbers them again. */
  passReadsTo(next: Window): void {
    const staying = new Queue<Pending>();
    for (const pending of this.#all()) {
      if (pending.isWrite || pending.scope !== "client") {
        staying.push(pending);
      } else {
        pending.request.xid = 0n;
        next.#outgoing.push(pending);
      }
    }
    this.#inFlight.clear();
    this.#weightInFlight = 0;
    this.#outgoing = staying;
  }

  /** The session has ended: fails all requests. */
  end(why: GroveError): void {
    const all = this.#all();
    this.#inFlight.clear();
    this.#weightInFlight = 0;
    this.#outgoing = new Queue();
    all.forEach((pending) => pending.fail(why));
  }

  #all(): Pending[] {
    return [...this.#inFlight.values(), ...this.#outgoing.toArray()];
  }
}
