import { addressesOf } from "./address.js";
import { Calls } from "./calls.js";
import { Dialer, type TlsOptions } from "./dialer.js";
import { Election } from "./election.js";
import { RequestTimeoutError, withCaller } from "./errors.js";
import { Group } from "./group.js";
import { contend, type Held, type LockOptions } from "./lock.js";
import { Members } from "./members.js";
import { parentOf, refused, text, type CallOptions } from "./model.js";
import { splitRoot } from "./root.js";
import { Session } from "./session.js";
import { tokenOfFile, type TokenSupplier } from "./tokens.js";
import { waitFor } from "./waiting.js";

/** How to connect. */
export interface ClientOptions extends CallOptions {
  /** Milliseconds after which the session ends when the client has disappeared; 10,000 by default. */
  readonly sessionTimeoutMs?: number | undefined;
  /** Milliseconds that a call waits for its answer, while the client moves between members; 30,000 by default. */
  readonly requestTimeoutMs?: number | undefined;
  /** A name for administrators, at most 200 characters. */
  readonly name?: string | undefined;
  /**
   * Whether the client also uses the addresses that members name; true by default. With false, it connects only to the
   * given ones, such as a proxy.
   */
  readonly learnMembers?: boolean | undefined;
  /** The znode to which all paths are relative. It may also end the list of servers: `a:4101,b:4101/billing`. */
  readonly root?: string | undefined;
  /** Secures the connections. */
  readonly tls?: TlsOptions | undefined;
  /** Proves an identity of scheme `digest`. */
  readonly user?: string | undefined;
  /** The password of `user`. With a user's secret, the client proves that user. */
  readonly password?: string | undefined;
  /** A file with a JWT that proves an identity. It is read whenever `token` would be called. */
  readonly tokenFile?: string | undefined;
  /**
   * Returns a JWT that proves an identity. It is called well before the token expires, at least every minute, and soon
   * after a failure. Only `connect` fails with it; later, requests wait for a valid token while the session continues.
   */
  readonly token?: TokenSupplier | undefined;
}

/**
 * A session with an ensemble, and all that can be done in it.
 *
 * Requests take effect in the order of the calls, also when many are awaited at once. A write is applied exactly once,
 * whatever breaks between; reads never go back in time. Every call can fail with a `GroveError`.
 *
 * Zxids, session ids and fencing tokens are `bigint`; all other numbers are `number`.
 */
export class Client extends Calls {
  private constructor(session: Session, requestTimeoutMs: number) {
    super(session, requestTimeoutMs);
  }

  /**
   * Opens a session. `servers` are the members, `host:port`, as a list or separated by commas. Fails with
   * `RequestTimeoutError` when no member opens it in time.
   */
  static async connect(servers: string | readonly string[], options: ClientOptions = {}): Promise<Client> {
    const { signal, learnMembers = true } = options;
    const { sessionTimeoutMs = 10_000, requestTimeoutMs = 30_000, name = "typescript", user, password = "" } = options;
    for (const timeout of [sessionTimeoutMs, requestTimeoutMs]) {
      if (!(timeout > 0 && timeout < 2 ** 31)) {
        throw refused(`${String(timeout)} is no timeout: a positive number of milliseconds, below 2^31`);
      }
    }
    const { token, tokenFile } = options;
    if (token !== undefined && (tokenFile !== undefined || typeof token !== "function")) {
      throw refused("token is a function that returns the token, and excludes tokenFile");
    }
    const supplier = tokenFile === undefined ? token : tokenOfFile(tokenFile);
    const { addresses, root } = splitRoot(servers, options.root);
    const members = new Members(addressesOf(addresses), learnMembers);
    const dialer = new Dialer(options.tls);
    const proof = Buffer.from(`${user ?? ""}:${password}`).toString("base64");
    const headers: Record<string, string> = user === undefined ? {} : { authorization: `Basic ${proof}` };
    signal?.throwIfAborted();
    const seconds = Math.floor(sessionTimeoutMs / 1_000);
    const timeout = { seconds: BigInt(seconds), nanos: Math.floor((sessionTimeoutMs - seconds * 1_000) * 1e6) };
    const open = { timeout, clientName: text(name), labels: {} };
    const session = new Session(members, dialer, headers, open, sessionTimeoutMs, supplier, root);
    const late = (): Error =>
      new RequestTimeoutError(`no session in time: ${session.problem.message}`, "REQUEST_TIMEOUT");
    try {
      await waitFor(session.opened, requestTimeoutMs, late, signal);
    } catch (failure) {
      await session.close(0);
      throw withCaller(failure, signal);
    }
    return new Client(session, requestTimeoutMs);
  }

  /**
   * Waits for the lock at this path, which one client holds, in the order of the requests:
   * `await using lock = await client.lock("/x")`. What gives up waiting leaves no znode behind. Not reentrant. Fails
   * with `BadArgumentsError` when the path is in use as an election or a semaphore.
   */
  async lock(path: string, options: LockOptions = {}): Promise<Held> {
    return contend(this.patient(), parentOf(path), "lock", undefined, options);
  }

  /** Returns the election at this path. */
  election(path: string): Election {
    return new Election(this, path);
  }

  /** Returns the group at this path. */
  group(path: string): Group {
    return new Group(this, path);
  }
}
