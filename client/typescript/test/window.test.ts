import assert from "node:assert/strict";
import { test } from "node:test";

import { CommitOperation, SetRequest } from "../src/generated/grove/v1/tree.js";
import { Pending, Window, type Operation } from "../src/window.js";

function ignore(): void {
  // These tests only count what is sent.
}

function windowWithTen(operation: Operation): Window {
  const window = new Window("");
  window.writesMax = 100;
  for (let i = 0; i < 10; i++) {
    window.add(new Pending(operation, ignore, ignore, "client"));
  }
  return window;
}

function sent(window: Window): number {
  const frame = window.nextFrame({ beat: ignore });
  return frame ? frame.requests.length + sent(window) : 0;
}

void test("large requests wait for the responses to earlier ones", () => {
  const window = windowWithTen({ $case: "set", value: SetRequest.create({ data: Buffer.alloc(1024 * 1024) }) });
  assert.equal(sent(window), 4);

  const first = window.find(1n);
  assert.ok(first);
  window.onResponse(first);
  assert.equal(sent(window), 1);

  window.broken();
  assert.equal(sent(window), 4);
});

void test("many operations make a request large", () => {
  const operations = Array.from({ length: 10_000 }, () => CommitOperation.create());
  assert.equal(sent(windowWithTen({ $case: "commit", value: { operations } })), 5);
});
