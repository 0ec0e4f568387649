import type { Calls } from "./calls.js";
import { Contenders, type Kind } from "./contenders.js";
import { BadVersionError, ClosedError, GroveError, NoAuthError, NoNodeError, SessionExpiredError } from "./errors.js";
import { choice, type CallOptions, type Created, type Data } from "./model.js";
import * as operations from "./operations.js";
import { abortable, patiently, pause, RETRY_DELAY_MS, sharedController } from "./waiting.js";

const PREFIXES = {
  grove: { lock: "lock-", election: "candidate-" },
  curator: { lock: "lock-", election: "latch-" },
  kazoo: { lock: "grove__lock__", election: "grove__lock__" },
} as const;

/** The library whose contenders on the same path must respect this one: it decides the name of the znode. */
export type Naming = keyof typeof PREFIXES;

/** How to contend for a lock or a leadership. */
export interface LockOptions extends CallOptions {
  /** `grove` by default. Whatever it is, this contender waits for earlier ones of Grove, Curator and kazoo. */
  readonly naming?: Naming | undefined;
}

/** A lock that is held, or a leadership. */
export class Held implements AsyncDisposable {
  /** Path of the holder's znode. A later holder may get the same path, so a commit needs {@link Held.check}. */
  readonly path: string;
  /** Grows with every holder. The protected resource refuses a token lower than the highest it has seen. */
  readonly fencingToken: bigint;
  readonly #client: Calls;
  readonly #lost = sharedController();
  #unguard = (): void => undefined;
  #removed: Promise<NoAuthError | undefined> | undefined;

  /** @internal */
  constructor(client: Calls, { path, stat }: Created) {
    this.path = path;
    this.fencingToken = stat.czxid;
    this.#client = client;
    this.#unguard = client.lease.guard(() => void this.#lose());
    void this.#watch();
  }

  /**
   * Aborted when the lock is no longer certain: the lease of the session ran out, or another client has deleted the
   * znode. A reconnect within the lease does no harm. Also aborted by the release. A lock that is lost stays lost:
   * the client deletes its znode as soon as it can.
   */
  get signal(): AbortSignal {
    if (this.#client.leaseRemainingMs() === 0) {
      void this.#lose(); // After the process was suspended, its timers may come too late.
    }
    return this.#lost.signal;
  }

  /** Whether the lock is held now, as far as this client can know. */
  get isCertain(): boolean {
    return !this.signal.aborted;
  }

  /** Returns the operation with which a commit fails once the ensemble no longer counts this client as the holder. */
  check(): operations.Operation<void> {
    return operations.check(this.path, { mzxid: this.fencingToken });
  }

  /**
   * Releases the lock; resolves when the next contender has it. Later writes take effect after the release. Fails with
   * `NoAuthError` when the client may not delete its znode any longer; it keeps trying.
   */
  async release(options: CallOptions = {}): Promise<void> {
    const refusal = await abortable(this.#lose(), options.signal);
    if (refusal) {
      throw refusal;
    }
  }

  /** Releases the lock without waiting for the answer. */
  [Symbol.asyncDispose](): Promise<void> {
    void this.#lose();
    return Promise.resolve();
  }

  /** Resolves when the znode is gone, or with the refusal to delete it. */
  #lose(): Promise<NoAuthError | undefined> {
    // The deletion is sent after this turn of the event loop, so the signal comes first.
    const removed = (this.#removed ??= new Promise((resolve) => {
      void remove(this.#client, this.path, this.fencingToken, resolve).then(() => resolve(undefined));
    }));
    if (!this.#lost.signal.aborted) {
      this.#unguard();
      this.#lost.abort(new NoNodeError(`the lock ${this.path} is not held any longer`, "NO_NODE"));
    }
    return removed;
  }

  async #watch(): Promise<void> {
    const [client, signal] = [this.#client, this.#lost.signal];
    const whileThere = async (): Promise<void> => {
      await using changes = client.watch(this.path, { types: ["deleted"], signal });
      while (await isThere(client, this.path, this.fencingToken, signal)) {
        await changes.next();
      }
    };
    // It fails at the release, and at the end of the session, which is the end of the znode.
    await patiently(whileThere, client.ended, signal).catch(() => undefined);
    await this.#lose();
  }
}

/** Takes a place in the queue at this path, and waits for its turn. The client's requests have no limit. @internal */
export async function contend(
  client: Calls,
  path: string,
  kind: Kind,
  data: Data | undefined,
  { naming = "grove", signal }: LockOptions,
): Promise<Held> {
  const prefix = choice(PREFIXES, naming, "naming")[kind];
  const abandon = (created: Created): void => void remove(client, created.path, created.stat.czxid);
  const creation = operations.create(`${path}/${prefix}`, data, { mode: "ephemeralSequential", parents: "container" });
  const own = await client.createOrUndo(creation, abandon, signal);
  const contenders = new Contenders(client, path, signal);

  /** It is read after other contenders: if it is still the same znode, they were those of its own queue. */
  const checkOwn = async (): Promise<void> => {
    if (!(await isThere(client, own.path, own.stat.czxid, signal))) {
      throw new NoNodeError(`the znode ${own.path} was deleted by another client`, "NO_NODE", { path: own.path });
    }
  };

  /** Returns whether it is the turn of the own znode; if not, only after something has changed. */
  const isTurn = async (): Promise<boolean> => {
    const earlier = await contenders.before(prefix, own.path.slice(path.length + 1));
    const nearest = earlier.at(-1);
    if (nearest === undefined) {
      await checkOwn();
      return true;
    }
    await using changes = client.watch(`${path}/${nearest}`, { types: ["deleted"], signal });
    const [isWaitedFor] = await Promise.all([
      client.exists(`${path}/${nearest}`, { signal }),
      contenders.refuseOtherKinds(kind, earlier),
      checkOwn(),
    ]);
    if (isWaitedFor) {
      await changes.next();
    }
    return false;
  };

  try {
    for (;;) {
      if (await patiently(isTurn, client.ended, signal)) {
        if (client.leaseRemainingMs() > 0) {
          return new Held(client, own);
        }
        await abortable(client.lease.changed(), signal);
      }
    }
  } catch (failure) {
    abandon(own);
    throw failure;
  }
}

/** Whether this is still the same znode: numbers start again when the parent was deleted. */
async function isThere(client: Calls, path: string, czxid: bigint, signal: AbortSignal | undefined): Promise<boolean> {
  return (await client.exists(path, { signal }))?.czxid === czxid;
}

/** Deletes an own znode, even if another client has set its data, however long it takes. Never fails. */
async function remove(client: Calls, path: string, czxid: bigint, refused?: (why: NoAuthError) => void): Promise<void> {
  let isChanged = false;
  while (!client.ended.aborted) {
    try {
      const stat = isChanged ? await client.exists(path) : { czxid, mzxid: czxid };
      if (stat?.czxid === czxid) {
        await client.delete(path, { mzxid: stat.mzxid });
      }
      return;
    } catch (failure) {
      if (failure instanceof BadVersionError) {
        isChanged = true;
      } else if (
        failure instanceof NoNodeError ||
        failure instanceof SessionExpiredError ||
        failure instanceof ClosedError ||
        !(failure instanceof GroveError)
      ) {
        return;
      } else {
        if (failure instanceof NoAuthError) {
          refused?.(failure);
        }
        await pause(RETRY_DELAY_MS, client.ended);
      }
    }
  }
}
