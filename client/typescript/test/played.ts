/** Scripted fake members and a dead host, for behavior that a real ensemble on loopback cannot show. */
import { EventEmitter, once } from "node:events";
import { createServer, type ServerHttp2Stream } from "node:http2";
import { connect, type AddressInfo, type Socket } from "node:net";
import { Worker } from "node:worker_threads";

import { Stat, type ZoneAdvice } from "../src/generated/grove/v1/common.js";
import { ConnectRequest, ConnectResponse, type Opened, Response } from "../src/generated/grove/v1/session.js";
import type { Request } from "../src/generated/grove/v1/session.js";
import { ErrorInfo, Status } from "../src/generated/status.js";

type Frame = NonNullable<Parameters<typeof ConnectResponse.fromPartial>[0]["frame"]>;
type Result = NonNullable<Parameters<typeof Response.fromPartial>[0]["result"]>;

function durationOf(milliseconds: number): Opened["timeout"] {
  return { seconds: BigInt(Math.floor(milliseconds / 1_000)), nanos: (milliseconds % 1_000) * 1e6 };
}

/** A fake member. It emits an event for each frame and request that it receives, and grants every lock. */
export class PlayedMember extends EventEmitter implements AsyncDisposable {
  timeoutMs = 30_000;
  /** The announced time limit for a leader to confirm a heartbeat; 0 simulates a member that is too old. */
  confirmationLimitMs = 30_000;
  cluster = "own";
  ensemble = "";
  members: string[] = [];
  /** The zone information that this member sends to clients in the zone `east`. */
  advice: ZoneAdvice | undefined;
  /** If set, each attach is rejected with this reason. */
  rejection: string | undefined;
  acksHeartbeats = true;
  servesRequests = true;
  /** Results that replace the default results of the next reads. */
  readonly responsesToReads: Result[] = [];
  /** Results that replace the default results of the next writes. */
  readonly responsesToWrites: Result[] = [];
  /** The zxid of its state when it opens a session. */
  zxid = 0n;
  /** The zxid in its responses. */
  responsesAt = 0n;
  /** All requests received so far. */
  readonly requests: Request[] = [];
  connections = 0;
  /** Whether to break the connection instead of responding to these requests. */
  breaksAt: (requests: readonly Request[]) => boolean = () => false;
  readonly #sockets = new Set<Socket>();
  readonly #server = createServer();
  #stream: ServerHttp2Stream | undefined;
  #zone = "";

  static async start(settings: Partial<PlayedMember> = {}): Promise<PlayedMember> {
    const member = Object.assign(new PlayedMember(), settings);
    member.#server.on("connection", (socket: Socket) => {
      member.connections++;
      member.#sockets.add(socket);
    });
    member.#server.on("session", (session) => session.on("stream", (stream) => member.#serve(stream)));
    await once(member.#server.listen(0, "127.0.0.1"), "listening");
    return member;
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  send(frame: Frame): void {
    const message = ConnectResponse.encode(ConnectResponse.fromPartial({ frame })).finish();
    const prefix = Buffer.alloc(5);
    prefix.writeUInt32BE(message.length, 1);
    if (this.#stream?.writable) {
      this.#stream.write(Buffer.concat([prefix, message]));
    }
  }

  /** Asks the client for a new connection, and continues to serve the stream. */
  goAway(): void {
    this.#stream?.session?.goaway();
  }

  /** Sends bytes that belong to no message. */
  ping(): void {
    this.#stream?.session?.ping(() => undefined);
  }

  /** Breaks all connections. */
  hangUp(): void {
    this.#sockets.forEach((socket) => socket.destroy());
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.hangUp();
    await closed;
  }

  #serve(stream: ServerHttp2Stream): void {
    let unread = Buffer.alloc(0);
    stream.on("error", () => undefined);
    stream.on("data", (chunk: Buffer) => {
      unread = Buffer.concat([unread, chunk]);
      while (!stream.destroyed && unread.length >= 5 && unread.length >= 5 + unread.readUInt32BE(1)) {
        const end = 5 + unread.readUInt32BE(1);
        this.#stream = stream;
        this.#take(ConnectRequest.decode(unread.subarray(5, end)), stream);
        unread = unread.subarray(end);
      }
    });
  }

  #take({ frame }: ConnectRequest, stream: ServerHttp2Stream): void {
    if (frame?.$case === "attach" && this.rejection) {
      const value = ErrorInfo.encode(ErrorInfo.fromPartial({ reason: this.rejection, domain: "grove" })).finish();
      const details = [{ typeUrl: "type.googleapis.com/google.rpc.ErrorInfo", value: Buffer.from(value) }];
      const status = Buffer.from(Status.encode(Status.fromPartial({ details })).finish()).toString("base64");
      stream.respond({ "grpc-status": "9", "grpc-status-details-bin": status }, { endStream: true });
    } else if (frame?.$case === "open" || frame?.$case === "attach") {
      stream.respond();
      this.#zone = frame.value.zone;
      const [timeout, confirmationLimit] = [this.timeoutMs, this.confirmationLimitMs].map(durationOf);
      const { cluster, ensemble, members, zxid } = this;
      const header = { cluster, ensemble, zxid };
      const value = { session: { sessionId: 1n }, header, timeout, confirmationLimit, members };
      this.send({ $case: "opened", value: { ...value, writesInFlightMax: 100, zoneAdvice: this.#advice() } });
    } else if (frame?.$case === "heartbeat" && this.acksHeartbeats) {
      this.send({ $case: "heartbeatAck", value: { members: this.members, zoneAdvice: this.#advice() } });
    } else if (frame?.$case === "requests") {
      this.requests.push(...frame.value.requests);
      if (this.breaksAt(frame.value.requests)) {
        this.hangUp();
      } else if (this.servesRequests) {
        frame.value.requests.forEach((request) => this.#response(request));
      }
    }
    this.emit(frame?.$case ?? "");
    if (frame?.$case === "close") {
      this.send({ $case: "closed", value: {} });
    }
  }

  #advice(): ZoneAdvice | undefined {
    return this.#zone === "east" ? this.advice : undefined;
  }

  #response({ xid, writeNumber, operation }: Request): void {
    const stat = Stat.fromPartial({ czxid: 7n, mzxid: 7n });
    const path = operation?.$case === "create" ? `${operation.value.path}0000000000` : "";
    const given = (writeNumber === 0n ? this.responsesToReads : this.responsesToWrites).shift();
    const result = given ?? ({ $case: operation?.$case, value: { path, stat } } as Result);
    const value = Response.fromPartial({ xid, result, zxid: this.responsesAt });
    this.send({ $case: "items", value: { items: [{ item: { $case: "response", value } }] } });
    this.emit(operation?.$case ?? "", operation?.value);
  }
}

/** Returns an address that ignores every SYN: a thread listens there and accepts nothing, and its backlog is full. */
export async function deadHost(): Promise<{ readonly address: string } & AsyncDisposable> {
  const program = `
    const server = require("node:net").createServer().listen({ host: "127.0.0.1", port: 0, backlog: 1 }, () => {
      require("node:worker_threads").parentPort.postMessage(server.address().port);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    });`;
  const worker = new Worker(program, { eval: true });
  const [port] = (await once(worker, "message")) as [number];
  const waiting = [connect(port, "127.0.0.1"), connect(port, "127.0.0.1")];
  await Promise.all(waiting.map((socket) => once(socket, "connect")));
  return {
    address: `127.0.0.1:${port}`,
    async [Symbol.asyncDispose]() {
      waiting.forEach((socket) => socket.destroy());
      await worker.terminate();
    },
  };
}
