import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

import { GroveError } from "./errors.js";
import { waitFor } from "./waiting.js";

const START_LIMIT_MS = 180_000;
const STOP_LIMIT_MS = 30_000;
const STDERR_LENGTH_MAX = 4_000;

/** The output of `grove up --json`. */
export interface Description {
  readonly data: string;
  readonly servers: string;
  readonly members: readonly { readonly id: string; readonly pid: number }[];
}

/**
 * Runs `grove up` with these options, on free ports and in a temporary directory. It exits with this process at the
 * latest.
 */
export async function launch(launcher: string, options: readonly string[]): Promise<Description & AsyncDisposable> {
  if (process.platform === "win32") {
    throw new GroveError("this fixture does not support Windows: run `grove up`, and connect to its members");
  }
  const directory = mkdtempSync(join(tmpdir(), "grove-"));
  const up = spawn(launcher, ["up", "--data", join(directory, "data"), "--base-port", "0", "--json", ...options], {
    stdio: ["ignore", "pipe", "pipe"],
  });
  let stderrTail = "";
  up.stderr.on("data", (text) => (stderrTail = (stderrTail + String(text)).slice(-STDERR_LENGTH_MAX)));
  up.on("error", ({ message }) => (stderrTail = `${message}; install Grove, and set GROVE to its bin/grove`));
  // A shell that kills `grove up` when its own stdin closes, which happens when this process dies, even by SIGKILL.
  const supervisor = spawn("/bin/sh", ["-c", 'read -r _; kill "$0"', String(up.pid)], {
    stdio: ["pipe", "ignore", "ignore"],
  });
  supervisor.on("error", () => undefined); // Without a shell, the launcher fails too, and reports it.
  up.once("close", () => supervisor.kill());
  const pipes = [up.stdout, up.stderr, supervisor.stdin].filter((pipe) => pipe instanceof Socket);
  const ended = new Promise<void>((resolve) => up.once("close", () => resolve()));
  const failure = (what: string): GroveError => new GroveError(`${launcher} up ${what}: ${stderrTail.trim()}`);
  const stop = async (): Promise<void> => {
    up.kill();
    await waitFor(ended, STOP_LIMIT_MS, () => failure("did not exit"), undefined);
    rmSync(directory, { recursive: true, force: true });
  };
  const started = new Promise<string>((resolve, reject) => {
    createInterface(up.stdout).once("line", resolve);
    void ended.then(() => reject(failure("has failed")));
  });
  try {
    const line = await waitFor(started, START_LIMIT_MS, () => failure("has not started in time"), undefined);
    [up, supervisor, ...pipes].forEach((one) => one.unref()); // Some Node versions run `after` hooks only when idle.
    return { ...(JSON.parse(line) as Description), [Symbol.asyncDispose]: stop };
  } catch (problem) {
    await stop();
    throw problem;
  }
}

/** Ends a session, at a member without TLS. It acts as the operator, who may do so even if a test uses ACLs. */
export async function killSession(
  { data }: Description,
  { id, address }: { readonly id: string; readonly address: string },
  sessionId: bigint,
): Promise<void> {
  const line = readFileSync(join(data, id, "data", "operator.auth"), "utf8");
  const authorization = `Basic ${btoa(line.trim().replace(/^digest:/, ""))}`;
  const response = await fetch(`http://${address}/grove.v1.SessionService/KillSession`, {
    method: "POST",
    headers: { "content-type": "application/json", authorization },
    body: JSON.stringify({ sessionId: String(sessionId), now: true }),
    signal: AbortSignal.timeout(STOP_LIMIT_MS),
  });
  const text = await response.text();
  if (!response.ok) {
    throw new GroveError(`the session ${sessionId} cannot be ended: ${text}`);
  }
}
