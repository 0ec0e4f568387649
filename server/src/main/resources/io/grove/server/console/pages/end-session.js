import { h } from "preact";
import { useState } from "preact/hooks";
import { call } from "../base/api.js";
import { commandLine, visible } from "../base/text.js";
import { Actions, Dialog } from "../parts/dialog.js";
import { Command, Problem } from "../parts/small.js";

/**
 * The confirmation dialog for ending a client's session.
 *
 * @param {{ id: string, client: string, onClose: () => void, onEnded: () => void }} properties
 */
export function EndSession({ id, client, onClose, onEnded }) {
  const [error, setError] = useState(/** @type {Error | undefined} */ (undefined));
  const [isBusy, setBusy] = useState(false);
  const [isNow, setNow] = useState(false);
  const end = async () => {
    setBusy(true);
    try {
      await call("SessionService/KillSession", { sessionId: id, now: isNow });
      onClose();
      onEnded();
    } catch (failure) {
      setError(/** @type {Error} */ (failure));
      setBusy(false);
    }
  };
  return h(
    Dialog,
    { title: `End session ${id}`, onClose },
    h(
      "p",
      null,
      `${visible(client) || "The client"} must open a new session. `,
      "Its locks and ephemeral znodes are released when it has confirmed, or after at most one session timeout.",
    ),
    h(
      "label",
      null,
      h("input", {
        type: "checkbox",
        checked: isNow,
        onChange: (/** @type {any} */ event) => setNow(event.target.checked),
      }),
      " Release them now, although the client may still be working",
    ),
    error && h(Problem, { error, isWrite: true }),
    h(Command, { command: commandLine("sessions", "kill", id, ...(isNow ? ["--now"] : [])) }),
    h(Actions, { action: "End the session", isDangerous: true, isBusy, onAct: end, onClose }),
  );
}
