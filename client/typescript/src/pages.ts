/** Paginated reads. */
import { BOOLEAN, CHOICE, optionsOf, TEXT } from "./arguments.js";
import {
  ChildFilter,
  ChildOrder,
  ListChildrenRequest,
  ScanRequest,
  type ListChildrenResponse,
  type ListEphemeralsResponse,
  type ListQuotasResponse,
  type ScanResponse,
} from "./generated/grove/v1/tree.js";
import { choice, parentOf, readOf, text, valueOf, znodeOf, type ReadOptions, type ScannedZnode } from "./model.js";
import { DEPTH, READ } from "./options.js";
import { sendRequest, type Channel } from "./requests.js";
import type { Operation } from "./window.js";

const FILTERS = {
  all: ChildFilter.CHILD_FILTER_ALL,
  ephemeral: ChildFilter.CHILD_FILTER_EPHEMERAL,
  persistent: ChildFilter.CHILD_FILTER_PERSISTENT,
} as const;

/** How to scan a subtree. */
export interface ScanOptions extends ReadOptions {
  /** Number of levels below the top; all by default. */
  readonly depth?: number | undefined;
  /** Whether to read the data, too; true by default. */
  readonly withData?: boolean | undefined;
}

/** Which children to list. */
export interface ListOptions extends ReadOptions {
  /** Only names that sort after this one. */
  readonly after?: string | undefined;
  /** Only names that sort before this one. */
  readonly before?: string | undefined;
  /** Begin with the last name. */
  readonly descending?: boolean | undefined;
  /** All by default; `persistent` means those that are not ephemeral. */
  readonly only?: "all" | "ephemeral" | "persistent" | undefined;
  /** Whether to read the data, too; true by default. */
  readonly withData?: boolean | undefined;
}

/** @internal */
export const SCAN_OPTIONS = optionsOf<ScanOptions>({ depth: DEPTH, withData: BOOLEAN, ...READ });
/** @internal */
export const LIST_OPTIONS = optionsOf<ListOptions>({
  after: TEXT,
  before: TEXT,
  descending: BOOLEAN,
  only: CHOICE,
  withData: BOOLEAN,
  ...READ,
});

interface Responses {
  listChildren: ListChildrenResponse;
  listEphemerals: ListEphemeralsResponse;
  listQuotas: ListQuotasResponse;
  scan: ScanResponse;
}

type Pages<K extends keyof Responses> = AsyncGenerator<{ zxid: bigint; page: Responses[K] }, void, undefined>;

/** Requests each page when the loop needs it. @internal */
export async function* pages<K extends keyof Responses>(
  channel: Channel,
  kind: K,
  first: Extract<Operation, { $case: K }>["value"],
  signal: AbortSignal | undefined,
): Pages<K> {
  let { pageToken } = first;
  do {
    const { zxid, result } = await sendRequest(
      channel,
      { $case: kind, value: { ...first, pageToken } } as Operation,
      signal,
    );
    const page = valueOf(result, kind) as Responses[K];
    yield { zxid, page };
    pageToken = page.nextPageToken;
  } while (pageToken !== "");
}

/** @internal */
export function childPages(
  channel: Channel,
  path: string,
  selected: Partial<ListChildrenRequest>,
  signal: AbortSignal | undefined,
): Pages<"listChildren"> {
  return pages(channel, "listChildren", ListChildrenRequest.fromPartial({ ...selected, path: text(path) }), signal);
}

/** @internal */
export function scanPages(channel: Channel, path: string, options: ScanOptions): Pages<"scan"> {
  const { depth, withData = true, signal } = options;
  const value = ScanRequest.fromPartial({ path: text(path), depth, withData, read: readOf(options) });
  return pages(channel, "scan", value, signal);
}

/** @internal */
export function selectionOf(options: ListOptions): Partial<ListChildrenRequest> {
  const { after = "", before = "", descending = false, only = "all", withData = true } = options;
  const order = descending ? ChildOrder.CHILD_ORDER_DESCENDING : ChildOrder.CHILD_ORDER_ASCENDING;
  const filter = choice(FILTERS, only, "value of only");
  return { after: text(after), before: text(before), order, filter, withStat: true, withData, read: readOf(options) };
}

/** @internal */
export async function* children(
  ...request: Parameters<typeof childPages>
): AsyncGenerator<ScannedZnode, void, undefined> {
  for await (const { page } of childPages(...request)) {
    yield* page.children.map((child) => ({ path: `${parentOf(request[1])}/${child.name}`, ...znodeOf(child) }));
  }
}

/** @internal */
export async function* subtree(
  ...request: Parameters<typeof scanPages>
): AsyncGenerator<ScannedZnode, void, undefined> {
  for await (const { page } of scanPages(...request)) {
    yield* page.nodes.map((node) => ({ path: node.path, ...znodeOf(node) }));
  }
}
