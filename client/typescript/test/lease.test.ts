import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";

import { ErrorReason } from "../src/generated/grove/v1/common.js";
import type { DeleteRequest } from "../src/generated/grove/v1/tree.js";
import { EventType } from "../src/generated/grove/v1/watch.js";
import { Client, OverloadedError } from "../src/index.js";
import { PlayedMember } from "./played.js";

const LIMIT = { timeout: 60_000 };

void test("only a heartbeat response extends the lease, from the time of sending", LIMIT, async () => {
  await using member = await PlayedMember.start({ timeoutMs: 900, acksHeartbeats: false });
  let heartbeats = 0;
  member.on("heartbeat", () => heartbeats++);
  await using client = await Client.connect(member.address);
  assert.ok(client.leaseRemainingMs() <= 900 - 900 / 50);
  while (heartbeats < 5) {
    await client.sync(); // Ordinary requests neither replace heartbeats nor extend the lease.
  }
  assert.equal(client.leaseRemainingMs(), 0);
  member.send({ $case: "heartbeatAck", value: {} }); // Acks the first heartbeat, now older than the timeout.
  await client.sync();
  assert.equal(client.leaseRemainingMs(), 0);
});

void test("a lock waits for a lease, and its znode is deleted when the lease runs out", LIMIT, async () => {
  await using member = await PlayedMember.start({ timeoutMs: 600, acksHeartbeats: false });
  await using client = await Client.connect(member.address);
  while (client.leaseRemainingMs() > 0) {
    await once(member, "heartbeat");
  }
  const locking = client.lock("/x");
  await once(member, "exists");
  assert.equal(await Promise.race([locking, client.sync().then(() => "waits")]), "waits");
  const deleted = once(member, "delete");
  member.hangUp(); // The attach renews the lease once.
  const lock = await locking;
  const [{ path, expectedMzxid }] = (await deleted) as [DeleteRequest];
  assert.deepEqual([path, expectedMzxid, lock.isCertain], [lock.path, lock.fencingToken, false]);
  await lock.release();
});

void test("nothing is certain once the close is sent", LIMIT, async () => {
  await using member = await PlayedMember.start();
  const client = await Client.connect(member.address);
  const lock = await client.lock("/x");
  let seen: unknown;
  member.on("close", () => (seen = [client.leaseRemainingMs(), lock.isCertain]));
  await client.close();
  assert.deepEqual(seen, [0, false]);
});

void test("a client redials its only address when a heartbeat gets no response", LIMIT, async () => {
  await using member = await PlayedMember.start({
    timeoutMs: 900,
    confirmationLimitMs: 50,
    acksHeartbeats: false,
  });
  await using client = await Client.connect(member.address);
  await once(member, "attach");
  assert.ok(member.connections > 1);
  assert.ok(await client.exists("/"));
});

void test("a pause of the client's own process is not the member's silence", LIMIT, async () => {
  await using member = await PlayedMember.start({ timeoutMs: 1_500, confirmationLimitMs: 600 });
  await using client = await Client.connect(member.address);
  member.acksHeartbeats = false;
  await once(member, "heartbeat");
  const connections = member.connections;
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_000);
  await once(member, "heartbeat"); // By now the heartbeat's time limit has passed, and its timer has run.
  member.acksHeartbeats = true;
  await client.sync();
  assert.equal(member.connections, connections);
});

void test("a lock retries temporarily rejected reads", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address);
  member.responsesToReads.push({ $case: "error", value: { reason: ErrorReason.ERROR_REASON_STALE_READ_REFUSED } });
  await using lock = await client.lock("/x");
  assert.ok(lock.isCertain);
});

void test("a change sets isDataMissing when its data is no longer kept", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address);
  await using changes = client.watch("/a", { withData: true });
  const events = [
    { zxid: 1n, type: EventType.EVENT_TYPE_NODE_CREATED, node: { stat: {} } },
    { zxid: 2n, type: EventType.EVENT_TYPE_NODE_DATA_CHANGED },
    { zxid: 3n, type: EventType.EVENT_TYPE_NODE_DELETED },
    { zxid: 4n, type: EventType.EVENT_TYPE_RESYNC },
  ];
  for (const event of events) {
    const value = { ...event, watchIds: [1n] };
    member.send({ $case: "items", value: { items: [{ item: { $case: "event", value } }] } });
  }
  const received = await Promise.all(events.map(() => changes.next()));
  assert.deepEqual(
    received.map(({ value }) => value?.isDataMissing),
    [undefined, true, undefined, true],
  );
});

void test("a watch rejected as overloaded does not break the stream", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address);
  for (const limit of ["watches", "watches_bytes"]) {
    const value = { reason: ErrorReason.ERROR_REASON_OVERLOADED, metadata: { limited_by: limit } };
    member.responsesToReads.push({ $case: "error", value });
    await assert.rejects(client.watch("/a").next(), OverloadedError);
  }
  assert.equal(member.connections, 1);
});

void test("a write beyond the limit of a tenant fails, and is not repeated", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address);
  const value = { reason: ErrorReason.ERROR_REASON_OVERLOADED, metadata: { tenant: "billing", retry_after_ms: "1" } };
  member.responsesToWrites.push({ $case: "error", value });
  await assert.rejects(client.set("/a", "refused"), { name: "OverloadedError", mayBeApplied: false });
  await client.set("/a", "accepted");
  assert.deepEqual(
    member.requests.map(({ writeNumber }) => writeNumber),
    [1n, 2n],
  );
  assert.equal(member.connections, 1);
});

void test("a counter falls back to get and set if the member cannot parse the number", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address);
  for (const reason of [ErrorReason.ERROR_REASON_BAD_ARGUMENTS, ErrorReason.ERROR_REASON_BAD_VERSION]) {
    member.responsesToWrites.push({ $case: "error", value: { reason } });
    member.responsesToReads.push({ $case: "get", value: { data: Buffer.from("\uFEFF 40\n"), stat: { mzxid: 9n } } });
  }
  assert.equal(await client.counter("/n").add(2), 42n);
  const operations = member.requests.map(({ operation }) => operation);
  assert.deepEqual(
    operations.map((operation) => operation?.$case),
    ["add", "get", "set", "get", "set"],
  );
  const last = operations.at(-1);
  assert.deepEqual(last?.$case === "set" && [String(last.value.data), last.value.expectedMzxid], ["42", 9n]);
});

void test("disposal waits for the release, so that the process can exit", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address);
  const lock = await client.lock("/x");
  await lock[Symbol.asyncDispose]();
  assert.ok(member.requests.some(({ operation }) => operation?.$case === "delete"));
});

void test("disposal completes although the member does not respond", LIMIT, async () => {
  await using member = await PlayedMember.start({ timeoutMs: 600_000 });
  await using client = await Client.connect(member.address);
  const lock = await client.lock("/x");
  member.servesRequests = false;
  await lock[Symbol.asyncDispose]();
  assert.ok(client.leaseRemainingMs() > 0);
  member.servesRequests = true;
  member.hangUp(); // Breaks the connection, so that the unacknowledged delete is resent and the client can close.
});
