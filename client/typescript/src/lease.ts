const CHECK_MS_MAX = 1_000;
/** The share of the timeout that counts: the clocks of client and leader may run at different rates. */
const CERTAIN_SHARE = 1 - 1 / 50;

/** A moment by two clocks, in milliseconds: one stops while the machine is suspended, the other can be set. */
export interface Moment {
  readonly steady: number;
  readonly wall: number;
}

/** Returns the present moment. */
export function now(): Moment {
  return { steady: performance.now(), wall: Date.now() };
}

/** How long the session lives in any case: its timeout, from the sending of the last frame that a leader confirmed. */
export class Lease {
  #since: Moment | undefined;
  #isEnded = false;
  readonly #guards = new Set<() => void>();
  #timer: NodeJS.Timeout | undefined;
  #change: Promise<void> | undefined;
  #announce: (() => void) | undefined;

  constructor(public timeoutMs: number) {}

  /** The open, attach or heartbeat that was sent then is answered. No answer to a request proves as much. */
  confirmed(sent: Moment): void {
    if (!this.#isEnded) {
      this.#set(sent);
    }
  }

  /** The session has ended, or is about to. */
  ended(): void {
    this.#isEnded = true;
    this.#set(undefined);
  }

  /** Resolves at the next confirmation, or when the session has ended. */
  changed(): Promise<void> {
    return this.#isEnded ? Promise.resolve() : (this.#change ??= new Promise((resolve) => (this.#announce = resolve)));
  }

  #set(since: Moment | undefined): void {
    this.#since = since;
    this.#announce?.();
    this.#change = undefined;
    this.#check();
  }

  /** Milliseconds that are certain. Of the two clocks the faster counts, since members do not stop with this machine. */
  remainingMs(): number {
    if (!this.#since) {
      return 0;
    }
    const present = now();
    const elapsed = Math.max(present.steady - this.#since.steady, present.wall - this.#since.wall);
    return Math.max(0, this.timeoutMs * CERTAIN_SHARE - elapsed);
  }

  /** Calls `lost` once as soon as nothing is certain; the returned function ends that. */
  guard(lost: () => void): () => void {
    this.#guards.add(lost);
    this.#check();
    return () => {
      this.#guards.delete(lost);
      if (this.#guards.size === 0) {
        clearTimeout(this.#timer);
      }
    };
  }

  #check(): void {
    clearTimeout(this.#timer);
    const remaining = this.remainingMs();
    if (remaining === 0) {
      const guards = [...this.#guards];
      this.#guards.clear();
      guards.forEach((lost) => lost());
    } else if (this.#guards.size > 0) {
      // A timer stops while the machine is suspended, so it is a short one.
      this.#timer = setTimeout(() => this.#check(), Math.min(remaining + 1, CHECK_MS_MAX));
    }
  }
}
