import { arrayOf, BOOLEAN, CHOICE, optionsOf } from "./arguments.js";
import { withCaller } from "./errors.js";
import { AddWatchRequest, EventType, WatchMode, type WatchEvent } from "./generated/grove/v1/watch.js";
import { choice, statOf, text, withJson, type CallOptions, type Stat } from "./model.js";
import { CALL, DEPTH, ZXID } from "./options.js";
import { Queue } from "./queue.js";
import { onAbort } from "./waiting.js";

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

/** Returns the name of a value of the protocol, if it is a change. @internal */
export function changeTypeOf(type: EventType): ChangeType | undefined {
  return NAMES.get(type);
}

/** What a watch delivers. */
export interface WatchOptions extends CallOptions {
  /** Watch all descendants, too. */
  readonly recursive?: boolean | undefined;
  /** With `recursive`: only this number of levels below the znode. */
  readonly depth?: number | undefined;
  /** First deliver the changes after this zxid, or a `resync` when the member no longer knows them. */
  readonly fromZxid?: bigint | undefined;
  /** Only changes of these types, and `resync`. */
  readonly types?: readonly ChangeType[] | undefined;
  /** Deliver the data and metadata after each change. */
  readonly withData?: boolean | undefined;
}

/** @internal */
export const WATCH_OPTIONS = optionsOf<WatchOptions>({
  recursive: BOOLEAN,
  depth: DEPTH,
  fromZxid: ZXID,
  types: arrayOf(CHOICE),
  withData: BOOLEAN,
  ...CALL,
});

/** Returns the request for a watch, without its id. @internal */
export function watchOf(path: string, options: WatchOptions): AddWatchRequest {
  const { recursive = false, depth, types = [], withData = false, fromZxid } = options;
  const mode = recursive ? WatchMode.WATCH_MODE_PERSISTENT_RECURSIVE : WatchMode.WATCH_MODE_PERSISTENT;
  const filter = { types: types.map((type) => choice(TYPES, type, "change type")), depth, withData };
  return AddWatchRequest.fromPartial({ path: text(path), mode, filter, fromZxid });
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
   * With `withData`: true when `data` and `stat` are unavailable, so the znode has to be read. The member no longer
   * keeps the state after this change, or the same commit has deleted the znode, or the type is `resync`.
   */
  readonly isDataMissing?: boolean;
}

/** Returns a change for one watch, which shares no data with other watches' changes. @internal */
export function changeOf(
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

interface Reader {
  resolve(result: IteratorResult<Change, undefined>): void;
  reject(why: unknown): void;
}

type End = { readonly why: unknown } | "removed";

/**
 * The changes of a znode, or of a whole subtree: `for await (const change of client.watch("/app"))`.
 *
 * It is registered on creation, before all later requests of its client, so no change after a later read is missed. It
 * is removed at the end of its loop, or of its block with `await using`. It fails with the client's error when the
 * client ends. An application that leaves 10,000 changes or 16 MiB unread receives one `resync` instead of them.
 */
export class Watch implements AsyncIterableIterator<Change>, AsyncDisposable {
  #unread = new Queue<Change>();
  #unreadBytes = 0;
  readonly #readers = new Queue<Reader>();
  #end: End | undefined;
  /** Whether each new session delivers a `resync`, since the ensemble may have been recreated. @internal */
  resyncsAfterExpiry = false;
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

  /** Returns the changes that have arrived, without waiting. @internal */
  takeUnread(): Change[] {
    const changes = this.#unread.toArray();
    this.#dropUnread();
    return changes;
  }

  /** @internal */
  throwIfFailed(): void {
    if (this.#end && this.#end !== "removed") {
      throw this.#end.why;
    }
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
