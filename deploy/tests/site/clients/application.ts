/** application SERVERS CA TOKEN_FILE: a shipping application behind the proxy, with a token. */
import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

import { Client, GroveError, type Held, NoAuthError, operations, type TreeCache } from "grove-client";

const PAUSE_MS = 200;
const POLL_MS = 10;
const ROUNDS_PER_HEAP_REPORT = 30;

function say(...words: readonly (bigint | number | string)[]): void {
  process.stdout.write(`${words.join(" ")}\n`);
}

/** Keeps the lock while the file hold-typescript exists, and returns the last time it was certainly held, or 0. */
async function hold(held: Held): Promise<bigint> {
  let certain = 0n;
  for (let before = process.hrtime.bigint(); held.isCertain; before = process.hrtime.bigint()) {
    certain = before;
    if (!existsSync("hold-typescript")) {
      break;
    }
    say("holding");
    await sleep(POLL_MS);
  }
  return certain;
}

async function addUnderLock(client: Client): Promise<void> {
  await using held = await client.lock("/shipping/lock");
  const got = process.hrtime.bigint();
  say("adding");
  const [, { value }] = await client.commit([held.check(), operations.add("/shipping/count", 1)]);
  say("added", got, process.hrtime.bigint(), value);
  const certain = await hold(held);
  if (certain > 0n) {
    say("held", got, certain, held.fencingToken);
  }
}

async function work(client: Client, cache: TreeCache): Promise<void> {
  await addUnderLock(client);
  const began = process.hrtime.bigint();
  const { data } = await client.get("/shipping/count", { consistency: "linearizable" });
  say("read", began, process.hrtime.bigint(), String(data));
  const versions = ["version", "copy"].map((name) => String(cache.get(`/shipping/config/${name}`)?.data));
  say("cached", ...versions, cache.all().length);
}

async function trespass(client: Client): Promise<void> {
  try {
    await client.get("/billing/count");
    say("trespassed");
  } catch (problem) {
    if (!(problem instanceof NoAuthError)) {
      throw problem;
    }
  }
}

const [servers = "", ca = "", tokenFile] = process.argv.slice(2);
const client = await Client.connect(servers, {
  tls: { ca },
  tokenFile,
  continueAfterExpiry: true,
  learnMembers: false,
});
const cache = await client.cache("/shipping/config");
for (let round = 0; !client.ended.aborted; round++) {
  await sleep(PAUSE_MS);
  try {
    await work(client, cache);
    if (round % ROUNDS_PER_HEAP_REPORT === 0) {
      await trespass(client);
      globalThis.gc?.();
      say("heap", process.memoryUsage().heapUsed);
    }
  } catch (problem) {
    say("failed", problem instanceof GroveError ? `${problem.reason}: ${problem.message}` : String(problem));
  }
}
throw client.ended.reason;
