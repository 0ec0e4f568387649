import { checkCall, OPTIONAL_DATA, TEXT, type Rule } from "./arguments.js";
import type { Calls } from "./calls.js";
import { awaitFree, keep } from "./ephemerals.js";
import { BadVersionError, NoAuthError, NodeExistsError, unlessFailed, unlessMissing } from "./errors.js";
import { follow } from "./follow.js";
import { bytes, parentOf, rejected, statOf, type CallOptions, type Data, type Stat } from "./model.js";
import { CALL_OPTIONS } from "./options.js";
import { childPages } from "./pages.js";
import { quote } from "./secrets.js";
import { onAbort, pause } from "./waiting.js";

const JOIN_MARGIN_MS = 2_000;
const CONFIRMATION_MS = 2_000;
const NO_DATA = Buffer.alloc(0);
const NAME: Rule = (name, ...place) => {
  TEXT(name, ...place);
  if (!/^[^/]+$/.test(name as string)) {
    throw rejected(`a member's name must be a non-empty string without '/', but is ${quote(name as string)}`);
  }
};

/** A set of named members, each of which lasts as long as its session. */
export class Group {
  readonly #path: string;

  /** @internal */
  constructor(
    private readonly client: Calls,
    path: string,
  ) {
    this.#path = parentOf(path);
  }

  /**
   * Joins until `leave` or the end of the session; with `continueAfterExpiry`, each new session rejoins. If another
   * session has the name, it waits for up to twice the session timeout plus 2 s, so that a dead predecessor can expire.
   * Fails with `NodeExistsError` if the name stays taken, or if `leave` ends the wait; and with
   * `RequestTimeoutError` if no member can confirm that the name is still taken.
   */
  async join(name: string, data?: Data, options: CallOptions = {}): Promise<void> {
    checkCall("join", arguments, { name: NAME, data: OPTIONAL_DATA, options: CALL_OPTIONS });
    const { signal } = options;
    const [client, path, copy, wait] = [this.client, `${this.#path}/${name}`, bytes(data), new AbortController()];
    const taken = new NodeExistsError(`the znode ${path} already exists`, "NODE_EXISTS", { path });
    const isOfOther = (owner: bigint): boolean => owner !== 0n && owner !== client.sessionId;
    const left = new NodeExistsError(`leave has ended the wait for ${path}`, "NODE_EXISTS", { path });
    const onLeave = (leftPath: string): unknown => leftPath === path && wait.abort(left);
    this.#outwait(path, wait.signal).then(
      () => wait.abort(taken),
      (failure: unknown) => wait.abort(failure),
    );
    const forget = onAbort(signal, () => wait.abort(signal?.reason));
    client.channel.kept.joins.add(onLeave);
    try {
      while (!(await unlessFailed(NodeExistsError, keep(client, path, copy, { signal }), signal))) {
        const isFree = await awaitFree(client.withoutTimeout(), path, isOfOther, wait.signal).catch(
          (failure: unknown) => {
            throw failure instanceof NoAuthError ? taken : failure;
          },
        );
        wait.signal.throwIfAborted();
        if (!isFree) {
          throw taken;
        }
      }
      if (wait.signal.reason === left) {
        client.channel.kept.drop(path); // `leave` ran during the create and deletes the znode, so do not recreate it.
      }
    } finally {
      client.channel.kept.joins.delete(onLeave);
      wait.abort();
      forget();
    }
  }

  /** Resolves when the time for a join is over, and the ensemble confirms that the name is still taken. */
  async #outwait(path: string, signal: AbortSignal): Promise<void> {
    const client = this.client.withTimeout(CONFIRMATION_MS);
    await pause(2 * client.lease.timeoutMs + JOIN_MARGIN_MS, signal);
    while (!(await client.exists(path, { signal }))) {
      await pause(JOIN_MARGIN_MS, signal); // The name has just become free, so the join is about to take it.
    }
  }

  /** Leaves. It deletes the member's znode only if the current session owns it, and is harmless otherwise. */
  async leave(name: string, options: CallOptions = {}): Promise<void> {
    checkCall("leave", arguments, { name: NAME, options: CALL_OPTIONS });
    const { signal } = options;
    const [client, path] = [this.client, `${this.#path}/${name}`];
    client.channel.kept.drop(path);
    client.channel.kept.joins.forEach((onLeave) => onLeave(path));
    let stat = await client.exists(path, { signal });
    while (stat?.ephemeralOwner === client.sessionId) {
      const deleted = unlessMissing(client.delete(path, { mzxid: stat.mzxid, signal }), signal).then(() => true);
      stat = (await unlessFailed(BadVersionError, deleted, signal)) ? undefined : await client.exists(path, { signal });
    }
  }

  /** Returns the names of the members, sorted. */
  async members(options: CallOptions = {}): Promise<string[]> {
    checkCall("members", arguments, { options: CALL_OPTIONS });
    const { signal } = options;
    return (await unlessMissing(this.client.children(this.#path || "/", { signal }), signal)) ?? [];
  }

  /**
   * Yields the members now, and again after every change; changes in quick succession may be coalesced. A member that
   * restarts under the same name is a change, so a list can equal the previous one. It waits through outages as long as
   * the client lives.
   */
  changes(options: CallOptions = {}): AsyncGenerator<string[], void, undefined> {
    checkCall("changes", arguments, { options: CALL_OPTIONS });
    const { signal } = options;
    return follow(this.client, this.#path, signal, async (untimed) => {
      const [version, members] = await this.#read(untimed, false, signal);
      return [version, [...members.keys()]];
    });
  }

  /**
   * Like `changes`, but yields the data of each member by its name; empty for a member without data. Needs the
   * permission to read each member. Setting a member's data is not a change; a cache reports that, too.
   */
  changesWithData(options: CallOptions = {}): AsyncGenerator<Map<string, Buffer>, void, undefined> {
    checkCall("changesWithData", arguments, { options: CALL_OPTIONS });
    const { signal } = options;
    return follow(this.client, this.#path, signal, (untimed) => this.#read(untimed, true, signal));
  }

  /**
   * Returns a version that changes whenever a member joins or leaves, and the members. The parent's pzxid reveals a
   * restarted member without reading the members' znodes, which may be unreadable. Zxids repeat in an ensemble that was
   * wiped or restored, so the version also has the creation time and the names.
   */
  async #read(client: Calls, withData: boolean, signal?: AbortSignal): Promise<[string, Map<string, Buffer>]> {
    const members = new Map<string, Buffer>();
    const list = async (): Promise<Stat | undefined> => {
      let parent: Stat | undefined;
      for await (const { page } of childPages(client.channel, this.#path || "/", { withData }, signal)) {
        parent ??= statOf(page.stat);
        page.names.forEach((name, index) => members.set(name, page.children[index]?.data ?? NO_DATA));
      }
      return parent;
    };
    const parent = await unlessMissing(list(), signal);
    const version = members.size > 0 ? [parent?.pzxid, parent?.ctimeMs, ...members.keys()].join("/") : "";
    return [version, members];
  }
}
