import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { writeFileSync } from "node:fs";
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
});
