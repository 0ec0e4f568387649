import { checkCall } from "./arguments.js";
import type { Calls } from "./calls.js";
import { remove } from "./ephemerals.js";
import { NoNodeError, type NoAuthError } from "./errors.js";
import type { CallOptions, Created } from "./model.js";
import * as operations from "./operations.js";
import { CALL_OPTIONS } from "./options.js";
import type { TurnWatch } from "./turn.js";
import { abortable, withRetries, pause, sharedController } from "./waiting.js";

const DISPOSAL_WAIT_MS_MAX = 2_000;

/** An acquired lock, permit or leadership. It belongs to one session, and is never reacquired automatically. */
export class Held implements AsyncDisposable {
  /** Path of the holder's znode. A later holder may get the same path, so a commit needs {@link Held.check}. */
  readonly path: string;
  /** Increases with every holder. The protected resource rejects a token lower than the highest it has seen. */
  readonly fencingToken: bigint;
  readonly #client: Calls;
  readonly #turn: TurnWatch;
  readonly #lost = sharedController();
  #unguard = (): void => undefined;
  #removed: Promise<NoAuthError | undefined> | undefined;

  /** @internal */
  constructor(client: Calls, { path, stat }: Created, turn: TurnWatch) {
    this.path = path;
    this.fencingToken = stat.czxid;
    this.#client = client;
    this.#turn = turn;
    this.#unguard = client.lease.guard(() => this.#lose("the lease has ended"));
    void this.#watch();
  }

  /**
   * Aborted when the lock is no longer guaranteed: the lease of the session ran out, or another client has deleted the
   * znode. A reconnect within the lease does no harm. Also aborted by the release. A lock that is lost stays lost: the
   * client deletes its znode as soon as it can.
   */
  get signal(): AbortSignal {
    if (this.#client.leaseRemainingMs() === 0) {
      this.#lose("the lease has ended"); // Checked here too, because timers may fire late after a process suspend.
    }
    return this.#lost.signal;
  }

  /** Whether the lock is held now, as far as this client can know. */
  get isCertain(): boolean {
    return !this.signal.aborted;
  }

  /** Returns a check that makes a commit fail once this client no longer holds the lock. */
  check(): operations.Operation<void> {
    checkCall("check", arguments, {});
    return operations.check(this.path, { mzxid: this.fencingToken });
  }

  /**
   * Releases the lock; resolves when the next contender has it. Later writes take effect after the release. Fails with
   * `NoAuthError` when the client may not delete its znode any longer; it keeps trying.
   */
  async release(options: CallOptions = {}): Promise<void> {
    checkCall("release", arguments, { options: CALL_OPTIONS });
    const rejection = await abortable(this.#end(), options.signal);
    if (rejection) {
      throw rejection;
    }
  }

  /**
   * Releases the lock. Waits for the response, so that the process can exit afterwards, but for at most 2 s and no
   * longer than the lease. The release then continues in the background. Never fails.
   */
  async [Symbol.asyncDispose](): Promise<void> {
    const released = new AbortController();
    void this.#end().then(() => released.abort());
    await pause(Math.min(DISPOSAL_WAIT_MS_MAX, this.#client.leaseRemainingMs()), released.signal);
  }

  #lose(reason: string): void {
    if (!this.#removed) {
      void this.#end();
      this.#client.channel.connection.log.write("warn", "lock_lost", { path: this.path, reason });
    }
  }

  /** Resolves when the znode is gone, or with the error if the deletion is not permitted. */
  #end(): Promise<NoAuthError | undefined> {
    // The deletion is sent only after this iteration of the event loop, so `signal` is aborted before the lock passes
    // on.
    const removed = (this.#removed ??= new Promise((resolve) => {
      void remove(this.#client, this.path, this.fencingToken, resolve).then(() => resolve(undefined));
    }));
    if (!this.#lost.signal.aborted) {
      this.#unguard();
      this.#turn.end();
      this.#lost.abort(new NoNodeError(`the lock ${this.path} is no longer held`, "NO_NODE"));
    }
    return removed;
  }

  async #watch(): Promise<void> {
    const [client, signal] = [this.#client, this.#lost.signal];
    const awaitDeletion = async (): Promise<void> => {
      await using changes = client.watch(this.path, { types: ["deleted"], signal });
      while (await stillExists(client, this.path, this.fencingToken, signal)) {
        await changes.next();
      }
    };
    while (this.#turn.status === "come") {
      await this.#turn.changed();
    }
    if (this.#turn.status === "untold" && !signal.aborted) {
      // This wait fails when the lock is released or the session ends; the znode is deleted in both cases.
      await withRetries(awaitDeletion, client.ended, signal).catch(() => undefined);
    }
    this.#lose("its znode is gone, or may not be read");
  }
}

/**
 * Whether the znode at this path still has this czxid. The path alone proves nothing: sequence numbers restart when the
 * parent is deleted. @internal
 */
export async function stillExists(client: Calls, path: string, czxid: bigint, signal?: AbortSignal): Promise<boolean> {
  return (await client.exists(path, { signal }))?.czxid === czxid;
}
