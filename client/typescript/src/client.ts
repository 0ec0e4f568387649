import { checkCall, OPTIONAL_DATA, PATH } from "./arguments.js";
import { TreeCache } from "./cache.js";
import { Calls } from "./calls.js";
import { Claim } from "./claim.js";
import { Connection } from "./connection.js";
import { contend, LOCK_OPTIONS, tryContend, type LockOptions } from "./contend.js";
import { Counter } from "./counter.js";
import { Election } from "./election.js";
import { keep, KEEP_OPTIONS, recreateAll, type KeepOptions } from "./ephemerals.js";
import { RequestTimeoutError, withCaller } from "./errors.js";
import { Group } from "./group.js";
import type { Held } from "./held.js";
import { Kept } from "./kept.js";
import { PERMITS, ReadWriteLock, Semaphore } from "./locks.js";
import { parentOf, rejected, type CallOptions, type Created, type Data } from "./model.js";
import { CALL_OPTIONS } from "./options.js";
import { CLIENT_OPTIONS, SERVERS, settingsOf, type ClientOptions, type Settings } from "./settings.js";
import { waitFor } from "./waiting.js";

/**
 * A session with an ensemble, which provides all operations.
 *
 * Requests take effect in the order of the calls, even when many are awaited concurrently. A write is applied exactly
 * once, even across failures; reads never go back in time. Every call can fail with a `GroveError`.
 *
 * Zxids, session ids, fencing tokens and counters are `bigint`; all other numbers are `number`.
 */
export class Client extends Calls {
  private constructor(connection: Connection, settings: Settings) {
    if (!(connection instanceof Connection)) {
      throw rejected("a client has no public constructor; use await Client.connect(servers, options)");
    }
    const { requestTimeoutMs: timeoutMs, traceContext, continues } = settings;
    super({ connection, kept: new Kept(continues), trace: traceContext, timeoutMs, session: undefined });
    connection.renewed = () => recreateAll(this);
  }

  /**
   * Opens a session. `servers` are the members, `host:port`, as a list or separated by commas. Fails with
   * `RequestTimeoutError` when no member opens it in time.
   */
  static async connect(servers: string | readonly string[], options: ClientOptions = {}): Promise<Client> {
    checkCall("connect", arguments, { servers: SERVERS, options: CLIENT_OPTIONS });
    const { signal } = options;
    const settings = settingsOf(servers, options);
    signal?.throwIfAborted();
    const connection = new Connection(settings);
    const late = (): Error =>
      new RequestTimeoutError(`could not open a session in time: ${connection.problem}`, "REQUEST_TIMEOUT");
    try {
      await waitFor(connection.opened, settings.requestTimeoutMs, late, signal);
    } catch (failure) {
      await connection.close(0);
      throw withCaller(failure, signal);
    }
    return new Client(connection, settings);
  }

  /**
   * Creates an ephemeral, and missing parents as persistent znodes. With `continueAfterExpiry`, each new session
   * recreates it, with the data that this client has last written, until this client deletes it. Fails like `create`.
   */
  async keepEphemeral(path: string, data?: Data, options: KeepOptions = {}): Promise<Created> {
    checkCall("keepEphemeral", arguments, { path: PATH, data: OPTIONAL_DATA, options: KEEP_OPTIONS });
    return keep(this, path, data, options);
  }

  /** Reads a subtree, which need not exist, into a cache that follows it until it is closed. */
  async cache(path: string, options: CallOptions = {}): Promise<TreeCache> {
    checkCall("cache", arguments, { path: PATH, options: CALL_OPTIONS });
    return TreeCache.load(this, path, options.signal);
  }

  /** Returns the counter at this path. */
  counter(path: string): Counter {
    checkCall("counter", arguments, { path: PATH });
    return new Counter(this, path);
  }

  /**
   * Waits for the lock at this path, which one client holds, in the order of the requests: `await using lock = await
   * client.lock("/x")`. An aborted wait leaves no znode behind. Not reentrant. Fails with `BadArgumentsError` when the
   * path is in use as an election or a semaphore.
   */
  async lock(path: string, options: LockOptions = {}): Promise<Held> {
    checkCall("lock", arguments, { path: PATH, options: LOCK_OPTIONS });
    return contend(this, parentOf(path), new Claim("lock", options.naming), options.signal);
  }

  /** Takes the lock at this path if it is free; returns undefined otherwise. */
  async tryLock(path: string, options: LockOptions = {}): Promise<Held | undefined> {
    checkCall("tryLock", arguments, { path: PATH, options: LOCK_OPTIONS });
    return tryContend(this, parentOf(path), new Claim("lock", options.naming), options.signal);
  }

  /** Returns the read-write lock at this path. */
  readWriteLock(path: string): ReadWriteLock {
    checkCall("readWriteLock", arguments, { path: PATH });
    return new ReadWriteLock(this, path);
  }

  /** Returns the semaphore at this path, with 1 to 1,000 permits. */
  semaphore(path: string, permits: number): Semaphore {
    checkCall("semaphore", arguments, { path: PATH, permits: PERMITS });
    return new Semaphore(this, path, permits);
  }

  /** Returns the election at this path. */
  election(path: string): Election {
    checkCall("election", arguments, { path: PATH });
    return new Election(this, path);
  }

  /** Returns the group at this path. */
  group(path: string): Group {
    checkCall("group", arguments, { path: PATH });
    return new Group(this, path);
  }
}
