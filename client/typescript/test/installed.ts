/** The package as users get it: projects into which CI has installed it, and the examples that run there. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

import { ROOT } from "./paths.js";
import { LAUNCHER } from "./members.js";

const IMPORTS = /^import .*$/gm;
const FIRST = "Grove for TypeScript and JavaScript";

function listed(variable: string): string[] {
  return (process.env[variable] ?? "").split(":").filter(Boolean);
}

export const PROJECTS = listed("GROVE_INSTALLED");
/** Paths to `tsc` in other TypeScript versions than the package uses. */
export const COMPILERS = listed("GROVE_COMPILERS");

/** Runs Node; returns what it prints. */
export async function node(cwd: string, ...args: string[]): Promise<string> {
  const env = { ...process.env, GROVE: LAUNCHER, NODE_TEST_CONTEXT: undefined };
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { cwd, env }).catch((failure: unknown) =>
    assert.fail(`${String(failure)}\n${(failure as { stdout: string }).stdout}`),
  );
  assert.equal(stderr, "");
  return stdout;
}

/** Compiles strictly, and checks the declarations of all packages. */
export async function compile(tsc: string, project: string, ...args: string[]): Promise<void> {
  const types = ["--types", "node", "--typeRoots", join(ROOT, "node_modules/@types")];
  await node(project, tsc, "--strict", "--target", "es2022", "--lib", "es2022", ...types, ...args);
}

/**
 * Returns the README's standalone examples by heading. An example that connects is standalone; all others are inserted
 * into the first example, before it closes its client.
 */
export function examples(): Map<string, { language: string; code: string }> {
  const programs = new Map<string, { language: string; code: string }>();
  const parts = readFileSync(join(ROOT, "README.md"), "utf8").matchAll(/^```(\w+)\n(.*?)^```$|^#+ ([^\n]*)/gms);
  let heading = "";
  for (const [, language, code = "", title] of parts) {
    heading = title ?? heading;
    if (language === undefined || language === "sh") {
      continue;
    }
    const first = programs.get(FIRST);
    if (first && !code.includes(".connect(")) {
      const extended = first.code.replace(/^} finally {$/m, (end) => `{\n${code.replace(IMPORTS, "")}}\n${end}`);
      first.code = `${(code.match(IMPORTS) ?? []).join("\n")}\n${extended}`;
    } else {
      assert.ok(!programs.has(heading), `two programs below ${heading}`);
      programs.set(heading, { language, code });
    }
  }
  return programs;
}

function fileOf(heading: string): string {
  return heading.replaceAll(" ", "-");
}

/** Writes the README's TypeScript examples and the web service into a project; returns their files. */
export function writeSources(project: string): string[] {
  const programs = [...examples()].filter(([, { language }]) => language === "ts");
  const sources = new Map(programs.map(([heading, { code }]) => [`${fileOf(heading)}.ts`, code]));
  sources.set("service.ts", readFileSync(join(ROOT, "example/service.ts"), "utf8"));
  sources.forEach((code, file) => writeFileSync(join(project, file), code));
  return [...sources.keys()];
}

const builds = new Map<string, Promise<void>>();

/** Compiles the README examples and the web service, once per project. */
export function built(project: string): Promise<void> {
  const tsc = join(ROOT, "node_modules/typescript/bin/tsc");
  const build = builds.get(project) ?? compile(tsc, project, "--module", "nodenext", ...writeSources(project));
  builds.set(project, build);
  return build;
}

/** Runs a README example, with nothing changed but addresses and files; returns what it prints. */
export async function runExample(
  project: string,
  heading: string,
  { servers = "", cwd = project, tokenFile = "", options = [] as string[] } = {},
): Promise<string> {
  await built(project);
  const { language, code } = examples().get(heading) ?? assert.fail(`there is no example below ${heading}`);
  const program = language === "ts" ? readFileSync(join(project, `${fileOf(heading)}.js`), "utf8") : code;
  const file = join(project, language === "ts" ? "example.js" : "example.cjs");
  const supplied = program.replaceAll(/"127.*?"/g, JSON.stringify(servers));
  writeFileSync(file, supplied.replace(/"\/var\/run.*?"/, JSON.stringify(tokenFile)));
  return node(cwd, ...options, file);
}
