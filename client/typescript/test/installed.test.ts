import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { launch } from "../src/launch.js";
import { client, servers } from "./ensemble.js";
import { ROOT } from "./paths.js";
import { compile, COMPILERS, examples, node, PROJECTS, runExample, writeSources } from "./installed.js";

const FIRST = "Grove for TypeScript and JavaScript";
/** Makes Node load the CommonJS copy, as Jest does. */
const AS_JEST = ["--no-require-module"];
const COMMON_JS = `
import { Client, NoNodeError, operations } from "grove-client";
import { useGrove } from "grove-client/testing";
async function main(): Promise<void> {
  await using client = await Client.connect(process.argv[2]);
  const failure = await client.commit([operations.check("/none")]).catch((problem: unknown) => problem);
  const imported = await eval('import("grove-client")');
  console.log(failure instanceof NoNodeError, failure instanceof imported.NoNodeError, typeof useGrove);
}
void main();`;
/** Code that must still type-check as it did with the released declarations. */
const RELEASED = `
// @ts-expect-error
import none from "grove-client";
import type { Operation } from "grove-client";
type Write = "create" | "delete" | "deleteTree" | "set";
type Read = "check" | "checkNotExists" | "exists" | "get" | "listChildren";
export const kindOf = ({ request }: Operation<unknown>): Write | Read => request.$case;`;

void test("each README example has a test", () => {
  assert.deepEqual([...examples().keys()], [FIRST, "CommonJS", "Logs and traces", "Tests", "Security", "Tokens"]);
});

void test("the fixture's error explains what to do when Grove is not installed", async () => {
  await assert.rejects(launch(join(ROOT, "no-grove"), []), /ENOENT.*set GROVE/);
});

for (const [place, project] of PROJECTS.entries()) {
  void test(`the examples of the README work in ${project}`, async () => {
    await using own = await client();
    const supplied = { servers: servers().join() + (await own.create(`/readme-${place}`)).path };
    assert.match(
      await runExample(project, FIRST, supplied),
      /^holds the lock with token \d+\n.*\nthe queue is ours\n/s,
    );
    assert.match(await runExample(project, "Logs and traces", supplied), /^event=connected .*^event=closed /ms);
    for (const options of [[], AS_JEST]) {
      assert.match(await runExample(project, "CommonJS", { ...supplied, options }), /^\d+n\n$/);
    }
    const licence = join(project, "node_modules/grove-client/LICENSE");
    assert.ok(existsSync(licence) && readFileSync(licence, "utf8").includes("Apache License"));
  });
}

for (const project of PROJECTS.slice(0, 1)) {
  void test("the README's test passes with the fixture, whose member ends with it", async () => {
    const options = ["--test", "--test-reporter=tap"];
    assert.match(await runExample(project, "Tests", { options }), /^# pass 1\n# fail 0$/m);
  });

  void test("the README's first example runs as JavaScript, as `tsc --init` leaves it by default", async () => {
    const [, code = ""] = /^```ts\n(.*?)^```$/ms.exec(readFileSync(join(ROOT, "README.md"), "utf8")) ?? [];
    writeFileSync(join(project, "main.mjs"), code.replace(/"127.*?"/, JSON.stringify(servers().join())));
    assert.match(await node(project, "main.mjs"), /^holds the lock with token \d+\n$/);
  });

  for (const tsc of COMPILERS) {
    void test(`the README's instructions for TypeScript work with ${tsc}`, async (t) => {
      const readme = readFileSync(join(ROOT, "README.md"), "utf8");
      const [, flags = ""] = /^npx tsc (--init.*)$/m.exec(readme) ?? [];
      const directory = mkdtempSync(join(project, "new-"));
      t.after(() => rmSync(directory, { recursive: true }));
      mkdirSync(join(directory, "node_modules"));
      symlinkSync(join(ROOT, "node_modules/@types"), join(directory, "node_modules/@types"));
      await using own = await client();
      const supplied = servers().join() + (await own.create("/new-", null, { mode: "persistentSequential" })).path;
      const code = examples().get(FIRST)?.code ?? "";
      writeFileSync(join(directory, "main.ts"), code.replace(/"127.*?"/, JSON.stringify(supplied)));
      await node(directory, tsc, ...flags.split(" "));
      await node(directory, tsc);
      assert.match(await node(directory, "main.js"), /^holds the lock with token/);
    });

    void test(`${tsc} accepts the declarations, for ES modules and for CommonJS`, async () => {
      writeFileSync(join(project, "released.ts"), RELEASED);
      await compile(tsc, project, "--module", "nodenext", "--noEmit", "released.ts", ...writeSources(project));
      const directory = join(project, "common-js");
      mkdirSync(directory, { recursive: true });
      writeFileSync(join(directory, "package.json"), "{}");
      writeFileSync(join(directory, "main.ts"), COMMON_JS);
      await compile(tsc, directory, "--module", "commonjs", "main.ts");
      for (const options of [[], AS_JEST]) {
        assert.equal(await node(directory, ...options, "main.js", servers().join()), "true true function\n");
      }
    });
  }
}
