/** When a client warns that it has no connection. */
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";

import { Log } from "../src/log.js";
import { Outage } from "../src/outage.js";

/** Returns an outage with a mock clock, and a function that advances the clock and returns the new log lines. */
function mocked(t: TestContext, ...addresses: string[]): [Outage, (seconds: number) => unknown[]] {
  const timers = new Map<object, { due: number; action: () => void }>();
  let now = 0;
  t.mock.method(globalThis, "setTimeout", (action: () => void, delayMs: number) => {
    const timer = { due: now + delayMs / 1_000, action };
    timers.set(timer, timer);
    return timer;
  });
  t.mock.method(globalThis, "clearTimeout", (timer: object) => timers.delete(timer));
  const lines: unknown[] = [];
  t.mock.method(process, "emitWarning", (line: unknown) => lines.push(line));
  const advance = (seconds: number): unknown[] => {
    for (const end = now + seconds; now < end;) {
      now++;
      timers.forEach((timer) => timer.due <= now && timers.delete(timer) && timer.action());
    }
    return lines.splice(0);
  };
  return [new Outage(addresses, new Log(undefined)), advance];
}

void test("an outage is reported after 3 s, then every 30 s, and at its end", (t) => {
  const [outage, advance] = mocked(t, "a:1", "b:1");
  outage.failed("a:1", "connection refused");
  outage.trying("b:1");
  outage.trying("a:1");
  const warning = 'event=cannot_connect reason="member a:1: connection refused; member b:1: no response yet"';
  assert.deepEqual([advance(2), advance(1), advance(29), advance(1)], [[], [warning], [], [warning]]);
  outage.connected("b:1");
  assert.deepEqual(advance(0), ["event=recovered member=b:1"]);

  ["a:1", "b:1"].forEach((address) => outage.trying(address));
  assert.deepEqual([advance(29).length, advance(1).length], [0, 1]); // The rate limit spans outages.
  outage.stop();
  assert.deepEqual(advance(100), []);
});

void test("a call that times out during an outage brings the warning forward", (t) => {
  const [outage, advance] = mocked(t, "a:1");
  outage.warnNow();
  assert.deepEqual(advance(0), []);
  outage.failed("a:1", "connection refused");
  outage.warnNow();
  outage.warnNow();
  assert.deepEqual([advance(0).length, advance(29).length], [1, 0]);
});

void test("a short outage and one unresponsive member are not reported", (t) => {
  const [outage, advance] = mocked(t, "a:1", "b:1");
  ["a:1", "b:1"].forEach((address) => outage.trying(address));
  advance(2);
  outage.connected("a:1");
  outage.trying("a:1");
  assert.deepEqual(advance(10), []);
  outage.connected("b:1");
  assert.deepEqual(advance(100), []);
});
