/**
 * The root (chroot) of a client. Only this module sees absolute paths: it translates requests, responses and events.
 */
import { addressesOf } from "./address.js";
import { ErrorReason, type Error as Refusal } from "./generated/grove/v1/common.js";
import { CreateMode } from "./generated/grove/v1/tree.js";
import { rejected, text } from "./model.js";
import { quote } from "./secrets.js";

const PATH = /^(\/(?!\.\.?(\/|$))[ -.0-~\xa0-\ud7ff\uf900-\uffef]+)+$/;
/** Matches what a URL can have besides host, port and path: a query, parameters, or a user. */
const NOT_AN_ENTRY = /\?|[;&\s].*=|^[^/]*=|@.*:[0-9]/;
const ABOVE = "(above the root) ";
const SEQUENTIAL: readonly unknown[] = [
  CreateMode.CREATE_MODE_PERSISTENT_SEQUENTIAL,
  CreateMode.CREATE_MODE_EPHEMERAL_SEQUENTIAL,
  CreateMode.CREATE_MODE_TTL_SEQUENTIAL,
];

type Message = Record<string, unknown>;

/** Returns the addresses, and the root that they or the option name; it is empty when there is none. */
export function splitRoot(servers: string | readonly string[], option = ""): { addresses: string[]; root: string } {
  const entries = (typeof servers === "string" ? servers.split(",") : servers).map((entry) => entry.trim());
  if (entries.some((entry) => NOT_AN_ENTRY.test(entry))) {
    throw rejected("an address must be host:port only; pass credentials as options, such as user and password");
  }
  const ends = entries.map((entry) => (entry.includes("://") ? entry.length : entry.search(/\/|$/)));
  const hosts = entries.map((entry, index) => entry.slice(0, ends[index]));
  const addresses = addressesOf(hosts);
  const named = [...entries.map((entry, index) => entry.slice(ends[index])), text(option)];
  const roots = [...new Set(named.map((root) => root.replace(/\/$/, "")))].filter(Boolean);
  for (const root of roots) {
    if (!PATH.test(root)) {
      const rule = "it must start with '/', and have no empty name, '.', '..' or illegal character";
      throw rejected(`the root ${quote(root)} is not a valid path: ${rule}`);
    }
  }
  const [root = "", other] = roots;
  if (other !== undefined) {
    throw rejected(`two different roots are given: ${quote(root)} and ${quote(other)}`);
  }
  return { addresses, root };
}

/** Returns a copy of a request with absolute paths. An invalid path stays invalid, so that the member rejects it. */
export function withRoot<T>(root: string, request: T): T {
  return translated(request, (message, kind, index) => {
    const path = message["path"] as string;
    if (path === "/" && (kind === "delete" || kind === "deleteTree")) {
      const facts = index === undefined ? { path } : { path, failed_operation: String(index) };
      throw rejected("the root '/' can't be deleted", facts);
    }
    const isAll = path === "" && (kind === "listEphemerals" || kind === "listQuotas");
    // A sequential create at `/` creates a child named by its sequence number, so that path keeps its slash.
    const isRoot = path === "/" && !(kind === "create" && SEQUENTIAL.includes(message["mode"]));
    return { path: isAll || isRoot ? root : path.startsWith("/") ? root + path : path };
  }) as T;
}

/** Returns a copy of a response or an event with relative paths. */
export function withoutRoot<T>(root: string, item: T): T {
  return translated(item, (message, kind) => {
    if (kind === "error") {
      return relativeRejection(root, message as unknown as Refusal);
    }
    return kind === "listEphemerals"
      ? { paths: (message["paths"] as string[]).map((path) => relative(root, path)) }
      : { path: relative(root, message["path"] as string) };
  }) as T;
}

function relativeRejection(root: string, { reason, message, metadata }: Refusal): Message {
  const paths = Object.values(metadata).filter((value) => value.startsWith("/"));
  // Finds paths in the error message. Names may contain spaces, so the paths from the error's metadata are matched
  // first. A quoted '/' is a character, not a path.
  const known = [...paths, root, "/"]
    .sort((a, b) => b.length - a.length)
    .map((path) => path.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&"));
  const anyPath = new RegExp(`(?<![^ '(])(?!(?<=')/')(?:${known.join("|")})[^ ',:;)]*`, "g");
  let sentence = message.replace(anyPath, (path) => relative(root, path));
  if (reason === ErrorReason.ERROR_REASON_NO_NODE) {
    sentence += ` (the client's root is ${root})`; // The root itself may be the missing znode.
  }
  const facts = Object.entries(metadata).map(([name, value]) => [name, relative(root, value)]);
  return { message: sentence, metadata: Object.fromEntries(facts) };
}

function relative(root: string, path: string): string {
  if (path === root || path.startsWith(`${root}/`)) {
    return path.slice(root.length) || "/";
  }
  return path.startsWith("/") ? ABOVE + path : path;
}

/**
 * Converts the paths in one message, and returns the changed fields. `kind` is the message's case of a oneof, and
 * `index` its position in a list.
 */
type Translation = (message: Message, kind: unknown, index: number | undefined) => Message;

/** Copies a message, and translates the nested messages that have paths. The copy shares the data of znodes. */
function translated(value: unknown, translation: Translation, kind?: unknown, index?: number): unknown {
  if (Array.isArray(value)) {
    return value.map((element, position) => translated(element, translation, undefined, position));
  }
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) {
    return value;
  }
  const message = { ...value } as Message;
  if (kind === "error" || "path" in message || "paths" in message) {
    return { ...message, ...translation(message, kind, index) };
  }
  for (const name of Object.keys(message)) {
    message[name] = translated(message[name], translation, message["$case"], index);
  }
  return message;
}
