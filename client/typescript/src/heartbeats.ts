import { now, type Lease, type Moment } from "./lease.js";
import type { Stream } from "./stream.js";

/** The heartbeats of one stream: they extend the lease, and detect an unresponsive member. */
export class Heartbeats {
  /** The send times of the unacknowledged heartbeats. */
  readonly #waiting: Moment[] = [];
  #timer: NodeJS.Timeout;

  /** `requestedAt` is when the open or attach was sent. */
  constructor(
    private readonly stream: Stream,
    private readonly lease: Lease,
    requestedAt: Moment,
    private readonly confirmationLimitMs: number,
    private readonly window: { readonly acknowledged: bigint; readonly hasLargeInFlight: boolean },
  ) {
    lease.confirmed(requestedAt);
    this.#timer = this.#beatAfter(requestedAt);
    this.#expect();
  }

  /** The oldest heartbeat was acknowledged. */
  acknowledge(): void {
    const sent = this.#waiting.shift();
    if (sent) {
      this.lease.confirmed(sent);
    }
    this.#expect();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #beatAfter(last: Moment): NodeJS.Timeout {
    return setTimeout(() => this.beat(), Math.max(0, last.steady + this.lease.timeoutMs / 3 - performance.now()));
  }

  /** Sends a heartbeat now, and schedules the next. */
  beat(): void {
    this.stop();
    const sent = now();
    this.stream.write({ $case: "heartbeat", value: { acknowledgedWriteNumber: this.window.acknowledged } });
    this.#timer = this.#beatAfter(sent);
    if (this.#waiting.push(sent) === 1) {
      this.#expect();
    }
  }

  #expect(): void {
    if (this.#waiting.length > 0) {
      // During an upload, a member sends a WINDOW_UPDATE only after each 512 KiB.
      const uploadMs = this.window.hasLargeInFlight ? this.lease.timeoutMs / 2 : 0;
      // A proxy sends control frames even if its member is dead, so they count as a sign of life only during an upload.
      const isUploading = (): boolean => this.window.hasLargeInFlight && this.lease.remainingMs() > 0;
      this.stream.timeout.limitSilence(Math.max(this.confirmationLimitMs, uploadMs), isUploading);
    } else {
      this.stream.timeout.clear();
    }
  }
}
