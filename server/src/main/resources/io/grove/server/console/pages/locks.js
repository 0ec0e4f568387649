import { h } from "preact";
import { useState } from "preact/hooks";
import { get } from "../base/api.js";
import { useLoaded } from "../base/hooks.js";
import { address } from "../base/route.js";
import { editing, self, useDuty, useMayObserve } from "../base/self.js";
import { useStore } from "../base/store.js";
import { commandLine, count, dateOf, duration, naturally, visible } from "../base/text.js";
import { Filter, filtered } from "../parts/filter.js";
import { Command, Loading, Moment, Problem } from "../parts/small.js";
import { table } from "../parts/table.js";
import { EndSession } from "./end-session.js";

/** @import { Contender, Lock } from "../base/protocol.js" */
/** @import { Route } from "../base/route.js" */

/**
 * Locks and elections: who holds them, and who waits.
 *
 * @param {{ route: Route }} properties
 */
export function LocksPage({ route }) {
  const { value: locks, error, reload } = useLoaded(listed, [], 3000);
  const shown = filtered(route, locks, (lock) => `${lock.path} ${holdersOf(lock)}`);
  const isOpen = route.path !== "/";
  const chosen = locks?.find(({ path }) => path === route.path);
  return h(
    "section",
    { class: "page", "aria-labelledby": "title" },
    h("h1", { id: "title" }, "Locks and elections"),
    error && h(Problem, { error }),
    !locks && !error && h(Loading, { what: "the locks" }),
    locks && [
      h(Filter, { route, label: "Filter by path or holder", shown: shown.length, total: locks.length }),
      isOpen &&
        (chosen
          ? h(Detail, { lock: chosen, reload })
          : h("p", { class: "card" }, `No client holds ${visible(route.path)} or waits for it.`)),
      shown.length
        ? table({
            label: "Locks",
            rows: shown,
            keyOf: ({ path }) => path,
            chosen: route.path,
            columns,
          })
        : h(
            "p",
            { class: "quiet" },
            locks.length ? "Nothing matches the filter." : "No client holds a lock or waits for one.",
          ),
    ],
    h("p", { class: "quiet" }, "Locks that you have no permission to read are not shown."),
    h(Command, { command: isOpen ? commandLine("locks", route.path) : "grove locks" }),
  );
}

/** @returns {Promise<Lock[]>} */
async function listed() {
  // Also search the subtrees that the user owns or may read, because their ancestors may be unreadable.
  const tops = new Set(["/", ...(self.value?.ownedRoots ?? []), ...(self.value?.readableRoots ?? [])]);
  /** @type {Lock[][]} */
  const found = [];
  for (const path of tops) found.push(await get(`api/locks?${new URLSearchParams({ path })}`));
  const locks = [...new Map(found.flat().map((lock) => [lock.path, lock])).values()];
  return locks.sort((one, other) => naturally(one.path, other.path));
}

const columns = [
  { name: "Lock", cell: (/** @type {Lock} */ { path }) => h("a", { href: address("locks", path) }, visible(path)) },
  { name: "Holder", cell: holdersOf },
  { name: "Since", width: "time", cell: (/** @type {Lock} */ { holders }) => h(Moment, { at: holders[0]?.since }) },
  { name: "Waiting", width: "short", isNumber: true, cell: (/** @type {Lock} */ { waiting }) => count(waiting.length) },
  {
    name: "Token",
    width: "short",
    isNumber: true,
    cell: (/** @type {Lock} */ { holders }) => holders[0]?.token ?? "-",
  },
];

/** @param {Contender} contender */
function nameOf({ name, client, session }) {
  return visible(name || client || `session ${session}`);
}

/**
 * Readers, and clients that share a semaphore, hold it together.
 *
 * @param {Lock} lock
 */
function holdersOf({ holders }) {
  return holders.map(nameOf).join(", ") || "being handed over";
}

/** Longer queues of waiting clients are truncated. */
const WAITING_MAX = 200;

/** @param {{ lock: Lock, reload: () => void }} properties */
function Detail({ lock, reload }) {
  const isEditing = useStore(editing);
  const mayEnd = useDuty("sessions");
  const mayObserve = useMayObserve(lock.path);
  const [ending, setEnding] = useState(/** @type {Contender | undefined} */ (undefined));
  const line = [...lock.holders, ...lock.waiting].slice(0, WAITING_MAX);
  return h(
    "section",
    { class: "card", "aria-label": `Lock ${visible(lock.path)}` },
    h("h2", null, visible(lock.path)),
    h(
      "ol",
      { class: "line" },
      line.map((contender) =>
        h(
          "li",
          { key: contender.znode, class: lock.holders.includes(contender) ? "holder" : undefined },
          h("strong", null, lock.holders.includes(contender) ? "holds" : "waits"),
          mayObserve
            ? h("a", { href: address("sessions", "/", { session: contender.session }) }, nameOf(contender))
            : h("span", null, nameOf(contender)),
          h("span", null, "since ", h(Moment, { at: contender.since }), ` (${ageOf(contender)})`),
          h("span", { class: "quiet" }, `token ${contender.token}`),
          isEditing &&
            mayEnd &&
            h("button", { type: "button", onClick: () => setEnding(contender) }, "End this session …"),
        ),
      ),
    ),
    lock.waiting.length >= WAITING_MAX &&
      h("p", { class: "quiet" }, `${count(lock.waiting.length)} clients are waiting in total.`),
    isEditing && !mayEnd && h("p", { class: "quiet" }, "Ending a session requires the sessions duty."),
    h("p", null, h("a", { href: address("tree", lock.path, { tab: "children" }) }, "Show the lock's znodes")),
    ending &&
      h(EndSession, {
        id: ending.session,
        client: ending.client ?? "",
        onClose: () => setEnding(undefined),
        onEnded: reload,
      }),
  );
}

/** @param {Contender} contender */
function ageOf({ since }) {
  return duration(Math.max(0, Date.now() - (dateOf(since)?.getTime() ?? Date.now())));
}
