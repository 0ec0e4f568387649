import { checkCall, optional } from "./arguments.js";
import type { Calls } from "./calls.js";
import { BadArgumentsError, GroveError, unlessMissing } from "./errors.js";
import { rejected, signed64, text, type CallOptions, type ReadOptions } from "./model.js";
import { CALL_OPTIONS, DELTA, READ_OPTIONS } from "./options.js";

/** Matches the number formats that members accept. `Counter` also allows any white space around the number. */
const NUMBER = /^([+-]?[0-9]{1,64})?$/;

/** A shared 64-bit counter that applies each change exactly once. Its znode stores the value as decimal text. */
export class Counter {
  readonly #client: Calls;
  readonly #path: string;

  /** @internal */
  constructor(client: Calls, path: string) {
    this.#client = client;
    this.#path = text(path);
  }

  /**
   * Adds to the number, and returns the sum. The first addition creates the znode and its parents. Fails with
   * `BadArgumentsError` when the data is not a number, or the sum is out of range.
   */
  async add(delta: bigint | number = 1, options: CallOptions = {}): Promise<bigint> {
    checkCall("add", arguments, { delta: optional(DELTA), options: CALL_OPTIONS });
    const { signal } = options;
    const [client, path, summand] = [this.#client, this.#path, signed64(delta)];
    const steps = {
      add: async () => (await client.add(path, summand, { signal })).value,
      create: () => client.create(path, String(summand), { parents: "persistent", signal }).then(() => summand),
      readAndSet: async () => {
        const { data, stat } = await client.get(path, { signal });
        const sum = signed64(this.#numberOf(data) + summand);
        await client.set(path, String(sum), { mzxid: stat.mzxid, signal });
        return sum;
      },
    };
    // The step to try after each kind of rejection, none of which has changed anything.
    const after: Partial<Record<string, () => Promise<bigint>>> = {
      NO_NODE: steps.create,
      NODE_EXISTS: steps.add,
      BAD_VERSION: steps.readAndSet,
      BAD_ARGUMENTS: steps.readAndSet,
    };
    for (let step = steps.add; ;) {
      try {
        return await step();
      } catch (failure) {
        const next = failure instanceof GroveError && failure !== signal?.reason ? after[failure.reason] : undefined;
        if (!next || (step !== steps.add && failure instanceof BadArgumentsError)) {
          throw failure;
        }
        step = next;
      }
    }
  }

  /** Returns the value, by default including all additions acknowledged before the call. A missing znode is 0. */
  async get(options: ReadOptions = {}): Promise<bigint> {
    checkCall("get", arguments, { options: READ_OPTIONS });
    const { consistency = "linearizable", minZxid, atZxid, signal } = options;
    const znode = await unlessMissing(this.#client.get(this.#path, { consistency, minZxid, atZxid, signal }), signal);
    return this.#numberOf(znode?.data ?? null);
  }

  #numberOf(data: Buffer | null): bigint {
    const match = NUMBER.exec(String(data ?? "").trim());
    if (!match) {
      throw rejected(`the data of the counter ${this.#path} is not a number`, { path: this.#path });
    }
    return signed64(BigInt(match[1] ?? 0));
  }
}
