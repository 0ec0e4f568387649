import { h } from "preact";
import { useState } from "preact/hooks";
import { call } from "../../base/api.js";
import { commandLine, visible } from "../../base/text.js";
import { Actions, Dialog } from "../../parts/dialog.js";
import { Command, Notice, Problem } from "../../parts/small.js";

/** @import { Quota, QuotaUsage } from "../../base/protocol.js" */

/** @type {{ name: keyof Quota, text: string, flag: string }[]} */
const fields = [
  { name: "hardCount", text: "Hard limit on znodes", flag: "--count" },
  { name: "hardBytes", text: "Hard limit on data bytes", flag: "--bytes" },
  { name: "softCount", text: "Soft limit on znodes (reported, not enforced)", flag: "--soft-count" },
  { name: "softBytes", text: "Soft limit on data bytes (reported, not enforced)", flag: "--soft-bytes" },
];

/**
 * @param {{ path: string, usage: QuotaUsage | undefined, onClose: () => void, reload: () => void }} properties
 */
export function QuotaDialog({ path, usage, onClose, reload }) {
  const [quota, setQuota] = useState(/** @type {Quota} */ (usage?.quota ?? {}));
  const [error, setError] = useState(/** @type {Error | undefined} */ (undefined));
  const [isBusy, setBusy] = useState(false);
  const given = fields.filter(({ name }) => quota[name]);
  const bad = given.find(({ name }) => !/^\d+$/.test(quota[name] ?? ""));

  const save = async () => {
    setBusy(true);
    try {
      await call("TreeService/SetQuota", {
        path,
        quota: Object.fromEntries(given.map(({ name }) => [name, quota[name]])),
      });
      onClose();
    } catch (failure) {
      setError(/** @type {Error} */ (failure));
      setBusy(false);
    }
    reload();
  };
  const flags = given.flatMap(({ name, flag }) => [flag, quota[name] ?? ""]);
  return h(
    Dialog,
    { title: `Quota of ${visible(path)}`, onClose },
    h("p", null, "The quota applies to this znode and its subtree. Leave all fields empty to remove it."),
    fields.map(({ name, text }) =>
      h(
        "label",
        { key: name },
        text,
        h("input", {
          value: quota[name] ?? "",
          inputMode: "numeric",
          onInput: (/** @type {any} */ event) => setQuota({ ...quota, [name]: event.target.value.trim() }),
        }),
      ),
    ),
    bad && h(Notice, { kind: "error" }, `Not a whole number: ${quota[bad.name]}`),
    error && h(Problem, { error, isWrite: true }),
    h(Command, {
      command: given.length ? commandLine("quota", "set", path, ...flags) : commandLine("quota", "rm", path),
    }),
    h(Actions, { action: "Save", isBusy, isDisabled: !!bad, onAct: save, onClose }),
  );
}
