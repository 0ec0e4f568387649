import type { Connection } from "./connection.js";
import { OutcomeUnknownError, rejectionOf, RequestTimeoutError, withCaller, type GroveError } from "./errors.js";
import type { Response } from "./generated/grove/v1/session.js";
import type { Kept } from "./kept.js";
import type { Session } from "./session.js";
import type { TraceContext } from "./settings.js";
import { onAbort } from "./waiting.js";
import { Pending, type Operation } from "./window.js";

/** How the calls of a client, or of one of its recipes, are sent. @internal */
export interface Channel {
  readonly connection: Connection;
  readonly kept: Kept;
  readonly trace: (() => TraceContext | undefined) | undefined;
  /** Undefined: requests wait as long as the client lives. */
  readonly timeoutMs: number | undefined;
  /** When present, requests and watches end with this session. */
  readonly session: Session | undefined;
}

/**
 * Sends a request and waits for its response. If the caller gives up, `late` receives it, unless it is an error.
 * @internal
 */
export async function sendRequest(
  channel: Channel,
  operation: Operation,
  signal: AbortSignal | undefined,
  onLateResponse?: (response: Response) => void,
): Promise<Response> {
  try {
    return await send(channel, operation, signal, onLateResponse);
  } catch (failure) {
    throw withCaller(failure, signal);
  }
}

function send(
  channel: Channel,
  operation: Operation,
  signal: AbortSignal | undefined,
  onLateResponse: ((response: Response) => void) | undefined,
): Promise<Response> {
  return new Promise((resolve, reject) => {
    const { connection, kept, timeoutMs, session } = channel;
    signal?.throwIfAborted();
    session?.ended.throwIfAborted();
    let timer: NodeJS.Timeout | undefined;
    const settled = (): void => {
      clearTimeout(timer);
      forgetSignal();
    };
    const abandon = (why: unknown): void => {
      if (!pending.isAbandoned) {
        pending.isAbandoned = true;
        kept.recordNoResponse(operation);
        settled();
        reject(why);
      }
    };
    const onResponse = (response: Response): void => {
      const { result } = response;
      kept.recordResponse(operation, response);
      if (pending.isAbandoned) {
        if (result?.$case !== "error") {
          onLateResponse?.(response);
        }
        return;
      }
      settled();
      if (result?.$case === "error") {
        reject(rejectionOf(result.value, pending.isWrite));
      } else {
        resolve(response);
      }
    };
    const pending = new Pending(operation, onResponse, abandon, session ? "session" : "client", traceOf(channel));
    const forgetSignal = onAbort(signal, () => {
      connection.aborted(signal?.reason);
      abandon(signal?.reason);
    });
    if (timeoutMs !== undefined) {
      timer = setTimeout(() => abandon(timeoutError(channel, pending.isWrite && pending.isNumbered)), timeoutMs);
    }
    try {
      connection.send(pending);
    } catch (failure) {
      abandon(failure);
    }
  });
}

/** Returns the error of a call that has reached its time limit. @internal */
export function timeoutError({ connection, timeoutMs }: Channel, isWriteSent = false): GroveError {
  const text = `no answer within ${String(timeoutMs)} ms: ${connection.problem}`;
  return isWriteSent
    ? new OutcomeUnknownError(text, "OUTCOME_UNKNOWN", {}, true)
    : new RequestTimeoutError(text, "REQUEST_TIMEOUT");
}

/** Returns the caller's trace context. If the hook fails, the request is sent without a trace. */
function traceOf({ trace, connection }: Channel): { traceparent: string; tracestate: string } | undefined {
  try {
    const { traceparent, tracestate } = trace?.() ?? {};
    return typeof traceparent === "string"
      ? { traceparent, tracestate: typeof tracestate === "string" ? tracestate : "" }
      : undefined;
  } catch (failure) {
    connection.log.write("error", "trace_context_failed", { reason: String(failure) });
    return undefined;
  }
}
