import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { tokenFor } from "./kit/issuer.js";
import { grove, visit } from "./kit/setup.js";

const change = (...edits) => grove.call("AccessService/ChangeAccess", { edits });
const mode = (path, name) => ({ setMode: { path, mode: `PATH_MODE_${name}` } });

visit("secrets and tokens log in, and the page Access shows the policy", async (tab, context) => {
  const secret = `grove-secret-${randomBytes(32).toString("base64url")}`;
  const sha256 = createHash("sha256").update(secret).digest();
  await grove.create("/billing", "the rates");
  await grove.create("/trial");
  await grove.restrictAdministration("ann");
  await change(
    { addUser: "billing" },
    { addSecret: { user: "billing", sha256: sha256.toString("base64") } },
    { addRole: "billing-team" },
    { setGrant: { role: "billing-team", grant: { path: "/billing", permissions: ["PERMISSION_READ"] } } },
    { bind: { role: "billing-team", member: { scheme: "user", id: "billing" } } },
    { addRole: "auditors" },
    { setDuties: { role: "auditors", duties: ["DUTY_OBSERVE"] } },
    { bind: { role: "auditors", member: { scheme: "jwt", id: "corp/eva" } } },
    mode("/billing", "CLOSED"),
    mode("/trial", "REPORT"),
  );
  context.after(async () => {
    await change(mode("/billing", "OPEN"), mode("/trial", "OPEN"));
    await grove.openAdministration();
  });

  await tab.go("tree/billing", "Permission denied");
  await tab.press("Not logged in");
  await tab.role("textbox", "User").fill("billing");
  await tab.role("textbox", "Password or secret").fill(`${secret}x`);
  await tab.press("Log in");
  await tab.see("There is no user billing with this secret");
  await tab.role("textbox", "Password or secret").fill(secret);
  await tab.confirm("Log in");
  await tab.see("the rates");
  await tab.go("access", "requires the observe duty");
  await tab.role("textbox", "Znode").fill("/billing");
  await tab.press("Check");
  await tab.see("Yes.", "billing-team");

  await tab.press("billing", "Log out", "Not logged in", "Token");
  await tab.role("textbox", "Token").fill(tokenFor("eva"));
  await tab.confirm("Log in");
  await tab.see("on the command line", "report only", "jwt:corp/eva", "/billing: read", sha256.toString("hex", 0, 4));
  await tab.role("combobox", "Action").selectOption("write");
  await tab.role("textbox", "Znode").fill("/billing");
  await tab.page.getByLabel("one identity per line").fill("user:billing");
  await tab.press("Check");
  await tab.see("No.", "grove can-i write /billing --as user:billing");
  await tab.isAccessible();

  await grove.set("/trial", "", { user: "ben" });
  // The page fetches only once, and members write their audit records with a delay.
  const signal = AbortSignal.timeout(60_000);
  while (!(await grove.call("ClusterService/ListAuditRecords", { path: "/trial", onlyRefused: true })).records.length)
    signal.throwIfAborted();
  await tab.role("link", "who would be denied").click();
  await tab.see("no role grants WRITE", "were allowed, because");
  await tab.lacks("␣");
  await tab.isAccessible();

  // A long name must not push the client's address out of its cell.
  await tab.page.setViewportSize({ width: 1200, height: 640 });
  await tab.go("audit?user=billing", "user:billing");
  const cell = tab.page.getByRole("cell").filter({ hasText: "user:billing" }).first();
  const [outer, inner] = [await cell.boundingBox(), await cell.getByText("127.0.0.1").boundingBox()];
  assert.ok(inner.x + inner.width <= outer.x + outer.width, "the address is cut off");
});
