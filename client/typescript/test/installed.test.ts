import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";

import { client, servers } from "./ensemble.js";

const ROOT = resolve(import.meta.dirname, "../..");
const run = promisify(execFile);
/** Projects into which CI has installed the package, separated by colons. */
const projects = (process.env["GROVE_INSTALLED"] ?? "").split(":").filter(Boolean);

/** Returns all examples as one program. That for TLS is only compiled: this ensemble has no certificates. */
function examples(root: string): string {
  const blocks = [...readFileSync(join(ROOT, "README.md"), "utf8").matchAll(/^```ts\n(.*?)^```$/gms)];
  const [first = "", ...others] = blocks.map(([, code = ""]) =>
    code.replace(/"127.*?"/, JSON.stringify(servers().join())).replaceAll(/(["`])\//g, `$1${root}/`),
  );
  const imports = /^import .*$/gm;
  const calls = others.map((code) => `${code.includes("tls") ? "if (false) " : ""}{\n${code.replace(imports, "")}}`);
  return [...(others.join("").match(imports) ?? []), first, ...calls].join("\n");
}

for (const [place, project] of projects.entries()) {
  void test(`the examples of the README work in ${project}`, async () => {
    await using own = await client();
    writeFileSync(join(project, "app.ts"), examples((await own.create(`/readme-${place}`)).path));
    const types = ["--types", "node", "--typeRoots", join(ROOT, "node_modules/@types")];
    const options = ["--strict", "--target", "es2022", "--lib", "es2022,esnext.disposable", "--module", "nodenext"];
    const tsc = join(ROOT, "node_modules/typescript/bin/tsc");
    await run(process.execPath, [tsc, ...options, ...types, "app.ts"], { cwd: project });
    const { stdout, stderr } = await run(process.execPath, ["app.js"], { cwd: project });
    assert.match(stdout, /^holds the lock with token \d+\n.*\[ 'host-1' \]\n$/s);
    assert.equal(stderr, "");
  });
}
