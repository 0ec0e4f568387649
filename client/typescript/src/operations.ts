import { checkCall, checkPathCall, DATA, OPTIONAL_DATA, optionsOf, PATH } from "./arguments.js";
import type { Response } from "./generated/grove/v1/session.js";
import {
  AddRequest,
  CheckNotExistsRequest,
  CheckRequest,
  CreateRequest,
  DeleteRequest,
  DeleteTreeRequest,
  ExistsRequest,
  GetRequest,
  SetRequest,
  type CommitOperation,
  type CommitResult,
} from "./generated/grove/v1/tree.js";
import {
  aclOf,
  bytes,
  ifExistsOf,
  int64,
  modeOf,
  parentsOf,
  signed64,
  statOf,
  text,
  valueOf,
  withJson,
  znodeOf,
  type Added,
  type Condition,
  type Created,
  type CreateOptions,
  type Data,
  type Stat,
  type Znode,
} from "./model.js";
import { CONDITION, CREATE, DELTA } from "./options.js";

const CREATE_OPTIONS = optionsOf<CreateOptions>(CREATE);
const CONDITION_OPTIONS = optionsOf<Condition>(CONDITION);

type Answer = CommitResult["result"] | Response["result"];

export type { Condition };

/** One operation of a commit, with a result of type `R`; created by the functions of `operations`. */
export interface Operation<R> {
  /**
   * The request in the protocol. The type leaves out the case of {@link add}, so that an application that handles all
   * other cases still compiles.
   */
  readonly request: NonNullable<Exclude<CommitOperation["operation"], { $case: "add" }>>;
  /** Converts the protocol's response to the result. */
  readonly result: (response: Answer) => R;
}

function conditionOf({ version, mzxid }: Condition): Omit<CheckRequest, "path"> {
  return { expectedVersion: int64(version), expectedMzxid: mzxid };
}

const nothing = (): void => undefined;

/** Creates a znode. */
export function create(path: string, data?: Data, options: CreateOptions = {}): Operation<Created> {
  checkCall("operations.create", arguments, { path: PATH, data: OPTIONAL_DATA, options: CREATE_OPTIONS });
  const { mode = "persistent", parents = "no", ifExists = "fail", acl, ttlMs } = options;
  const value = CreateRequest.fromPartial({
    path: text(path),
    data: bytes(data),
    mode: modeOf(mode, ttlMs !== undefined),
    acl: acl && aclOf(acl),
    ttlMs: int64(ttlMs) ?? 0n,
    ifExists: ifExistsOf(ifExists),
    createParents: parentsOf(parents),
  });
  const result = (response: Answer): Created => {
    const { path, stat } = valueOf(response, "create");
    return { path, stat: statOf(stat) };
  };
  return { request: { $case: "create", value }, result };
}

/** Sets the data of a znode. */
export function set(path: string, data: Data, condition: Condition = {}): Operation<Stat> {
  checkCall("operations.set", arguments, { path: PATH, data: DATA, condition: CONDITION_OPTIONS });
  const value = SetRequest.fromPartial({ path: text(path), data: bytes(data), ...conditionOf(condition) });
  return { request: { $case: "set", value }, result: (response) => statOf(valueOf(response, "set").stat) };
}

/** Adds to the number stored in a znode as decimal text; no data is treated as 0. */
export function add(path: string, delta: bigint | number): Operation<Added> {
  checkCall("operations.add", arguments, { path: PATH, delta: DELTA });
  const value = AddRequest.fromPartial({ path: text(path), delta: signed64(delta) });
  const result = (response: Answer): Added => {
    const { value, stat } = valueOf(response, "add");
    return withJson({ value, stat: statOf(stat) });
  };
  return { request: { $case: "add", value }, result } as unknown as Operation<Added>;
}

/** Deletes a znode without children. */
function remove(path: string, condition: Condition = {}): Operation<void> {
  checkCall("operations.delete", arguments, { path: PATH, condition: CONDITION_OPTIONS });
  return {
    request: { $case: "delete", value: DeleteRequest.fromPartial({ path: text(path), ...conditionOf(condition) }) },
    result: nothing,
  };
}

/** Deletes a znode with all descendants; the result is their number. */
function removeTree(path: string, condition: Condition = {}): Operation<number> {
  checkCall("operations.deleteTree", arguments, { path: PATH, condition: CONDITION_OPTIONS });
  const value = DeleteTreeRequest.fromPartial({ path: text(path), ...conditionOf(condition) });
  return { request: { $case: "deleteTree", value }, result: (response) => valueOf(response, "deleteTree").deleted };
}

export { remove as delete, removeTree as deleteTree };

/** Makes the commit fail if the znode does not exist, or does not meet the condition. */
export function check(path: string, condition: Condition = {}): Operation<void> {
  checkCall("operations.check", arguments, { path: PATH, condition: CONDITION_OPTIONS });
  return {
    request: { $case: "check", value: CheckRequest.fromPartial({ path: text(path), ...conditionOf(condition) }) },
    result: nothing,
  };
}

/** Makes the commit fail if the znode exists. */
export function checkNotExists(path: string): Operation<void> {
  checkPathCall("operations.checkNotExists", arguments);
  return {
    request: { $case: "checkNotExists", value: CheckNotExistsRequest.fromPartial({ path: text(path) }) },
    result: nothing,
  };
}

/** Reads a znode, as the operations before this one have left it. */
export function get(path: string): Operation<Znode> {
  checkPathCall("operations.get", arguments);
  const value = GetRequest.fromPartial({ path: text(path) });
  return { request: { $case: "get", value }, result: (response) => znodeOf(valueOf(response, "get")) };
}

/** Reads the metadata of a znode; the result is undefined if it does not exist. */
export function exists(path: string): Operation<Stat | undefined> {
  checkPathCall("operations.exists", arguments);
  const value = ExistsRequest.fromPartial({ path: text(path) });
  const result = (response: Answer): Stat | undefined => {
    const { stat } = valueOf(response, "exists");
    return stat && statOf(stat);
  };
  return { request: { $case: "exists", value }, result };
}
