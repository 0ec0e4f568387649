import { types } from "node:util";

import { BadArgumentsError, GroveError } from "./errors.js";
import type { Duration } from "./generated/google/protobuf/duration.js";
import { Consistency as Freshness, NodeKind, Permission, type Acl } from "./generated/grove/v1/common.js";
import type { ReadOptions as ReadMessage, Stat as StatMessage } from "./generated/grove/v1/common.js";
import { CreateMode as Mode, CreateParents as Parents, IfExists } from "./generated/grove/v1/tree.js";
import type { GetQuotaResponse, GetResponse, Quota as QuotaMessage } from "./generated/grove/v1/tree.js";
import { quote } from "./secrets.js";

const CONSISTENCIES = {
  session: Freshness.CONSISTENCY_SESSION,
  linearizable: Freshness.CONSISTENCY_LINEARIZABLE,
  stale: Freshness.CONSISTENCY_STALE,
} as const;
const MODES = {
  persistent: Mode.CREATE_MODE_PERSISTENT,
  ephemeral: Mode.CREATE_MODE_EPHEMERAL,
  persistentSequential: Mode.CREATE_MODE_PERSISTENT_SEQUENTIAL,
  ephemeralSequential: Mode.CREATE_MODE_EPHEMERAL_SEQUENTIAL,
  container: Mode.CREATE_MODE_CONTAINER,
} as const;
const MODES_WITH_TTL = {
  persistent: Mode.CREATE_MODE_TTL,
  persistentSequential: Mode.CREATE_MODE_TTL_SEQUENTIAL,
} as const;
const PARENTS = {
  no: Parents.CREATE_PARENTS_NO,
  persistent: Parents.CREATE_PARENTS_PERSISTENT,
  container: Parents.CREATE_PARENTS_CONTAINER,
} as const;
const IF_EXISTS = {
  fail: IfExists.IF_EXISTS_UNSPECIFIED,
  keep: IfExists.IF_EXISTS_KEEP,
  setData: IfExists.IF_EXISTS_SET_DATA,
} as const;
const PERMISSIONS = {
  r: Permission.PERMISSION_READ,
  w: Permission.PERMISSION_WRITE,
  c: Permission.PERMISSION_CREATE,
  d: Permission.PERMISSION_DELETE,
  a: Permission.PERMISSION_ADMIN,
} as const;
const KINDS: Partial<Record<NodeKind, NodeKindName>> = {
  [NodeKind.NODE_KIND_PERSISTENT]: "persistent",
  [NodeKind.NODE_KIND_EPHEMERAL]: "ephemeral",
  [NodeKind.NODE_KIND_CONTAINER]: "container",
  [NodeKind.NODE_KIND_TTL]: "ttl",
};

/**
 * How fresh a read must be. `session`, the default: never older than what this client has seen; the member serves the
 * read locally. `linearizable`: reflects every write that was acknowledged to any client before the read began.
 * `stale`: the current state of the member, even without a leader.
 */
export type Consistency = keyof typeof CONSISTENCIES;

/**
 * Lifetime and naming of a new znode. `persistent`, the default: until it is deleted. `ephemeral`: as long as the
 * session of the client. `...Sequential`: the ensemble appends a sequence number, unique under this parent, to the
 * name. `container`: the ensemble deletes it some time after its last child is gone.
 */
export type CreateMode = keyof typeof MODES;

/** How missing ancestors of a new znode are created: not at all (the default), as persistent znodes, or as containers. */
export type CreateParents = keyof typeof PARENTS;

/** The kind of a znode; `unknown` is a kind from a later version. */
export type NodeKindName = "persistent" | "ephemeral" | "container" | "ttl" | "unknown";

/** Data for a znode: bytes, or text that is stored as UTF-8. Null is no data, which differs from empty data. */
export type Data = Uint8Array | string | null;

/** What every call accepts. */
export interface CallOptions {
  /**
   * Cancels the call when aborted: the promise is rejected with the signal's reason, and unsent requests are dropped. A
   * write that was sent is still applied.
   */
  readonly signal?: AbortSignal | undefined;
}

/** How to serve a read. */
export interface ReadOptions extends CallOptions {
  /** How fresh the response must be. */
  readonly consistency?: Consistency | undefined;
  /** The response reflects at least this zxid, for example one that another client has seen. */
  readonly minZxid?: bigint | undefined;
  /**
   * Reads the historical state at this zxid. Fails with the reason `COMPACTED` if members no longer keep that state.
   */
  readonly atZxid?: bigint | undefined;
}

/** How to create a znode. */
export interface CreateOptions {
  /** Its lifetime and naming. */
  readonly mode?: CreateMode | undefined;
  /** What to do when its parent does not exist. */
  readonly parents?: CreateParents | undefined;
  /** What to do when it exists: fail (the default), keep it as it is, or set its data. Not with a sequential mode. */
  readonly ifExists?: "fail" | "keep" | "setData" | undefined;
  /** Its ACL. By default everyone has all permissions. */
  readonly acl?: readonly AclEntry[] | undefined;
  /**
   * Milliseconds, 1 to 1,099,511,627,775: the ensemble deletes the znode when it has no children and its data was not
   * set for that long. For the modes `persistent` and `persistentSequential`.
   */
  readonly ttlMs?: number | undefined;
}

/** A condition for a write. */
export interface Condition {
  /** Only if the znode still has this version, as in `Stat.version`. */
  readonly version?: number | undefined;
  /** Only if its data was last set at this zxid, as in `Stat.mzxid`. */
  readonly mzxid?: bigint | undefined;
}

/** The metadata of a znode. `JSON.stringify` writes its `bigint` fields as decimal text. */
export interface Stat {
  /** Zxid of the write that created it. */
  readonly czxid: bigint;
  /** Zxid of the write that last set its data. */
  readonly mzxid: bigint;
  /** Zxid of the write that last created or deleted one of its children. */
  readonly pzxid: bigint;
  /** Time of creation, milliseconds since 1970 by the ensemble's clock. */
  readonly ctimeMs: number;
  /** Time when its data was last set, milliseconds since 1970 by the ensemble's clock. */
  readonly mtimeMs: number;
  /** Number of times its data has been set since it was created. */
  readonly version: number;
  /** Number of times a child was created or deleted. */
  readonly cversion: number;
  /** Number of times its ACL was set. */
  readonly aversion: number;
  /** Session that owns it when it is ephemeral, 0n otherwise. */
  readonly ephemeralOwner: bigint;
  /** Length of its data in bytes. */
  readonly dataLength: number;
  /** Number of its children. */
  readonly numChildren: number;
  /** Its kind. */
  readonly kind: NodeKindName;
  /** Its time to live in milliseconds, 0 when it has none. */
  readonly ttlMs: number;
}

/** Data and metadata of a znode. */
export interface Znode {
  /** Its data; null when it has none, which differs from empty data. */
  readonly data: Buffer | null;
  /** Its metadata. */
  readonly stat: Stat;
}

/** One znode of a scan. */
export interface ScannedZnode extends Znode {
  /** Its path. */
  readonly path: string;
}

/** A new znode. */
export interface Created {
  /** Its path, with the sequence number if the mode is sequential. */
  readonly path: string;
  /** Its metadata. */
  readonly stat: Stat;
}

/** A znode after an addition. */
export interface Added {
  /** The sum. */
  readonly value: bigint;
  /** Its metadata. */
  readonly stat: Stat;
}

/** What an identity may do. */
export interface AclEntry {
  /** `world`, `auth`, `digest`, `ip`, `x509`, or the scheme of a plug-in. */
  readonly scheme: string;
  /** Within the scheme: `anyone` for `world`, empty for `auth`. */
  readonly id: string;
  /** Letters of `rwcda`: read, write, create, delete, admin. */
  readonly permissions: string;
}

/** The limits of a subtree; an omitted field means no limit. */
export interface Quota {
  /** Largest number of znodes before the excess is reported. */
  readonly softCount?: number | undefined;
  /** Largest number of bytes of data before the excess is reported. */
  readonly softBytes?: number | undefined;
  /** Largest number of znodes; writes beyond it are rejected. */
  readonly hardCount?: number | undefined;
  /** Largest number of bytes of data; writes beyond it are rejected. */
  readonly hardBytes?: number | undefined;
}

/** A quota and its current usage. */
export interface QuotaUsage {
  /** The limits. */
  readonly quota: Quota;
  /** Number of znodes at and below the path. */
  readonly count: number;
  /** Bytes of their data. */
  readonly bytes: number;
}

/** Looks up an option's value by name, and rejects an unknown name from an untyped caller. */
export function choice<T>(values: Readonly<Record<string, T>>, name: string, what: string): T {
  const value = Object.hasOwn(values, name) ? values[name] : undefined;
  if (value === undefined) {
    const given = typeof name === "string" ? quote(name) : `a value of type ${typeof name}`;
    throw rejected(`${given} is not a valid ${what}; use one of ${Object.keys(values).join(", ")}`);
  }
  return value;
}

/** Returns the payload of a response, which must be of the same kind as its request. */
export function valueOf<A extends { readonly $case: string; readonly value: unknown }, K extends A["$case"]>(
  response: A | undefined,
  kind: K,
): Extract<A, { $case: K }>["value"] {
  if (response?.$case !== kind) {
    throw new GroveError(`a member sent an unexpected ${String(response?.$case)} response to ${kind}`);
  }
  return response.value;
}

/** Returns an error about an argument. */
export function rejected(text: string, metadata: Record<string, string> = {}): BadArgumentsError {
  return new BadArgumentsError(text, "BAD_ARGUMENTS", metadata);
}

function toJSON(this: object): unknown {
  const fields: [string, unknown][] = Object.entries(this);
  return Object.fromEntries(fields.map(([name, value]) => [name, typeof value === "bigint" ? String(value) : value]));
}

/** Lets `JSON.stringify` write the `bigint` fields of a new object as decimal text. The object stays a plain one. */
export function withJson<T extends object>(value: T): T {
  return Object.defineProperty(value, "toJSON", { value: toJSON });
}

/** Converts a count, a size or a time to a protocol integer; undefined passes through. */
export function int64(value: number | undefined): bigint | undefined {
  if (value !== undefined && !Number.isSafeInteger(value)) {
    throw rejected(`${String(value)} is not an integer`);
  }
  return value === undefined ? undefined : BigInt(value);
}

/** Converts a number that must fit into 64 bits. */
export function signed64(value: bigint | number): bigint {
  const whole = typeof value === "bigint" ? value : int64(value);
  if (whole === undefined || BigInt.asIntN(64, whole) !== whole) {
    throw rejected(`${String(value)} is not a signed 64-bit integer`);
  }
  return whole;
}

/** Converts milliseconds to a protobuf duration. */
export function durationOf(milliseconds: number): Duration {
  const seconds = Math.floor(milliseconds / 1_000);
  return { seconds: BigInt(seconds), nanos: Math.floor((milliseconds - seconds * 1_000) * 1e6) };
}

/** Converts a protobuf duration to milliseconds. */
export function millisecondsOf(duration: Duration | undefined): number {
  return Number(duration?.seconds ?? 0n) * 1_000 + (duration?.nanos ?? 0) / 1e6;
}

/** Returns the string, or throws if it is not well-formed Unicode, which encoding would alter. */
export function text(value: string): string {
  if (!value.isWellFormed()) {
    throw rejected("expected a well-formed Unicode string, but it has a lone surrogate");
  }
  return value;
}

/** Returns a recipe's path without trailing slashes, so that a slash and a child's name can be appended. */
export function parentOf(path: string): string {
  return text(path).replace(/\/+$/, "");
}

/** Copies data, which the application may change while the request waits. */
export function bytes(data: Data | undefined): Buffer | undefined {
  if (data === null || data === undefined) {
    return undefined;
  }
  if (typeof data === "string") {
    return Buffer.from(text(data));
  }
  if (!types.isUint8Array(data)) {
    throw rejected("data must be a Uint8Array, a string, or null");
  }
  return Buffer.from(data);
}

/** Converts the options of a read. */
export function readOf({ consistency = "session", minZxid = 0n, atZxid }: ReadOptions): ReadMessage {
  return { consistency: choice(CONSISTENCIES, consistency, "consistency"), minZxid, atZxid };
}

/** Converts the mode of a new znode. */
export function modeOf(mode: CreateMode, hasTtl: boolean): Mode {
  return hasTtl ? choice(MODES_WITH_TTL, mode, "mode with a TTL") : choice(MODES, mode, "mode");
}

/** Converts the `parents` option. */
export function parentsOf(parents: CreateParents): Parents {
  return choice(PARENTS, parents, "value of parents");
}

/** Converts the `ifExists` option. */
export function ifExistsOf(ifExists: keyof typeof IF_EXISTS): IfExists {
  return choice(IF_EXISTS, ifExists, "value of ifExists");
}

/** Converts an ACL to its protocol message. */
export function aclOf(entries: readonly AclEntry[]): Acl {
  return {
    entries: entries.map(({ scheme, id, permissions }) => ({
      identity: { scheme: text(scheme), id: text(id) },
      permissions: Array.from(text(permissions), (letter) => choice(PERMISSIONS, letter, "permission")),
    })),
  };
}

/** Converts an ACL of the protocol. */
export function aclEntriesOf(acl: Acl | undefined): AclEntry[] {
  const letters = Object.entries(PERMISSIONS);
  return (acl?.entries ?? []).map(({ identity, permissions }) => ({
    scheme: identity?.scheme ?? "",
    id: identity?.id ?? "",
    permissions: letters.flatMap(([letter, value]) => (permissions.includes(value) ? [letter] : [])).join(""),
  }));
}

/** Converts metadata of the protocol. */
export function statOf(stat: StatMessage | undefined): Stat {
  if (!stat) {
    throw new Error("a member's response lacks the znode's stat");
  }
  return withJson({
    czxid: stat.czxid,
    mzxid: stat.mzxid,
    pzxid: stat.pzxid,
    ctimeMs: Number(stat.ctimeMs),
    mtimeMs: Number(stat.mtimeMs),
    version: Number(stat.version),
    cversion: Number(stat.cversion),
    aversion: Number(stat.aversion),
    ephemeralOwner: stat.ephemeralOwner,
    dataLength: stat.dataLength,
    numChildren: stat.numChildren,
    kind: KINDS[stat.kind] ?? "unknown",
    ttlMs: Number(stat.ttlMs),
  });
}

/** Converts the response to a read. */
export function znodeOf({ data, stat }: Pick<GetResponse, "data" | "stat">): Znode {
  return { data: data ?? null, stat: statOf(stat) };
}

/** Converts quota limits to their protocol message. */
export function quotaOf(quota: Quota): QuotaMessage {
  return {
    softCount: int64(quota.softCount),
    softBytes: int64(quota.softBytes),
    hardCount: int64(quota.hardCount),
    hardBytes: int64(quota.hardBytes),
  };
}

/** Converts a quota of the protocol. */
export function usageOf({ usage }: Pick<GetQuotaResponse, "usage">): QuotaUsage {
  const limits = Object.entries(usage?.quota ?? {}) as [keyof Quota, bigint | undefined][];
  const quota = limits.flatMap(([name, limit]) => (limit === undefined ? [] : [[name, Number(limit)]]));
  return { quota: Object.fromEntries(quota) as Quota, count: Number(usage?.count), bytes: Number(usage?.bytes) };
}
