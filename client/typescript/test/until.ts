import assert from "node:assert/strict";
import { setTimeout as pause } from "node:timers/promises";

/** Waits for a state that no event announces. */
export async function until(condition: () => boolean | Promise<boolean>, limitMs = 30_000): Promise<void> {
  const deadline = Date.now() + limitMs;
  while (!(await condition())) {
    assert.ok(Date.now() < deadline, `still waiting for ${String(condition)}`);
    await pause(10);
  }
}
