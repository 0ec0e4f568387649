/** The list of scenarios that all clients play, on an own ensemble, of which one scenario kills the leader. */
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { test } from "node:test";

import { NoNodeError } from "../src/index.js";
import { client, killing } from "./ensemble.js";
import { ROOT } from "./folder.js";
import { Player, type Step } from "./scenario.js";

const FOLDER = resolve(ROOT, "../scenarios");

const FILES = readdirSync(FOLDER)
  .filter((file) => file.endsWith(".json") && !file.endsWith(".schema.json"))
  .sort();

// Each one also runs below a root, except the last: the ensemble can lose only one member.
for (const root of ["/a/root", "/"]) {
  for (const file of root === "/" ? FILES : FILES.slice(0, -1)) {
    const text = readFileSync(join(FOLDER, file), "utf8");
    const { title, steps, needs } = JSON.parse(text) as { title: string; steps: Step[]; needs?: string };
    void test(`${file} at ${root}: ${title}`, { skip: needs && `this client has no ${needs}` }, async () => {
      {
        await using own = await client({ root });
        await own.deleteTree("/s").catch((failure: unknown) => {
          if (!(failure instanceof NoNodeError)) {
            throw failure;
          }
        });
        await own.create("/s", null, { parents: "persistent" });
      }
      process.env["GROVE_KILL_LEADER"] ??= killing();
      await new Player(root).play(steps);
    });
  }
}
