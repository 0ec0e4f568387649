import { checkCall, FUNCTION, optional, PATH } from "./arguments.js";
import type { Calls } from "./calls.js";
import { ClosedError, unlessMissing } from "./errors.js";
import { ExistsRequest } from "./generated/grove/v1/tree.js";
import { Listeners } from "./listeners.js";
import { parentOf, rejected, statOf, withJson, type Stat } from "./model.js";
import { scanPages } from "./pages.js";
import { quote } from "./secrets.js";
import type { State } from "./states.js";
import { abortable, isTransient, Backoff, sharedController } from "./waiting.js";
import type { Change, Watch } from "./watch.js";

/** A znode in a cache. All readers share it, so its data must not be changed. */
export interface CachedZnode extends Pick<Stat, "czxid" | "mzxid" | "version"> {
  /** Its path. */
  readonly path: string;
  /** Its data; null when it has none. */
  readonly data: Buffer | null;
}

/** A difference between two states of a cache. */
export interface CacheChange {
  /** The znode. */
  readonly path: string;
  /** Undefined when the znode is new. */
  readonly before: CachedZnode | undefined;
  /** Undefined when the znode is gone. */
  readonly after: CachedZnode | undefined;
}

/** The new state of some znodes; undefined for those that are gone. */
type Update = Map<string, CachedZnode | undefined>;

/**
 * A subtree in memory, which follows the ensemble. Its content is always a state that the subtree had at one zxid, so
 * the parts of a commit appear together. During an outage it keeps the last state.
 */
export class TreeCache implements AsyncDisposable {
  readonly #client: Calls;
  readonly #path: string;
  readonly #znodes = new Map<string, CachedZnode>();
  readonly #listeners: Listeners<readonly CacheChange[]>;
  readonly #end = sharedController();
  #loaded: (() => void) | undefined;
  #isFollowing = false;

  private constructor(client: Calls, path: string) {
    this.#client = client.withoutTimeout();
    this.#path = path;
    this.#listeners = new Listeners(client.channel.connection.log);
  }

  /** Returns a cache that has its first state. @internal */
  static async load(client: Calls, path: string, given: AbortSignal | undefined): Promise<TreeCache> {
    const cache = new TreeCache(client, path);
    const loaded = new Promise<void>((resolve, reject) => {
      cache.#loaded = resolve;
      cache.#run().catch(reject);
    });
    try {
      await client.withRequestTimeout(given, (signal) => abortable(loaded, signal));
    } catch (failure) {
      cache.close();
      throw failure;
    }
    return cache;
  }

  /**
   * False while the content may be stale: from a disconnect until the cache has caught up, while it rereads the subtree
   * or the ensemble rejects its requests, and after it has ended.
   */
  get isCurrent(): boolean {
    return this.#isFollowing && this.#client.isConnected && !this.#end.signal.aborted;
  }

  /** Returns a znode by its full path. Like all reads, it throws when the cache or its client has ended. */
  get(path: string): CachedZnode | undefined {
    checkCall("get", arguments, { path: PATH });
    this.#checkInside(path);
    return this.#content().get(path);
  }

  /** Returns the children of a znode, by default those of the top znode, sorted by path. */
  children(path = this.#path): CachedZnode[] {
    checkCall("children", arguments, { path: optional(PATH) });
    const start = `${parentOf(path)}/`;
    this.#checkInside(parentOf(path) || "/");
    const isChild = ({ path }: CachedZnode): boolean =>
      path.length > start.length && path.startsWith(start) && !path.includes("/", start.length);
    return byPath([...this.#content().values()].filter(isChild));
  }

  /** Returns all znodes, sorted by path. */
  all(): CachedZnode[] {
    checkCall("all", arguments, {});
    return byPath([...this.#content().values()]);
  }

  /**
   * Calls the listener after each change of the content, with the differences sorted by path; changes in quick
   * succession may be coalesced. The listener's failures are logged. Returns a function that removes the listener.
   */
  onChange(listener: (changes: readonly CacheChange[]) => unknown): () => void {
    checkCall("onChange", arguments, { listener: FUNCTION });
    return this.#listeners.add(listener);
  }

  /** Stops updating the cache, and frees the content. */
  close(): void {
    this.#end.abort(new ClosedError(`the cache of ${this.#path} is closed`, "CLOSED"));
    this.#znodes.clear();
  }

  /** Closes the cache. */
  [Symbol.asyncDispose](): Promise<void> {
    this.close();
    return Promise.resolve();
  }

  /** Rejects a path about which the cache knows nothing, so that its znode does not appear to be missing. */
  #checkInside(path: string): void {
    const isBelow = path.startsWith(this.#path === "/" ? "/" : `${this.#path}/`) && !path.endsWith("/");
    if (!isBelow && path !== this.#path) {
      throw rejected(`${quote(path)} is not a path in the cached subtree ${this.#path}`, { path });
    }
  }

  #content(): ReadonlyMap<string, CachedZnode> {
    this.#end.signal.throwIfAborted();
    this.#client.ended.throwIfAborted();
    return this.#znodes;
  }

  /**
   * Loads the subtree and keeps it up to date. Fails only before the first load; later rejections, such as after a
   * revoked permission, may be temporary and are retried.
   */
  async #run(): Promise<void> {
    const [client, { signal }] = [this.#client, this.#end];
    const retries = new Backoff();
    for (;;) {
      try {
        signal.throwIfAborted();
        await using watch = client.watch(this.#path, { recursive: true, withData: true, signal });
        watch.resyncsAfterExpiry = true;
        const forget = client.onState((state) => this.#interrupt(watch, state));
        try {
          for (;;) {
            const zxid = await this.#scan(watch);
            retries.succeeded();
            await this.#follow(watch, zxid);
            this.#isFollowing = false;
          }
        } finally {
          forget();
        }
      } catch (failure) {
        this.#isFollowing = false;
        const isOver = signal.aborted || client.ended.aborted || failure instanceof ClosedError;
        if (this.#loaded && (isOver || !isTransient(failure))) {
          throw failure;
        }
        if (isOver) {
          return;
        }
        const facts = { path: this.#path, reason: String(failure) };
        client.channel.connection.log.write(isTransient(failure) ? "warn" : "error", "cache_behind", facts);
        await retries.pause(signal, client.ended);
      }
    }
  }

  /**
   * After a disconnect, marks the cache as stale and wakes `#follow`, whose next response proves that the cache has
   * caught up.
   */
  #interrupt(watch: Watch, state: State): void {
    if (state !== "connected") {
      this.#isFollowing = false;
      watch.put({ type: "dataChanged", path: this.#path, zxid: 0n, data: null, stat: undefined }); // A dummy event.
    }
  }

  /** Replaces the content; returns the zxid up to which it includes all events. */
  async #scan(watch: Watch): Promise<bigint> {
    const { signal } = this.#end;
    const update: Update = new Map([...this.#znodes.keys()].map((path) => [path, undefined]));
    const read = async (): Promise<bigint> => {
      let first: bigint | undefined;
      for await (const { zxid, page } of scanPages(this.#client.channel, this.#path, { signal })) {
        first ??= zxid;
        page.nodes.forEach(({ path, data, stat }) => update.set(path, cached(path, data ?? null, statOf(stat))));
      }
      return first ?? 0n;
    };
    watch.takeUnread();
    const zxid = (await unlessMissing(read(), signal)) ?? 0n;
    watch.throwIfFailed();
    this.#apply(update);
    this.#isFollowing = true;
    this.#loaded?.();
    this.#loaded = undefined;
    return zxid;
  }

  /** Applies the events after a scan. Returns when a new scan is needed. */
  async #follow(watch: Watch, scanned: bigint): Promise<void> {
    const { signal } = this.#end;
    const probe = ExistsRequest.fromPartial({ path: this.#path });
    let changes: Change[] = [];
    for (;;) {
      const next = changes.length === 0 ? (await watch.next()).value : undefined;
      // A response arrives after all events up to its zxid, so this read shows up to which zxid the events are
      // complete.
      const { zxid } = await this.#client.request({ $case: "exists", value: probe }, signal);
      watch.throwIfFailed(); // A failed watch gets no events, so the response would not show that they are complete.
      changes = [...changes, ...(next ? [next] : []), ...watch.takeUnread()];
      const due = changes.filter((change) => change.zxid > scanned && change.zxid <= zxid);
      const last = [...new Map(due.map((change) => [change.path, change])).values()];
      if (changes.some(({ type }) => type === "resync") || last.some(({ isDataMissing }) => isDataMissing)) {
        return;
      }
      this.#apply(new Map(last.map(({ path, data, stat }) => [path, stat && cached(path, data, stat)])));
      this.#isFollowing = true;
      changes = changes.filter((change) => change.zxid > zxid);
    }
  }

  #apply(update: Update): void {
    this.#end.signal.throwIfAborted();
    const changes = [...update]
      .map(([path, after]) => ({ path, before: this.#znodes.get(path), after }))
      .filter(({ before, after }) => !isSame(before, after));
    changes.forEach(({ path, after }) => (after ? this.#znodes.set(path, after) : this.#znodes.delete(path)));
    if (changes.length > 0) {
      this.#listeners.notify(byPath(changes));
    }
  }
}

function cached(path: string, data: Buffer | null, { czxid, mzxid, version }: Stat): CachedZnode {
  // Copy the data: it is a slice of its frame, which would otherwise stay in memory.
  return withJson({ path, data: data && Buffer.from(data), czxid, mzxid, version });
}

/** Compares the data too, because zxids can repeat in a recreated ensemble. */
function isSame(a: CachedZnode | undefined, b: CachedZnode | undefined): boolean {
  const isSameStat = a?.mzxid === b?.mzxid && a?.czxid === b?.czxid && a?.version === b?.version;
  return isSameStat && (a?.data && b?.data ? a.data.equals(b.data) : a?.data === b?.data);
}

function byPath<T extends { readonly path: string }>(items: T[]): T[] {
  return items.sort((a, b) => (a.path < b.path ? -1 : 1));
}
