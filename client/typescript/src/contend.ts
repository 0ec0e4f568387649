import { CHOICE, optionsOf } from "./arguments.js";
import type { Calls } from "./calls.js";
import type { Claim, Naming } from "./claim.js";
import { Contenders } from "./contenders.js";
import { remove } from "./ephemerals.js";
import { NoNodeError } from "./errors.js";
import type { Response } from "./generated/grove/v1/session.js";
import { Held, stillExists } from "./held.js";
import { statOf, valueOf, type CallOptions, type Created, type Data } from "./model.js";
import * as operations from "./operations.js";
import { CALL } from "./options.js";
import type { TurnWatch } from "./turn.js";
import { abortable, withRetries, pause } from "./waiting.js";

const POLL_MS = 250;

/** How to contend for a lock or a leadership. */
export interface LockOptions extends CallOptions {
  /** `grove` by default. With any naming, this contender waits for earlier contenders of Grove, Curator and kazoo. */
  readonly naming?: Naming | undefined;
}

/** @internal */
export const LOCK_OPTIONS = optionsOf<LockOptions>({ naming: CHOICE, ...CALL });

/** Joins the queue at this path, and waits for the lock as long as the current session lives. @internal */
export async function contend(
  client: Calls,
  path: string,
  claim: Claim,
  signal: AbortSignal | undefined,
  data: Data = claim.note,
): Promise<Held> {
  const entry = await QueueEntry.take(client.ofSession(), path, claim, data, signal);
  try {
    for (;;) {
      if (await entry.isAcquired(true)) {
        return entry.held();
      }
    }
  } catch (failure) {
    client.channel.connection.aborted(failure);
    void entry.leave();
    throw failure;
  }
}

/** Like `contend`, but leaves the queue instead of waiting. The request timeout applies. @internal */
export function tryContend(
  client: Calls,
  path: string,
  claim: Claim,
  given: AbortSignal | undefined,
): Promise<Held | undefined> {
  return client.withRequestTimeout(given, async (signal) => {
    const entry = await QueueEntry.take(client.ofSession(), path, claim, claim.note, signal);
    try {
      if (await entry.isAcquired(false)) {
        return entry.held();
      }
    } catch (failure) {
      void entry.leave();
      throw failure;
    }
    await abortable(entry.leave(), signal);
    return undefined;
  });
}

/**
 * A contender's znode. The member notifies it when it acquires the lock; failing that, the contender reads the queue.
 */
class QueueEntry {
  private constructor(
    private readonly session: Calls,
    private readonly path: string,
    private readonly claim: Claim,
    private readonly own: Created,
    private readonly turn: TurnWatch,
    private readonly signal: AbortSignal | undefined,
  ) {}

  static async take(session: Calls, path: string, claim: Claim, data: Data, signal?: AbortSignal): Promise<QueueEntry> {
    const options = { mode: "ephemeralSequential", parents: claim.parents } as const;
    const { request, result } = operations.create(`${path}/${claim.prefix}`, data, options);
    const { connection } = session.channel;
    const turn = connection.watches.addTurn();
    // A reader requests no notification, because its queue position alone does not determine when it acquires the lock.
    const watch = claim.isReader ? undefined : { watchId: turn.watchId, places: claim.permits };
    const value = { ...valueOf(request, "create"), turn: watch };
    const undo = (late: Response): void => {
      const created = valueOf(late.result, "create");
      void remove(session, created.path, statOf(created.stat).czxid);
    };
    try {
      const response = (await session.request({ $case: "create", value }, signal, undo)).result;
      turn.handleResponse(valueOf(response, "create").turn);
      return new QueueEntry(session, path, claim, result(response), turn, signal);
    } catch (failure) {
      turn.end();
      throw failure;
    }
  }

  held(): Held {
    return new Held(this.session, this.own, this.turn);
  }

  /** Resolves when the znode is gone. */
  leave(): Promise<void> {
    this.turn.end();
    return remove(this.session, this.own.path, this.own.stat.czxid);
  }

  /** Returns whether this contender holds the lock, with a valid lease. With `waits`, false means: check again. */
  async isAcquired(waits: boolean): Promise<boolean> {
    const { session, turn, signal } = this;
    if (turn.status === "waiting") {
      if (waits) {
        await abortable(turn.changed(), signal);
      }
      return false;
    }
    while (turn.status === "come" || (await withRetries(() => this.#read(waits), session.ended, signal))) {
      if (session.leaseRemainingMs() > 0) {
        return true;
      }
      session.ended.throwIfAborted();
      await abortable(session.lease.changed(), signal);
    }
    return false;
  }

  async #read(waits: boolean): Promise<boolean> {
    const { session, path, claim, own, signal } = this;
    // The deletion of any other contender can free a permit.
    const isWatched = waits && claim.permits > 1;
    await using queue = isWatched
      ? session.watch(path || "/", { recursive: true, depth: 1, types: ["deleted"], signal })
      : undefined;
    const awaited = await new Contenders(session, path, signal).awaited(claim, own.path.slice(path.length + 1));
    const isUnreadable = awaited?.note === undefined; // An unreadable znode's deletion sends no event, so it is polled.
    if (!awaited || !waits || queue || isUnreadable) {
      await this.#checkOwn();
      await (awaited && waits && (isUnreadable ? pause(POLL_MS, session.ended, signal) : queue?.next()));
      return !awaited;
    }
    const other = `${path}/${awaited.name}`;
    await using deletions = session.watch(other, { types: ["deleted"], signal });
    await using ownDeletion = session.watch(own.path, { types: ["deleted"], signal });
    const [isWaitedFor] = await Promise.all([session.exists(other, { signal }), this.#checkOwn()]);
    await (isWaitedFor && Promise.race([deletions.next(), ownDeletion.next()]));
    return false;
  }

  /**
   * Fails if this contender's znode was deleted or replaced. Call after reading the other contenders, to prove that
   * they belong to the same queue.
   */
  async #checkOwn(): Promise<void> {
    const { path, stat } = this.own;
    if (!(await stillExists(this.session, path, stat.czxid, this.signal))) {
      throw new NoNodeError(`the znode ${path} was deleted by another client`, "NO_NODE", { path });
    }
  }
}
