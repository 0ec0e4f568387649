/** Requests that break their streams, GOAWAY, and other rules that the shared scenarios cannot reach. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type AddressInfo, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import { ErrorReason } from "../src/generated/grove/v1/common.js";
import { Client, OverloadedError, type State } from "../src/index.js";
import { Members } from "../src/members.js";
import { Pending, Window } from "../src/window.js";
import { PlayedMember } from "./played.js";
import { until } from "./until.js";

const LIMIT = { timeout: 20_000 };
const CONTINUES = { continueAfterExpiry: true };
const ignore = (): void => undefined;

void test("after two streams without progress, the oldest request is sent alone", LIMIT, async () => {
  await using member = await PlayedMember.start({ breaksAt: (requests) => requests.length > 1 });
  await using client = await Client.connect(member.address);
  await Promise.all([client.set("/a", ""), client.set("/b", "")]);
  assert.equal(member.connections, 4);
});

void test("a write that breaks five streams closes its session, with one warning", LIMIT, async () => {
  await using member = await PlayedMember.start({ timeoutMs: 2_400, breaksAt: () => true });
  const warnings: string[] = [];
  const logger = { debug: ignore, info: ignore, error: ignore, warn: (line: string) => warnings.push(line) };
  await using client = await Client.connect(member.address, { logger });
  let leaseAtClose: number | undefined;
  member.on("close", () => (leaseAtClose = client.leaseRemainingMs()));
  await assert.rejects(client.set("/a", ""), { name: "SessionExpiredError", mayBeApplied: true });
  assert.deepEqual([member.requests.length, leaseAtClose, client.state], [6, 0, "expired"]);
  assert.equal(warnings.filter((line) => line.includes("broke 5 connections in a row")).length, 1);
});

void test("streams that end with a member's error do not count as broken", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address);
  const rejection = { $case: "error", value: { reason: ErrorReason.ERROR_REASON_NO_LEADER } } as const;
  member.responsesToWrites.push(...Array.from({ length: 7 }, () => rejection));
  await client.set("/a", "");
});

void test("streams without progress lengthen the backoff; attach limits allow slow links", () => {
  const members = new Members(["a:1"], true);
  const delays = Array.from({ length: 100 }, () => {
    members.served();
    return members.failed(30_000, 1_000, 4);
  });
  assert.ok(Math.max(...delays) > 400);
  assert.deepEqual([members.limitsMs(6_000, true, 0).open, members.limitsMs(600, false, 0).open], [2_000, 4_000]);
});

void test("a heartbeat precedes a large request", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address);
  const frames: string[] = [];
  ["heartbeat", "requests"].forEach((kind) => member.on(kind, () => frames.push(kind)));
  await client.set("/a", Buffer.alloc(60_000));
  await client.set("/a", Buffer.alloc(70_000));
  assert.deepEqual(frames, ["requests", "heartbeat", "requests"]);
});

void test("the member may be silent for half the session timeout during an upload", LIMIT, async () => {
  await using member = await PlayedMember.start({
    timeoutMs: 1_500,
    confirmationLimitMs: 300,
    servesRequests: false,
  });
  await using client = await Client.connect(member.address);
  client.set("/a", Buffer.alloc(70_000)).catch(ignore);
  await once(member, "requests");
  member.acksHeartbeats = false;
  await once(member, "heartbeat");
  await once(member, "heartbeat");
  assert.equal(member.connections, 1);
});

void test("a member that sends only HTTP/2 control frames is left", LIMIT, async () => {
  await using member = await PlayedMember.start({
    timeoutMs: 1_500,
    confirmationLimitMs: 300,
    acksHeartbeats: false,
  });
  await using client = await Client.connect(member.address);
  member.on("heartbeat", () => member.ping());
  let heartbeats = 0;
  member.on("heartbeat", () => heartbeats++);
  await once(member, "attach");
  assert.ok(heartbeats <= 2 && client.state !== "expired");
});

void test("a client moves at GOAWAY without a suspension", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address);
  const states: State[] = [];
  client.onState((state) => states.push(state));
  member.goAway();
  await once(member, "attach");
  await client.sync();
  assert.deepEqual([states, member.connections], [[], 2]);
});

void test("requests succeed although every connection gets GOAWAY at once", LIMIT, async () => {
  await using member = await PlayedMember.start();
  ["open", "attach"].forEach((kind) => member.on(kind, () => member.goAway()));
  await using client = await Client.connect(member.address);
  const began = performance.now();
  while (member.connections < 4) {
    await client.sync();
  }
  assert.ok(performance.now() - began > 900);
});

void test("a write that fails with INTERNAL may be applied", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address);
  const rejection = { $case: "error", value: { reason: ErrorReason.ERROR_REASON_INTERNAL } } as const;
  [member.responsesToWrites, member.responsesToReads].forEach((responses) => responses.push(rejection));
  await assert.rejects(client.set("/a", ""), { mayBeApplied: true });
  await assert.rejects(client.get("/a"), { mayBeApplied: false });
});

void test("a full queue still accepts the requests of locks", () => {
  const window = new Window("");
  const request = (scope: Pending["scope"]) => new Pending({ $case: "sync", value: {} }, ignore, ignore, scope);
  const ordinary = request("client");
  assert.throws(() => {
    for (;;) {
      window.add(ordinary);
    }
  }, OverloadedError);
  window.add(request("session"));
});

void test("a new session is not accepted from a learned address that is behind the client", LIMIT, async () => {
  await using behind = await PlayedMember.start({ zxid: 5n });
  await using member = await PlayedMember.start({ zxid: 100n, members: [behind.address] });
  await using client = await Client.connect(member.address, CONTINUES);
  behind.rejection = member.rejection = "SESSION_EXPIRED";
  member.hangUp();
  await once(behind, "open");
  await client.sync();
  assert.equal(behind.requests.length, 0);
});

void test("closing between two sessions first completes the waiting requests", LIMIT, async () => {
  await using member = await PlayedMember.start({ rejection: "SESSION_EXPIRED" });
  const client = await Client.connect(member.address, CONTINUES);
  member.hangUp();
  await new Promise((resolve) => client.onState((state) => state === "expired" && resolve(state)));
  await Promise.all([client.set("/a", ""), client.close()]);
});

void test("an observer reloads in a new session, without an event", LIMIT, async () => {
  await using member = await PlayedMember.start({ rejection: "SESSION_EXPIRED" });
  await using client = await Client.connect(member.address, CONTINUES);
  const lists = client.group("/g").changes();
  assert.deepEqual((await lists.next()).value, []);
  member.responsesToReads.push({ $case: "addWatch", value: {} });
  member.responsesToReads.push({ $case: "listChildren", value: { names: ["a"], stat: {} } });
  member.hangUp();
  assert.deepEqual((await lists.next()).value, ["a"]);
});

void test("a fixture's member ends when the test process is killed", LIMIT, async (t) => {
  const directory = mkdtempSync(join(tmpdir(), "grove-"));
  t.after(() => rmSync(directory, { recursive: true }));
  const server = createServer().listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  // The stand-in for `grove up` lives as long as its connection to this test. It reports its start only once it is
  // connected, because it is killed right after that.
  const launcher = join(directory, "grove");
  const { port } = server.address() as AddressInfo;
  const standIn = `require("node:net").connect(${port}, "127.0.0.1", () => console.log("{}"));`;
  writeFileSync(launcher, `#!/bin/sh\nexec "${process.execPath}" -e '${standIn}'\n`, { mode: 0o755 });
  const program = `const { launch } = await import("${new URL("../src/launch.js", import.meta.url).href}");
    await launch("${launcher}", []);
    process.kill(process.pid, "SIGKILL");`;
  const env = { ...process.env, TMPDIR: directory };
  spawn(process.execPath, ["--input-type=module", "-e", program], { env, stdio: "inherit" });
  const [socket] = (await once(server, "connection")) as [Socket];
  await until(() => socket.resume().closed, 10_000).finally(() => socket.destroy());
});
