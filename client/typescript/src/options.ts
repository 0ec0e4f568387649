/** The rules for the option types of `model`. The rules for other option types are next to those types. */
import {
  arrayOf,
  CHOICE,
  hasMethods,
  INTEGER,
  isObject,
  numberRule,
  objectOf,
  optional,
  optionsOf,
  rule,
  TEXT,
  type Rule,
  type Rules,
} from "./arguments.js";
import type { BatchReadOperation, CommitOperation } from "./generated/grove/v1/tree.js";
import type { AclEntry, CallOptions, Condition, CreateOptions, Quota, ReadOptions } from "./model.js";

export const ZXID = rule(
  "a bigint of 64 bits, as in Stat.mzxid",
  (value) => typeof value === "bigint" && BigInt.asIntN(64, value) === value,
);
export const DEPTH = numberRule(
  "an integer from 0 to 2^31 - 1",
  (depth) => Number.isInteger(depth) && depth >= 0 && depth < 2 ** 31,
);
export const DELTA = rule("a bigint or a number", (value) => typeof value === "bigint" || typeof value === "number");
export const ACL = arrayOf(
  objectOf<AclEntry>({ scheme: TEXT, id: TEXT, permissions: TEXT }, ["scheme", "id", "permissions"]),
);
export const QUOTA = objectOf<Quota>({
  softCount: INTEGER,
  softBytes: INTEGER,
  hardCount: INTEGER,
  hardBytes: INTEGER,
});

const SIGNAL = rule("an AbortSignal", (value) => hasMethods(value, "addEventListener", "throwIfAborted"));
const TTL = numberRule("a positive integer of milliseconds", (ttlMs) => Number.isSafeInteger(ttlMs) && ttlMs > 0);

export const CALL: Rules<CallOptions> = { signal: optional(SIGNAL, null) }; // `fetch` also accepts a null signal.
export const READ: Rules<ReadOptions> = { consistency: CHOICE, minZxid: ZXID, atZxid: ZXID, ...CALL };
export const CONDITION: Rules<Condition> = { version: INTEGER, mzxid: ZXID };
export const CREATE: Rules<CreateOptions> = { mode: CHOICE, parents: CHOICE, ifExists: CHOICE, acl: ACL, ttlMs: TTL };

export const CALL_OPTIONS = optionsOf<CallOptions>(CALL);
export const READ_OPTIONS = optionsOf<ReadOptions>(READ);

/** The lists of a commit and of a batch. The encoder would drop a request that does not belong in its list. */
export const OPERATIONS = stepsOf<CommitOperation>("operations", {
  add: true,
  check: true,
  checkNotExists: true,
  create: true,
  delete: true,
  deleteTree: true,
  exists: true,
  get: true,
  listChildren: true,
  set: true,
});
export const READS = stepsOf<BatchReadOperation>("reads", {
  countDescendants: true,
  exists: true,
  get: true,
  getAcl: true,
  listChildren: true,
});

function stepsOf<T extends CommitOperation | BatchReadOperation>(
  namespace: string,
  kinds: Record<NonNullable<T["operation"]>["$case"], true>,
): Rule {
  const isStep = (value: unknown): boolean =>
    isObject(value) && isObject(value["request"]) && String(value["request"]["$case"]) in kinds;
  return arrayOf(rule(`the result of a function in "${namespace}"`, isStep));
}
