import type { Log } from "./log.js";

const FIRST_WARNING_MS = 3_000;
const WARNING_INTERVAL_MS = 30_000;
const UNTRIED_WAIT_MS = 1_000;
const ADDRESSES_MAX = 9;
const PROBLEM_LENGTH_MAX = 400;

/** Remembers why the client has no connection, and warns about it at a limited rate. @internal */
export class Outage {
  /** The last problem of each address that was tried since the client was last connected. */
  readonly #problems = new Map<string, string>();
  #timer: NodeJS.Timeout | undefined;
  /** Runs for one interval after each warning, also across outages. */
  #muteTimer: NodeJS.Timeout | undefined;
  #isDue = false;
  #hasWarned = false;
  #isStopped = false;

  constructor(
    private readonly configured: readonly string[],
    private readonly log: Log,
  ) {}

  /** Names each address that was tried, with its last problem; undefined before the first attempt of an outage. */
  get summary(): string | undefined {
    const problems = [...this.#problems.values()];
    const more = problems.length > ADDRESSES_MAX ? [`and ${problems.length - ADDRESSES_MAX} more addresses`] : [];
    return problems.length > 0 ? [...problems.slice(0, ADDRESSES_MAX), ...more].join("; ") : undefined;
  }

  /** An attempt to connect to this address begins. */
  trying(address: string): void {
    this.failed(address, this.#problems.get(address) ?? "no response yet");
  }

  /** Records why the member at this address does not accept requests. */
  failed(address: string, problem: string): void {
    if (this.#problems.size === 0 && !this.#isStopped) {
      this.#checkAfter(FIRST_WARNING_MS);
    }
    const text = problem.includes(address) ? problem : `member ${address}: ${problem}`;
    this.#problems.set(address, text.slice(0, PROBLEM_LENGTH_MAX));
  }

  /** Warns without the usual delay, if there is an outage. The rate limit still applies. */
  warnNow(): void {
    if (this.#problems.size > 0 && !this.#isStopped) {
      this.#isDue = true;
      this.#warn();
    }
  }

  /** The member at this address accepts requests. */
  connected(member: string): void {
    if (this.#hasWarned) {
      this.log.alert("recovered", { member });
    }
    clearTimeout(this.#timer);
    this.#problems.clear();
    this.#isDue = this.#hasWarned = false;
  }

  /** Ends the warnings, because the client is closing or has ended. */
  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    clearTimeout(this.#muteTimer);
  }

  #checkAfter(delayMs: number): void {
    this.#timer = setTimeout(() => {
      // One unresponsive member can use up the whole delay, which is no outage if another member is available.
      if (this.configured.every((address) => this.#problems.has(address))) {
        this.#isDue = true;
        this.#warn();
      } else {
        this.#checkAfter(UNTRIED_WAIT_MS);
      }
    }, delayMs);
  }

  #warn(): void {
    if (this.#isDue && !this.#muteTimer) {
      this.#hasWarned = true;
      this.#muteTimer = setTimeout(() => {
        this.#muteTimer = undefined;
        this.#warn();
      }, WARNING_INTERVAL_MS);
      this.log.alert("cannot_connect", { reason: this.summary ?? "" });
    }
  }
}
