import { h } from "preact";
import { useState } from "preact/hooks";
import { call } from "../../base/api.js";
import { commandLine } from "../../base/text.js";
import { Actions, Dialog } from "../../parts/dialog.js";
import { Difference } from "../../parts/difference.js";
import { Command, Notice, Problem } from "../../parts/small.js";

/** @import { AclEntry, Stat } from "../../base/protocol.js" */

/** The letters of ZooKeeper and of the command line. */
/** @type {[string, string][]} */
const letters = [
  ["r", "PERMISSION_READ"],
  ["w", "PERMISSION_WRITE"],
  ["c", "PERMISSION_CREATE"],
  ["d", "PERMISSION_DELETE"],
  ["a", "PERMISSION_ADMIN"],
];

/**
 * An entry as the command line writes it, such as `world:anyone:r`.
 *
 * @param {AclEntry} entry
 */
function textOf({ identity, permissions = [] }) {
  const given = letters.flatMap(([letter, name]) => (permissions.includes(name) ? [letter] : []));
  return `${identity.scheme}:${identity.id ?? ""}:${given.join("")}`;
}

/**
 * @param {string} line
 * @returns {AclEntry | undefined}
 */
function parse(line) {
  const [, scheme = "", id = "", given = ""] = /^\s*([^:\s]+):(.*):([rwcda]+)\s*$/.exec(line) ?? [];
  const permissions = letters.flatMap(([letter, name]) => (given.includes(letter) ? [name] : []));
  return scheme ? { identity: { scheme, id }, permissions } : undefined;
}

/**
 * @param {{
 *   path: string, entries: AclEntry[], stat: Stat | undefined, onClose: () => void, reload: () => void
 * }} properties
 */
export function AclDialog({ path, entries, stat, onClose, reload }) {
  const before = entries.map(textOf).join("\n");
  const [text, setText] = useState(before);
  const [error, setError] = useState(/** @type {Error | undefined} */ (undefined));
  const [isBusy, setBusy] = useState(false);
  const lines = text.split("\n").filter((line) => line.trim());
  const parsed = lines.map(parse);
  const bad = lines.find((_, at) => !parsed[at]);
  // The member hides digests from users without the right to change the list.
  const isMasked = entries.some(({ identity }) => identity.scheme === "digest" && identity.id?.endsWith(":x"));

  const save = async () => {
    setBusy(true);
    try {
      await call("TreeService/SetAcl", { path, acl: { entries: parsed }, expectedAversion: stat?.aversion ?? "0" });
      onClose();
    } catch (failure) {
      setError(/** @type {Error} */ (failure));
      setBusy(false);
    }
    reload();
  };
  return h(
    Dialog,
    { title: `Access list of ${path}`, onClose, isWide: true },
    isMasked
      ? h(Notice, { kind: "warning" }, "You may read this list, but not change it: that takes the permission admin.")
      : h(
          "label",
          null,
          "One line for each identity: scheme:id:permissions, with r for read, w write, c create, d delete, a admin",
          h("textarea", {
            value: text,
            rows: Math.max(lines.length + 1, 4),
            spellcheck: false,
            onInput: (/** @type {any} */ event) => setText(event.target.value),
          }),
        ),
    bad && h(Notice, { kind: "error" }, `This line is no entry: ${bad}`),
    !bad && text !== before && h(Difference, { before, after: lines.join("\n"), label: "Changes" }),
    error && h(Problem, { error, isWrite: true }),
    h(Command, { command: commandLine("acl", "set", path, lines.join(",")) }),
    h(Actions, {
      action: "Save",
      isBusy,
      isDisabled: isMasked || !!bad || !lines.length || text === before,
      onAct: save,
      onClose,
    }),
  );
}
