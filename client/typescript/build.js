/**
 * Compiles the package: dist has ES modules, and dist/cjs has CommonJS and the declarations for both. The conditions in
 * package.json let `import` and `require` in one application find the same copy, so that `instanceof` holds for errors.
 *
 * Node never loads the CommonJS copy. It exists for Jest, whose own loader cannot require an ES module by default.
 */
import { execFileSync } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import { execPath } from "node:process";

rmSync("dist", { recursive: true, force: true });
for (const project of ["tsconfig.cjs.json", "tsconfig.build.json"]) {
  execFileSync(execPath, ["node_modules/typescript/bin/tsc", "-p", project], { stdio: "inherit" });
}
writeFileSync("dist/cjs/package.json", '{ "type": "commonjs" }\n');

// Gives the ES modules their own declarations: the CommonJS ones would allow a default import, which the ES modules do
// not have.
for (const entry of ["index", "testing"]) {
  writeFileSync(`dist/${entry}.d.ts`, `export * from "./cjs/${entry}.js";\n`);
}
