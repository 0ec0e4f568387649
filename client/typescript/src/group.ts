import type { Calls } from "./calls.js";
import { unlessMissing } from "./errors.js";
import { parentOf, type CallOptions, type Data } from "./model.js";
import { patiently } from "./waiting.js";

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

  /** Joins until `leave` or the end of the session. Fails with `NodeExistsError` when the name is taken. */
  async join(name: string, data?: Data, options: CallOptions = {}): Promise<void> {
    const { signal } = options; // It may be a getter, as of an AbortController.
    await this.client.create(`${this.#path}/${name}`, data, {
      ...options,
      signal,
      mode: "ephemeral",
      parents: "persistent",
    });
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
   * outages as long as the session lives.
   */
  changes({ signal }: CallOptions = {}): AsyncGenerator<string[], void, undefined> {
    return new Group(this.client.patient(), this.#path).#changes(signal);
  }

  async *#changes(signal: AbortSignal | undefined): AsyncGenerator<string[], void, undefined> {
    await using watch = this.client.watch(this.#path || "/", { signal });
    let known: string | undefined;
    do {
      const members = await patiently(() => this.members({ signal }), this.client.ended, signal);
      if (members.join("/") !== known) {
        known = members.join("/");
        yield members;
      }
    } while (!(await watch.next()).done);
  }
}
