import { createReadStream } from "node:fs";
import { buffer } from "node:stream/consumers";

import { AuthFailedError, GroveError, RequestTimeoutError } from "./errors.js";
import type { Requests } from "./generated/grove/v1/session.js";
import { isSecret } from "./secrets.js";
import { SAVE_AS_UTF8, utf8Text } from "./utf8.js";
import { pause, waitFor } from "./waiting.js";
import type { Window } from "./window.js";

const FORM = /^[\w-]+\.[\w-]+\.[\w-]*$/;
const BYTES_MAX = 128 * 1024;
const SUPPLIER_LIMIT_MS = 10_000;
const DELAY_MS_MIN = 250;
const RETRY_MS_MAX = 5_000;
const INTERVAL_MS_MAX = 60_000;

/** Returns a JWT. The signal is aborted when the client no longer waits for it: after 10 s, or when the client ends. */
export type TokenSupplier = (signal: AbortSignal) => string | Promise<string>;

/** Returns a supplier that reads this file for each use. @internal */
export function tokenOfFile(file: string): TokenSupplier {
  return async (signal) => {
    let content: Buffer;
    try {
      content = await buffer(createReadStream(file, { end: BYTES_MAX, signal }));
    } catch (problem) {
      const advice = "tokenFile must be the name of a file; to pass the token itself, use token: () => value";
      throw failure(
        isSecret(file) ? advice : `the token file ${JSON.stringify(file)} cannot be read: ${String(problem)}`,
      );
    }
    const token = utf8Text(content)?.trim();
    if (token === undefined) {
      throw failure(`the token file ${JSON.stringify(file)} does not contain a JWT: ${SAVE_AS_UTF8}`);
    }
    if (content.length > BYTES_MAX || !FORM.test(token)) {
      throw failure(`the token file ${JSON.stringify(file)} does not contain a JWT`);
    }
    return token;
  };
}

/** A session's newest token, and its authentication state on the current stream. */
export class Tokens {
  /** The xid of the pending token request. */
  xid: bigint | undefined;
  /** The error of the last call to the supplier, if it failed. */
  problem: GroveError | undefined;
  #newest = "";
  #sent = "";
  #accepted = "";
  /** Whether the newest token has yet to be sent since the supplier was last called. */
  #isDue = false;
  #rejected = new AbortController();

  constructor(
    private readonly supplier: TokenSupplier,
    private readonly wake: () => void,
  ) {}

  /** A new stream has begun. */
  restart(): void {
    this.#isDue = true;
    this.xid = undefined;
    this.#accepted = "";
  }

  /** Returns the request that sends the newest token, if one is due. It bypasses the queued requests. */
  nextFrame(window: Window): Requests | undefined {
    if (!this.#isDue || this.xid !== undefined || this.#newest === this.#accepted) {
      return undefined;
    }
    this.#isDue = false;
    this.xid = window.nextXid();
    this.#sent = this.#newest;
    const operation = { $case: "authenticate", value: { scheme: "jwt", credential: Buffer.from(this.#sent) } } as const;
    const request = { xid: this.xid, writeNumber: 0n, operation, traceparent: "", tracestate: "" };
    return { requests: [request], acknowledgedWriteNumber: window.acknowledged };
  }

  /** Records whether the member has accepted the token. */
  recordResponse(isAccepted: boolean): void {
    this.xid = undefined;
    if (isAccepted) {
      this.#accepted = this.#sent;
    } else {
      this.#rejected.abort();
    }
  }

  /** Calls the supplier well before each token expires, and soon after a failure or a rejection. Never fails. */
  async renew(end: AbortSignal): Promise<void> {
    let delayMs = DELAY_MS_MIN;
    while (!end.aborted) {
      const leftMs = this.problem ? 0 : millisecondsLeft(this.#newest);
      if (leftMs > 0) {
        await pause(Math.min(Math.max(leftMs / 3, DELAY_MS_MIN), INTERVAL_MS_MAX), this.#rejected.signal, end);
      }
      if (leftMs > 0 && !this.#rejected.signal.aborted) {
        delayMs = DELAY_MS_MIN;
      } else {
        await pause((delayMs * (1 + Math.random())) / 2, end);
        delayMs = Math.min(RETRY_MS_MAX, 2 * delayMs);
      }
      await this.fetch(end);
    }
  }

  /** Calls the supplier once. After a failure, which is stored in `problem`, the earlier token still applies. */
  async fetch(end: AbortSignal): Promise<void> {
    if (end.aborted) {
      return;
    }
    const call = new AbortController();
    const timeoutError = (): Error =>
      new RequestTimeoutError(`the token source has not answered in ${SUPPLIER_LIMIT_MS} ms`, "REQUEST_TIMEOUT");
    try {
      this.#newest = await waitFor(this.#ask(call.signal), SUPPLIER_LIMIT_MS, timeoutError, end);
      this.problem = undefined;
    } catch (problem) {
      this.problem = problem instanceof GroveError ? problem : undefined; // Other errors mean that the client ended.
      call.abort();
    }
    this.#isDue = true;
    this.#rejected = new AbortController();
    this.wake();
  }

  async #ask(signal: AbortSignal): Promise<string> {
    let token: unknown;
    try {
      token = await this.supplier(signal);
    } catch (problem) {
      throw problem instanceof AuthFailedError ? problem : failure(`the token source failed: ${String(problem)}`);
    }
    const text = typeof token === "string" ? token.trim() : "";
    if (text.length > BYTES_MAX || !FORM.test(text)) {
      throw failure("the token source did not return a JWT as a string");
    }
    return text;
  }
}

function failure(text: string): GroveError {
  return new AuthFailedError(text, "AUTH_FAILED");
}

/**
 * The time until a token expires, by its unverified `exp` claim; infinite without that claim, so that only the member
 * decides.
 */
function millisecondsLeft(token: string): number {
  try {
    const { exp } = JSON.parse(Buffer.from(token.split(".")[1] ?? "", "base64url").toString()) as { exp?: unknown };
    return typeof exp === "number" ? exp * 1_000 - Date.now() : Infinity;
  } catch {
    return Infinity;
  }
}
