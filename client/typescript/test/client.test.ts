import assert from "node:assert/strict";
import { getEventListeners, once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { test } from "node:test";

import * as grove from "../src/index.js";
import { client, Line, servers, SESSION_TIMEOUT_MS } from "./ensemble.js";

const op = grove.operations;

void test("reads what it has written", async () => {
  await using one = await client();
  await using other = await client();
  assert.equal((await one.create("/basic/a", "1", { parents: "persistent" })).path, "/basic/a");
  assert.equal((await one.set("/basic/a", Buffer.from("2"), { version: 0 })).version, 1);
  for (const consistency of ["session", "linearizable", "stale"] as const) {
    assert.equal(String((await one.get("/basic/a", { consistency })).data), "2");
  }
  assert.equal(String((await other.get("/basic/a", { consistency: "linearizable" })).data), "2");
  await one.create("/basic/none");
  assert.equal((await one.get("/basic/none")).data, null);
  assert.deepEqual(await one.children("/basic"), ["a", "none"]);
  await one.delete("/basic/a");
  assert.equal(await one.exists("/basic/a"), undefined);
  assert.equal(await one.deleteTree("/basic"), 2);
});

void test("errors have types, and later writes work", async () => {
  await using one = await client();
  await one.create("/errors");
  await assert.rejects(one.create("/errors"), (error) => {
    assert.ok(error instanceof grove.NodeExistsError);
    assert.deepEqual([error.name, error.reason, error.metadata["path"]], ["NodeExistsError", "NODE_EXISTS", "/errors"]);
    return true;
  });
  await assert.rejects(one.get("/errors/none"), grove.NoNodeError);
  await assert.rejects(one.set("/errors", "", { version: 7 }), grove.BadVersionError);
  await assert.rejects(one.set("/errors", "", { version: 0.5 }), grove.BadArgumentsError);
  await assert.rejects(one.create("bad//path"), grove.BadArgumentsError);
  await assert.rejects(one.create("/errors/\ud800"), grove.BadArgumentsError);
  await assert.rejects(one.create("/errors/a", "", { mode: "toString" as "ephemeral" }), /use one of persistent, eph/);
  await assert.rejects(one.set("/errors", 5 as unknown as string), grove.BadArgumentsError);
  for (const size of [2_000_000, 20_000_000]) {
    await assert.rejects(one.set("/errors", Buffer.alloc(size)), grove.TooLargeError);
  }
  assert.equal((await one.set("/errors", "x")).version, 1);
});

void test("a commit applies all or nothing", async () => {
  await using one = await client();
  const operations = [op.create("/commit", "1"), op.get("/commit"), op.exists("/commit/a")] as const;
  const [created, read, none] = await one.commit(operations);
  assert.deepEqual([created.path, String(read.data), none], ["/commit", "1", undefined]);
  await assert.rejects(one.commit([op.create("/commit/a"), op.check("/commit", { version: 9 })]), (error) => {
    assert.ok(error instanceof grove.BadVersionError);
    assert.equal(error.metadata["failed_operation"], "1");
    return true;
  });
  assert.deepEqual(await one.children("/commit"), []);
});

void test("ACLs, quotas, TTLs and scans", async () => {
  await using one = await client({ user: "ann", password: "secret" });
  const all = { scheme: "auth", id: "", permissions: "rwcda" };
  await one.create("/more", "top", { acl: [all] });
  await using other = await client();
  await assert.rejects(other.get("/more"), grove.NoAuthError);
  const anyone = { scheme: "world", id: "anyone", permissions: "rc" };
  assert.equal((await one.setAcl("/more", [anyone, all], { aversion: 0 })).aversion, 1);
  assert.deepEqual((await other.getAcl("/more", { consistency: "linearizable" }))[0], anyone);

  const { stat } = await one.create("/more/brief", null, { mode: "persistentSequential", ttlMs: 60_000 });
  assert.deepEqual([stat.kind, stat.ttlMs], ["ttl", 60_000]);
  await assert.rejects(one.create("/more/x", null, { mode: "ephemeral", ttlMs: 1 }), grove.BadArgumentsError);
  const scanned = [];
  for await (const { path, data } of one.scan("/more", { depth: 1 })) {
    scanned.push([path, data && String(data)]);
  }
  assert.deepEqual(scanned, [
    ["/more", "top"],
    ["/more/brief0000000000", null],
  ]);

  await one.setQuota("/more", { hardCount: 2, softBytes: 100 });
  assert.deepEqual(await one.getQuota("/more"), { quota: { softBytes: 100, hardCount: 2 }, count: 2, bytes: 3 });
  await assert.rejects(one.create("/more/y"), grove.QuotaExceededError);
  await one.setQuota("/more", {});
  await assert.rejects(one.getQuota("/more"), grove.NoNodeError);
});

void test("additions, filtered children, historical reads and other reads", async () => {
  await using one = await client();
  const { stat } = await one.create("/whole", "1", { ifExists: "keep" });
  assert.equal((await one.add("/whole", 2)).value, 3n);
  assert.equal((await one.commit([op.add("/whole", -4n)]))[0].value, -1n);
  for (const delta of [0.5, 2n ** 63n, "1" as unknown as number]) {
    await assert.rejects(one.add("/whole", delta), grove.BadArgumentsError);
  }
  assert.equal(String((await one.get("/whole", { atZxid: stat.czxid })).data), "1");
  await one.create("/whole", "5", { ifExists: "setData" });
  assert.equal(await one.counter("/whole").get(), 5n);

  await one.commit(["a", "b", "c"].map((name) => op.create(`/whole/${name}`, name)));
  await one.create("/whole/d", "d", { mode: "ephemeral" });
  const listed = [];
  for await (const { path, data } of one.list("/whole", { after: "a", only: "persistent", descending: true })) {
    listed.push(`${path}=${String(data)}`);
  }
  assert.deepEqual(listed, ["/whole/c=c", "/whole/b=b"]);
  assert.deepEqual([await one.countDescendants("/whole"), await one.ephemerals()], [4, ["/whole/d"]]);
  await one.setQuota("/whole/a", { softCount: 7 });
  assert.deepEqual([...(await one.listQuotas("/whole"))], [["/whole/a", await one.getQuota("/whole/a")]]);
});

void test("a batch reads one state below a root, and each read has its own outcome", async () => {
  await using one = await client({ root: "/batch" });
  const { reads } = grove;
  const { stat } = await one.create("/a", "old", { parents: "persistent" });
  await one.set("/a", "new");
  const [znode, missing, ...others] = await one.batchRead(
    [
      reads.get("/a"),
      reads.get("/b"),
      reads.exists("/b"),
      reads.children("/"),
      reads.getAcl("/a"),
      reads.countDescendants("/"),
    ],
    { atZxid: stat.czxid },
  );
  assert.equal(znode.status === "fulfilled" && String(znode.value.data), "old");
  assert.ok(missing.status === "rejected" && missing.reason instanceof grove.NoNodeError);
  assert.equal(missing.reason.metadata["path"], "/b");
  assert.deepEqual(
    others,
    [undefined, ["a"], await one.getAcl("/a"), 1].map((value) => ({ status: "fulfilled", value })),
  );
  await assert.rejects(one.batchRead([reads.get("/a/")]), grove.BadArgumentsError);

  const paged = reads.children("/");
  Object.assign(paged.request.value, { pageSize: 1 }); // Forces pagination without creating 10,000 children.
  await one.create("/b");
  const [[names]] = await Promise.all([one.batchRead([paged]), one.create("/c")]);
  assert.deepEqual(names, { status: "fulfilled", value: ["a", "b"] });
});

void test("a watch begins after a given zxid, and ends at a given depth", async () => {
  await using one = await client();
  const { stat } = await one.create("/past");
  await one.create("/past/a/deep", null, { parents: "persistent" });
  await using changes = one.watch("/past", { recursive: true, depth: 1, fromZxid: stat.czxid });
  await one.create("/past/b");
  assert.deepEqual([(await changes.next()).value?.path, (await changes.next()).value?.path], ["/past/a", "/past/b"]);
  assert.throws(() => one.watch("/past", { depth: -1 }), grove.BadArgumentsError);
});

void test("concurrent first additions of a counter all count", async () => {
  await using one = await client();
  await using two = await client();
  const sums = await Promise.all([one, two, one, two].map((each) => each.counter("/first/hits").add()));
  assert.deepEqual(sums.sort(), [1n, 2n, 3n, 4n]);
});

void test("ephemerals end with the session", async () => {
  await using other = await client();
  const one = await client();
  const { stat } = await one.create("/ephemeral", null, { mode: "ephemeral" });
  assert.equal(stat.ephemeralOwner, one.sessionId);
  const lease = one.leaseRemainingMs();
  assert.ok(lease > 0 && lease <= SESSION_TIMEOUT_MS);
  await one.close();
  await one.close();
  assert.equal(one.leaseRemainingMs(), 0);
  assert.ok(one.ended.reason instanceof grove.ClosedError);
  assert.equal(await other.exists("/ephemeral", { consistency: "linearizable" }), undefined);
  await assert.rejects(one.get("/"), grove.ClosedError);
});

void test("giving up leaves the client usable", async () => {
  await using one = await client();
  await one.create("/aborted", "0");
  await assert.rejects(one.get("/", { signal: AbortSignal.abort(new Error("before")) }), /before/);
  const controller = new AbortController();
  const calls = [one.set("/aborted", "1", controller), one.get("/aborted", controller), one.children("/", controller)];
  controller.abort(new Error("enough"));
  for (const result of await Promise.allSettled(calls)) {
    assert.match(String(result.status === "rejected" && result.reason), /enough/);
  }
  assert.equal((await one.get("/aborted")).stat.version, 0); // The aborted write was dropped before it was sent.
});

void test("a watch resumes without a gap", async () => {
  await using line = await Line.to(servers()[0] ?? "");
  await using one = await line.client();
  await using other = await client();
  await one.create("/watched");
  await using changes = one.watch("/watched", { recursive: true, withData: true });
  assert.deepEqual(await one.children("/watched"), []);
  await other.create("/watched/a", "1");
  const { value: first } = await changes.next();
  assert.deepEqual([first?.type, first?.path, String(first?.data)], ["created", "/watched/a", "1"]);
  line.cut();
  for (let number = 0; number < 20; number++) {
    await other.set("/watched/a", String(number));
  }
  line.mend();
  const texts = [];
  for await (const { data } of changes) {
    texts.push(Number(data));
    if (texts.length === 20) {
      break;
    }
  }
  assert.deepEqual(texts, [...Array(20).keys()]);
  assert.equal((await changes.next()).done, true);
});

void test("an application that does not read its changes gets a resync", async () => {
  await using one = await client();
  await one.create("/unread");
  await using changes = one.watch("/unread");
  const half = Array.from({ length: 5_001 }, () => op.set("/unread", null));
  await Promise.all([one.commit(half), one.commit(half.slice(1))]);
  assert.equal((await changes.next()).value?.type, "resync");
  const reading = changes.next();
  await one.delete("/unread");
  assert.equal((await reading).value?.type, "deleted");
});

void test("unread changes are limited by their bytes, too", async () => {
  await using one = await client();
  await one.create("/large");
  await using changes = one.watch("/large", { withData: true });
  for (let number = 0; number < 18; number++) {
    await one.set("/large", Buffer.alloc(1_000_000));
  }
  const { value } = await changes.next();
  assert.deepEqual([value?.type, value?.isDataMissing], ["resync", true]);
  await one.delete("/large");
});

void test("a watch begins with the call, even if the stream breaks before the response", async () => {
  await using line = await Line.to(servers()[0] ?? "");
  await using one = await line.client();
  await using other = await client();
  await using asked = other.watch("/question");
  await other.sync();
  line.dropResponses();
  await using responses = one.watch("/answer", { signal: AbortSignal.timeout(SESSION_TIMEOUT_MS) });
  const asking = one.create("/question");
  await asked.next();
  await other.create("/answer");
  line.cut();
  line.mend();
  await asking;
  assert.equal((await responses.next()).value?.type, "created");
});

void test("without a connection, calls keep their time limit, and close waits for a member", async () => {
  await using line = await Line.to(servers()[0] ?? "");
  await using one = await line.client();
  await using other = await client();
  await one.create("/closing", null, { mode: "ephemeral" });
  await using hasty = await line.client({ requestTimeoutMs: 2_000 });
  line.cut();
  const calls = [hasty.group("/closing").members(), hasty.election("/closing").leader()];
  await Promise.all(calls.map((call) => assert.rejects(call, grove.RequestTimeoutError)));
  const closing = one.close();
  line.mend();
  await closing;
  assert.deepEqual((one.ended.reason as grove.ClosedError).metadata, {});
  assert.equal(await other.exists("/closing", { consistency: "linearizable" }), undefined);
});

void test("the caller's values are neither kept nor changed", async () => {
  await using one = await client();
  await one.create("/values/child", null, { parents: "persistent" });
  await using first = one.watch("/values", { withData: true });
  await using second = one.watch("/values", { withData: true });
  const data = Buffer.from("a");
  const set = op.set("/values", data);
  const [list, options, controller] = [[set, set], { depth: 0 }, new AbortController()];
  const commits = [one.commit(list, controller), one.commit(list, controller)];
  const scan = one.scan("/values", options);
  const reads = Array.from({ length: 20 }, () => one.get("/values", controller));
  assert.equal(getEventListeners(controller.signal, "abort").length, 1);
  data.fill("b");
  list.length = 0;
  options.depth = 1;
  assert.deepEqual(
    (await Promise.all(commits)).flat().map(({ version }) => version),
    [1, 2, 3, 4],
  );
  await Promise.all(reads);
  assert.equal(getEventListeners(controller.signal, "abort").length, 0);
  assert.deepEqual([(await scan.next()).value?.path, (await scan.next()).done], ["/values", true]);
  (await first.next()).value?.data?.fill("c");
  assert.equal(String((await second.next()).value?.data), "a");
});

void test("errors show their caller, and results can be written as JSON", async () => {
  await using one = await client();
  async function theCaller(): Promise<void> {
    await one.delete("/json/none");
  }
  await assert.rejects(theCaller, (error: Error) => /^NoNodeError.*theCaller/s.test(error.stack ?? ""));
  await using changes = one.watch("/json", { withData: true });
  const { stat } = await one.create("/json");
  const json = JSON.parse(JSON.stringify((await changes.next()).value)) as { zxid: string; stat: { czxid: string } };
  assert.deepEqual([json.zxid, json.stat.czxid], [String(stat.czxid), String(stat.czxid)]);
  assert.deepEqual(stat, { ...stat });
});

void test("gives up on a member that is silent", async () => {
  const silent = createServer((socket) => socket.on("error", () => undefined).resume()).listen(0, "127.0.0.1");
  await once(silent, "listening");
  const address = `127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const options = { sessionTimeoutMs: 300, requestTimeoutMs: 500 };
  await assert.rejects(grove.Client.connect(address, options), grove.RequestTimeoutError);
  const controller = new AbortController();
  const opening = grove.Client.connect(address, controller);
  setImmediate(() => controller.abort(new Error("enough")));
  await assert.rejects(opening, /enough/);
  silent.close();
  await once(silent, "close"); // All connections are closed, too.
});

void test("rejects invalid addresses", async () => {
  for (const address of ["", "host", "host:0", "host:99999", "a:1,,b:2", "http://a:1", "a#b:1", "[:::]:1"]) {
    await assert.rejects(grove.Client.connect(address), /address/);
  }
  await assert.rejects(grove.Client.connect([]), /address/);
});
