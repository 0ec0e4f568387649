import { h } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { call, get, readLocal } from "../../base/api.js";
import { fromBase64 } from "../../base/data.js";
import { ensemble } from "../../base/ensemble.js";
import { useLoaded } from "../../base/hooks.js";
import { address } from "../../base/route.js";
import { editing, mayEdit, self, useMayObserve } from "../../base/self.js";
import { useStore } from "../../base/store.js";
import { bytes, counted, parentOf, visible } from "../../base/text.js";
import { Actions, Dialog } from "../../parts/dialog.js";
import { Command, Loading, Moment, Problem } from "../../parts/small.js";
import { whoOf } from "../audit.js";
import { deletionOf, historyCommand, isBeyondHistory } from "./records.js";

/** @import { AclEntry } from "../../base/protocol.js" */

/**
 * @typedef {{ path: string, data?: string, mode: string, acl?: { entries: AclEntry[] } }} Creation
 *
 * @typedef {{
 *   before?: string, time?: string, obstacle?: string, operations?: { create: Creation }[], ephemerals?: number,
 *   emptyContainers?: number
 * }} Plan empty if the member has no state with the znode that the user may read
 */

/** How long members may take to write an audit record. */
const RECORDING_MS = 500;

/** The most znodes that the dialog lists. */
const NAMED_MAX = 100;

/** @type {Record<string, string>} */
const obstacles = {
  unkept: "The member no longer has the state before the deletion in memory, or you have no permission to read it.",
  unreadable: "You have no permission to read part of the subtree.",
  policy_changed: "The subtree was under a closed path, and the access policy has changed since the deletion.",
  acl_changed: "An ACL in the subtree was changed during the deletion.",
  too_large: "The subtree is too large for one transaction.",
  began_earlier: "The deletion may have begun before the oldest state in the member's memory.",
  hidden_hashes: "The subtree's ACLs contain password hashes that are hidden from you.",
  forbids_children: "An ACL in the subtree would not let you create the children.",
  numbers: "The subtree's versions or sequence numbers could not be preserved.",
};

/**
 * Shows how to restore a znode that does not exist.
 *
 * @param {{ path: string, reload: () => void }} properties
 */
export function Undelete({ path, reload }) {
  const members = useStore(ensemble).value?.members ?? [];
  const isObserver = useMayObserve(path);
  const search = useMemo(() => new AbortController(), [path]);
  useEffect(() => () => search.abort(), [search]);
  const { value, error } = useLoaded(() => planRestore(path, isObserver, search.signal), [path, isObserver]);
  const list = h(Command, { label: "Find the zxid of the deletion", command: historyCommand(members, "list", path) });
  if (!value)
    return error ? h("div", { class: "undelete" }, h(Problem, { error }), list) : h(Loading, { what: "the history" });
  const { plan, deletion, hasParent } = value;
  const before = plan.before ?? deletion?.first.zxid;
  const parts = plan.obstacle === "too_large" ? ["--in-parts"] : [];
  const command = historyCommand(members, "restore", path, "--before", before ?? "ZXID", ...parts);
  const parent = parentOf(path);
  const isKnown = !!before || !!plan.obstacle;
  const instructions = () => {
    if (!hasParent)
      return h(
        "p",
        null,
        "The parent is missing, too. Start with ",
        h("a", { href: address("tree", parent) }, visible(parent)),
        ".",
      );
    if (plan.obstacle === "ephemeral" || /_session$/.test(deletion?.last.operation ?? ""))
      return h("p", null, "The znode was ephemeral, so only its client can recreate it.");
    if (plan.obstacle === "empty_container")
      return h(
        "p",
        null,
        "The znode was a container without persistent children, so the ensemble would delete it again.",
      );
    if (plan.operations) return h(Offer, { path, plan, command, reload });
    if (before && isBeyondHistory(members, Number(before) - 1))
      return h(
        "p",
        null,
        "No member's history goes back to the deletion. The znode can be restored only from a backup.",
      );
    return [
      h(
        "p",
        null,
        isKnown
          ? `The console cannot restore this znode. ${obstacles[plan.obstacle ?? "unkept"]}`
          : "If this znode was deleted, you can restore it on the command line.",
      ),
      (!before || deletion?.isSure === false) && list,
      h(Command, { label: "Preview the restore, then add --yes to apply it (requires the backup duty)", command }),
    ];
  };
  return h(
    "div",
    { class: "undelete" },
    before &&
      h(
        "p",
        null,
        "The deletion began at ",
        h(Moment, { at: plan.time ?? deletion?.first.timeMs }),
        `, with zxid ${before}${deletion ? `, by ${whoOf(deletion.last)}` : ""}.`,
        !deletion?.isSure && " This is an estimate, because audit records are missing or hidden from you.",
      ),
    instructions(),
  );
}

/**
 * @param {string} path
 * @param {boolean} isObserver whether the user may read the audit records
 * @param {AbortSignal} signal
 */
async function planRestore(path, isObserver, signal) {
  const planOf = (before = "0") =>
    /** @type {Promise<Plan>} */ (get(`api/undelete?${new URLSearchParams({ path, before })}`));
  // Fetch the restore plan first, because a busy member soon drops the historical state from before the deletion.
  let plan = await planOf();
  const hasParent = await readLocal("TreeService/Exists", { path: parentOf(path) }).then(
    (response) => "stat" in response,
    () => true,
  );
  let deletion = isObserver ? await deletionOf(path, signal) : undefined;
  if (isObserver && !deletion && (plan.before ?? plan.obstacle)) {
    await new Promise((resolve) => setTimeout(resolve, RECORDING_MS));
    deletion = await deletionOf(path, signal);
  }
  // The newest deletion may not be recorded yet.
  if (Number(deletion?.last.zxid) < Number(plan.before)) deletion = undefined;
  // The audit records show where one client's deletions began; the historical states cannot distinguish clients.
  const first = deletion?.first.zxid;
  if (first !== plan.before && (deletion?.isSure || Number(first) < Number(plan.before))) plan = await planOf(first);
  return { plan, deletion, hasParent };
}

/** @param {{ path: string, plan: Plan, command: string, reload: () => void }} properties */
function Offer({ path, plan, command, reload }) {
  const [isOpen, setOpen] = useState(false);
  const isEditing = useStore(editing);
  const isAllowed = mayEdit(useStore(self));
  return [
    isEditing
      ? h("button", { type: "button", class: "main", onClick: () => setOpen(true) }, "Restore …")
      : isAllowed && h("p", null, "Press Edit to restore this znode."),
    h(Command, { label: "Command line (add --yes to apply)", command }),
    isOpen && h(UndeleteDialog, { path, plan, command, reload, onClose: () => setOpen(false) }),
  ];
}

/** @param {{ path: string, plan: Plan, command: string, reload: () => void, onClose: () => void }} properties */
function UndeleteDialog({ path, plan, command, reload, onClose }) {
  const { operations = [], ephemerals = 0, emptyContainers = 0, before } = plan;
  const [state, setState] = useState(/** @type {{ isBusy?: boolean, error?: Error }} */ ({}));
  const commit = () => {
    setState({ isBusy: true });
    call("TreeService/Commit", { operations })
      .then(onClose, (error) => setState({ error }))
      .finally(reload);
  };
  return h(
    Dialog,
    { title: `Restore ${visible(path)}`, onClose, isWide: true },
    h(
      "p",
      null,
      `This creates ${counted(operations.length, "znode")} in one transaction, with the data, ACLs and kinds from before zxid ${before}.`,
      " Versions and sequence numbers continue where they left off.",
      ephemerals > 0 && ` It skips ${counted(ephemerals, "ephemeral znode")}.`,
      emptyContainers > 0 && ` It skips ${counted(emptyContainers, "empty container")}.`,
    ),
    h(
      "ul",
      { class: "creations", "aria-label": "Znodes", tabIndex: 0 },
      operations
        .slice(0, NAMED_MAX)
        .map(({ create }) =>
          h("li", { key: create.path }, visible(create.path), h("span", { class: "quiet" }, factsOf(create))),
        ),
      operations.length > NAMED_MAX && h("li", null, `and ${counted(operations.length - NAMED_MAX, "other")}`),
    ),
    state.error && h(Problem, { error: state.error, isWrite: true }),
    h(Command, { label: "Command line (add --yes to apply)", command }),
    h(Actions, { action: "Restore", isBusy: state.isBusy, onAct: commit, onClose }),
  );
}

/** @param {Creation} creation */
function factsOf({ data, mode, acl }) {
  const kind = mode.replace("CREATE_MODE_", "").toLowerCase();
  const list = acl ? `ACL with ${counted(acl.entries.length, "entry", "entries")}` : "open to everyone";
  return ` ${kind}, ${data === undefined ? "no data" : bytes(fromBase64(data).length)}, ${list}`;
}
