import { h } from "preact";
import { useState } from "preact/hooks";
import { call } from "../../base/api.js";
import { useLoaded } from "../../base/hooks.js";
import { address, go } from "../../base/route.js";
import { bytes, commandLine, count, parentOf } from "../../base/text.js";
import { Actions, Dialog } from "../../parts/dialog.js";
import { Command, Loading, Problem } from "../../parts/small.js";

/** @import { GetResponse } from "../../base/protocol.js" */

/**
 * Deletes a znode with its descendants, if they are no more than the user has read.
 *
 * @param {{ path: string, node: GetResponse, onClose: () => void }} properties
 */
export function DeleteDialog({ path, node, onClose }) {
  const { value: content, error: unknown } = useLoaded(() => countAt(path), [path]);
  const [error, setError] = useState(/** @type {Error | undefined} */ (undefined));
  const [isBusy, setBusy] = useState(false);
  const [expectedMzxid] = useState(node.stat?.mzxid ?? "0");
  const descendants = Number(content?.descendants ?? 0);

  const remove = async () => {
    setBusy(true);
    try {
      const limit = descendants + 1;
      await call("TreeService/DeleteTree", { path, expectedMzxid, limit });
      onClose();
      go(address("tree", parentOf(path)));
    } catch (failure) {
      setError(/** @type {Error} */ (failure));
      setBusy(false);
    }
  };
  const problem = error ?? unknown;
  return h(
    Dialog,
    { title: `Delete ${path}`, onClose },
    content
      ? h(
          "p",
          null,
          descendants
            ? `This deletes it and its ${count(descendants)} ${descendants === 1 ? "descendant" : "descendants"}, `
            : "This deletes one znode, ",
          `${bytes(content.dataBytes)} of data in all.`,
        )
      : !unknown && h(Loading, { what: "what is below it" }),
    problem && h(Problem, { error: problem, isWrite: !!error }),
    h(Command, { command: commandLine("rm", ...(descendants ? ["-r"] : []), path) }),
    h(Actions, { action: "Delete", isDangerous: true, isBusy, isDisabled: !content, onAct: remove, onClose }),
  );
}

/**
 * @param {string} path
 * @returns {Promise<{ descendants?: string, dataBytes?: string }>}
 */
function countAt(path) {
  return call("TreeService/CountDescendants", { path });
}
