import { OverloadedError, refusalOf, withCaller, type GroveError } from "./errors.js";
import { EventType, type AddWatchRequest, type WatchEvent } from "./generated/grove/v1/watch.js";
import { choice, statOf, withJson, type Stat } from "./model.js";
import { Queue } from "./queue.js";
import { onAbort } from "./waiting.js";
import { Pending, type Operation } from "./window.js";

const UNREAD_MAX = 10_000;
const UNREAD_BYTES_MAX = 16 * 1024 * 1024;
const TYPES = {
  /** The znode was created. */
  created: EventType.EVENT_TYPE_NODE_CREATED,
  /** The znode was deleted. */
  deleted: EventType.EVENT_TYPE_NODE_DELETED,
  /** The znode's data was set. */
  dataChanged: EventType.EVENT_TYPE_NODE_DATA_CHANGED,
  /** A child of the znode was created or deleted. */
  childrenChanged: EventType.EVENT_TYPE_NODE_CHILDREN_CHANGED,
  /** Changes may be missing: read the state again. The watch continues. */
  resync: EventType.EVENT_TYPE_RESYNC,
} as const;
const NAMES = new Map(Object.entries(TYPES).map(([name, type]) => [type as EventType, name as ChangeType]));

/** What happened to a znode. `resync` means that changes may be missing: read the state again. */
export type ChangeType = keyof typeof TYPES;

/** Returns the value in the protocol. */
export function eventTypeOf(type: ChangeType): EventType {
  return choice(TYPES, type, "type of change");
}

/** A change of a znode. `JSON.stringify` writes its zxid as decimal text. */
export interface Change {
  /** What happened. */
  readonly type: ChangeType;
  /** The znode. */
  readonly path: string;
  /** Zxid of the write that caused it. */
  readonly zxid: bigint;
  /** With `withData`: the data after the change; null when the znode has none or is gone, or with `isDataMissing`. */
  readonly data: Buffer | null;
  /** With `withData`: the metadata after the change; undefined when the znode is gone, or with `isDataMissing`. */
  readonly stat: Stat | undefined;
  /**
   * With `withData`: true when `data` and `stat` say nothing about the znode, which has to be read. The member no
   * longer keeps the state after this change, or the same commit has deleted the znode, or the type is `resync`.
   */
  readonly isDataMissing?: boolean;
}

/** Returns a change for one watch, which shares nothing with that of another. */
function changeOf(
  type: ChangeType,
  { path, zxid, node }: Pick<WatchEvent, "path" | "zxid" | "node">,
  { filter }: AddWatchRequest,
): Change {
  const own = filter?.withData ? node : undefined;
  const [data, stat] = [own?.data ? Buffer.from(own.data) : null, own?.stat && statOf(own.stat)];
  const isDataMissing = filter?.withData && !own && type !== "deleted";
  return withJson({ type, path, zxid, data, stat, ...(isDataMissing ? { isDataMissing } : {}) });
}

function bytesOf({ path, data }: Change): number {
  return path.length + (data?.length ?? 0);
}

const ignore = (): void => undefined;

interface Reader {
  resolve(result: IteratorResult<Change, undefined>): void;
  reject(why: unknown): void;
}

type End = { readonly why: unknown } | "removed";

/**
 * The changes of a znode, or of a whole subtree: `for await (const change of client.watch("/app"))`.
 *
 * It is registered when it is made, before all later requests of its client: a state that is read afterwards, and the
 * changes, have no gap in between. It is removed at the end of its loop, or of its block with `await using`. It fails
 * with the error of the session when this one ends. A program that leaves 10,000 changes or 16 MiB unread receives one
 * `resync` instead of them.
 */
export class Watch implements AsyncIterableIterator<Change, undefined>, AsyncDisposable {
  #unread = new Queue<Change>();
  #unreadBytes = 0;
  readonly #readers = new Queue<Reader>();
  #end: End | undefined;
  readonly #remove: () => void;
  readonly #signal: AbortSignal | undefined;
  readonly #forgetSignal: () => void;

  /** @internal */
  constructor(
    private readonly request: AddWatchRequest,
    remove: () => void,
    signal: AbortSignal | undefined,
  ) {
    this.#remove = remove;
    this.#signal = signal;
    this.#forgetSignal = onAbort(signal, () => this.#cancel({ why: signal?.reason }));
  }

  /** Waits for the next change. */
  async next(): Promise<IteratorResult<Change, undefined>> {
    const change = this.#unread.shift();
    if (change) {
      this.#unreadBytes -= bytesOf(change);
      return { done: false, value: change };
    }
    try {
      return await new Promise((resolve, reject) => {
        if (this.#end) {
          this.#settle({ resolve, reject }, this.#end);
        } else {
          this.#readers.push({ resolve, reject });
        }
      });
    } catch (failure) {
      throw withCaller(failure, this.#signal);
    }
  }

  /** Removes the watch. */
  return(): Promise<IteratorResult<Change, undefined>> {
    this.#cancel("removed");
    return Promise.resolve({ done: true, value: undefined });
  }

  /** Removes the watch. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }

  /** Returns this watch. */
  [Symbol.asyncIterator](): this {
    return this;
  }

  /** @internal */
  put(change: Change): void {
    const reader = this.#readers.shift();
    if (reader) {
      reader.resolve({ done: false, value: change });
      return;
    }
    if (this.#unread.length >= UNREAD_MAX || this.#unreadBytes >= UNREAD_BYTES_MAX) {
      this.#dropUnread();
      change = changeOf("resync", { path: this.request.path, zxid: change.zxid, node: undefined }, this.request);
    }
    this.#unreadBytes += bytesOf(change);
    this.#unread.push(change);
  }

  /** @internal */
  fail(why: unknown): void {
    this.#finish({ why });
  }

  #dropUnread(): void {
    this.#unread = new Queue();
    this.#unreadBytes = 0;
  }

  #cancel(end: End): void {
    this.#remove();
    this.#dropUnread();
    this.#finish(end);
  }

  #finish(end: End): void {
    this.#forgetSignal();
    this.#end ??= end;
    for (let reader = this.#readers.shift(); reader; reader = this.#readers.shift()) {
      this.#settle(reader, this.#end);
    }
  }

  #settle(reader: Reader, end: End): void {
    if (end === "removed") {
      reader.resolve({ done: true, value: undefined });
    } else {
      reader.reject(end.why);
    }
  }
}

/** Where a watch resumes: events up to `zxid` were received, and `atZxid` of them had this very zxid. */
class Place {
  /** No member has ever confirmed the watch. */
  isNewWatch = true;
  /** No member has confirmed the watch since it was made, or since its last stream ended. */
  #isMoving = true;
  #fromZxid: bigint;
  #zxid = 0n;
  #atZxid = 0;
  #toSkip = 0;

  /** `seen` is the highest zxid that the client had seen when the watch was made. */
  constructor(
    readonly watch: Watch,
    readonly request: AddWatchRequest,
    seen: bigint,
  ) {
    this.#fromZxid = seen;
  }

  registered(): void {
    this.isNewWatch = false;
    this.#isMoving = false;
  }

  /** Returns the zxid from which the watch resumes at a new stream. */
  moved(complete: bigint): bigint {
    const before = this.#zxid - 1n;
    const from = !this.#isMoving ? complete : before > this.#fromZxid ? before : this.#fromZxid;
    this.#fromZxid = from;
    this.#toSkip = this.#zxid > from ? this.#atZxid : 0;
    this.#isMoving = true;
    return from;
  }

  resynced(zxid: bigint): void {
    this.#zxid = zxid + 1n;
    this.#atZxid = 0;
    this.#toSkip = 0;
  }

  isNew(zxid: bigint): boolean {
    if (zxid < this.#zxid) {
      return false;
    }
    if (zxid > this.#zxid) {
      this.#zxid = zxid;
      this.#atZxid = 0;
      this.#toSkip = 0;
    }
    if (this.#toSkip > 0) {
      this.#toSkip--;
      return false;
    }
    this.#atZxid++;
    return true;
  }
}

/**
 * The watches of a client. No event is missed: all events up to `#complete` were received, since answers come after the
 * events before them.
 *
 * An event does not prove that much, because several may have the same zxid and the stream may break between them. So a
 * watch resumes from there and skips what it has delivered of the next zxid.
 */
export class Watches {
  readonly #all = new Map<bigint, Place>();
  #lastId = 0n;
  #complete = 0n;
  #end: GroveError | undefined;

  constructor(
    private readonly send: (operation: Operation, answered: Pending["answered"], failed: Pending["failed"]) => void,
  ) {}

  /** Registers a watch. If its stream ends before the answer, or there is none, the watch resumes from `seen`. */
  add(request: AddWatchRequest, seen: bigint, signal: AbortSignal | undefined): Watch {
    signal?.throwIfAborted();
    const id = ++this.#lastId;
    const watch = new Watch(request, () => this.#remove(id), signal);
    if (this.#end) {
      watch.fail(this.#end);
      return watch;
    }
    const place = new Place(watch, { ...request, watchId: id }, seen);
    this.send({ $case: "addWatch", value: place.request }, this.#follow(id, place), (why) => watch.fail(why));
    this.#all.set(id, place);
    return watch;
  }

  #follow(id: bigint, place: Place): Pending["answered"] {
    return ({ result }) => {
      if (result?.$case === "error") {
        this.#all.delete(id);
        place.watch.fail(refusalOf(result.value));
      } else {
        place.registered();
      }
    };
  }

  /** Whether a member has no room for a new watch. Only that watch fails: each new stream would end alike. */
  isExcess({ request: { operation } }: Pending, { metadata }: GroveError): boolean {
    const isNew = operation?.$case === "addWatch" && (this.#all.get(operation.value.watchId)?.isNewWatch ?? true);
    return isNew && ("tenant" in metadata || ["watches", "watches_bytes"].includes(metadata["limited_by"] ?? ""));
  }

  #remove(id: bigint): void {
    if (!this.#all.delete(id)) {
      return;
    }
    try {
      this.send({ $case: "removeWatch", value: { which: { $case: "watchId", value: id } } }, ignore, ignore);
    } catch (failure) {
      if (!(failure instanceof OverloadedError)) {
        throw failure; // Otherwise the member keeps the watch until the next reconnect, which costs little.
      }
    }
  }

  /** All events up to this zxid were received. */
  completeUpTo(zxid: bigint): void {
    if (zxid > this.#complete) {
      this.#complete = zxid;
    }
  }

  /** Passes an event to its watches. */
  take(event: WatchEvent): void {
    const type = NAMES.get(event.type);
    if (!type) {
      return; // A type of a later version.
    }
    if (type !== "resync") {
      this.completeUpTo(event.zxid - 1n);
    }
    const { zxid } = event;
    for (const id of event.watchIds) {
      const place = this.#all.get(id);
      if (type === "resync") {
        place?.resynced(zxid);
      }
      if (type === "resync" || place?.isNew(zxid)) {
        place?.watch.put(changeOf(type, event, place.request));
      }
    }
  }

  /** Returns the requests that register the watches at a new stream. */
  carryOver(): Pending[] {
    return [...this.#all].map(([id, place]) => {
      const request = { ...place.request, fromZxid: place.moved(this.#complete) };
      const failed = (why: GroveError): void => place.watch.fail(why);
      return new Pending({ $case: "addWatch", value: request }, this.#follow(id, place), failed, true);
    });
  }

  /** The session has ended, and with it all watches. */
  end(why: GroveError): void {
    this.#end = why;
    const places = [...this.#all.values()];
    this.#all.clear();
    places.forEach(({ watch }) => watch.fail(why));
  }
}
