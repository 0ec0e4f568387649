import {
  arrayOf,
  BOOLEAN,
  FUNCTION,
  hasMethods,
  numberRule,
  objectOf,
  optional,
  optionsOf,
  rule,
  TEXT,
  type Rule,
} from "./arguments.js";
import { Dialer, type TlsOptions } from "./dialer.js";
import { LEVELS, Log, type Logger } from "./log.js";
import { Members } from "./members.js";
import { rejected, text, type CallOptions } from "./model.js";
import { CALL } from "./options.js";
import { splitRoot } from "./root.js";
import { tokenOfFile, type TokenSupplier } from "./tokens.js";

/** The trace of which a request is a part, as in the headers of W3C Trace Context. */
export interface TraceContext {
  /** Members ignore a value that is not valid. */
  readonly traceparent?: string | undefined;
  /** Ignored without `traceparent`. */
  readonly tracestate?: string | undefined;
}

/** How to connect. */
export interface ClientOptions extends CallOptions {
  /**
   * Opens a new session when one has expired; false by default. Watches, caches and reads continue in it, and kept
   * ephemerals and group members are recreated. Locks are lost, and pending writes fail with `SessionExpiredError`.
   */
  readonly continueAfterExpiry?: boolean | undefined;
  /** Milliseconds after which the session expires when the client has disappeared; 10,000 by default. */
  readonly sessionTimeoutMs?: number | undefined;
  /** Milliseconds that a call waits for its response, while the client moves between members; 30,000 by default. */
  readonly requestTimeoutMs?: number | undefined;
  /** A name for administrators, at most 200 characters. */
  readonly name?: string | undefined;
  /**
   * Whether the client also uses the addresses that it learns from members; true by default. With false, it connects
   * only to the given ones, such as a proxy.
   */
  readonly learnMembers?: boolean | undefined;
  /**
   * The client prefers the members whose setting `zone` has this value. It uses other members while none in the zone is
   * ready, and moves back automatically, which its state shows as a short suspension.
   */
  readonly zone?: string | undefined;
  /** The znode to which all paths are relative. It may also end the list of servers: `a:4101,b:4101/billing`. */
  readonly root?: string | undefined;
  /** Enables TLS. */
  readonly tls?: TlsOptions | undefined;
  /** The user name, for authentication with the scheme `digest`. */
  readonly user?: string | undefined;
  /**
   * The password of `user`. If it is a secret of a user in the access policy, the client authenticates as that user.
   */
  readonly password?: string | undefined;
  /** A file with a JWT for authentication. It is read whenever `token` would be called. */
  readonly tokenFile?: string | undefined;
  /**
   * Returns a JWT for authentication. It is called well before the token expires, at least every minute, and soon after
   * a failure. A failure of this function fails only `connect`; later, requests wait for a valid token while the
   * session continues.
   */
  readonly token?: TokenSupplier | undefined;
  /**
   * Receives the log. Without it, errors and outages become warnings of the process, and `NODE_DEBUG=grove` prints
   * the rest.
   */
  readonly logger?: Logger | undefined;
  /** Returns the trace of the caller. It is called for each request, within the call that makes it. */
  readonly traceContext?: (() => TraceContext | undefined) | undefined;
}

const TIMEOUT = numberRule("a positive number of milliseconds below 2^31", (ms) => ms > 0 && ms < 2 ** 31);
const FILE = rule(
  "a string, a Buffer or a URL",
  (file) => typeof file === "string" || Buffer.isBuffer(file) || file instanceof URL,
);
const LOGGER = rule(`an object with the methods ${LEVELS.join(", ")}`, (logger) => hasMethods(logger, ...LEVELS));
const LIST = rule("host:port, or several as an array or separated by commas", (list) => typeof list === "string");

/** @internal */
export const SERVERS: Rule = (value, name, call) => (Array.isArray(value) ? arrayOf(LIST) : LIST)(value, name, call);
/** @internal */
export const CLIENT_OPTIONS = optionsOf<ClientOptions>({
  continueAfterExpiry: BOOLEAN,
  sessionTimeoutMs: TIMEOUT,
  requestTimeoutMs: TIMEOUT,
  name: TEXT,
  learnMembers: BOOLEAN,
  zone: TEXT,
  root: TEXT,
  tls: optional(objectOf<TlsOptions>({ ca: FILE, certificate: FILE, key: FILE }), null, false),
  user: TEXT,
  password: TEXT,
  tokenFile: FILE,
  token: FUNCTION,
  logger: optional(LOGGER, null, false),
  traceContext: FUNCTION,
  ...CALL,
});

/** The checked options of one client, with their defaults. @internal */
export interface Settings {
  readonly members: Members;
  readonly dialer: Dialer;
  readonly headers: Readonly<Record<string, string>>;
  readonly token: TokenSupplier | undefined;
  readonly name: string;
  readonly zone: string;
  readonly root: string;
  readonly sessionTimeoutMs: number;
  readonly requestTimeoutMs: number;
  readonly continues: boolean;
  readonly log: Log;
  readonly traceContext: ClientOptions["traceContext"];
}

/** @internal */
export function settingsOf(servers: string | readonly string[], options: ClientOptions): Settings {
  const { sessionTimeoutMs = 10_000, requestTimeoutMs = 30_000, name = "typescript", user, password } = options;
  const { token, tokenFile, logger, traceContext, learnMembers = true } = options;
  if ((user === undefined) !== (password === undefined)) {
    throw rejected("user and password must be given together");
  }
  for (const option of ["user", "root"] as const) {
    if (options[option] === "") {
      throw rejected(`${option} is empty; give it a value, or leave it out`);
    }
  }
  if (token !== undefined && tokenFile !== undefined) {
    throw rejected("token cannot be combined with tokenFile");
  }
  const { addresses, root } = splitRoot(servers, options.root);
  const proof = Buffer.from(`${user ?? ""}:${password ?? ""}`).toString("base64");
  return {
    members: new Members(addresses, learnMembers),
    dialer: new Dialer(options.tls),
    headers: user === undefined ? {} : { authorization: `Basic ${proof}` },
    token: tokenFile === undefined ? token : tokenOfFile(tokenFile),
    name: text(name),
    zone: text(options.zone ?? ""),
    root,
    sessionTimeoutMs,
    requestTimeoutMs,
    continues: options.continueAfterExpiry ?? false,
    log: new Log(logger),
    traceContext,
  };
}
