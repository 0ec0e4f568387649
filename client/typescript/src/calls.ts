import { checkCall, DATA, FUNCTION, INTEGER, optional, OPTIONAL_DATA, optionsOf, PATH } from "./arguments.js";
import { readAll, type ReadResult } from "./batch.js";
import type { Response } from "./generated/grove/v1/session.js";
import { ExistsRequest, GetRequest, ListEphemeralsRequest, ListQuotasRequest } from "./generated/grove/v1/tree.js";
import type { Lease } from "./lease.js";
import {
  aclEntriesOf,
  aclOf,
  int64,
  quotaOf,
  readOf,
  rejected,
  statOf,
  text,
  usageOf,
  valueOf,
  znodeOf,
} from "./model.js";
import type {
  AclEntry,
  Added,
  CallOptions,
  Created,
  CreateOptions,
  Data,
  Quota,
  QuotaUsage,
  ReadOptions,
  ScannedZnode,
  Stat,
  Znode,
} from "./model.js";
import * as operations from "./operations.js";
import type { Condition, Operation } from "./operations.js";
import {
  ACL,
  CALL,
  CALL_OPTIONS,
  CONDITION,
  CREATE,
  DELTA,
  OPERATIONS,
  QUOTA,
  READ_OPTIONS,
  READS,
} from "./options.js";
import {
  childPages,
  children,
  LIST_OPTIONS,
  pages,
  SCAN_OPTIONS,
  selectionOf,
  subtree,
  type ListOptions,
  type ScanOptions,
} from "./pages.js";
import type { Read } from "./reads.js";
import { sendRequest, timeoutError, type Channel } from "./requests.js";
import type { Session } from "./session.js";
import type { State } from "./states.js";
import { onAbort } from "./waiting.js";
import { WATCH_OPTIONS, watchOf, type Watch, type WatchOptions } from "./watch.js";
import type { Operation as SessionOperation } from "./window.js";

const CREATE_OPTIONS = optionsOf<CreateOptions & CallOptions>({ ...CREATE, ...CALL });
const WRITE_OPTIONS = optionsOf<Condition & CallOptions>({ ...CONDITION, ...CALL });
const SET_ACL_OPTIONS = optionsOf<NonNullable<Parameters<Calls["setAcl"]>[2]>>({ aversion: INTEGER, ...CALL });
const OPTIONAL_PATH = optional(PATH);

/** Returns the condition among a call's options. */
function conditionIn({ version, mzxid }: Condition): Required<Condition> {
  return { version, mzxid };
}

/** The session operations on which recipes are built. `Client` opens the session and adds the recipes. */
export class Calls implements AsyncDisposable {
  /** @internal */
  readonly channel: Channel;

  /** @internal */
  constructor(channel: Channel) {
    this.channel = channel;
    Object.defineProperty(this, "channel", { enumerable: false }); // Keeps credentials out of console output.
  }

  get #session(): Session {
    return this.channel.session ?? this.channel.connection.session;
  }

  /**
   * Ends the session, and with it its ephemerals. Earlier requests still complete. Without a connection it tries to
   * reach a member while the lease lasts; if it finds none, `ended.reason.metadata.unconfirmed` is set, and the session
   * is left to expire. Takes no longer than the timeout of the session, and the signal ends the waiting without an
   * error; no socket and no timer is left then. May be called repeatedly.
   */
  async close(options: CallOptions = {}): Promise<void> {
    checkCall("close", arguments, { options: CALL_OPTIONS });
    const limit = this.#session.lease.timeoutMs;
    await this.channel.connection.close(Math.min(limit, (this.channel.timeoutMs ?? limit) * 0.9), options.signal);
  }

  /** Closes the client. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** The id of the session, as in `Stat.ephemeralOwner`; 0n between two sessions. */
  get sessionId(): bigint {
    return this.#session.id;
  }

  /** Whether a member serves the session now. */
  get isConnected(): boolean {
    return this.channel.connection.isConnected;
  }

  /** The state of the connection. */
  get state(): State {
    return this.channel.connection.states.current;
  }

  /**
   * Calls the listener with each later state. The listener's failures are logged. Returns a function that removes it.
   */
  onState(listener: (state: State) => unknown): () => void {
    checkCall("onState", arguments, { listener: FUNCTION });
    return this.channel.connection.states.listeners.add(listener);
  }

  /**
   * Aborted with the causing error when the client has ended. Without `continueAfterExpiry`, an expiry ends the client.
   */
  get ended(): AbortSignal {
    return this.channel.session?.ended ?? this.channel.connection.end.signal;
  }

  /**
   * Milliseconds for which the session, its ephemerals and locks are guaranteed to survive; 0 when there is no
   * guarantee. Only an acknowledged heartbeat extends this time.
   */
  leaseRemainingMs(): number {
    return this.#session.lease.remainingMs();
  }

  /** Creates a znode. Fails with `NodeExistsError`, or with `NoNodeError` when the parent is missing. */
  async create(path: string, data?: Data, options: CreateOptions & CallOptions = {}): Promise<Created> {
    checkCall("create", arguments, { path: PATH, data: OPTIONAL_DATA, options: CREATE_OPTIONS });
    const { mode, parents, ifExists, acl, ttlMs } = options;
    const creation: Required<CreateOptions> = { mode, parents, ifExists, acl, ttlMs };
    return this.#write(operations.create(path, data, creation), options);
  }

  /** Sets the data of a znode. With a condition, fails with `BadVersionError` when the condition does not hold. */
  async set(path: string, data: Data, options: Condition & CallOptions = {}): Promise<Stat> {
    checkCall("set", arguments, { path: PATH, data: DATA, options: WRITE_OPTIONS });
    return this.#write(operations.set(path, data, conditionIn(options)), options);
  }

  /** Adds to the number in an existing znode, in one write. */
  async add(path: string, delta: bigint | number, options: CallOptions = {}): Promise<Added> {
    checkCall("add", arguments, { path: PATH, delta: DELTA, options: CALL_OPTIONS });
    return this.#write(operations.add(path, delta), options);
  }

  /** Deletes a znode without children. */
  async delete(path: string, options: Condition & CallOptions = {}): Promise<void> {
    checkCall("delete", arguments, { path: PATH, options: WRITE_OPTIONS });
    return this.#write(operations.delete(path, conditionIn(options)), options);
  }

  /** Deletes a znode with all descendants, at most 10,000, atomically; returns the number of deleted znodes. */
  async deleteTree(path: string, options: Condition & CallOptions = {}): Promise<number> {
    checkCall("deleteTree", arguments, { path: PATH, options: WRITE_OPTIONS });
    return this.#write(operations.deleteTree(path, conditionIn(options)), options);
  }

  /**
   * Applies several {@link operations} atomically; returns the result of each. The error is that of the operation that
   * failed; its index is in `metadata.failed_operation`.
   */
  async commit<T extends readonly unknown[]>(
    commit: readonly [...{ [I in keyof T]: Operation<T[I]> }],
    options: CallOptions = {},
  ): Promise<T> {
    checkCall("commit", arguments, { operations: OPERATIONS, options: CALL_OPTIONS });
    const list: readonly Operation<unknown>[] = [...commit];
    const value = { operations: list.map(({ request }) => ({ operation: request })) };
    const { result } = await this.#ask({ $case: "commit", value }, options);
    const { results } = valueOf(result, "commit");
    return list.map((operation, index) => operation.result(results[index]?.result)) as unknown as T;
  }

  /**
   * Runs up to 10,000 {@link reads} on one state; returns the outcome of each. A rejected read does not fail the
   * others. When the response would exceed 4 MiB, that read and all later ones are rejected with `TooLargeError`.
   */
  async batchRead<T extends readonly unknown[]>(
    batch: readonly [...{ [I in keyof T]: Read<T[I]> }],
    options: ReadOptions = {},
  ): Promise<{ [I in keyof T]: ReadResult<T[I]> }> {
    checkCall("batchRead", arguments, { reads: READS, options: READ_OPTIONS });
    return (await readAll(this.channel, [...batch], options)) as { [I in keyof T]: ReadResult<T[I]> };
  }

  /** Reads a znode. */
  async get(path: string, options: ReadOptions = {}): Promise<Znode> {
    checkCall("get", arguments, { path: PATH, options: READ_OPTIONS });
    const value = GetRequest.fromPartial({ path: text(path), read: readOf(options) });
    const { result } = await this.#ask({ $case: "get", value }, options);
    return znodeOf(valueOf(result, "get"));
  }

  /** Returns the metadata of a znode, or undefined when it does not exist. */
  async exists(path: string, options: ReadOptions = {}): Promise<Stat | undefined> {
    checkCall("exists", arguments, { path: PATH, options: READ_OPTIONS });
    const value = ExistsRequest.fromPartial({ path: text(path), read: readOf(options) });
    const { result } = await this.#ask({ $case: "exists", value }, options);
    const { stat } = valueOf(result, "exists");
    return stat && statOf(stat);
  }

  /** Returns the names of all children, sorted, from one state. */
  async children(path: string, options: ReadOptions = {}): Promise<string[]> {
    checkCall("children", arguments, { path: PATH, options: READ_OPTIONS });
    const names: string[] = [];
    for await (const { page } of childPages(this.channel, path, { read: readOf(options) }, options.signal)) {
      names.push(...page.names);
    }
    return names;
  }

  /** Reads selected children with their data and metadata, from one state, page by page as the loop advances. */
  list(path: string, options: ListOptions = {}): AsyncGenerator<ScannedZnode, void, undefined> {
    checkCall("list", arguments, { path: PATH, options: LIST_OPTIONS });
    return children(this.channel, path, selectionOf(options), options.signal);
  }

  /** Reads a znode and its descendants in their state at one zxid: parents before children, children sorted. */
  scan(path: string, options: ScanOptions = {}): AsyncGenerator<ScannedZnode, void, undefined> {
    checkCall("scan", arguments, { path: PATH, options: SCAN_OPTIONS });
    const { depth, withData, consistency, minZxid, atZxid, signal } = options; // Copied now; the generator runs later.
    return subtree(this.channel, path, { depth, withData, consistency, minZxid, atZxid, signal });
  }

  /** Returns the number of all descendants. */
  async countDescendants(path: string, options: ReadOptions = {}): Promise<number> {
    checkCall("countDescendants", arguments, { path: PATH, options: READ_OPTIONS });
    const value = { path: text(path), read: readOf(options) };
    const { result } = await this.#ask({ $case: "countDescendants", value }, options);
    return Number(valueOf(result, "countDescendants").descendants);
  }

  /** Returns the paths of this session's ephemerals at or below a path, sorted. */
  async ephemerals(path = "/", options: ReadOptions = {}): Promise<string[]> {
    checkCall("ephemerals", arguments, { path: OPTIONAL_PATH, options: READ_OPTIONS });
    const value = ListEphemeralsRequest.fromPartial({ path: text(path), read: readOf(options) });
    const paths: string[] = [];
    for await (const { page } of pages(this.channel, "listEphemerals", value, options.signal)) {
      paths.push(...page.paths);
    }
    return paths;
  }

  /** Returns this client's identities, as the member sees them. */
  async whoAmI(options: CallOptions = {}): Promise<Pick<AclEntry, "scheme" | "id">[]> {
    checkCall("whoAmI", arguments, { options: CALL_OPTIONS });
    return valueOf((await this.#ask({ $case: "whoAmI", value: {} }, options)).result, "whoAmI").identities;
  }

  /** Makes the member catch up with all acknowledged writes; returns the zxid of its state. */
  async sync(options: CallOptions = {}): Promise<bigint> {
    checkCall("sync", arguments, { options: CALL_OPTIONS });
    return (await this.#ask({ $case: "sync", value: {} }, options)).zxid;
  }

  /** Returns the ACL of a znode. */
  async getAcl(path: string, options: ReadOptions = {}): Promise<AclEntry[]> {
    checkCall("getAcl", arguments, { path: PATH, options: READ_OPTIONS });
    const value = { path: text(path), read: readOf(options) };
    const { result } = await this.#ask({ $case: "getAcl", value }, options);
    return aclEntriesOf(valueOf(result, "getAcl").acl);
  }

  /** Sets the ACL of a znode; with `aversion`, only if `Stat.aversion` still has that value. */
  async setAcl(
    path: string,
    acl: readonly AclEntry[],
    options: CallOptions & { readonly aversion?: number | undefined } = {},
  ): Promise<Stat> {
    checkCall("setAcl", arguments, { path: PATH, acl: ACL, options: SET_ACL_OPTIONS });
    const value = { path: text(path), acl: aclOf(acl), expectedAversion: int64(options.aversion) };
    const { result } = await this.#ask({ $case: "setAcl", value }, options);
    return statOf(valueOf(result, "setAcl").stat);
  }

  /** Returns the quota of a path and its usage. Fails with `NoNodeError` when it has none. */
  async getQuota(path: string, options: ReadOptions = {}): Promise<QuotaUsage> {
    checkCall("getQuota", arguments, { path: PATH, options: READ_OPTIONS });
    const { result } = await this.#ask(
      { $case: "getQuota", value: { path: text(path), read: readOf(options) } },
      options,
    );
    return usageOf(valueOf(result, "getQuota"));
  }

  /** Returns the quotas at or below a path, by their paths. */
  async listQuotas(path = "/", options: ReadOptions = {}): Promise<Map<string, QuotaUsage>> {
    checkCall("listQuotas", arguments, { path: OPTIONAL_PATH, options: READ_OPTIONS });
    const value = ListQuotasRequest.fromPartial({ path: text(path), read: readOf(options) });
    const quotas = new Map<string, QuotaUsage>();
    for await (const { page } of pages(this.channel, "listQuotas", value, options.signal)) {
      page.quotas.forEach((usage) => quotas.set(usage.path, usageOf({ usage })));
    }
    return quotas;
  }

  /** Sets the quota of a path, which need not exist; without any limit, removes it. For administrators. */
  async setQuota(path: string, quota: Quota, options: CallOptions = {}): Promise<void> {
    checkCall("setQuota", arguments, { path: PATH, quota: QUOTA, options: CALL_OPTIONS });
    await this.#ask({ $case: "setQuota", value: { path: text(path), quota: quotaOf(quota) } }, options);
  }

  /**
   * Watches a znode, or it and all descendants. The znode need not exist. After a reconnect the missed changes are
   * delivered; a `resync` replaces changes that the member no longer has.
   */
  watch(path: string, options: WatchOptions = {}): Watch {
    checkCall("watch", arguments, { path: PATH, options: WATCH_OPTIONS });
    const { connection, session } = this.channel;
    session?.ended.throwIfAborted();
    return connection.watches.add(watchOf(path, options), connection.lastZxid, options.signal, session !== undefined);
  }

  /** A view of the client whose requests have no timeout. @internal */
  withoutTimeout(): Calls {
    return new Calls({ ...this.channel, timeoutMs: undefined });
  }

  /** A view of the client whose requests have this timeout. @internal */
  withTimeout(timeoutMs: number): Calls {
    return new Calls({ ...this.channel, timeoutMs });
  }

  /** A view of the client whose requests have no timeout, and fail when the current session ends. @internal */
  ofSession(): Calls {
    return new Calls({ ...this.channel, timeoutMs: undefined, session: this.#session });
  }

  /** Runs a task of several requests within one request timeout. @internal */
  async withRequestTimeout<T>(given: AbortSignal | undefined, task: (signal: AbortSignal) => Promise<T>): Promise<T> {
    given?.throwIfAborted();
    const limit = new AbortController();
    const timer = setTimeout(() => limit.abort(timeoutError(this.channel)), this.channel.timeoutMs);
    const forget = onAbort(given, () => limit.abort(given?.reason));
    try {
      return await task(limit.signal);
    } finally {
      clearTimeout(timer);
      forget();
    }
  }

  /** Sends any request of the protocol. If the caller gives up, `late` receives a successful response. @internal */
  request(
    operation: SessionOperation,
    signal?: AbortSignal,
    onLateResponse?: (response: Response) => void,
  ): Promise<Response> {
    return sendRequest(this.channel, operation, signal, onLateResponse);
  }

  /** The lease of the session. @internal */
  get lease(): Lease {
    return this.#session.lease;
  }

  async #write<R>({ request, result }: Operation<R>, options: CallOptions): Promise<R> {
    if (request.$case === "check" || request.$case === "checkNotExists") {
      throw rejected("a check is allowed only in a commit");
    }
    return result((await this.#ask(request, options)).result);
  }

  #ask(operation: SessionOperation, { signal }: CallOptions): Promise<Response> {
    return sendRequest(this.channel, operation, signal);
  }
}
