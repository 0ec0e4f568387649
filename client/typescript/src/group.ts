import type { Calls } from "./calls.js";
import { keep } from "./ephemerals.js";
import { unlessMissing } from "./errors.js";
import { follow } from "./follow.js";
import { parentOf, type CallOptions, type Data } from "./model.js";

/** Named members, each there as long as its session. */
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
   * Joins until `leave` or the end of the session; with `continueAfterExpiry`, each new session joins again. Fails with
   * `NodeExistsError` when the name is taken.
   */
  async join(name: string, data?: Data, options: CallOptions = {}): Promise<void> {
    await keep(this.client, `${this.#path}/${name}`, data, options);
  }

  /** Leaves; harmless when there is no such member. */
  async leave(name: string, options: CallOptions = {}): Promise<void> {
    await unlessMissing(this.client.delete(`${this.#path}/${name}`, options), options.signal);
  }

  /** Returns the names of the members, sorted. */
  async members(options: CallOptions = {}): Promise<string[]> {
    return (await unlessMissing(this.client.children(this.#path || "/", options), options.signal)) ?? [];
  }

  /**
   * Yields the members now, and again after every change; several quick ones may lead to one list. It waits through
   * outages as long as the client lives.
   */
  changes({ signal }: CallOptions = {}): AsyncGenerator<string[], void, undefined> {
    return follow(this.client, this.#path, signal, async (patient) => {
      const members = await new Group(patient, this.#path).members({ signal });
      return [members.join("/"), members];
    });
  }
}
