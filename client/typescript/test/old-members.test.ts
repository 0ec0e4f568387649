/** Members that are too old for this library are rejected with the upgrade step. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";

import { Client, GroveError } from "../src/index.js";
import { PlayedMember } from "./played.js";

const LIMIT = { timeout: 60_000 };

function upgradeStep({ address }: PlayedMember): string {
  const step = "upgrade it to 0.3.0 first: docs/operate/upgrade.md, From a release before 0.3";
  return `member ${address} is older than Grove 0.3.0; ${step}`;
}

void test("connect fails with the upgrade step when all members are too old", LIMIT, async () => {
  await using one = await PlayedMember.start({ confirmationLimitMs: 0 });
  await using two = await PlayedMember.start({ confirmationLimitMs: 0 });
  const failure = await Client.connect([one.address, two.address]).then(
    (client) => client.close(),
    (problem: unknown) => problem,
  );
  assert.ok(failure instanceof GroveError);
  assert.equal(failure.reason, "UNIMPLEMENTED");
  for (const member of [one, two]) {
    assert.ok(failure.message.includes(upgradeStep(member)), failure.message);
    assert.equal(member.connections, 1);
  }
});

void test("a session skips a member that is too old", LIMIT, async () => {
  await using old = await PlayedMember.start({ confirmationLimitMs: 0, timeoutMs: 600_000 });
  await using own = await PlayedMember.start({ members: [old.address] });
  await using client = await Client.connect(own.address);
  own.rejection = "NO_LEADER";
  own.hangUp();
  await once(old, "attach");
  const write = client.set("/a", "");
  await once(own, "attach"); // The client has left the old member again.
  assert.ok(client.leaseRemainingMs() < own.timeoutMs);
  own.rejection = undefined;
  await write;
  assert.deepEqual(old.requests, []);
});

void test("a report of leader contact ends the stream with the upgrade step", LIMIT, async () => {
  await using member = await PlayedMember.start();
  const warning = Promise.withResolvers<string>();
  const ignore = (): void => undefined;
  const logger = { debug: ignore, info: ignore, warn: warning.resolve, error: ignore };
  await using client = await Client.connect(member.address, { logger });
  member.send({ $case: "contactChanged", value: { inContact: false } });
  assert.ok((await warning.promise).includes(upgradeStep(member)));
  assert.ok(await client.exists("/"));
});
