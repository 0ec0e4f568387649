import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { differences } from "./console/base/differences.js";
import { naturally, shellWord, visible } from "./console/base/text.js";

/** Random texts that are the same in each run. */
function texts(seed, characters) {
  let state = seed;
  const below = (bound) => (state = (state * 48_271) % 2_147_483_647) % bound;
  return (length = below(30)) => Array.from({ length }, () => characters[below(characters.length)]).join("");
}

/** The lines of a difference that are not equal, with the changed characters in brackets. */
function marked(before, after) {
  return differences(before, after)
    .filter(({ kind }) => kind !== "same")
    .map(({ pieces }) => pieces.map(({ text, isChanged }) => (isChanged ? `[${text}]` : text)).join(""));
}

function assertComplete(before, after) {
  const lines = differences(before, after);
  const without = (other) =>
    lines
      .filter(({ kind }) => kind !== other)
      .map(({ pieces }) => pieces.map(({ text }) => text).join(""))
      .join("\n");
  assert.ok(without("added") === before && without("removed") === after, JSON.stringify([before, after]).slice(0, 500));
}

test("a difference marks the changed characters", () => {
  assert.deepEqual(marked('{"port":9092,"isr":[1,2]}', '{"port":9093,"isr":[1,2,3]}'), [
    '{"port":909[2],"isr":[1,2]}',
    '{"port":909[3],"isr":[1,2[,3]]}',
  ]);
  assert.deepEqual(marked("a\n🌲 b", "a\n🌳 b "), ["[🌲] b", "[🌳] b[ ]"]);
});

test("a difference contains both texts", () => {
  const text = texts(1, ["a", "b", "1", " ", ",", "\n", "\n", "🌲"]);
  for (let round = 0; round < 2000; round++) assertComplete(text(), text());
});

test("a difference of 1 MB is complete, and still marks single characters", () => {
  const text = texts(2, ["a", "b", ",", "\n"]);
  assertComplete(text(1_000_000), text(1_000_000));
  const numbers = (step) => Array.from({ length: 500_000 }, (_, at) => (at % step ? 0 : 1)).join(",");
  const [removed] = marked(numbers(250), numbers(500));
  assert.equal(removed.split("[1]").length - 1, 1000);
});

test("names that differ look different", () => {
  assert.equal(visible("/trail /a b/x\u202egpj\u00a0"), "/trail␣/a b/x\\u202egpj\\u00a0");
  const text = texts(3, [" ", "␣", "\\", "u202e", "u005c", "\u202e", "/"]);
  const seen = new Map();
  for (let round = 0; round < 20_000; round++) {
    const name = text(round % 5);
    assert.equal(seen.get(visible(name)) ?? name, name);
    seen.set(visible(name), name);
  }
});

test("a shell reads each word as it was meant", () => {
  const text = texts(4, [" ", "'", "\\", "$", "a", "1", "\n", "\u202e", "ü", "\u{e0041}"]);
  const words = Array.from({ length: 300 }, () => text());
  const line = `printf '%s\\0' ${words.map(shellWord).join(" ")}`;
  assert.doesNotMatch(line, /[\n\u202e]/);
  assert.deepEqual(execFileSync("bash", ["-c", line], { encoding: "utf8" }).split("\0"), [...words, ""]);
});

test("numbers in names are sorted by their value", () => {
  const sorted = ["0", "01", "1", "2", "10", "a-9", "a-10", "b"];
  assert.deepEqual(sorted.toReversed().sort(naturally), sorted);
});
