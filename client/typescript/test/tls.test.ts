import assert from "node:assert/strict";
import { generateKeyPairSync, X509Certificate } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { Client, TlsError, type TlsOptions } from "../src/index.js";
import { SESSION_TIMEOUT_MS } from "./ensemble.js";
import { start } from "./members.js";

void test("connects only to members that it trusts", async () => {
  await using secure = await start("--secure", "--members", "1");
  const file = (name: string): string => join(secure.data, "certs", name);
  const tls = { ca: file("ca.crt"), certificate: file("client.crt"), key: file("client.key") };
  await using client = await Client.connect(secure.servers, { tls, sessionTimeoutMs: SESSION_TIMEOUT_MS });
  assert.ok(await client.exists("/"));
  await assert.rejects(Client.connect(secure.servers, { tls: { ...tls, ca: tls.certificate } }), TlsError);
  const refuses = (files: TlsOptions | undefined, message: RegExp): Promise<void> =>
    assert.rejects(Client.connect(secure.servers, { tls: files }), { name: "TlsError", message });
  await refuses(undefined, /needs TLS/);
  await refuses({ ca: tls.ca }, /needs a client certificate/);
  await refuses({ ...tls, key: file("none.key") }, /none.key.*ENOENT/);
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  writeFileSync(file("other.key"), privateKey.export({ type: "pkcs8", format: "pem" }));
  await refuses({ ...tls, key: file("other.key") }, /the key is not the certificate's/);

  writeFileSync(file("ca.der"), new X509Certificate(readFileSync(tls.ca)).raw);
  const both = "\uFEFF" + readFileSync(tls.key, "utf8") + readFileSync(tls.certificate, "utf8");
  writeFileSync(file("both.pem"), both, "utf16le");
  const saved = { ca: file("ca.der"), certificate: file("both.pem"), key: file("both.pem") };
  await using other = await Client.connect(secure.servers, { tls: saved, sessionTimeoutMs: SESSION_TIMEOUT_MS });
  assert.ok(await other.exists("/"));
  await refuses({ ...saved, key: saved.ca }, /ca.der has no unencrypted private key.*openssl pkey/);
});
