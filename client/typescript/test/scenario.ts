/** Plays the scenarios of `client/scenarios`, whose README defines each step. */
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";

import { createFileRegistry, fromBinary, fromJson, toBinary, toJson, type JsonValue } from "@bufbuild/protobuf";
import { FileDescriptorSetSchema } from "@bufbuild/protobuf/wkt";

import { Request, Response } from "../src/generated/grove/v1/session.js";
import { AddWatchRequest, EventType, WatchMode } from "../src/generated/grove/v1/watch.js";
import {
  GroveError,
  NoNodeError,
  type Change,
  type ChangeType,
  type Client,
  type ClientOptions,
  type Held,
  type TreeCache,
  type Watch,
} from "../src/index.js";
import { ROOT } from "./paths.js";
import { until } from "./until.js";

export const SCENARIOS = resolve(ROOT, "../scenarios");
const STEP_LIMIT_MS = 60_000;
const AT_A_TIME = 8;
const COUNTS = ["dataLength", "numChildren"]; // The fields that are 32-bit numbers.
const EXPECTATIONS = ["result", "error", "failedOperation", "message", "mayBeApplied"];
const MODIFIERS = ["client", "begin", "times", "duringKill", "eventually"];
const OTHER_ACTIONS = ["end", "cancel", "fault", "request", "events", "leads", "observed", "cached"];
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
type Step = Json;

/** The content of a scenario file. */
export interface Scenario {
  readonly title: string;
  readonly steps: readonly Step[];
  readonly needs?: string;
}

/** The ensemble on which a scenario runs. */
export interface Stage {
  connect(options: ClientOptions, usesLink?: boolean): Promise<Client>;
  fault?(fault: JsonValue): Promise<JsonValue>;
}

interface Opening extends Pick<ClientOptions, "user" | "password" | "sessionTimeoutMs"> {
  readonly link?: boolean;
  readonly lasting?: boolean;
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

function leaderOf(name: Buffer | null | undefined): Json {
  return { name: name === undefined ? null : (name?.toString("base64") ?? "") };
}

/** Returns the scenario files of a directory below `client/scenarios`, in their order. */
export function scenarioFiles(directory: string): string[] {
  return readdirSync(resolve(SCENARIOS, directory))
    .filter((file) => file.endsWith(".json") && !file.endsWith(".schema.json"))
    .sort()
    .map((file) => directory + file);
}

/** Registers the test of one file, unless `GROVE_SCENARIO` names another. */
export function testScenario(file: string, where: string, prepare: () => Stage | Promise<Stage>): void {
  const only = process.env["GROVE_SCENARIO"]?.replace(/\.json$/, "");
  if (only && !`/${file}`.endsWith(`/${only}.json`)) {
    return;
  }
  testSteps(`${file} ${where}`, JSON.parse(readFileSync(resolve(SCENARIOS, file), "utf8")) as Scenario, prepare);
}

/** Registers the test of one scenario. */
export function testSteps(name: string, scenario: Scenario, prepare: () => Stage | Promise<Stage>): void {
  const { title, steps, needs } = scenario;
  const skip = needs === "oneShotWatches" && `this client has no ${needs}`;
  void test(`${name}: ${title}`, { skip }, async () => {
    assert.equal(needs, undefined, "the scenario needs an unknown feature");
    const stage = await prepare();
    {
      await using own = await stage.connect({});
      await own
        .deleteTree("/s")
        .catch((failure: unknown) => assert.ok(failure instanceof NoNodeError, String(failure)));
      await own.create("/s", null, { parents: "persistent" });
    }
    await new Player(stage).play(steps);
  });
}

/** Plays one scenario. */
class Player {
  readonly #clients = new Map<string, Client>();
  readonly #watches = new Map<string, Watch>();
  readonly #locks = new Map<string, Held>();
  readonly #caches = new Map<string, TreeCache>();
  readonly #objects = new Map<string, unknown>();
  /** The last report of each observer of an election or a group. */
  readonly #reports = new Map<string, Json>();
  readonly #begun = new Map<string, { problem: Promise<unknown>; controller: AbortController }>();
  /** Scenario variables. The first comparison with a variable binds its value. */
  readonly #variables = new Map<string, JsonValue>();

  constructor(private readonly stage: Stage) {}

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
    const known = [...EXPECTATIONS, ...MODIFIERS, ...OTHER_ACTIONS, ...Object.keys(ACTIONS)];
    Object.keys(step).forEach((key) => assert.ok(known.includes(key), `the key ${key} is unknown`));
    const { end, cancel, fault, client: name } = step;
    if (typeof end === "string") {
      assert.equal(await named(this.#begun, end).problem, undefined);
      return;
    }
    if (typeof cancel === "string") {
      const { problem, controller } = named(this.#begun, cancel);
      controller.abort();
      assert.equal(await problem, controller.signal.reason);
      return;
    }
    if (fault !== undefined) {
      this.#compare(step["result"] ?? {}, await this.stage.fault?.(this.#fill(fault)), "result");
      return;
    }
    assert.ok(typeof name === "string", "the step has no client");
    let client = this.#clients.get(name);
    if (!client) {
      const { link, lasting, ...options } = (step["open"] ?? {}) as Opening;
      client = await this.stage.connect({ name, continueAfterExpiry: lasting, ...options }, link);
      this.#clients.set(name, client);
    }
    const controller = new AbortController();
    const attempt = (): Promise<void> => this.#outcome(client, step, controller.signal);
    const outcome = step["eventually"] ? eventually(attempt) : attempt();
    if (typeof step["begin"] === "string") {
      const problem = outcome.then(
        () => undefined,
        (failure: unknown) => failure,
      );
      this.#begun.set(step["begin"], { problem, controller });
    } else {
      await outcome;
    }
  }

  async #outcome(client: Client, step: Step, signal: AbortSignal): Promise<void> {
    const outcome: Json = { error: null };
    try {
      outcome["result"] = (await this.#act(client, step, signal)) ?? null;
    } catch (problem) {
      if (problem instanceof GroveError) {
        Object.assign(outcome, { error: problem.reason, message: problem.message, mayBeApplied: problem.mayBeApplied });
        outcome["failedOperation"] = Number(problem.metadata["failed_operation"] ?? -1);
      } else if (problem instanceof DOMException && problem.name === "TimeoutError") {
        outcome["error"] = "TIMEOUT";
      } else {
        throw problem;
      }
    }
    const { result, failedOperation, mayBeApplied, message, error = null } = step;
    const text = typeof outcome["message"] === "string" ? outcome["message"] : "";
    this.#compare({ error }, outcome, `the outcome (${text})`);
    assert.ok(typeof message !== "string" || text.includes(message), `the message is ${text}`);
    for (const [name, value] of Object.entries({ result, failedOperation, mayBeApplied })) {
      if (value !== undefined) {
        this.#compare(value, outcome[name], name);
      }
    }
  }

  #valueOf(variable: string): JsonValue | undefined {
    const [, client] = /^\$session\.(.*)$/.exec(variable) ?? [];
    return client === undefined ? this.#variables.get(variable) : String(named(this.#clients, client).sessionId);
  }

  /** Returns an action with the values in place of the variables. */
  #fill(template: JsonValue): JsonValue {
    if (isVariable(template)) {
      return this.#valueOf(template) ?? assert.fail(`${template} has no value`);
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
      const value = this.#valueOf(expected) ?? actual ?? null;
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

  async #act(client: Client, step: Step, signal: AbortSignal): Promise<JsonValue | undefined> {
    if (step["request"]) {
      return this.#requests(client, this.#fill(step["request"]) as Json, step, signal);
    }
    if (typeof step["events"] === "string") {
      const events: Json[] = [];
      for (let count = (step["result"] as Json[]).length; count > 0; count--) {
        const change = await this.#watches.get(step["events"])?.next();
        events.push(eventOf(change?.value ?? assert.fail("the watch has ended")));
      }
      return events;
    }
    const { leads, observed = leads, cached, result = null } = step;
    if (typeof observed === "string") {
      return this.#settled(result, () => this.#reports.get(observed));
    }
    if (typeof cached === "string") {
      const nodes = (): Json[] =>
        (this.#caches.get(cached)?.all() ?? []).flatMap(({ path, data }) =>
          data ? [{ path, data: data.toString("base64") }] : [],
        );
      return this.#settled(result, () => ({ nodes: nodes() }));
    }
    const action = Object.keys(ACTIONS).find((name) => name in step) ?? assert.fail("there is no action");
    return ACTIONS[action]?.call(this, client, this.#fill(step[action] ?? null) as Record<string, string>, signal);
  }

  /** Waits until the state matches `expected`. */
  async #settled(expected: JsonValue, state: () => Json | undefined): Promise<Json | undefined> {
    await eventually(() => this.#compare(expected, state(), "result"));
    return state();
  }

  async #requests(client: Client, json: Json, step: Step, signal: AbortSignal): Promise<JsonValue | undefined> {
    const [kind = ""] = Object.keys(json);
    const several = async (times: number): Promise<Response> => {
      const responses = Array.from({ length: times }, () => {
        const { operation } = Request.decode(encode("Request", json));
        assert.ok(operation);
        return client.request(operation, signal);
      });
      return (await Promise.all(responses)).at(-1) ?? assert.fail();
    };
    let response: Response;
    if (typeof step["duringKill"] === "string") {
      const kill = spawn("sh", ["-c", process.env["GROVE_KILL_LEADER"] ?? "exit 1"], { stdio: "inherit" });
      const ended = once(kill, "exit");
      let times = AT_A_TIME;
      while (kill.exitCode === null) {
        await several(AT_A_TIME);
        times += AT_A_TIME;
      }
      assert.deepEqual(await ended, [0, null], "the leader was not killed");
      response = await several(AT_A_TIME);
      this.#variables.set(step["duringKill"], String(times));
    } else {
      response = await several(Number(step["times"] ?? 1));
    }
    return decode("Response", Response.encode(response).finish())[kind];
  }

  async watch(client: Client, { as = "", ...request }: Record<string, string>): Promise<void> {
    const { path, mode, filter } = AddWatchRequest.decode(encode("AddWatchRequest", request));
    const names = Object.keys(CHANGES) as ChangeType[];
    const types = names.filter((name) => filter?.types.includes(CHANGES[name]));
    const recursive = mode === WatchMode.WATCH_MODE_PERSISTENT_RECURSIVE;
    this.#watches.set(as, client.watch(path, { recursive, types, withData: filter?.withData }));
    await client.exists("/"); // Completes after the watch is registered.
  }

  follow<T>(name: string, states: AsyncIterable<T>, report: (state: T) => Json): Promise<undefined> {
    const run = async (): Promise<void> => {
      let reports = 0;
      for await (const state of states) {
        this.#reports.set(name, { ...report(state), reports: String(++reports) });
      }
    };
    run().catch((failure: unknown) => this.#reports.set(name, { failure: String(failure) }));
    return Promise.resolve(undefined);
  }

  /** Returns the recipe object with this name; without a name, a new one. */
  shared<T>(name: string | undefined, create: () => T): T {
    if (name === undefined) {
      return create();
    }
    this.#objects.set(name, this.#objects.get(name) ?? create());
    return this.#objects.get(name) as T;
  }

  keep(name: string, cache: TreeCache): void {
    this.#caches.set(name, cache);
  }

  hold(name: string | undefined, held: Held): Json {
    this.#locks.set(name ?? "", held);
    return { znode: held.path, fencingToken: String(held.fencingToken) };
  }

  held(name: unknown): Held {
    return named(this.#locks, name as string);
  }
}

function named<T>(values: ReadonlyMap<string, T>, name: string): T {
  return values.get(name) ?? assert.fail(`${name} is unknown`);
}

/** Repeats a check until it passes, and otherwise reports its last failure. */
async function eventually(check: () => unknown): Promise<void> {
  let failure: unknown;
  const passes = async (): Promise<boolean> => {
    try {
      await check();
      return true;
    } catch (problem) {
      failure = problem;
      return false;
    }
  };
  await until(passes, STEP_LIMIT_MS - 1_000).catch(() => assert.fail(String(failure)));
}

const ACTIONS: Record<
  string,
  (this: Player, client: Client, step: Record<string, string>, signal: AbortSignal) => Promise<JsonValue | undefined>
> = {
  open: () => Promise.resolve(undefined),
  session: (client) => Promise.resolve({ session: String(client.sessionId) }),
  async renewed(client, old: unknown) {
    await until(() => client.isConnected && String(client.sessionId) !== old, STEP_LIMIT_MS);
    return { session: String(client.sessionId) };
  },
  async close(client) {
    await client.close();
    return undefined;
  },
  async watch(client, step) {
    await this.watch(client, step);
    return undefined;
  },
  async lock(client, { as, path = "", timeoutMs, side, permits, object }, signal) {
    const waits = Number(timeoutMs) !== 0;
    const options = { signal: timeoutMs !== undefined && waits ? AbortSignal.timeout(Number(timeoutMs)) : signal };
    const name = object && `${client.sessionId} ${object}`;
    let held: Held | undefined;
    if (permits !== undefined) {
      held = await this.shared(name, () => client.semaphore(path, Number(permits)))[waits ? "acquire" : "tryAcquire"](
        options,
      );
    } else if (side === "read") {
      held = await this.shared(name, () => client.readWriteLock(path))[waits ? "read" : "tryRead"](options);
    } else if (side === "write") {
      held = await this.shared(name, () => client.readWriteLock(path))[waits ? "write" : "tryWrite"](options);
    } else {
      held = await client[waits ? "lock" : "tryLock"](path, options);
    }
    if (!held) {
      throw new DOMException("the lock is not free", "TimeoutError");
    }
    return this.hold(as, held);
  },
  follow(client, { as = "", path = "" }) {
    return this.follow(as, client.election(path).changes(), leaderOf);
  },
  observe(client, { as = "", path = "", withData }) {
    if (withData) {
      return this.follow(as, client.group(path).changesWithData(), (members) => ({
        members: [...members.keys()],
        data: [...members.values()].map((data) => data.toString("base64")),
      }));
    }
    return this.follow(as, client.group(path).changes(), (members) => ({ members }));
  },
  async keep(client, { path = "", data = "" }, signal) {
    await client.keepEphemeral(path, Buffer.from(data, "base64"), { signal });
    return undefined;
  },
  holds(_, name) {
    return Promise.resolve({ held: this.held(name).isCertain });
  },
  async lost(_, name) {
    const { signal } = this.held(name);
    await (signal.aborted || once(signal, "abort"));
    return undefined;
  },
  async cache(client, { as = "", path = "" }) {
    this.keep(as, await client.cache(path));
    return undefined;
  },
  async count(client, { path = "", delta }) {
    const counter = client.counter(path);
    return { value: String(await (delta === undefined ? counter.get() : counter.add(BigInt(delta)))) };
  },
  async elect(client, { as, path = "", name = "" }, signal) {
    return this.hold(as, await client.election(path).campaign(Buffer.from(name, "base64"), { signal }));
  },
  async release(_, name) {
    await this.held(name).release();
    return undefined;
  },
  async leader(client, { path = "" }) {
    return leaderOf(await client.election(path).leader());
  },
  async join(client, { path = "", name = "", data }, signal) {
    await client.group(path).join(name, data === undefined ? null : Buffer.from(data, "base64"), { signal });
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
