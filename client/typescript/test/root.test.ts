/** The scenarios also run below a root. These tests cover only what the scenarios do not. */
import assert from "node:assert/strict";
import { test } from "node:test";

import { ListEphemeralsRequest, ListQuotasRequest } from "../src/generated/grove/v1/tree.js";
import { BadArgumentsError, Client, operations as op, QuotaExceededError } from "../src/index.js";
import { client, Line, servers } from "./ensemble.js";

void test("rejects a bad root", async () => {
  const [a = ""] = servers();
  const reason = "BAD_ARGUMENTS";
  await assert.rejects(Client.connect(`${a}/x`, { root: "/y" }), { reason, message: /two different roots/ });
  await assert.rejects(Client.connect("/x"), { reason, message: /is not host:port/ });
  for (const root of ["x", "//", "/x//y", "/x/..", "/./x", "/x\0", "/🌳"]) {
    await assert.rejects(Client.connect(a, { root }), { reason, message: /not a valid path/ });
  }
});

void test("the ways to name a root", async () => {
  const [a = "", b = ""] = servers();
  await using whole = await Client.connect(`${a}/`);
  await whole.create("/typed", "data");
  for (const [list = "", root] of [[`${a},${b}/typed`], [`${a}/typed/, ${b}/typed`, "/typed"], [a, "/typed/"]]) {
    await using own = await Client.connect(list, { root });
    assert.equal(String((await own.get("/")).data), "data");
  }
});

void test("no path leaves the root", async () => {
  await using whole = await client();
  await using own = await client({ root: "/wall/in" });
  await assert.rejects(own.create("/"), { reason: "NO_NODE", message: /no znode \(above the root\) \/wall / });
  const create = op.create("/own", "/wall/in/own", { parents: "persistent" });
  for (const each of [own, whole]) {
    assert.equal((await each.commit([create]))[0].path, "/own");
    assert.equal(String((await each.get("/own")).data), "/wall/in/own");
  }
  const { path } = await own.create("/", null, { mode: "ephemeralSequential" });
  await whole.sync();
  assert.ok(await whole.exists(`/wall/in${path}`));
  const { result } = await own.request({ $case: "listEphemerals", value: ListEphemeralsRequest.create() });
  assert.deepEqual(result?.$case === "listEphemerals" && result.value.paths, [path]);
  for (const bad of ["", "2", "//", "/..", "/../in"]) {
    await assert.rejects(own.create(bad), BadArgumentsError);
    await assert.rejects(async () => own.scan(bad).next(), BadArgumentsError);
  }
  await assert.rejects(own.get("/a//b"), { message: /path '\/a\/\/b' has an empty name/ });
  await assert.rejects(own.get("/a/"), { message: /path '\/a\/' ends with '\/'/ });
  const metadata = { path: "/", failed_operation: "1" };
  await assert.rejects(own.commit([op.check("/"), op.deleteTree("/")]), { reason: "BAD_ARGUMENTS", metadata });
  assert.deepEqual(await whole.children("/wall"), ["in"]);
});

void test("quotas and their errors below a root", async () => {
  await using whole = await client();
  await using own = await client({ root: "/limited/a b" });
  await own.create("/q", null, { parents: "persistent" });
  await own.setQuota("/q", { hardCount: 1 });
  await whole.setQuota("/limited", { hardBytes: 1 });
  await whole.setQuota("/limited/a b2", { hardBytes: 1 });
  await own.sync();
  const { result } = await own.request({ $case: "listQuotas", value: ListQuotasRequest.create() });
  assert.deepEqual(result?.$case === "listQuotas" && result.value.quotas.map(({ path }) => path), ["/q"]);
  for (const [path, data, quota] of [
    ["/q/x", "", "/q"],
    ["/x", "12", "(above the root) /limited"],
  ] as const) {
    const rejection: unknown = await own.create(path, data).catch((failure: unknown) => failure);
    assert.ok(rejection instanceof QuotaExceededError);
    assert.deepEqual([rejection.metadata["path"], rejection.metadata["quota_path"]], [path, quota]);
    assert.ok(rejection.message.includes(`the quota of ${quota} allows`), rejection.message);
  }
});

void test("watches and recipes below a root, across a reconnect", async () => {
  await using line = await Line.to(servers()[0] ?? "");
  await using whole = await client();
  await whole.create("/rooted");
  await using own = await line.client({ root: "/rooted" });
  await using changes = own.watch("/", { recursive: true });
  await own.sync();
  line.cut();
  await whole.create("/rooted2");
  await whole.create("/rooted/missed");
  line.mend();
  for await (const { path } of changes) {
    assert.equal(path, "/missed");
    break;
  }
  assert.deepEqual(await own.group("/").members(), ["missed"]);
  await using held = await own.lock("/");
  await own.commit([held.check()]);
  await whole.commit([op.check(`/rooted${held.path}`, { mzxid: held.fencingToken })]);
});
