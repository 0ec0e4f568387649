import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { writeIssuer } from "./issuer.js";

/** The password of every user; `root` is the superuser. */
export const PASSWORD = "secret";

const base64 = (data) => Buffer.from(data).toString("base64");
const digest = (user) => `${user}:${createHash("sha1").update(`${user}:${PASSWORD}`).digest("base64")}`;

/** Long timeouts, so that the tests pass on a busy machine. */
const SETTINGS = [
  "election.timeout.min=5s",
  "election.timeout.max=8s",
  "request.timeout=60s",
  "session.timeout.max=1h",
  `super.digest=${digest("root")}`,
];

/** Returns an ACL that grants all permissions to the user, or to everyone if there is no user. */
export function listFor(user) {
  const identity = user ? { scheme: "digest", id: digest(user) } : { scheme: "world", id: "anyone" };
  const permissions = ["READ", "WRITE", "CREATE", "DELETE", "ADMIN"].map((name) => `PERMISSION_${name}`);
  return { entries: [{ identity, permissions }] };
}

/** The processes of `grove up`, and a client for them. */
export class Ensemble {
  #up;
  #folder;
  /** The members as `grove up --json` describes them, the leader first. */
  members = [];

  async start(...options) {
    this.#folder = mkdtempSync(join(tmpdir(), "grove-"));
    const issuers = `jwt.issuers.file=${writeIssuer(this.#folder)}`;
    const settings = [...SETTINGS, issuers].flatMap((setting) => ["--set", setting]);
    const words = ["up", "--data", join(this.#folder, "data"), "--base-port", "0", "--json", ...settings, ...options];
    // Members that run for only minutes gain nothing from the C2 compiler.
    const env = { GROVE_JAVA_OPTS: "-XX:TieredStopAtLevel=1", ...process.env };
    this.#up = spawn(process.env.GROVE, words, { env, stdio: ["ignore", "pipe", "inherit"] });
    process.once("exit", () => this.#up.kill());
    for await (const line of createInterface(this.#up.stdout)) {
      this.members = JSON.parse(line).members;
      await this.openAdministration();
      return this.findLeader();
    }
    throw new Error("the ensemble did not start");
  }

  /** Gives every client the duties, which it would otherwise lose with the first ACL that a test leaves behind. */
  async openAdministration() {
    await this.call("TreeService/SetAcl", { path: "/zookeeper", acl: listFor() });
    const duties = ["OBSERVE", "SESSIONS", "BACKUP"].map((name) => `DUTY_${name}`);
    const edits = [
      { addRole: "everyone" },
      { setDuties: { role: "everyone", duties } },
      { bind: { role: "everyone", member: listFor().entries[0].identity } },
    ];
    await this.call("AccessService/ChangeAccess", { edits });
  }

  /** Makes this user the only administrator, and takes the duties from all other clients. */
  async restrictAdministration(user) {
    await this.call("TreeService/SetAcl", { path: "/zookeeper", acl: listFor(user) });
    await this.call("AccessService/ChangeAccess", { edits: [{ removeRole: "everyone" }] });
  }

  async findLeader() {
    const { leader } = await this.call("ClusterService/GetStatus", {});
    this.members.sort((one, other) => (other.id === leader) - (one.id === leader));
  }

  async stop() {
    if (this.#up.kill()) await once(this.#up, "exit");
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async call(method, request, { user = "root", member = this.members[0] } = {}) {
    const answer = await fetch(`http://127.0.0.1:${member.client}/grove.v1.${method}`, {
      method: "POST",
      headers: { "Content-Type": "application/json", Authorization: `Basic ${base64(`${user}:${PASSWORD}`)}` },
      body: JSON.stringify(request),
    });
    const body = await answer.json();
    assert.ok(answer.ok, `${method}: ${body.message}`);
    return body;
  }

  /** Runs a command line that a page offers, without a login, and returns its output. */
  shell(line) {
    const env = { ...process.env, GROVE_SERVERS: `127.0.0.1:${this.members[0].client}` };
    return execFileSync("bash", ["-c", line.replace(/^grove/, '"$GROVE"')], { env, encoding: "utf8" });
  }

  create(path, data = "", more = {}) {
    return this.call("TreeService/Create", {
      path,
      data: base64(data),
      createParents: "CREATE_PARENTS_PERSISTENT",
      ...more,
    });
  }

  /** Creates many znodes without data, parents first. */
  async createAll(paths) {
    for (let first = 0; first < paths.length; first += 2000) {
      const operations = paths.slice(first, first + 2000).map((path) => ({ create: { path } }));
      await this.call("TreeService/Commit", { operations });
    }
  }

  set(path, data, caller) {
    return this.call("TreeService/Set", { path, data: base64(data) }, caller);
  }

  async get(path) {
    return Buffer.from((await this.call("TreeService/Get", { path })).data, "base64").toString();
  }

  /** Adds a new client to a lock's queue. Returns its session ID. */
  async contend(lock, clientName, labels = {}) {
    const { session } = await this.call("SessionService/OpenSession", { clientName, labels, timeout: "3600s" });
    await this.create(`${lock}/lock-`, `exclusive ${clientName}`, {
      mode: "CREATE_MODE_EPHEMERAL_SEQUENTIAL",
      owner: session,
    });
    return session.sessionId;
  }
}
