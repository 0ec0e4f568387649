import { h } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { readHere, Refusal } from "../../base/api.js";
import { address } from "../../base/route.js";
import { bytes, childOf, commandLine, count } from "../../base/text.js";
import { choice } from "../../parts/choice.js";
import { Command, Moment, Notice, Problem } from "../../parts/small.js";
import { table } from "../../parts/table.js";
import { kinds } from "./data.js";

/** @import { Stat } from "../../base/protocol.js" */
/** @import { TabProperties } from "./znode.js" */

/** @typedef {{ name: string, stat?: Stat }} Child */

/** @typedef {"all" | "persistent" | "ephemeral"} Filter */

/** @type {Record<Filter, string>} */
const filters = { all: "All", persistent: "Persistent", ephemeral: "Ephemeral" };

const PAGE = 500;

/**
 * The children with their metadata, as far as the user scrolls.
 *
 * @param {TabProperties} properties
 */
export function ChildrenTab({ path, node }) {
  const [filter, setFilter] = useState(/** @type {Filter} */ ("all"));
  const { children, error, isLoading, loadMore } = useChildren(path, filter, node.stat?.pzxid ?? "");
  return h(
    "div",
    { class: "tab full" },
    choice({ label: "Which children", value: filter, values: filters, onChoose: setFilter }),
    error && h(Problem, { error }),
    children.some(({ stat }) => !stat) &&
      h(Notice, null, "You may not read all of these children, so only names are shown."),
    !children.length && !error && h("p", { class: "quiet" }, isLoading ? "Loading …" : "There are none."),
    !!children.length &&
      table({
        label: "Children",
        rows: children,
        keyOf: (child) => child.name,
        total: filter === "all" ? (node.stat?.numChildren ?? 0) : children.length,
        onEnd: loadMore,
        columns: columnsFor(path),
      }),
    h(Command, {
      command: commandLine("ls", path, "--stat", ...(filter === "all" ? [] : ["--filter", filter])),
    }),
  );
}

/** @param {string} path */
function columnsFor(path) {
  return [
    {
      name: "Name",
      cell: (/** @type {Child} */ { name }) => h("a", { href: address("tree", childOf(path, name)) }, name),
    },
    { name: "Changed", width: "time", cell: (/** @type {Child} */ { stat }) => h(Moment, { at: stat?.mtimeMs }) },
    {
      name: "Version",
      isNumber: true,
      width: "short",
      cell: (/** @type {Child} */ { stat }) => stat && count(stat.version),
    },
    {
      name: "Size",
      isNumber: true,
      width: "short",
      cell: (/** @type {Child} */ { stat }) => stat && bytes(stat.dataLength),
    },
    {
      name: "Children",
      isNumber: true,
      width: "short",
      cell: (/** @type {Child} */ { stat }) => stat && count(stat.numChildren),
    },
    { name: "Kind", width: "short", cell: (/** @type {Child} */ { stat }) => kinds[stat?.kind ?? ""] ?? "" },
  ];
}

/**
 * @param {object} request
 * @returns {Promise<{ children?: Child[], nextPageToken?: string }>}
 */
async function list(request) {
  try {
    return await readHere("TreeService/ListChildren", { ...request, withStat: true });
  } catch (error) {
    if (!(error instanceof Refusal) || error.reason !== "NO_AUTH") throw error;
    /** @type {{ names?: string[], nextPageToken?: string }} */
    const page = await readHere("TreeService/ListChildren", request);
    return { ...page, children: (page.names ?? []).map((name) => ({ name })) };
  }
}

/**
 * @param {string} path
 * @param {Filter} filter
 * @param {string} pzxid changes with the list
 */
function useChildren(path, filter, pzxid) {
  const [state, setState] = useState(
    /** @type {{ children: Child[], isComplete: boolean, isLoading: boolean, error?: Error }} */ ({
      children: [],
      isComplete: false,
      isLoading: true,
    }),
  );
  const turn = useRef(0);
  const load = async (/** @type {Child[]} */ former) => {
    const mine = ++turn.current;
    setState((before) => ({ ...before, isLoading: true }));
    /** @type {typeof state} */
    let next;
    try {
      const page = await list({
        path,
        pageSize: PAGE,
        after: former.at(-1)?.name ?? "",
        filter: `CHILD_FILTER_${filter.toUpperCase()}`,
      });
      next = { children: [...former, ...(page.children ?? [])], isComplete: !page.nextPageToken, isLoading: false };
    } catch (error) {
      next = { children: former, isComplete: true, isLoading: false, error: /** @type {Error} */ (error) };
    }
    if (mine === turn.current) setState(next);
  };
  useEffect(() => {
    void load([]);
  }, [path, filter, pzxid]);
  const loadMore = state.isComplete || state.isLoading ? undefined : () => void load(state.children);
  return { ...state, loadMore };
}
