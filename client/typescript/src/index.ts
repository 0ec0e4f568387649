/**
 * Client of Grove, a replicated coordination service.
 *
 * @packageDocumentation
 */
/// <reference lib="esnext.disposable" preserve="true" />

export type { ReadResult } from "./batch.js";
export type { CacheChange, CachedZnode, TreeCache } from "./cache.js";
export type { Naming } from "./claim.js";
export { Client } from "./client.js";
export type { LockOptions } from "./contend.js";
export type { Counter } from "./counter.js";
export type { TlsOptions } from "./dialer.js";
export type { Election } from "./election.js";
export type { KeepOptions } from "./ephemerals.js";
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
export type { Held } from "./held.js";
export type { ReadWriteLock, Semaphore } from "./locks.js";
export type { Logger } from "./log.js";
export type {
  AclEntry,
  Added,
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
export type { ListOptions, ScanOptions } from "./pages.js";
export * as reads from "./reads.js";
export type { Read } from "./reads.js";
export type { ClientOptions, TraceContext } from "./settings.js";
export type { State } from "./states.js";
export type { TokenSupplier } from "./tokens.js";
export type { Change, ChangeType, Watch, WatchOptions } from "./watch.js";
