/** The client that continues after an expiry. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";

import { ErrorReason } from "../src/generated/grove/v1/common.js";
import {
  BadVersionError,
  Client,
  NoNodeError,
  operations as op,
  SessionExpiredError,
  type State,
} from "../src/index.js";
import { client, expire, Line, servers } from "./ensemble.js";
import { PlayedMember } from "./played.js";
import { until } from "./until.js";

const LIMIT = { timeout: 60_000 };
const CONTINUES = { continueAfterExpiry: true };

function entered(one: Client, wanted: State): Promise<void> {
  return new Promise((resolve) => one.onState((state) => state === wanted && resolve()));
}

/** Expires the session while the proxy is cut, runs `meanwhile`, and waits for the next session. */
async function renew(one: Client, line: Line, meanwhile?: () => Promise<unknown>): Promise<void> {
  const connected = entered(one, "connected");
  line.cut();
  await expire(one.sessionId);
  await meanwhile?.();
  line.mend();
  await connected;
}

void test("without the option, an expiry ends the client", LIMIT, async () => {
  await using one = await client();
  const expired = entered(one, "expired");
  await expire(one.sessionId);
  await expired;
  assert.ok(one.ended.reason instanceof SessionExpiredError);
  await assert.rejects(one.get("/"), SessionExpiredError);
});

void test("watches, caches, observers and reads survive expiry, with state events", LIMIT, async () => {
  await using line = await Line.to(servers()[0] ?? "");
  await using one = await line.client(CONTINUES);
  await using other = await client();
  const states: State[] = [];
  one.onState((state) => states.push(state));
  await one.create("/continued");
  await using changes = one.watch("/continued", { withData: true });
  await using cache = await one.cache("/continued");
  const leaders = one.election("/continued-leader").changes();
  assert.equal((await leaders.next()).value, undefined);
  const first = one.sessionId;
  let reading: Promise<unknown> | undefined;
  await renew(one, line, async () => {
    assert.ok(!cache.isCurrent);
    await other.set("/continued", "a");
    await other.set("/continued", "b");
    await other.election("/continued-leader").campaign("other");
    reading = one.get("/continued").then(({ data }) => String(data));
  });
  assert.equal(await reading, "b");
  assert.ok(one.sessionId !== first && !one.ended.aborted && one.leaseRemainingMs() > 0);
  assert.deepEqual(
    [String((await changes.next()).value?.data), String((await changes.next()).value?.data)],
    ["a", "b"],
  );
  assert.equal(String((await leaders.next()).value), "other");
  await until(() => String(cache.get("/continued")?.data) === "b");

  const many = Array.from({ length: 1_001 }, () => op.set("/continued", "c"));
  await renew(one, line, () => other.commit(many));
  assert.equal((await changes.next()).value?.type, "resync");
  await until(() => String(cache.get("/continued")?.data) === "c");
  await one.close();
  const renewal = ["suspended", "expired", "connected"];
  assert.deepEqual(states, [...renewal, ...renewal, "closed"]);
});

void test("a pending write reports mayBeApplied, and is not resent in the new session", LIMIT, async () => {
  await using line = await Line.to(servers()[0] ?? "");
  await using one = await line.client(CONTINUES);
  await using other = await client();
  await using changes = other.watch("/unknown", { types: ["dataChanged"] });
  await other.create("/unknown");
  line.dropResponses();
  const sent = assert.rejects(one.add("/unknown", 1), { name: "SessionExpiredError", mayBeApplied: true });
  await changes.next();
  const suspended = entered(one, "suspended");
  let unsent: Promise<void> | undefined;
  await renew(one, line, async () => {
    await suspended;
    unsent = assert.rejects(one.add("/unknown", 10), { name: "SessionExpiredError", mayBeApplied: false });
  });
  await Promise.all([sent, unsent]);
  assert.equal((await one.add("/unknown", 100)).value, 101n);
});

void test("on expiry, locks are lost and waiters fail, and neither is restored", LIMIT, async () => {
  await using line = await Line.to(servers()[0] ?? "");
  await using one = await line.client(CONTINUES);
  await one.create("/lost");
  const lock = await one.lock("/lost");
  const waiting = assert.rejects(one.lock("/lost"), SessionExpiredError);
  await one.sync();
  await renew(one, line);
  await waiting;
  assert.ok(!lock.isCertain);
  assert.deepEqual(await one.children("/lost"), []);
  await assert.rejects(one.commit([lock.check()]), NoNodeError);
  await using next = await one.lock("/lost");
  await lock.release();
  assert.ok(next.isCertain && (await one.exists(next.path)));
});

void test("kept ephemerals and group members are recreated as last written, unless deleted", LIMIT, async () => {
  await using line = await Line.to(servers()[0] ?? "");
  await using one = await line.client(CONTINUES);
  const group = one.group("/kept");
  for (const name of ["changed", "deleted", "committed", "tree/a", "treetop", "refused", "late"]) {
    await one.keepEphemeral(`/kept/${name}`, "old");
  }
  await Promise.all([group.join("member"), group.join("left"), group.leave("left")]);
  await one.create("/kept/plain", null, { mode: "ephemeral" });
  const acl = [{ scheme: "world", id: "anyone", permissions: "r" }];
  await one.set("/kept/changed", "new");
  await one.setAcl("/kept/changed", acl);
  await one.delete("/kept/deleted");
  await one.commit([op.delete("/kept/committed")]);
  await one.deleteTree("/kept/tree");
  await assert.rejects(one.delete("/kept/refused", { version: 9 }), BadVersionError);
  let late: Promise<void> | undefined;
  await renew(one, line, () => {
    late = assert.rejects(one.delete("/kept/late"), SessionExpiredError);
    return Promise.resolve();
  });
  await late;
  assert.deepEqual(await one.children("/kept"), ["changed", "member", "refused", "treetop"]);
  const { data, stat } = await one.get("/kept/changed");
  assert.deepEqual([String(data), stat.ephemeralOwner, await one.getAcl("/kept/changed")], ["new", one.sessionId, acl]);
});

void test("a kept ephemeral waits for the end of another session's znode", LIMIT, async () => {
  await using line = await Line.to(servers()[0] ?? "");
  await using one = await line.client(CONTINUES);
  await using other = await client();
  const paths = ["/taken/given-up", "/taken/wanted"];
  await Promise.all(paths.map((path) => one.keepEphemeral(path, "own")));
  await renew(one, line, () => other.commit(paths.map((path) => op.create(path, "other", { mode: "ephemeral" }))));
  assert.equal(String((await one.get("/taken/wanted")).data), "other");
  await one.delete("/taken/given-up");
  await other.close();
  await until(async () => (await one.ephemerals()).length > 0);
  assert.deepEqual([await one.ephemerals(), await one.children("/taken")], [["/taken/wanted"], ["wanted"]]);
});

void test("leaving removes the watch of a group member that waits to rejoin", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using one = await Client.connect(member.address, CONTINUES);
  await one.group("/group").join("a");
  member.rejection = "SESSION_EXPIRED";
  member.responsesToWrites.push({ $case: "error", value: { reason: ErrorReason.ERROR_REASON_NODE_EXISTS } });
  const waiting = once(member, "exists");
  member.hangUp();
  await waiting;
  await one.group("/group").leave("a");
  await one.sync();
  assert.ok(member.requests.some(({ operation }) => operation?.$case === "removeWatch"));
});

void test("a watch gets a resync from a recreated ensemble", LIMIT, async () => {
  await using member = await PlayedMember.start({ zxid: 100n });
  await using one = await Client.connect(member.address, CONTINUES);
  await using changes = one.watch("/a");
  await one.sync();
  Object.assign(member, { zxid: 5n, rejection: "SESSION_EXPIRED" });
  const registered = once(member, "addWatch");
  member.hangUp();
  assert.equal((await changes.next()).value?.type, "resync");
  assert.equal(((await registered)[0] as { fromZxid: bigint }).fromZxid, 5n);
});

void test("a watch gets a resync from another ensemble that has passed its zxid", LIMIT, async () => {
  await using member = await PlayedMember.start({ zxid: 5n, ensemble: "first" });
  await using one = await Client.connect(member.address, CONTINUES);
  await using changes = one.watch("/a");
  await one.sync();
  Object.assign(member, { zxid: 100n, ensemble: "second", rejection: "SESSION_EXPIRED" });
  member.hangUp();
  assert.equal((await changes.next()).value?.type, "resync");
});

void test("a client can be closed between two sessions", LIMIT, async () => {
  await using line = await Line.to(servers()[0] ?? "");
  const one = await line.client(CONTINUES);
  one.onState((state) => state === "expired" && line.cut());
  const expired = entered(one, "expired");
  await expire(one.sessionId);
  await expired;
  const reading = assert.rejects(one.get("/"), { name: "ClosedError" });
  await one.close();
  await reading;
  assert.equal(one.state, "closed");
});

void test("a client that learns of its expiry while it closes ends as closed", LIMIT, async () => {
  await using member = await PlayedMember.start({ rejection: "SESSION_EXPIRED" });
  const one = await Client.connect(member.address, CONTINUES);
  const states: State[] = [];
  one.onState((state) => states.push(state));
  member.hangUp();
  await one.close();
  assert.deepEqual(states, ["suspended", "expired", "closed"]);
});

void test("a group observer continues after its watch is rejected as overloaded", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using one = await Client.connect(member.address);
  member.responsesToReads.push(
    { $case: "error", value: { reason: ErrorReason.ERROR_REASON_OVERLOADED, metadata: { tenant: "billing" } } },
    { $case: "listChildren", value: { stat: {} } },
    { $case: "addWatch", value: {} },
    { $case: "listChildren", value: { names: ["a"], stat: {} } },
  );
  const members = one.group("/g").changes();
  assert.deepEqual([(await members.next()).value, (await members.next()).value], [[], ["a"]]);
});
