import { h } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { ensemble } from "../../base/ensemble.js";
import { self, useMayObserve } from "../../base/self.js";
import { useStore } from "../../base/store.js";
import { visible, visibleMessage } from "../../base/text.js";
import { Command, Loading, Moment, Notice, Problem } from "../../parts/small.js";
import { whoOf } from "../audit.js";
import { historyCommand, isBeyondHistory, isDeletion, GAPS, Records } from "./records.js";

/** @import { Member } from "../../base/protocol.js" */
/** @import { AuditRecord } from "../audit.js" */

/** The entries that are shown at first, and with each "Search further". */
const ENTRIES = 20;

/** The most rounds of page requests that a search makes before the user has to ask for more. */
const ROUNDS = 20;

/** @type {Record<string, string>} */
const operationLabels = {
  create: "created",
  set: "data set",
  set_acl: "ACL set",
  reset_acl: "ACL reset",
  expire_znode: "expired",
};

/**
 * The changes of a znode that are older than the values in the member's memory.
 *
 * @param {{ path: string, before: number }} properties `before`: the zxid of the oldest value that is shown elsewhere
 */
export function Timeline({ path, before }) {
  const members = useStore(ensemble).value?.members ?? [];
  // Pin the zxid, or a busy znode would start a new search with each change.
  const [searched, setSearched] = useState(before);
  // While no administrator is named, every user can search the records of the znodes that it may read.
  const isOpenToAll = useStore(self)?.administratorsNamed === false;
  return h(
    "section",
    { class: "timeline", "aria-label": "Earlier changes" },
    h("h2", null, "Earlier changes"),
    useMayObserve(path) || isOpenToAll
      ? [
          before > searched &&
            h(
              Notice,
              null,
              "The member has dropped more values from memory since this search. ",
              h("button", { type: "button", onClick: () => setSearched(before) }, "Search again"),
            ),
          h(Entries, { key: searched, path, before: searched, members }),
        ]
      : h(
          "p",
          { class: "quiet" },
          "Earlier changes come from the audit log, which requires the observe duty or ownership of the tenant.",
        ),
    h(Command, {
      label: "List all changes with their values (requires the backup duty or ownership of the tenant)",
      command: historyCommand(members, "list", path),
    }),
  );
}

/** @param {{ path: string, before: number, members: Member[] }} properties */
function Entries({ path, before, members }) {
  const [wanted, setWanted] = useState(ENTRIES);
  const { records, entries, isBusy, error } = useSearch(path, before, wanted);
  const hasMore = records.hasMore || entries.length > wanted;
  const warning = (/** @type {Set<string>} */ names, /** @type {string} */ text) =>
    !!names.size && h(Notice, { kind: "warning" }, `${text} ${[...names].join(", ")}: changes may be missing.`);
  return [
    h(
      "p",
      { class: "quiet" },
      "From the audit log, which stores no values. Run the command under a change to see its value.",
    ),
    warning(records.unresponsive, "No response from"),
    warning(records.switchedOff, "Audit logging is off on"),
    !!entries.length &&
      h(
        "ol",
        null,
        entries.slice(0, wanted).map((record) => h(Entry, { key: keyOf(record), path, record, members })),
      ),
    error && h(Problem, { error }),
    isBusy
      ? h(Loading, { what: "the records" })
      : hasMore
        ? h("button", { type: "button", onClick: () => setWanted(wanted + ENTRIES) }, "Search further")
        : h(
            "p",
            { class: "quiet" },
            "The records end here. Members delete old records, and write none while audit logging is off.",
          ),
  ];
}

/** Deduplicates automatic actions, which every member records. @param {AuditRecord} record */
const keyOf = ({ zxid, operation, member }) => `${zxid} ${operation} ${GAPS.includes(operation) ? member : ""}`;

/**
 * @param {string} path
 * @param {number} before
 * @param {number} wanted the search continues when this grows
 */
function useSearch(path, before, wanted) {
  const search = useMemo(
    () => ({ records: new Records(path), found: /** @type {Map<string, AuditRecord>} */ (new Map()) }),
    [path],
  );
  const [state, setState] = useState(/** @type {{ isBusy: boolean, error?: Error }} */ ({ isBusy: true }));
  const entries = () => [...search.found.values()].filter(({ zxid }) => Number(zxid) < before);
  useEffect(() => {
    let isCurrent = true;
    const run = async () => {
      for (let round = 0; round < ROUNDS && isCurrent && search.records.hasMore && entries().length < wanted; round++) {
        setState({ isBusy: true });
        for (const record of await search.records.next())
          if (record.paths?.length || GAPS.includes(record.operation)) search.found.set(keyOf(record), record);
      }
    };
    run().then(
      () => setState({ isBusy: false }),
      (error) => setState({ isBusy: false, error }),
    );
    return () => {
      isCurrent = false;
    };
  }, [search, wanted]);
  return { ...state, records: search.records, entries: entries() };
}

/** @param {{ path: string, record: AuditRecord, members: Member[] }} properties */
function Entry({ path, record, members }) {
  const { timeMs, zxid = "0", operation, paths: [about = path] = [], member, detail = "" } = record;
  const moment = h(Moment, { at: timeMs });
  if (GAPS.includes(operation))
    return h(
      "li",
      null,
      moment,
      h("strong", { class: "refused" }, ` Gap in the audit log of ${member}: ${visibleMessage(detail)}.`),
    );
  const isGone = isDeletion(record);
  const what = operationLabels[operation] ?? (about === path ? "deleted" : `deleted with ${visible(about)}`);
  return h(
    "li",
    null,
    moment,
    h("strong", null, ` ${what}`),
    ` by ${whoOf(record)}`,
    h("span", { class: "quiet" }, ` ${record.address ?? ""}`),
    isBeyondHistory(members, Number(zxid) - Number(isGone))
      ? h("p", { class: "quiet" }, `Zxid ${zxid}. No member's history goes back that far.`)
      : h(Command, { label: "", command: historyCommand(members, "show", path, isGone ? "--before" : "--at", zxid) }),
  );
}
