import type { IncomingHttpHeaders } from "node:http2";

import { ErrorReason, type Error as Refusal } from "./generated/grove/v1/common.js";
import { ErrorInfo, Status } from "./generated/status.js";

const PREFIX = "ERROR_REASON_";
const RESOURCE_EXHAUSTED = "8";
const UNIMPLEMENTED = "12";
/** The question for an address that answers in another protocol, or closes the connection without an answer. */
export const WRONG_PORT = "is it a member's client port?";
/** Failures before a connection exists, in plain words. */
const UNREACHED: Readonly<Record<string, string>> = {
  ECONNREFUSED: "connection refused",
  EHOSTUNREACH: "no route to the host",
  ENETUNREACH: "the network is unreachable",
  ETIMEDOUT: "no response",
};
/** TLS-related connection failures, and what they imply about the member; the first match applies. */
const TLS_PROBLEMS: readonly (readonly [RegExp, string])[] = [
  [/INADEQUATE_SECURITY|error code 12$/, " needs TLS, see the option tls"], // Node may give only the HTTP/2 error code.
  [/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/, " does not use TLS, it answers in plaintext"],
  [/ALERT_(CERTIFICATE|BAD_CERTIFICATE|UNKNOWN_CA)/, " needs a client certificate that it trusts, see the option tls"],
  [/ECONNRESET.*TLS/, ` has closed the connection during the TLS handshake; ${WRONG_PORT}`],
  [/ssl|tls|cert/i, ""],
];

/**
 * An operation has failed. Catch this class for all failures, or the class of one reason.
 *
 * An abort through an `AbortSignal` is not a `GroveError`: the promise is then rejected with the signal's own reason.
 */
export class GroveError extends Error {
  /** The reason as the protocol names it, such as `NO_NODE`. It never changes, unlike the text. */
  readonly reason: string;
  /** Details about the failure, such as `path`, `limit` and `actual`. */
  readonly metadata: Readonly<Record<string, string>>;
  /** Whether a write may have taken effect although it has failed. False guarantees that it has not. */
  readonly mayBeApplied: boolean;

  /** Creates an error; applications do this in tests only. */
  constructor(message: string, reason = "INTERNAL", metadata: Record<string, string> = {}, mayBeApplied = false) {
    super(message);
    this.name = new.target.name;
    this.reason = reason;
    this.metadata = { ...metadata };
    this.mayBeApplied = mayBeApplied;
  }
}

/** A path, a value or a combination is not allowed. Nothing was done. */
export class BadArgumentsError extends GroveError {}

/** The znode, or the parent of a new one, does not exist. */
export class NoNodeError extends GroveError {}

/** The znode exists. */
export class NodeExistsError extends GroveError {}

/** The znode has children. */
export class NotEmptyError extends GroveError {}

/** Another client has changed the znode. */
export class BadVersionError extends GroveError {}

/** The ACL or, at a closed path, the caller's roles do not allow the operation. */
export class NoAuthError extends GroveError {}

/** The credential was not accepted, or the token cannot be read. It ends the client. */
export class AuthFailedError extends GroveError {}

/** The token has expired. Nothing was done. */
export class TokenExpiredError extends GroveError {}

/** The member cannot fetch the token's signing key from the issuer now. Nothing was done; retry later. */
export class IssuerUnavailableError extends GroveError {}

/** The request needs a higher feature level: run `grove upgrade finish`. Nothing was done. */
export class UpgradeNotFinishedError extends GroveError {}

/** A request or its data exceeds a limit. Nothing was done. */
export class TooLargeError extends GroveError {}

/** A quota would be exceeded. Nothing was done. */
export class QuotaExceededError extends GroveError {}

/** Too many requests are waiting. Nothing was done; retry later. */
export class OverloadedError extends GroveError {}

/** No response in time. The request changed nothing. */
export class RequestTimeoutError extends GroveError {}

/** No response to a write in time. The client keeps retrying: it is applied once, unless the session ends first. */
export class OutcomeUnknownError extends GroveError {}

/** The session has ended, and its ephemerals are deleted. For a write, see `mayBeApplied`. */
export class SessionExpiredError extends GroveError {}

/** The client is closed. For a write, see `mayBeApplied`. */
export class ClosedError extends GroveError {}

/** No member could be reached over TLS: check the certificates. */
export class TlsError extends GroveError {}

type Kind = typeof GroveError;
const CLASSES: Record<string, Kind | undefined> = {
  AUTH_FAILED: AuthFailedError,
  BAD_ARGUMENTS: BadArgumentsError,
  BAD_VERSION: BadVersionError,
  CLOSED: ClosedError,
  INVALID_ACL: BadArgumentsError,
  ISSUER_UNAVAILABLE: IssuerUnavailableError,
  NODE_EXISTS: NodeExistsError,
  NOT_EMPTY: NotEmptyError,
  NO_AUTH: NoAuthError,
  NO_NODE: NoNodeError,
  OUTCOME_UNKNOWN: OutcomeUnknownError,
  OVERLOADED: OverloadedError,
  QUOTA_EXCEEDED: QuotaExceededError,
  REQUEST_TIMEOUT: RequestTimeoutError,
  SESSION_EXPIRED: SessionExpiredError,
  TLS_FAILED: TlsError,
  TOKEN_EXPIRED: TokenExpiredError,
  TOO_LARGE: TooLargeError,
  UPGRADE_NOT_FINISHED: UpgradeNotFinishedError,
};

/** Returns an error of the class that belongs to the reason. */
export function errorOf(
  reason: string,
  message: string,
  metadata: Record<string, string> = {},
  mayBeApplied = false,
): GroveError {
  return new (CLASSES[reason] ?? GroveError)(message, reason, metadata, mayBeApplied);
}

/**
 * Returns the failure with the awaiting caller's stack trace instead of the socket event's. The reason of the caller's
 * signal is returned unchanged.
 */
export function withCaller(failure: unknown, signal: AbortSignal | undefined): unknown {
  if (!(failure instanceof GroveError) || failure === signal?.reason) {
    return failure;
  }
  const copy = errorOf(failure.reason, failure.message, failure.metadata, failure.mayBeApplied);
  Error.captureStackTrace(copy, withCaller);
  return copy;
}

/** Returns the result of a call that has this signal; undefined when its znode does not exist. */
export function unlessMissing<T>(call: Promise<T>, signal: AbortSignal | undefined): Promise<T | undefined> {
  return unlessFailed(NoNodeError, call, signal);
}

/** Like `unlessMissing`, for another class of errors. */
export async function unlessFailed<T>(kind: Kind, call: Promise<T>, signal?: AbortSignal): Promise<T | undefined> {
  try {
    return await call;
  } catch (failure) {
    if (!(failure instanceof kind) || failure === signal?.reason) {
      throw failure; // An abort is always rethrown, even if its reason is a `NoNodeError`, as for a lost lock's signal.
    }
    return undefined;
  }
}

/** Returns the error of a member whose release this library does not support. */
export function tooOld(member: string): GroveError {
  const step = "upgrade it to 0.3.0 first: docs/operate/upgrade.md, From a release before 0.3";
  return errorOf("UNIMPLEMENTED", `member ${member} is older than Grove 0.3.0; ${step}`);
}

/** Converts the rejection of one request. */
export function rejectionOf(error: Refusal, isWrite = false): GroveError {
  const name = ErrorReason[error.reason] as string | undefined; // Undefined for a reason of a later protocol version.
  const metadata = Object.fromEntries(Object.entries(error.metadata));
  if (error.failedOperation !== undefined) {
    metadata["failed_operation"] = String(error.failedOperation);
  }
  const reason = name?.slice(PREFIX.length) ?? "INTERNAL";
  return errorOf(reason, error.message, metadata, isWrite && (reason === "INTERNAL" || reason === "OUTCOME_UNKNOWN"));
}

/** Converts the failure of a connection. `hasAnswered` is whether the peer has answered in HTTP/2 before. */
export function failureOf(member: string, failure: NodeJS.ErrnoException, hasAnswered: boolean): GroveError {
  const { code = "", syscall, message } = failure;
  if (syscall === "getaddrinfo" || syscall === "connect") {
    const cause = syscall === "connect" ? (UNREACHED[code] ?? "cannot connect") : "the host name cannot be resolved";
    return errorOf("REQUEST_TIMEOUT", `member ${member}: ${cause} (${code})`);
  }
  // OpenSSL's messages add only the locations in its source to the code.
  const text = code.startsWith("ERR_SSL_") ? code : [code, message.trim()].filter(Boolean).join(": ");
  const hint = TLS_PROBLEMS.find(([pattern]) => pattern.test(text))?.[1];
  if (hint !== undefined) {
    return errorOf("TLS_FAILED", `member ${member}${hint} (${text})`);
  }
  const cause = hasAnswered ? `has broken the connection (${text})` : `did not answer in gRPC (${text}); ${WRONG_PORT}`;
  return errorOf("REQUEST_TIMEOUT", `member ${member} ${cause}`);
}

/** Converts the end of a stream: gRPC's status in the headers of HTTP/2. */
export function endOf(member: string, end: IncomingHttpHeaders): GroveError {
  const text = (name: string): string => String(end[name] ?? "");
  const status = Status.decode(Buffer.from(text("grpc-status-details-bin"), "base64"));
  for (const detail of status.details) {
    const info = detail.typeUrl.endsWith("/google.rpc.ErrorInfo") ? ErrorInfo.decode(detail.value) : undefined;
    if (info?.domain === "grove") {
      return errorOf(info.reason, `member ${member}: ${status.message}`, info.metadata);
    }
  }
  const code = text("grpc-status");
  const what = code ? `gRPC status ${code} ${text("grpc-message")}` : `HTTP status ${text(":status")}`;
  const reason = code === RESOURCE_EXHAUSTED ? "OVERLOADED" : "REQUEST_TIMEOUT";
  const isOtherService = code === UNIMPLEMENTED || text(":status").startsWith("4");
  return errorOf(reason, `member ${member}: ${what}${isOtherService ? `; ${WRONG_PORT}` : ""}`, { grpc: code });
}

/** Whether the transport or a proxy ended a stream with this error, and neither the member nor the client did. */
export function isBreak({ reason, metadata }: GroveError): boolean {
  return reason === "REQUEST_TIMEOUT" || reason === "TLS_FAILED" || "grpc" in metadata;
}
