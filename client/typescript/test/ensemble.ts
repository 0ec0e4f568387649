/** A real ensemble of three processes for all tests, and TCP proxies to its members that can be cut. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Server, type Socket } from "node:net";
import { join } from "node:path";
import { after, before } from "node:test";

import { Client, type ClientOptions } from "../src/index.js";
import { killSession, type Description } from "../src/launch.js";
import { ROOT } from "./paths.js";
import { leaderOf, start } from "./members.js";

/** The tests' session timeout, long enough for a busy machine. */
export const SESSION_TIMEOUT_MS = 30_000;

let running: (Description & AsyncDisposable) | undefined;

before(async () => {
  process.once("SIGTERM", () => process.exit(1)); // SIGTERM means that a test took too long.
  running = await start();
});

after(async () => {
  await running?.[Symbol.asyncDispose]();
});

export function description(): Description {
  return running ?? assert.fail("the ensemble did not start");
}

export function servers(): string[] {
  return description().servers.split(",");
}

export function client(options: ClientOptions = {}): Promise<Client> {
  return Client.connect(servers(), { sessionTimeoutMs: SESSION_TIMEOUT_MS, ...options });
}

/** Ends a session as its timeout would. */
export async function expire(sessionId: bigint): Promise<void> {
  await killSession(description(), await leaderOf(description()), sessionId);
}

/** Returns a command that kills the leader. */
export function killing(): string {
  return `"${process.execPath}" "${join(ROOT, "build/test/kill-leader.js")}" '${JSON.stringify(description())}'`;
}

/** A TCP proxy to one member. While it is cut, it refuses connections. */
export class Line implements AsyncDisposable {
  readonly #ends = new Set<Socket>();
  #isCut = false;
  #dropsResponses = false;

  private constructor(
    readonly member: string,
    private readonly server: Server,
  ) {}

  static async to(member: string): Promise<Line> {
    const server = createServer();
    const line = new Line(member, server);
    server.on("connection", (near) => line.#connected(near));
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    return line;
  }

  get address(): string {
    return `127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  /** Connects a client that cannot bypass this proxy. */
  client(options: ClientOptions = {}): Promise<Client> {
    return Client.connect(this.address, { sessionTimeoutMs: SESSION_TIMEOUT_MS, learnMembers: false, ...options });
  }

  #connected(near: Socket): void {
    if (this.#isCut) {
      near.destroy();
      return;
    }
    const [host = "", port = ""] = this.member.split(":");
    const far = connect(Number(port), host);
    for (const [end, other] of [
      [near, far],
      [far, near],
    ] as const) {
      this.#ends.add(end);
      end.on("error", () => undefined); // A "close" event follows.
      end.on("close", () => {
        this.#ends.delete(end);
        other.destroy();
      });
    }
    near.pipe(far);
    far.on("data", (responses) => this.#dropsResponses || near.write(responses));
  }

  /** From now on requests reach the member, but nothing comes back. */
  dropResponses(): void {
    this.#dropsResponses = true;
  }

  cut(): void {
    this.#isCut = true;
    this.#ends.forEach((end) => end.destroy());
  }

  mend(): void {
    this.#isCut = false;
    this.#dropsResponses = false;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.cut();
    this.server.close();
    await once(this.server, "close");
  }
}
