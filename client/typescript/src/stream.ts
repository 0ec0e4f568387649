import {
  connect,
  constants,
  type ClientHttp2Session,
  type ClientHttp2Stream,
  type IncomingHttpHeaders,
} from "node:http2";
import type { Socket } from "node:net";

import { endOf, failureOf, RequestTimeoutError, WRONG_PORT, type GroveError } from "./errors.js";
import { ConnectRequest, ConnectResponse } from "./generated/grove/v1/session.js";
import { ConnectionTimeout } from "./timeout.js";

const PREFIX_BYTES = 5;
const MESSAGE_BYTES_MAX = 64 * 1024 * 1024;
const WINDOW_BYTES = 1024 * 1024;

/** The callbacks of a stream, called one at a time. An error that a callback throws ends the stream. */
export interface StreamEvents {
  /** The member is reached: send the first frame. */
  connected(): void;
  received(frame: ConnectResponse): void;
  /** The write buffer can take more frames again. */
  drained(): void;
}

/**
 * One connection to a member, with one gRPC call on it.
 *
 * It uses Node's HTTP/2 directly. gRPC's library for Node leaves the sockets of unresponsive members open when it is
 * closed, and its other features are not needed here: load balancing, retries and shared connections.
 */
export class Stream {
  readonly #end = Promise.withResolvers<undefined>();
  /** Resolves after `finish`; is rejected when the stream breaks. */
  readonly ended: Promise<void> = this.#end.promise;
  /** Resolves when the socket is closed, after `ended`. */
  readonly closed: Promise<void>;
  /** Resolves when the peer asks for a new connection with a graceful GOAWAY. The call continues meanwhile. */
  readonly goaway: Promise<void>;
  readonly #connection: ClientHttp2Session;
  #call: ClientHttp2Stream | undefined;
  /** The timeout after which the client gives up on the member. */
  readonly timeout: ConnectionTimeout;
  #isOver = false;
  /**
   * Received bytes that do not form a whole message yet. The next two fields hold their count, and the count needed to
   * continue parsing.
   */
  #unread: Buffer[] = [];
  #unreadBytes = 0;
  #neededBytes = PREFIX_BYTES;

  /** The socket may still be connecting. It is closed with the stream. */
  constructor(
    private readonly member: string,
    private readonly socket: Socket,
    headers: Readonly<Record<string, string>>,
    private readonly events: StreamEvents,
  ) {
    this.timeout = new ConnectionTimeout(socket, (what) => this.fail(this.#timeoutError(what)));
    const settings = { enablePush: false, initialWindowSize: WINDOW_BYTES };
    this.closed = new Promise((resolve) => socket.once("close", () => resolve()));
    socket.on("error", (failure) => this.#broke(failure));
    const url = `${"encrypted" in socket ? "https" : "http"}://${member}`;
    this.#connection = connect(url, { createConnection: () => socket, settings });
    this.#connection.on("error", (failure: Error) => this.#broke(failure));
    this.#connection.on("close", () => {
      this.fail(
        this.#timeoutError(`has closed the connection${this.#call ? "" : ` without an answer; ${WRONG_PORT}`}`),
      );
    });
    this.goaway = new Promise((resolve) => {
      this.#connection.on("goaway", (code) => code === constants.NGHTTP2_NO_ERROR && resolve());
    });
    this.#connection.once("remoteSettings", () => this.#attempt(() => this.#begin(headers)));
  }

  #begin(headers: Readonly<Record<string, string>>): void {
    this.#connection.setLocalWindowSize(WINDOW_BYTES);
    const call = this.#connection.request({
      ...headers,
      ":method": "POST",
      ":path": "/grove.v1.SessionService/Connect",
      "content-type": "application/grpc+proto",
      te: "trailers",
    });
    let end: IncomingHttpHeaders = {};
    call.on("response", (response) => (end = response)); // These headers carry the gRPC status if the call fails early.
    call.on("trailers", (trailers: IncomingHttpHeaders) => (end = trailers));
    call.on("error", (failure: Error) => this.#broke(failure));
    call.on("end", () => this.fail(endOf(this.member, end)));
    call.on("data", (chunk: Buffer) => this.#attempt(() => this.#read(chunk)));
    call.on("drain", () => this.#attempt(() => this.events.drained()));
    this.#call = call;
    this.events.connected();
  }

  /** Each message is prefixed with a one-byte compression flag and a four-byte length. */
  #read(chunk: Buffer): void {
    this.timeout.arrived();
    this.#unread.push(chunk);
    this.#unreadBytes += chunk.length;
    while (this.#unreadBytes >= this.#neededBytes && !this.#isOver) {
      const bytes = this.#unread.length === 1 ? (this.#unread[0] ?? chunk) : Buffer.concat(this.#unread);
      const end = PREFIX_BYTES + bytes.readUInt32BE(1);
      if (bytes[0] !== 0 || end > MESSAGE_BYTES_MAX) {
        throw this.#timeoutError("sent an invalid message");
      }
      const isWhole = bytes.length >= end;
      this.#unread = [isWhole ? bytes.subarray(end) : bytes];
      this.#unreadBytes = bytes.length - (isWhole ? end : 0);
      this.#neededBytes = isWhole ? PREFIX_BYTES : end;
      if (isWhole) {
        this.events.received(ConnectResponse.decode(bytes.subarray(PREFIX_BYTES, end)));
      }
    }
  }

  /** Sends a frame. */
  write(frame: ConnectRequest["frame"]): void {
    if (this.#call && !this.#isOver) {
      const message = ConnectRequest.encode({ frame }).finish();
      const prefix = Buffer.alloc(PREFIX_BYTES);
      prefix.writeUInt32BE(message.length, 1);
      this.#call.write(Buffer.concat([prefix, message]));
    }
  }

  /** Whether the next frame should wait for `drained`. */
  get isBlocked(): boolean {
    return this.#call?.writableNeedDrain ?? true;
  }

  finish(): void {
    this.#over();
    this.#end.resolve(undefined);
  }

  fail(why: unknown): void {
    this.#over();
    this.#end.reject(why);
  }

  #broke(failure: Error): void {
    this.fail(failureOf(this.member, failure, this.#call !== undefined));
  }

  #attempt(action: () => void): void {
    if (!this.#isOver) {
      try {
        action();
      } catch (failure) {
        this.fail(failure);
      }
    }
  }

  #over(): void {
    this.#isOver = true;
    this.timeout.stop();
    this.#connection.destroy();
    this.socket.destroy(); // Closing only the HTTP/2 session would wait for an unresponsive member to respond or read.
  }

  #timeoutError(what: string): GroveError {
    return new RequestTimeoutError(`member ${this.member} ${what}`, "REQUEST_TIMEOUT");
  }
}
