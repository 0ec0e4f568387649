import { optionsOf } from "./arguments.js";
import type { Calls } from "./calls.js";
import {
  BadVersionError,
  ClosedError,
  GroveError,
  NoAuthError,
  NodeExistsError,
  NoNodeError,
  SessionExpiredError,
} from "./errors.js";
import { statOf, valueOf, type CallOptions, type Created, type CreateOptions, type Data } from "./model.js";
import * as operations from "./operations.js";
import { ACL, CALL } from "./options.js";
import { pause, Backoff, RETRY_DELAY_MS } from "./waiting.js";

/** How to create an ephemeral that is recreated in each new session. */
export interface KeepOptions extends CallOptions, Pick<CreateOptions, "acl"> {}

/** @internal */
export const KEEP_OPTIONS = optionsOf<KeepOptions>({ acl: ACL, ...CALL });

/** Creates an ephemeral, with persistent parents, that each new session of the client recreates. @internal */
export async function keep(
  client: Calls,
  path: string,
  data: Data | undefined,
  options: KeepOptions,
): Promise<Created> {
  const { request, result } = operations.create(path, data, {
    acl: options.acl,
    mode: "ephemeral",
    parents: "persistent",
  });
  const value = valueOf(request, "create");
  client.channel.kept.request(value);
  return result((await client.request({ $case: "create", value }, options.signal)).result);
}

/**
 * Starts recreating the ephemerals that must exist in each new session, ahead of the application's further requests.
 * @internal
 */
export function recreateAll(client: Calls): void {
  const session = client.ofSession();
  client.channel.kept.paths.forEach((path) => void recreate(session, path));
}

/** Retries until the znode is recreated, is no longer kept, or this session has ended too. Never fails. */
async function recreate(session: Calls, path: string): Promise<void> {
  const { kept, connection } = session.channel;
  const retries = new Backoff();
  let isTaken = false;
  while (!session.ended.aborted && kept.creationOf(path)) {
    try {
      if (isTaken && !(await awaitFreeUnlessLeft(session, path))) {
        return;
      }
      const creation = kept.creationOf(path);
      if (creation) {
        const { result } = await session.request({ $case: "create", value: { ...creation } });
        if (!kept.creationOf(path)) {
          // The application's deletion ran before this create, so delete the recreated znode too.
          await remove(session, path, statOf(valueOf(result, "create").stat).czxid);
        }
      }
      return;
    } catch (failure) {
      if (failure instanceof NodeExistsError) {
        connection.log.write("warn", "ephemeral_taken", { path });
        isTaken = true;
      } else if (!isOver(failure)) {
        connection.log.write("error", "ephemeral_missing", { path, reason: String(failure) });
        await retries.pause(session.ended);
      } else {
        return;
      }
    }
  }
}

/** Waits until another session's znode is gone. `Group.leave` ends the wait, and so removes its watch. */
async function awaitFreeUnlessLeft(session: Calls, path: string): Promise<boolean> {
  const { joins } = session.channel.kept;
  const wait = new AbortController();
  const onLeave = (left: string): unknown => left === path && wait.abort();
  joins.add(onLeave);
  try {
    return await awaitFree(session, path, (owner) => owner !== session.sessionId, wait.signal);
  } catch (failure) {
    if (wait.signal.aborted) {
      return false;
    }
    throw failure;
  } finally {
    joins.delete(onLeave);
  }
}

type Owners = (sessionId: bigint) => boolean;

/**
 * Waits until no znode exists at the path. Returns false as soon as the znode's owner is a session that `owners` does
 * not accept. @internal
 */
export async function awaitFree(client: Calls, path: string, owners: Owners, signal?: AbortSignal): Promise<boolean> {
  await using deletions = client.watch(path, { types: ["deleted"], signal });
  for (let stat = await client.exists(path, { signal }); stat; stat = await client.exists(path, { signal })) {
    if (!owners(stat.ephemeralOwner)) {
      return false;
    }
    await deletions.next();
  }
  return true;
}

function isOver(failure: unknown): boolean {
  return failure instanceof SessionExpiredError || failure instanceof ClosedError;
}

/**
 * Deletes this session's znode, even if another client has set its data, however long it takes. Never fails. @internal
 */
export async function remove(
  session: Calls,
  path: string,
  czxid: bigint,
  rejected?: (why: NoAuthError) => void,
): Promise<void> {
  let isChanged = false;
  while (!session.ended.aborted) {
    try {
      const stat = isChanged ? await session.exists(path) : { czxid, mzxid: czxid };
      if (stat?.czxid === czxid) {
        await session.delete(path, { mzxid: stat.mzxid });
      }
      return;
    } catch (failure) {
      if (failure instanceof BadVersionError) {
        isChanged = true;
      } else if (failure instanceof NoNodeError || isOver(failure) || !(failure instanceof GroveError)) {
        return;
      } else {
        if (failure instanceof NoAuthError) {
          rejected?.(failure);
        }
        await pause(RETRY_DELAY_MS, session.ended);
      }
    }
  }
}
