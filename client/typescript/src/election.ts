import { checkCall, OPTIONAL_DATA } from "./arguments.js";
import type { Calls } from "./calls.js";
import { Claim } from "./claim.js";
import { contend, LOCK_OPTIONS, type LockOptions } from "./contend.js";
import { Contenders } from "./contenders.js";
import { unlessMissing } from "./errors.js";
import { follow } from "./follow.js";
import type { Held } from "./held.js";
import { parentOf, type CallOptions, type Data, type Znode } from "./model.js";
import { CALL_OPTIONS } from "./options.js";

/** A leader election: `await using leadership = await election.campaign("host-1")`. */
export class Election {
  readonly #path: string;

  /** @internal */
  constructor(
    private readonly client: Calls,
    path: string,
  ) {
    this.#path = parentOf(path);
  }

  /**
   * Waits until this candidate leads. `name` is what others see; it is stored in the candidate's znode. Fails with
   * `BadArgumentsError` when the path is in use as a lock or a semaphore.
   */
  async campaign(name?: Data, options: LockOptions = {}): Promise<Held> {
    checkCall("campaign", arguments, { name: OPTIONAL_DATA, options: LOCK_OPTIONS });
    return contend(this.client, this.#path, new Claim("candidate", options.naming), options.signal, name ?? null);
  }

  /** Returns the name of the current leader; undefined when there is no candidate, null when it has no name. */
  async leader(options: CallOptions = {}): Promise<Buffer | null | undefined> {
    checkCall("leader", arguments, { options: CALL_OPTIONS });
    const { signal } = options;
    return (await this.#leader(this.client, signal))?.data;
  }

  /**
   * Yields the name of the leader as `leader` returns it: now, and for each later leader; changes in quick succession
   * may be coalesced. The caller does not become a candidate. It waits through outages as long as the client lives.
   */
  changes(options: CallOptions = {}): AsyncGenerator<Buffer | null | undefined, void, undefined> {
    checkCall("changes", arguments, { options: CALL_OPTIONS });
    const { signal } = options;
    return follow(this.client, this.#path, signal, async (untimed) => {
      const leader = await this.#leader(untimed, signal);
      return [`${String(leader?.stat.czxid)} ${String(leader?.stat.ctimeMs)}`, leader?.data];
    });
  }

  async #leader(client: Calls, signal: AbortSignal | undefined): Promise<Znode | undefined> {
    for (;;) {
      const first = await unlessMissing(new Contenders(client, this.#path, signal).first(), signal);
      const znode = first && (await unlessMissing(client.get(`${this.#path}/${first.name}`, { signal }), signal));
      if (!first || znode) {
        return znode;
      }
    }
  }
}
