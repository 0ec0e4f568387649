/**
 * Client of Grove, a replicated coordination service.
 *
 * @packageDocumentation
 */
export type { ScanOptions, WatchOptions } from "./calls.js";
export { Client, type ClientOptions } from "./client.js";
export type { TlsOptions } from "./dialer.js";
export type { Election } from "./election.js";
export {
  AuthFailedError,
  BadArgumentsError,
  BadVersionError,
  ClosedError,
  GroveError,
  IssuerUnavailableError,
  NoAuthError,
  NodeExistsError,
  NoNodeError,
  NotEmptyError,
  OutcomeUnknownError,
  OverloadedError,
  QuotaExceededError,
  RequestTimeoutError,
  SessionExpiredError,
  TlsError,
  TokenExpiredError,
  TooLargeError,
  UpgradeNotFinishedError,
} from "./errors.js";
export type { Group } from "./group.js";
export type { Held, LockOptions, Naming } from "./lock.js";
export type {
  AclEntry,
  CallOptions,
  Consistency,
  Created,
  CreateMode,
  CreateOptions,
  CreateParents,
  Data,
  NodeKindName,
  Quota,
  QuotaUsage,
  ReadOptions,
  ScannedZnode,
  Stat,
  Znode,
} from "./model.js";
export * as operations from "./operations.js";
export type { Condition, Operation } from "./operations.js";
export type { TokenSupplier } from "./tokens.js";
export type { Change, ChangeType, Watch } from "./watches.js";
