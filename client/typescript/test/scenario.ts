/** Plays the scenarios of `client/scenarios`, whose README defines each step. */
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";

import { createFileRegistry, fromBinary, fromJson, toBinary, toJson, type JsonValue } from "@bufbuild/protobuf";
import { FileDescriptorSetSchema } from "@bufbuild/protobuf/wkt";

import { Request, Response } from "../src/generated/grove/v1/session.js";
import { AddWatchRequest, EventType, WatchMode } from "../src/generated/grove/v1/watch.js";
import {
  GroveError,
  type Change,
  type ChangeType,
  type Client,
  type Held,
  type TreeCache,
  type Watch,
} from "../src/index.js";
import { client as connect } from "./ensemble.js";
import { ROOT } from "./folder.js";
import { until } from "./until.js";

const STEP_LIMIT_MS = 60_000;
const AT_A_TIME = 8;
const COUNTS = ["dataLength", "numChildren"]; // Numbers of 32 bits.
const CHANGES: Record<ChangeType, EventType> = {
  created: EventType.EVENT_TYPE_NODE_CREATED,
  deleted: EventType.EVENT_TYPE_NODE_DELETED,
  dataChanged: EventType.EVENT_TYPE_NODE_DATA_CHANGED,
  childrenChanged: EventType.EVENT_TYPE_NODE_CHILDREN_CHANGED,
  resync: EventType.EVENT_TYPE_RESYNC,
};
const protos = resolve(ROOT, "../../api/src/main/proto");
const image = execFileSync(process.execPath, [resolve(ROOT, "node_modules/.bin/buf"), "build", protos, "-o", "-"], {
  maxBuffer: 64 * 1024 * 1024,
});
const registry = createFileRegistry(fromBinary(FileDescriptorSetSchema, image));

type Json = Record<string, JsonValue>;
export interface Step extends Json {
  readonly client: string;
}

/** Converts protobuf's JSON to the binary format. */
function encode(name: string, json: JsonValue): Uint8Array {
  const schema = registry.getMessage(`grove.v1.${name}`);
  assert.ok(schema);
  return toBinary(schema, fromJson(schema, json, { registry }));
}

function decode(name: string, bytes: Uint8Array): Json {
  const schema = registry.getMessage(`grove.v1.${name}`);
  assert.ok(schema);
  return toJson(schema, fromBinary(schema, bytes), { registry, alwaysEmitImplicit: true }) as Json;
}

function isVariable(value: JsonValue | undefined): value is string {
  return typeof value === "string" && value.startsWith("$");
}

function isObject(value: JsonValue | undefined): value is Json {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function eventOf({ type, path, zxid, data, stat }: Change): Json {
  const event: Json = { type: EventType[CHANGES[type]], path, zxid: String(zxid) };
  if (stat) {
    const fields = Object.entries(stat as unknown as Record<string, bigint | number | string>);
    const values = fields.map(([name, value]) => [name, COUNTS.includes(name) ? Number(value) : String(value)]);
    const node: Json = { stat: Object.fromEntries(values) as Json };
    event["node"] = data ? { ...node, data: data.toString("base64") } : node;
  }
  return event;
}

/** Plays one scenario. */
export class Player {
  readonly #clients = new Map<string, Client>();
  readonly #watches = new Map<string, Watch>();
  readonly #locks = new Map<string, Held>();
  readonly #caches = new Map<string, TreeCache>();
  /** The last report of each follower. */
  readonly #leaders = new Map<string, Json>();
  readonly #begun = new Map<string, Promise<unknown>>();
  /** The values of variables, which the first comparison gives them. */
  readonly #variables = new Map<string, JsonValue>();

  constructor(private readonly root: string) {}

  async play(steps: readonly Step[]): Promise<void> {
    try {
      for (const [index, step] of steps.entries()) {
        let limit: NodeJS.Timeout | undefined;
        const late = new Promise((_, reject) => {
          limit = setTimeout(() => reject(new Error("the step takes too long")), STEP_LIMIT_MS);
        });
        try {
          await Promise.race([this.#take(step), late]);
        } catch (problem) {
          const text = `step ${index + 1}, ${JSON.stringify(step).slice(0, 300)}: ${String(problem)}`;
          throw new Error(text, { cause: problem });
        } finally {
          clearTimeout(limit);
        }
      }
    } finally {
      await Promise.all([...this.#clients.values()].map((client) => client.close()));
    }
  }

  async #take(step: Step): Promise<void> {
    if (typeof step["end"] === "string") {
      const problem = await this.#begun.get(step["end"]);
      assert.equal(problem, undefined);
      return;
    }
    let client = this.#clients.get(step.client);
    if (!client) {
      client = await connect({
        name: step.client,
        root: this.root,
        ...(step["open"] as { user: string; password: string } | undefined),
      });
      this.#clients.set(step.client, client);
      this.#variables.set(`$session.${step.client}`, String(client.sessionId));
    }
    const outcome = this.#outcome(client, step);
    if (typeof step["begin"] === "string") {
      const problem = outcome.then(
        () => undefined,
        (failure: unknown) => failure,
      );
      this.#begun.set(step["begin"], problem);
    } else {
      await outcome;
    }
  }

  async #outcome(client: Client, step: Step): Promise<void> {
    const outcome: Json = { error: null };
    try {
      outcome["result"] = (await this.#act(client, step)) ?? null;
    } catch (problem) {
      if (problem instanceof GroveError) {
        outcome["error"] = problem.reason;
        outcome["failedOperation"] = Number(problem.metadata["failed_operation"] ?? -1);
      } else if (problem instanceof DOMException && problem.name === "TimeoutError") {
        outcome["error"] = "TIMEOUT";
      } else {
        throw problem;
      }
    }
    const { result, failedOperation, error = null } = step;
    this.#compare({ error }, outcome, "the outcome");
    for (const [name, value] of Object.entries({ result, failedOperation })) {
      if (value !== undefined) {
        this.#compare(value, outcome[name], name);
      }
    }
  }

  /** Returns an action with the values in place of the variables. */
  #fill(template: JsonValue): JsonValue {
    if (isVariable(template)) {
      return this.#variables.get(template) ?? assert.fail(`${template} has no value`);
    }
    if (Array.isArray(template)) {
      return template.map((value) => this.#fill(value));
    }
    if (!isObject(template)) {
      return template;
    }
    return typeof template["repeat"] === "string"
      ? template["repeat"].repeat(Number(template["times"]))
      : Object.fromEntries(Object.entries(template).map(([key, value]) => [key, this.#fill(value)]));
  }

  #compare(expected: JsonValue, actual: JsonValue | undefined, where: string): void {
    if (isVariable(expected)) {
      const value = this.#variables.get(expected) ?? actual ?? null;
      this.#variables.set(expected, value);
      expected = value;
    }
    if (isObject(expected)) {
      assert.ok(isObject(actual), `${where} is ${JSON.stringify(actual)}`);
      for (const [key, value] of Object.entries(expected)) {
        this.#compare(value, actual[key], `${where}.${key}`);
      }
    } else if (Array.isArray(expected)) {
      assert.ok(Array.isArray(actual), `${where} is ${JSON.stringify(actual)}`);
      assert.equal(actual.length, expected.length, `the length of ${where}: ${JSON.stringify(actual)}`);
      expected.forEach((value, index) => this.#compare(value, actual[index], `${where}[${index}]`));
    } else {
      assert.equal(actual ?? null, expected, where);
    }
  }

  async #act(client: Client, step: Step): Promise<JsonValue | undefined> {
    if (step["request"]) {
      return this.#requests(client, this.#fill(step["request"]) as Json, step);
    }
    if (typeof step["events"] === "string") {
      const events: Json[] = [];
      for (let count = (step["result"] as Json[]).length; count > 0; count--) {
        const change = await this.#watches.get(step["events"])?.next();
        assert.ok(change?.value);
        events.push(eventOf(change.value));
      }
      return events;
    }
    const { leads, cached, result = null } = step;
    if (typeof leads === "string") {
      return this.#settled(result, () => this.#leaders.get(leads));
    }
    if (typeof cached === "string") {
      const nodes = (): Json[] =>
        (this.#caches.get(cached)?.all() ?? []).flatMap(({ path, data }) =>
          data ? [{ path, data: data.toString("base64") }] : [],
        );
      return this.#settled(result, () => ({ nodes: nodes() }));
    }
    const action = Object.keys(ACTIONS).find((name) => name in step) ?? assert.fail("there is no action");
    return ACTIONS[action]?.call(this, client, this.#fill(step[action] ?? null) as Record<string, string>);
  }

  /** Waits until a state is the expected one. */
  async #settled(expected: JsonValue, state: () => Json | undefined): Promise<Json | undefined> {
    await until(() => {
      try {
        this.#compare(expected, state(), "result");
        return true;
      } catch {
        return false;
      }
    });
    return state();
  }

  async #requests(client: Client, json: Json, step: Step): Promise<JsonValue | undefined> {
    const [kind = ""] = Object.keys(json);
    const several = async (times: number): Promise<Response> => {
      const answers = Array.from({ length: times }, () => {
        const { operation } = Request.decode(encode("Request", json));
        assert.ok(operation);
        return client.request(operation);
      });
      return (await Promise.all(answers)).at(-1) ?? assert.fail();
    };
    let answer: Response;
    if (typeof step["duringKill"] === "string") {
      const kill = spawn("sh", ["-c", process.env["GROVE_KILL_LEADER"] ?? "exit 1"], { stdio: "inherit" });
      const ended = once(kill, "exit");
      let times = AT_A_TIME;
      while (kill.exitCode === null) {
        await several(AT_A_TIME);
        times += AT_A_TIME;
      }
      assert.deepEqual(await ended, [0, null], "the leader was not killed");
      answer = await several(AT_A_TIME);
      this.#variables.set(step["duringKill"], String(times));
    } else {
      answer = await several(Number(step["times"] ?? 1));
    }
    return decode("Response", Response.encode(answer).finish())[kind];
  }

  async watch(client: Client, { as = "", ...request }: Record<string, string>): Promise<void> {
    const { path, mode, filter } = AddWatchRequest.decode(encode("AddWatchRequest", request));
    const names = Object.keys(CHANGES) as ChangeType[];
    const types = names.filter((name) => filter?.types.includes(CHANGES[name]));
    const recursive = mode === WatchMode.WATCH_MODE_PERSISTENT_RECURSIVE;
    this.#watches.set(as, client.watch(path, { recursive, types, withData: filter?.withData }));
    await client.exists("/"); // Answered after the registration.
  }

  async follow(name: string, leaders: AsyncIterable<Buffer | null | undefined>): Promise<void> {
    for await (const leader of leaders) {
      this.#leaders.set(name, { name: leader?.toString("base64") ?? null });
    }
  }

  keep(name: string, cache: TreeCache): void {
    this.#caches.set(name, cache);
  }

  hold(name: string | undefined, held: Held): Json {
    this.#locks.set(name ?? "", held);
    return { znode: held.path, fencingToken: String(held.fencingToken) };
  }

  async release(name: string): Promise<void> {
    await this.#locks.get(name)?.release();
  }
}

const ACTIONS: Record<
  string,
  (this: Player, client: Client, step: Record<string, string>) => Promise<JsonValue | undefined>
> = {
  open: () => Promise.resolve(undefined),
  async close(client) {
    await client.close();
    return undefined;
  },
  async watch(client, step) {
    await this.watch(client, step);
    return undefined;
  },
  async lock(client, { as, path = "", timeoutMs, side, permits }) {
    const waits = Number(timeoutMs) !== 0;
    const options = { signal: timeoutMs !== undefined && waits ? AbortSignal.timeout(Number(timeoutMs)) : undefined };
    let held: Held | undefined;
    if (permits !== undefined) {
      held = await client.semaphore(path, Number(permits))[waits ? "acquire" : "tryAcquire"](options);
    } else if (side === "read") {
      held = await client.readWriteLock(path)[waits ? "read" : "tryRead"](options);
    } else if (side === "write") {
      held = await client.readWriteLock(path)[waits ? "write" : "tryWrite"](options);
    } else {
      held = await client[waits ? "lock" : "tryLock"](path, options);
    }
    if (!held) {
      throw new DOMException("the lock is not free", "TimeoutError");
    }
    return this.hold(as, held);
  },
  follow(client, { as = "", path = "" }) {
    this.follow(as, client.election(path).changes()).catch(() => undefined); // It fails when its client is closed.
    return Promise.resolve(undefined);
  },
  async cache(client, { as = "", path = "" }) {
    this.keep(as, await client.cache(path));
    return undefined;
  },
  async count(client, { path = "", delta }) {
    const counter = client.counter(path);
    return { value: String(await (delta === undefined ? counter.get() : counter.add(BigInt(delta)))) };
  },
  async elect(client, { as, path = "", name = "" }) {
    return this.hold(as, await client.election(path).campaign(Buffer.from(name, "base64")));
  },
  async release(_, name) {
    await this.release(name as unknown as string);
    return undefined;
  },
  async leader(client, { path = "" }) {
    return { name: (await client.election(path).leader())?.toString("base64") ?? null };
  },
  async join(client, { path = "", name = "" }) {
    await client.group(path).join(name);
    return undefined;
  },
  async leave(client, { path = "", name = "" }) {
    await client.group(path).leave(name);
    return undefined;
  },
  async members(client, { path = "" }) {
    return { members: await client.group(path).members() };
  },
};
