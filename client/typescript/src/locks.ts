import { checkCall, numberRule } from "./arguments.js";
import type { Calls } from "./calls.js";
import { Claim } from "./claim.js";
import { contend, LOCK_OPTIONS, tryContend, type LockOptions } from "./contend.js";
import type { Held } from "./held.js";
import { parentOf, type CallOptions } from "./model.js";
import { CALL_OPTIONS } from "./options.js";

const PERMITS_MAX = 1_000;

/** @internal */
export const PERMITS = numberRule(
  `an integer from 1 to ${PERMITS_MAX}`,
  (permits) => Number.isInteger(permits) && permits >= 1 && permits <= PERMITS_MAX,
);

/**
 * A lock that many readers hold together, or one writer alone, in the order of the requests. `Client.lock` on the same
 * path counts as a writer. Not reentrant: a reader that requests the write lock deadlocks.
 */
export class ReadWriteLock {
  readonly #client: Calls;
  readonly #path: string;

  /** @internal */
  constructor(client: Calls, path: string) {
    this.#client = client;
    this.#path = parentOf(path);
  }

  /** Waits until no earlier writer is left. */
  async read(options: LockOptions = {}): Promise<Held> {
    checkCall("read", arguments, { options: LOCK_OPTIONS });
    return contend(this.#client, this.#path, new Claim("reader", options.naming), options.signal);
  }

  /** Like `read`; returns undefined instead of waiting. */
  async tryRead(options: LockOptions = {}): Promise<Held | undefined> {
    checkCall("tryRead", arguments, { options: LOCK_OPTIONS });
    return tryContend(this.#client, this.#path, new Claim("reader", options.naming), options.signal);
  }

  /** Waits until no earlier reader or writer is left. */
  async write(options: LockOptions = {}): Promise<Held> {
    checkCall("write", arguments, { options: LOCK_OPTIONS });
    return contend(this.#client, this.#path, new Claim("writer", options.naming), options.signal);
  }

  /** Like `write`; returns undefined instead of waiting. */
  async tryWrite(options: LockOptions = {}): Promise<Held | undefined> {
    checkCall("tryWrite", arguments, { options: LOCK_OPTIONS });
    return tryContend(this.#client, this.#path, new Claim("writer", options.naming), options.signal);
  }
}

/** A lock with a fixed number of permits, granted in request order. All contenders must use the same number. */
export class Semaphore {
  readonly #client: Calls;
  readonly #path: string;
  readonly #claim: Claim;

  /** @internal */
  constructor(client: Calls, path: string, permits: number) {
    this.#client = client;
    this.#path = parentOf(path);
    this.#claim = new Claim("lock", "grove", permits);
  }

  /** Waits for a permit. Fails with `BadArgumentsError` when the path is in use with another number of permits. */
  async acquire(options: CallOptions = {}): Promise<Held> {
    checkCall("acquire", arguments, { options: CALL_OPTIONS });
    return contend(this.#client, this.#path, this.#claim, options.signal);
  }

  /** Like `acquire`; returns undefined instead of waiting. */
  async tryAcquire(options: CallOptions = {}): Promise<Held | undefined> {
    checkCall("tryAcquire", arguments, { options: CALL_OPTIONS });
    return tryContend(this.#client, this.#path, this.#claim, options.signal);
  }
}
