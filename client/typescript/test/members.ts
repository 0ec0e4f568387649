/** Starts real members, and finds their leader. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";

import { Client, credentials } from "@grpc/grpc-js";

import { GetStatusRequest, GetStatusResponse } from "../src/generated/grove/v1/cluster.js";

export const LAUNCHER = process.env["GROVE"] ?? resolve(import.meta.dirname, "../../../../deploy/grove");

/** What `grove up --json` says. */
export interface Description {
  readonly data: string;
  readonly servers: string;
  readonly members: readonly { readonly id: string; readonly pid: number }[];
}

/** Starts an ensemble in a temporary folder, with further options of `grove up`. */
export async function start(...more: string[]): Promise<Description & AsyncDisposable> {
  const folder = mkdtempSync(join(tmpdir(), "grove-"));
  const patience = ["--set", "election.timeout.min=2s", "--set", "election.timeout.max=5s"];
  const options = ["up", "--data", join(folder, "data"), "--base-port", "0", "--json", ...patience, ...more];
  const up = spawn(LAUNCHER, options, { stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(up, "exit");
  process.once("exit", () => up.kill());
  const stop = async (): Promise<void> => {
    up.kill();
    await ended;
    rmSync(folder, { recursive: true, force: true });
  };
  for await (const line of createInterface(up.stdout)) {
    return { ...(JSON.parse(line) as Description), [Symbol.asyncDispose]: stop };
  }
  await stop();
  throw new Error("the ensemble did not start");
}

/** Returns the leader that one member knows; undefined when that member is dead. */
function leaderAt(address: string, deadline: number): Promise<string | undefined> {
  const connection = new Client(address, credentials.createInsecure());
  return new Promise<string | undefined>((done) => {
    connection.makeUnaryRequest(
      "/grove.v1.ClusterService/GetStatus",
      (request: GetStatusRequest) => Buffer.from(GetStatusRequest.encode(request).finish()),
      (bytes) => GetStatusResponse.decode(bytes),
      {},
      { deadline },
      (_, answer) => done(answer?.leader),
    );
  }).finally(() => connection.close());
}

/** Waits until a majority names the same leader: a member that was paused may still name itself. */
export async function leaderOf({ servers, members }: Description): Promise<{ address: string; pid: number }> {
  const addresses = servers.split(",");
  const deadline = Date.now() + 60_000;
  while (Date.now() < deadline) {
    const named = await Promise.all(addresses.map((address) => leaderAt(address, deadline)));
    for (const [place, { id, pid }] of members.entries()) {
      if (named.filter((leader) => leader === id).length > members.length / 2) {
        return { address: addresses[place] ?? "", pid };
      }
    }
    await pause(10);
  }
  throw new Error("there is no leader");
}
