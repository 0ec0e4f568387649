/** Runs the table of mistakes that all libraries share; the README of `client/scenarios` defines its cases. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { describe, test } from "node:test";

import { ErrorReason } from "../src/generated/grove/v1/common.js";
import { Client, GroveError } from "../src/index.js";
import { LAUNCHER } from "./members.js";
import { ROOT } from "./paths.js";
import { PlayedMember } from "./played.js";

const TIMEOUT_MS = 5_000;
const CASE_LIMIT = { timeout: 25_000 };
const ignore = (): void => undefined;
const SILENT = { debug: ignore, info: ignore, warn: ignore, error: ignore };
/** Each call returns whether it got the answer that a case without a mistake expects. */
const CALLS = {
  exists: async (client, path) => (await client.exists(path)) === undefined,
  create: async (client, path) => (await client.create(path)).path === path,
  leader: async (client, path) => (await client.election(path).leader()) === undefined,
  tryLock: async (client, path) => (await client.tryLock(path)) !== undefined,
  timedLock: async (client, path) => (await client.lock(path, { signal: AbortSignal.timeout(TIMEOUT_MS) })).isCertain,
} satisfies Record<string, (client: Client, path: string) => Promise<boolean>>;

interface Case {
  readonly name: string;
  readonly settings: { readonly servers: string } & Partial<
    Record<"ca" | "cert" | "key" | "user" | "password" | "tokenFile", string>
  >;
  readonly call: keyof typeof CALLS;
  readonly path: string;
  readonly waits: boolean;
  readonly error: readonly string[];
}

async function run({ settings, call, path }: Case): Promise<boolean> {
  const { servers, ca, cert: certificate, key, ...credentials } = settings;
  const tls = ca === undefined ? undefined : { ca, certificate, key };
  const options = { ...credentials, tls, requestTimeoutMs: TIMEOUT_MS, logger: SILENT };
  await using client = await Client.connect(servers, options);
  return await CALLS[call](client, path);
}

async function check(each: Case): Promise<void> {
  const outcome = await run(each).catch((failure: unknown) => failure);
  if (each.error.length === 0) {
    assert.equal(outcome, true);
    return;
  }
  assert.ok(outcome instanceof GroveError, String(outcome));
  for (const pattern of each.error) {
    assert.match(outcome.message, new RegExp(pattern, "i"));
  }
}

// Both tests mostly wait for timeouts, so they run concurrently.
void describe("mistakes", { concurrency: true }, () => {
  void test(
    "without a member, a client warns, and a join does not claim that the name is taken",
    CASE_LIMIT,
    async () => {
      await using member = await PlayedMember.start({ timeoutMs: 300 });
      const warnings: string[] = [];
      const logger = { ...SILENT, warn: (line: string) => warnings.push(line) };
      await using client = await Client.connect(member.address, { logger });
      member.responsesToWrites.push({ $case: "error", value: { reason: ErrorReason.ERROR_REASON_NODE_EXISTS } });
      const message = new RegExp(`${member.address}: connection refused`);
      const joining = assert.rejects(client.group("/g").join("a"), { name: "RequestTimeoutError", message });
      await once(member, "create");
      member.servesRequests = false;
      await once(member, "requests");
      await member[Symbol.asyncDispose]();
      await joining;
      assert.match(warnings.find((line) => line.startsWith("event=cannot_connect")) ?? "", message);
    },
  );

  void test("each mistake of the shared table fails with an error that names it", { concurrency: true }, async (t) => {
    const servers = spawn("python3", [join(ROOT, "../scenarios/mistakes.py"), LAUNCHER], {
      stdio: ["pipe", "pipe", "inherit"],
    });
    const exited = once(servers, "exit");
    try {
      const line = await createInterface(servers.stdout)[Symbol.asyncIterator]().next();
      assert.ok(!line.done, "the servers did not start");
      const cases = JSON.parse(line.value) as Case[];
      const begin = (each: Case): Promise<void> => t.test(`${each.name}: ${each.call}`, CASE_LIMIT, () => check(each));
      for (const each of cases.filter(({ waits }) => !waits)) {
        await begin(each);
      }
      await Promise.all(cases.filter(({ waits }) => waits).map(begin));
    } finally {
      servers.stdin.end();
      await exited;
    }
  });
});
