/** Starts real members, and finds their leader. */
import { resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

import { Client, credentials } from "@grpc/grpc-js";

import { GetStatusRequest, GetStatusResponse } from "../src/generated/grove/v1/cluster.js";
import { launch, type Description } from "../src/launch.js";
import { ROOT } from "./paths.js";

export const LAUNCHER = process.env["GROVE"] ?? resolve(ROOT, "../../deploy/grove");

/** Starts an ensemble in a temporary directory, with further options of `grove up`. */
export function start(...more: string[]): Promise<Description & AsyncDisposable> {
  return launch(LAUNCHER, ["--set", "election.timeout.min=2s", "--set", "election.timeout.max=5s", ...more]);
}

/** Returns the leader according to one member; undefined when that member is dead. */
function leaderAt(address: string, deadline: number): Promise<string | undefined> {
  const connection = new Client(address, credentials.createInsecure());
  return new Promise<string | undefined>((done) => {
    connection.makeUnaryRequest(
      "/grove.v1.ClusterService/GetStatus",
      (request: GetStatusRequest) => Buffer.from(GetStatusRequest.encode(request).finish()),
      (bytes) => GetStatusResponse.decode(bytes),
      GetStatusRequest.decode(new Uint8Array()), // Sets every field, present or future, to its default.
      { deadline },
      (_, response) => done(response?.leader),
    );
  }).finally(() => connection.close());
}

interface Leader {
  readonly id: string;
  readonly address: string;
  readonly pid: number;
}

/** Waits until a majority names the same leader: a member that was paused may still name itself. */
export async function leaderOf({ servers, members }: Description): Promise<Leader> {
  const addresses = servers.split(",");
  const deadline = Date.now() + 60_000;
  while (Date.now() < deadline) {
    const named = await Promise.all(addresses.map((address) => leaderAt(address, deadline)));
    for (const [place, { id, pid }] of members.entries()) {
      if (named.filter((leader) => leader === id).length > members.length / 2) {
        return { id, address: addresses[place] ?? "", pid };
      }
    }
    await pause(10);
  }
  throw new Error("there is no leader");
}
