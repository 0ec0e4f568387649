/** The mistakes that a caller without type checks can make, and unusual calls that are correct. */
import assert from "node:assert/strict";
import { test } from "node:test";

import { BadArgumentsError, Client, GroveError, operations as op, reads } from "../src/index.js";
import { useGrove } from "../src/testing.js";
import { PlayedMember } from "./played.js";

const LIMIT = { timeout: 20_000 };
const JWT = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJodW50ZXIyIn0.hunter2";

/** An object, the name of its method, the arguments, and what the error must say. */
type Mistake = readonly [target: object, method: string, given: readonly unknown[], message: RegExp];

function call(target: object, method: string, ...given: readonly unknown[]): unknown {
  return Reflect.apply(Reflect.get(target, method) as () => unknown, target, given);
}

void test("wrong arguments are rejected before anything is sent", LIMIT, async (t) => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address);
  await using cache = await client.cache("/app");
  const [group, election, counter] = [client.group("/g"), client.election("/e"), client.counter("/c")];
  const lock = await client.lock("/l");
  const fixture = useGrove({ after: () => undefined });
  const { address } = member;
  const mistakes: Mistake[] = [
    [client, "create", ["/a", "", { ephemral: true }], /"ephemral" is unknown.* mode, parents, ifExists, acl, ttlMs/],
    [client, "create", ["/a", "", { version: 3 }], /"version" is unknown/],
    [client, "create", ["/a", { mode: "ephemeral" }], /data must be a Uint8Array, a string, or null/],
    [client, "create", ["/a", "", "ephemeral"], /options must be an object/],
    [client, "create", ["/a", "", { parents: true }], /use one of no, persistent, container/],
    [client, "create", ["/a", "", { ttlMs: -1 }], /ttlMs must be a positive/],
    [client, "create", ["/a", "", { acl: [{ scheme: "world", id: "anyone" }] }], /permissions .* missing/],
    [client, "set", ["/a"], /data .* missing/],
    [client, "set", ["/a", "", 3], /options must be an object such as { version, mzxid, signal }/],
    [client, "set", ["/a", "", {}, 3], /argument 4 is not expected.*set\(path, data, options\)/],
    [client, "set", ["/a", "", { mzxid: 3 }], /mzxid must be a bigint/],
    [client, "set", ["/a", "", { mzxid: null }], /mzxid must be a bigint/],
    [client, "delete", ["/a", 3], /options must be an object/],
    [client, "delete", ["/a", { version: NaN }], /version must be an integer.*NaN/],
    [client, "get", [], /path .* missing/],
    [client, "get", ["/a", AbortSignal.abort()], /options must be an object/],
    [client, "get", ["/a", () => undefined], /options must be an object/],
    [client, "get", ["/a", { signal: new AbortController() }], /signal must be an AbortSignal/],
    [client, "scan", ["/a", { withData: "false" }], /withData must be true or false/],
    [client, "watch", ["/a", () => undefined], /options must be an object/],
    [client, "watch", ["/a", { types: "deleted" }], /types must be an array/],
    [client, "setQuota", ["/a", { count: 3 }], /"count" is unknown/],
    [client, "setQuota", ["/a"], /quota .* missing/],
    [client, "commit", [op.check("/a"), op.delete("/a")], /operations must be an array/],
    [client, "commit", [[Promise.resolve()]], /function in "operations"/],
    [client, "batchRead", [[op.delete("/a")]], /function in "reads"/],
    [client, "lock", [""], /path "" must start with/],
    [client, "lock", ["//"], /path "\/\/" must start with/],
    [client, "lock", ["/a", { timeout: 5 }], /"timeout" is unknown.*naming, signal/],
    [client, "election", ["leader"], /path "leader" must start with/],
    [client, "counter", ["/a", 5], /argument 2 is not expected/],
    [client, "semaphore", ["/a"], /permits .* missing/],
    [op, "delete", ["/a", 3], /condition must be an object/],
    [op, "set", ["/a", "", { signal: AbortSignal.abort() }], /"signal" is unknown/],
    [reads, "get", ["/a", { consistency: "stale" }], /argument 2 is not expected/],
    [group, "join", [], /name .* missing/],
    [group, "join", ["a/b"], /name must be a non-empty string without '\/'/],
    [election, "campaign", [{ naming: "curator" }], /name must be/],
    [counter, "add", ["1"], /delta must be/],
    [cache, "get", ["app"], /must start with/],
    [cache, "get", ["/apple"], /not a path in the cached subtree \/app/],
    [cache, "children", ["/"], /not a path in the cached subtree \/app/],
    [Client, "connect", [], /servers must be host:port/],
    [Client, "connect", [{ servers: address }], /servers must be host:port/],
    [Client, "connect", [address, { sessionTimeout: 5 }], /"sessionTimeout" is unknown.*sessionTimeoutMs/],
    [Client, "connect", [address, { requestTimeoutMs: NaN }], /requestTimeoutMs must be a positive/],
    [Client, "connect", [address, { user: "app" }], /user and password/],
    [Client, "connect", [address, { user: "", password: "" }], /user is empty/],
    [Client, "connect", [address, { root: "" }], /root is empty/],
    [Client, "connect", [address, { password: "" }], /user and password/],
    [Client, "connect", [address, { tls: true }], /tls must be an object/],
    [Client, "connect", [address, { tls: { ca: "a", cert: "b" } }], /"cert" is unknown.*certificate/],
    [Reflect, "construct", [Client, [address]], /Client.connect/],
    [{ useGrove }, "useGrove", [{ setting: {} }], /"setting" is unknown/],
    [fixture, "connect", [{ continueAfterExpiry: true }], /test must be the test's context/],
    [fixture, "expire", [7], /session must be a client, or a session id/],
  ];
  // Every method rejects an extra argument, or one of those before it.
  const internal = ["constructor", "request", "ofSession", "withTimeout", "withoutTimeout", "withRequestTimeout"];
  const recipes = [group, election, counter, lock, cache, client.readWriteLock("/r"), client.semaphore("/s", 2)];
  for (const target of [client, Object.getPrototypeOf(client) as object, ...recipes, fixture]) {
    const members = Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(target)));
    for (const [name, { value }] of members) {
      const takesAnything = name === "leaseRemainingMs" || (target === cache && name === "close");
      if (typeof value === "function" && !internal.includes(name) && !takesAnything) {
        mistakes.push([target, name, [undefined, undefined, undefined, 1], new RegExp(`^${name}: `)]);
      }
    }
  }
  await client.sync();
  member.requests.length = 0;
  for (const [target, method, given, message] of mistakes) {
    const expected = { name: BadArgumentsError.name, message };
    await assert.rejects(async () => await call(target, method, ...given), expected, `${method}: ${message}`);
  }
  await client.sync();
  assert.deepEqual([member.requests.length, member.connections], [1, 1]);

  await t.test("no message shows a secret", async () => {
    for (const given of [
      [`app:hunter2@${address}`],
      [`app:hunter2,x//y@${address}`],
      [`${address}?password=hunter2`],
      [`${address},password=hunter2`],
      [`${address};password=hunter2`],
      [`${address}/app?password=hunter2`],
      [`${address},app:hunter2`],
      [JWT],
      [address, "hunter2"],
      [address, { token: JWT }],
      [address, { tokenFile: JWT }],
      [address, { root: "grove-secret-hunter2" }],
      [address, { user: "app", password: Buffer.from("hunter2") }],
      [address, { tls: { ca: `MIGH${"hunter2".repeat(20)}` } }],
    ]) {
      const failure = await (call(Client, "connect", ...given) as Promise<Client>).catch((why: unknown) => why);
      assert.ok(failure instanceof GroveError);
      assert.doesNotMatch(failure.message, /hunter2/);
    }
  });
});

void test("callbacks, stats as conditions, and objects with a signal are correct arguments", LIMIT, async () => {
  await using member = await PlayedMember.start();
  const client = await Client.connect(member.address, { tls: undefined, user: undefined });
  const paths = ["/a", "/b"];
  assert.deepEqual([...paths.map(reads.get), ...Array.from(new Set(paths), op.get)].length, 4);
  await Promise.all(call(paths, "map", client.delete.bind(client)) as unknown[]);
  const lock = await client.lock("/l", new AbortController());
  const stat = await client.set("/a", null, lock);
  await client.set("/a", "", stat);
  await client.delete("/a", { ...stat, signal: lock.signal });
  await call(client, "get", "/a", { signal: null, consistency: undefined }, undefined);
  await call(lock, "release", new Event("abort"));
  await call(client, "close", "SIGTERM", 15);
  assert.equal(client.state, "closed");
});
