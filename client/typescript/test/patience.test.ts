import assert from "node:assert/strict";
import { Socket } from "node:net";
import { test } from "node:test";
import { setImmediate, setTimeout } from "node:timers/promises";

import { Patience } from "../src/patience.js";

void test("a control frame during an upload is noticed early, so it does not double the silence limit", async () => {
  const socket = new Socket();
  let isNoticed = false;
  const patience = new Patience(socket, () => undefined);
  patience.limitSilence(800, () => (isNoticed = true));
  Object.defineProperty(socket, "bytesRead", { value: 13 });

  // Timers fire in order, however busy the machine is.
  await setTimeout(200);
  await setImmediate();
  patience.stop();

  assert.ok(isNoticed);
});
