import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";

import { BadArgumentsError, BadVersionError, type Client, NodeExistsError, operations as op } from "../src/index.js";
import { client, SESSION_TIMEOUT_MS } from "./ensemble.js";

void test("one client holds the lock", async () => {
  await using one = await client();
  await using two = await client();
  let holders = 0;
  const tokens: bigint[] = [];
  const work = [one, two, one, two, one, two].map(async (contender) => {
    await using lock = await contender.lock("/locks/a");
    assert.equal(++holders, 1);
    assert.ok(lock.isCertain);
    tokens.push(lock.fencingToken);
    await contender.exists("/");
    holders--;
  });
  await Promise.all(work);
  assert.deepEqual(
    tokens,
    [...new Set(tokens)].sort((a, b) => Number(a - b)),
  );
  assert.equal(tokens.length, 6);
});

void test("giving up leaves no znode", async () => {
  await using one = await client();
  await using two = await client();
  const lock = await one.lock("/locks/b");
  await assert.rejects(two.lock("/locks/b", { signal: AbortSignal.timeout(200) }), { name: "TimeoutError" });
  await two.sync(); // The contender's delete was sent before this sync.
  assert.deepEqual(await two.children("/locks/b"), [lock.path.slice("/locks/b/".length)]);
  await lock.release();
  assert.ok(lock.signal.aborted);
  assert.deepEqual(await two.children("/locks/b", { consistency: "linearizable" }), []);
});

void test("aborting at any moment leaves no contender", async () => {
  await using one = await client();
  for (let responses = 0; responses < 6; responses++) {
    const controller = new AbortController();
    const waiting = one.lock("/locks/c", controller);
    for (let response = 0; response < responses; response++) {
      await one.exists("/"); // Each read lets the contender complete one more request.
    }
    controller.abort(new Error("enough"));
    await waiting.then(
      (lock) => lock.release(),
      () => undefined,
    );
  }
  await using lock = await one.lock("/locks/c");
  assert.deepEqual(await one.children("/locks/c"), [lock.path.slice("/locks/c/".length)]);
});

void test("a holder is notified when its lock is lost", async () => {
  await using one = await client();
  await using two = await client();
  const lock = await one.lock("/locks/d");
  const lost = once(lock.signal, "abort");
  await two.delete(lock.path);
  await lost;
  assert.ok(!lock.isCertain);
});

void test("a clock jump clears isCertain immediately", async (t) => {
  await using one = await client();
  const lock = await one.lock("/locks/e");
  const real = Date.now;
  t.mock.method(Date, "now", () => real() + 3_600_000);
  assert.equal(one.leaseRemainingMs(), 0);
  assert.ok(lock.signal.aborted);
  t.mock.restoreAll();
  assert.ok(one.leaseRemainingMs() > 0);
  assert.ok(!lock.isCertain);
  await using next = await one.lock("/locks/e", { signal: AbortSignal.timeout(SESSION_TIMEOUT_MS) });
  await lock.release();
  assert.ok(await one.exists(next.path));
});

void test("the check of a former holder fails although its name repeats", async () => {
  await using one = await client();
  await using two = await client();
  const former = await one.lock("/locks/f");
  await two.deleteTree("/locks/f");
  await using lock = await two.lock("/locks/f");
  assert.equal(lock.path, former.path);
  await assert.rejects(one.commit([former.check()]), BadVersionError);
  await former.release();
  await two.commit([lock.check()]);
});

/** Adds contenders as another library does; returns their paths. */
async function queue(owner: Client, path: string, prefixes: readonly string[], data = ""): Promise<string[]> {
  const options = { mode: "ephemeralSequential", parents: "persistent" } as const;
  const created = await owner.commit(prefixes.map((prefix) => op.create(`${path}/${prefix}`, data, options)));
  return created.map((znode) => znode.path);
}

/** Whether a call is still pending after many more round trips than a free lock needs. */
async function waits(contender: Client, call: Promise<unknown>): Promise<boolean> {
  let isSettled = false;
  void Promise.allSettled([call]).then(() => (isSettled = true));
  for (let responses = 0; responses < 10; responses++) {
    await contender.exists("/");
  }
  return !isSettled;
}

for (const length of [0, 40]) {
  void test(`a lock waits for contenders of any name, behind ${length} of its own`, async () => {
    await using one = await client();
    const prefixes = ["_c_1-lock-", "_c_1-latch-", "9f__lock__", "z__rlock__", "x-__READ__", "lock-7-__WRIT__"];
    for (const [place, prefix] of prefixes.entries()) {
      const path = `/mixed/${length}-${place}`;
      const [foreign = "", ...own] = await queue(one, path, [prefix, ...Array<string>(length).fill("lock-")]);
      await one.create(`${path}/lock-`, null, { mode: "persistentSequential" });
      await queue(one, path, Array<string>(length + 1).fill("other-"));
      const locking = one.lock(path);
      await queue(one, path, [prefix]);
      assert.ok(await waits(one, locking));
      await Promise.all(own.map((znode) => one.delete(znode)));
      assert.ok(await waits(one, locking), prefix);
      await one.delete(foreign);
      await (await locking).release();
    }
  });

  void test(`another kind of Grove's on the path is an error, with ${length} in between`, async () => {
    await using one = await client();
    const cases = [
      ["candidate-", "", "lock", "an election.*a lock"],
      ["lock-", "slots=2", "lock", "a semaphore.*a lock"],
      ["lock-", "", "election", "a lock.*an election"],
      ["lock-", "slots=2 name", "election", "a semaphore.*an election"],
    ] as const;
    for (const [place, [prefix, data, kind, text]] of cases.entries()) {
      const path = `/kinds/${length}-${place}`;
      await queue(one, path, [prefix], data);
      await queue(one, path, Array<string>(length + 1).fill(kind === "lock" ? "lock-" : "candidate-"));
      await assert.rejects(kind === "lock" ? one.lock(path) : one.election(path).campaign(), (error) => {
        return error instanceof BadArgumentsError && new RegExp(`${path} .*${text}`).test(error.message);
      });
      assert.equal((await one.children(path)).length, length + 2);
    }
  });
}

void test("a contender takes the name that another library respects, and the first of any name leads", async () => {
  await using one = await client();
  const names = [];
  for (const naming of ["grove", "curator", "kazoo"] as const) {
    await using lock = await one.lock(`/named-lock/${naming}`, { naming });
    await using leadership = await one.election(`/named/${naming}`).campaign(naming, { naming });
    assert.equal((await one.get(`/named-lock/${naming}`)).stat.kind, naming === "kazoo" ? "persistent" : "container");
    await queue(one, `/named/${naming}`, ["candidate-"]);
    assert.equal(String(await one.election(`/named/${naming}`).leader()), naming);
    names.push(...[lock, leadership].map(({ path }) => /([^/]*)0{10}$/.exec(path)?.[1]));
  }
  assert.deepEqual(names, ["lock-", "candidate-", "lock-", "latch-", "grove__lock__", "grove__lock__"]);
  await assert.rejects(one.lock("/named", { naming: "other" as "grove" }), BadArgumentsError);
});

void test("the next candidate leads", async () => {
  await using one = await client();
  await using two = await client();
  const election = two.election("/election");
  assert.equal(await election.leader(), undefined);
  const first = await one.election("/election").campaign("one");
  await two.sync();
  assert.equal(String(await election.leader()), "one");
  const next = election.campaign("two");
  await first.release();
  await using second = await next;
  assert.equal(String(await election.leader()), "two");
  assert.ok(second.fencingToken > first.fencingToken);
});

void test("group changes report the current members", async () => {
  await using one = await client();
  const changes = one.group("/group").changes();
  assert.deepEqual((await changes.next()).value, []);
  const two = await client();
  await two.group("/group").join("b");
  assert.deepEqual((await changes.next()).value, ["b"]);
  await assert.rejects(two.group("/group").join("b"), NodeExistsError);
  await two.close();
  assert.deepEqual((await changes.next()).value, []);
  await changes.return();
  await one.group("/group").leave("b");
});
