/** Tokens, secrets and closed paths. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { Client as Connection, credentials, Metadata } from "@grpc/grpc-js";

import { ChangeAccessRequest, PathMode, type AccessEdit } from "../src/generated/grove/v1/access.js";
import { ErrorReason, Permission } from "../src/generated/grove/v1/common.js";
import type { AddWatchRequest } from "../src/generated/grove/v1/watch.js";
import { AuthFailedError, Client, NoAuthError, TokenExpiredError, type ClientOptions } from "../src/index.js";
import { SESSION_TIMEOUT_MS } from "./ensemble.js";
import { signed, trustIssuer } from "./issuer.js";
import { start } from "./members.js";
import { PlayedMember } from "./played.js";
import { until } from "./until.js";

type Edit = AccessEdit["edit"];

const LIMIT = { timeout: 60_000 };
const HOUR_MS = 3_600_000;
const ADMIN = { user: "admin", password: `grove-secret-${"A".repeat(43)}` };
const { PERMISSION_READ, PERMISSION_WRITE, PERMISSION_CREATE, PERMISSION_DELETE } = Permission;
const ALL = [PERMISSION_READ, PERMISSION_WRITE, PERMISSION_CREATE, PERMISSION_DELETE];

function lasting(): string {
  return signed("app", Date.now() + HOUR_MS);
}

function grant(role: string, path: string, permissions: Permission[]): Edit {
  return { $case: "setGrant", value: { role, grant: { path, permissions } } };
}

async function identities(client: Client): Promise<string[]> {
  return (await client.whoAmI()).map(({ scheme, id }) => `${scheme}:${id}`);
}

void describe("a member at which only the group team may use /team and /revoked", () => {
  let directory: string;
  let member: Awaited<ReturnType<typeof start>>;

  function save(name: string, text: string): string {
    writeFileSync(join(directory, "new"), text);
    renameSync(join(directory, "new"), join(directory, name));
    return join(directory, name);
  }

  function connect(options: ClientOptions = {}): Promise<Client> {
    return Client.connect(member.servers, { sessionTimeoutMs: SESSION_TIMEOUT_MS, ...options });
  }

  function change(edits: Edit[], isAdmin = true): Promise<void> {
    const [connection, headers] = [new Connection(member.servers, credentials.createInsecure()), new Metadata()];
    if (isAdmin) {
      headers.set("authorization", `Basic ${btoa(`${ADMIN.user}:${ADMIN.password}`)}`);
    }
    return new Promise<void>((resolve, reject) => {
      connection.makeUnaryRequest(
        "/grove.v1.AccessService/ChangeAccess",
        (request: ChangeAccessRequest) => Buffer.from(ChangeAccessRequest.encode(request).finish()),
        (bytes) => bytes,
        { edits: edits.map((edit) => ({ edit })) },
        headers,
        (rejection) => (rejection ? reject(rejection) : resolve()),
      );
    }).finally(() => connection.close());
  }

  before(async () => {
    directory = mkdtempSync(join(tmpdir(), "grove-"));
    member = await start("--members", "1", "--set", "first.administrator=ip:127.0.0.1", ...trustIssuer(directory));
    const secret = { user: "admin", sha256: createHash("sha256").update(ADMIN.password).digest() };
    await change(
      [
        { $case: "addUser", value: "admin" },
        { $case: "addSecret", value: secret },
      ],
      false,
    );
    await using admin = await connect(ADMIN);
    await admin.setAcl("/zookeeper", [{ scheme: "user", id: "admin", permissions: "rwcda" }]);
    const roles = { admins: { scheme: "user", id: "admin" }, team: { scheme: "group", id: "test/team" } };
    for (const [role, identity] of Object.entries(roles)) {
      await change([
        { $case: "addRole", value: role },
        { $case: "bind", value: { role, member: identity } },
      ]);
    }
    for (const path of ["/team", "/revoked"]) {
      await admin.create(path);
      const closed = { $case: "setMode", value: { path, mode: PathMode.PATH_MODE_CLOSED } } as const;
      await change([grant("admins", path, ALL), grant("team", path, ALL), closed]);
    }
  });

  after(async () => {
    rmSync(directory, { recursive: true });
    await member[Symbol.asyncDispose]();
  });

  void test("a secret is a password", LIMIT, async () => {
    await using admin = await connect(ADMIN);
    await using other = await connect();
    assert.ok((await identities(admin)).includes("user:admin"));
    await assert.rejects(other.get("/team"), NoAuthError);
    await assert.rejects(connect({ ...ADMIN, password: ADMIN.password.replace("A", "B") }), AuthFailedError);
  });

  void test("connect fails at once without a valid token", LIMIT, async () => {
    for (const [options, kind, cause] of [
      [{ token: () => signed("app", Date.now() + HOUR_MS, "other") }, AuthFailedError, /aud/],
      [{ token: () => signed("app", Date.now() - HOUR_MS) }, TokenExpiredError, /expired/],
      [{ token: () => `Bearer ${lasting()}` }, AuthFailedError, /^[^.]*did not return a JWT[^.]*$/],
      [{ token: () => Promise.reject(new Error("the issuer is down")) }, AuthFailedError, /the issuer is down/],
      [{ tokenFile: join(directory, "none") }, AuthFailedError, /cannot be read/],
    ] as const) {
      await assert.rejects(connect(options), { name: kind.name, message: cause });
    }
  });

  void test("a session outlives its tokens", LIMIT, async () => {
    await using admin = await connect(ADMIN);
    const endMs = Math.floor(Date.now() / 1_000 + 7) * 1_000;
    const tokenFile = save("token", `\uFEFF${signed("first", endMs)}\r\n`);
    await using client = await connect({ tokenFile, sessionTimeoutMs: 9_000 });
    await client.create("/team/me", null, { mode: "ephemeral" });
    await using lock = await client.lock("/team/lock");
    await using changes = client.watch("/team", { withData: true });

    save("token", signed("second", endMs));
    await until(async () => (await identities(client)).includes("jwt:test/second"));
    assert.ok(Date.now() < endMs);

    await until(() => !client.isConnected);
    rmSync(tokenFile);
    await admin.set("/team", "missed");
    const waiting = client.set("/team", "waited");
    // Waits for two lease extensions, because the first may come from the attach rather than a heartbeat.
    for (let extensions = 0; extensions < 2; extensions++) {
      const leaseEnd = performance.now() + client.leaseRemainingMs() + 1_000;
      await until(() => client.leaseRemainingMs() > Math.max(0, leaseEnd - performance.now()));
    }
    assert.equal(client.isConnected, false);

    save("token", lasting());
    await waiting;
    for (const data of ["missed", "waited"]) {
      assert.equal(String((await changes.next()).value?.data), data);
    }
    assert.equal((await admin.get("/team/me")).stat.ephemeralOwner, client.sessionId);
    assert.ok(lock.isCertain);
  });

  void test("watches, waiters and holders end with their grant", LIMIT, async () => {
    await using admin = await connect(ADMIN);
    await using holder = await connect({ token: lasting });
    await using waiter = await connect({ token: lasting });
    const lock = await holder.lock("/revoked/lock");
    await using changes = holder.watch("/revoked");
    await holder.sync();
    const rejected = [changes.next(), waiter.lock("/revoked/lock")].map((call) => assert.rejects(call, NoAuthError));
    const lost = once(lock.signal, "abort");
    await until(async () => (await admin.children("/revoked/lock")).length === 2);

    await change([grant("team", "/revoked", [])]);
    await Promise.all([...rejected, lost]);
    await assert.rejects(lock.release(), NoAuthError);
    assert.ok(await holder.get("/team"));
  });
});

void test("progress before the token is accepted skips no change", LIMIT, async () => {
  await using member = await PlayedMember.start();
  await using client = await Client.connect(member.address, { token: () => "a.b.c" });
  client.watch("/app");
  await client.sync();
  member.responsesToReads.push({ $case: "error", value: { reason: ErrorReason.ERROR_REASON_ISSUER_UNAVAILABLE } });
  member.once("attach", () => member.send({ $case: "heartbeatAck", value: { zxid: 100n } }));
  member.hangUp();
  const [{ fromZxid }] = (await once(member, "addWatch")) as [AddWatchRequest];
  assert.deepEqual([fromZxid, member.connections, member.responsesToReads], [0n, 2, []]);
});
