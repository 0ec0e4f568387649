import assert from "node:assert/strict";
import { generateKeyPairSync, X509Certificate } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import { Client, TlsError, type TlsOptions } from "../src/index.js";
import { SESSION_TIMEOUT_MS } from "./ensemble.js";
import { PROJECTS, runExample } from "./installed.js";
import { signed, trustIssuer } from "./issuer.js";
import { start } from "./members.js";

void test("connects only to members that it trusts", async (t) => {
  await using secure = await start("--secure", "--members", "1");
  const file = (name: string): string => join(secure.data, "certs", name);
  const tls = { ca: file("ca.crt"), certificate: file("client.crt"), key: file("client.key") };
  await using client = await Client.connect(secure.servers, { tls, sessionTimeoutMs: SESSION_TIMEOUT_MS });
  assert.ok(await client.exists("/"));
  const rejects = (files: TlsOptions | undefined, message: RegExp): Promise<void> =>
    assert.rejects(Client.connect(secure.servers, { tls: files }), { name: "TlsError", message });
  await rejects(undefined, /needs TLS/);
  await rejects({ ...tls, key: file("none.key") }, /none.key.*ENOENT/);
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  writeFileSync(file("other.key"), privateKey.export({ type: "pkcs8", format: "pem" }));
  await rejects({ ...tls, key: file("other.key") }, /the key does not match the certificate/);

  writeFileSync(file("ca.der"), new X509Certificate(readFileSync(tls.ca)).raw);
  const both = [tls.key, tls.certificate].map((name) => `\uFEFF${readFileSync(name, "utf8")}`).join("");
  writeFileSync(file("both.pem"), both.replaceAll("\n", "\r\n"));
  const saved = { ca: file("ca.der"), certificate: file("both.pem"), key: file("both.pem") };
  await using other = await Client.connect(secure.servers, { tls: saved, sessionTimeoutMs: SESSION_TIMEOUT_MS });
  assert.ok(await other.exists("/"));
  await rejects({ ...saved, key: saved.ca }, /ca.der has no unencrypted private key.*openssl pkey/);

  await t.test("files in UTF-16 are rejected", async () => {
    const wide = file("wide.pem");
    const message = /wide.pem.* not UTF-8 text; save it as UTF-8/;
    for (const text of [both, both.replaceAll("\uFEFF", "")]) {
      writeFileSync(wide, text, "utf16le");
      await rejects({ ...tls, ca: wide }, message);
      await rejects({ ...tls, key: wide }, message);
    }
    writeFileSync(wide, "\uFEFFa.b.c", "utf16le");
    await assert.rejects(Client.connect(secure.servers, { tls, tokenFile: wide }), {
      name: "AuthFailedError",
      message,
    });
  });

  await t.test("certificates may be in memory, and no error shows a key", async () => {
    const key = readFileSync(tls.key, "utf8");
    const inMemory = { ca: readFileSync(saved.ca), certificate: readFileSync(tls.certificate), key };
    await using third = await Client.connect(secure.servers, { tls: inMemory, sessionTimeoutMs: SESSION_TIMEOUT_MS });
    assert.ok(await third.exists("/"));
    const secret = key.split("\n")[1] ?? assert.fail();
    for (const wrong of [{ ca: key }, { key: key.replace("BEGIN", "") }, { key: key.replace("BEGIN ", "BEGIN X") }]) {
      await assert.rejects(Client.connect(secure.servers, { tls: { ...inMemory, ...wrong } }), (error) => {
        return error instanceof TlsError && error.message.includes("in memory") && !error.message.includes(secret);
      });
    }
  });
});

for (const project of PROJECTS.slice(0, 1)) {
  void test("the secure examples of the README work", async (t) => {
    const directory = mkdtempSync(join(tmpdir(), "grove-"));
    t.after(() => rmSync(directory, { recursive: true }));
    const settings = ["--set", "client.tls.client.auth=optional", ...trustIssuer(directory)];
    await using secure = await start("--secure", "--members", "1", ...settings);
    const supplied = { servers: secure.servers, cwd: join(secure.data, "certs"), tokenFile: join(directory, "token") };
    writeFileSync(supplied.tokenFile, signed("app", Date.now() + 3_600_000));
    assert.match(await runExample(project, "Security", supplied), /x509/);
    assert.match(await runExample(project, "Tokens", supplied), /jwt/);
  });
}
