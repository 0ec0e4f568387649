import { checkPathCall } from "./arguments.js";
import { ExistsRequest, GetRequest, ListChildrenRequest } from "./generated/grove/v1/tree.js";
import type { BatchReadOperation, BatchReadResult } from "./generated/grove/v1/tree.js";
import { aclEntriesOf, statOf, text, valueOf, znodeOf, type AclEntry, type Stat, type Znode } from "./model.js";

/** One read of a batch, with a result of type `R`; created by the functions of `reads`. */
export interface Read<R> {
  /** The request in the protocol. */
  readonly request: NonNullable<BatchReadOperation["operation"]>;
  /** Converts the protocol's response to the result. */
  readonly result: (response: BatchReadResult["result"]) => R;
}

/** Reads a znode. */
export function get(path: string): Read<Znode> {
  checkPathCall("reads.get", arguments);
  const value = GetRequest.fromPartial({ path: text(path) });
  return { request: { $case: "get", value }, result: (response) => znodeOf(valueOf(response, "get")) };
}

/** Reads the metadata of a znode; the result is undefined if it does not exist. */
export function exists(path: string): Read<Stat | undefined> {
  checkPathCall("reads.exists", arguments);
  const result: Read<Stat | undefined>["result"] = (response) => {
    const { stat } = valueOf(response, "exists");
    return stat && statOf(stat);
  };
  return { request: { $case: "exists", value: ExistsRequest.fromPartial({ path: text(path) }) }, result };
}

/** Reads the names of all children, sorted. */
export function children(path: string): Read<string[]> {
  checkPathCall("reads.children", arguments);
  const value = ListChildrenRequest.fromPartial({ path: text(path) });
  return { request: { $case: "listChildren", value }, result: (response) => valueOf(response, "listChildren").names };
}

/** Reads an ACL. */
export function getAcl(path: string): Read<AclEntry[]> {
  checkPathCall("reads.getAcl", arguments);
  return {
    request: { $case: "getAcl", value: { path: text(path), read: undefined } },
    result: (response) => aclEntriesOf(valueOf(response, "getAcl").acl),
  };
}

/** Reads the number of all descendants. */
export function countDescendants(path: string): Read<number> {
  checkPathCall("reads.countDescendants", arguments);
  return {
    request: { $case: "countDescendants", value: { path: text(path), read: undefined } },
    result: (response) => Number(valueOf(response, "countDescendants").descendants),
  };
}
