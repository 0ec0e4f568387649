import { listFor, PASSWORD } from "./kit/ensemble.js";
import { grove, visit } from "./kit/setup.js";

const change = (...edits) => grove.call("AccessService/ChangeAccess", { edits });
const permissions = ["READ", "WRITE", "CREATE", "DELETE", "ADMIN"].map((name) => `PERMISSION_${name}`);

/** The edits that add a tenant whose owner is the user of this list. */
const tenant = (name, list) => [
  { addRole: `${name}.owner` },
  { setGrant: { role: `${name}.owner`, grant: { path: `/${name}`, permissions } } },
  { bind: { role: `${name}.owner`, member: list.entries[0].identity } },
  { setMode: { path: `/${name}`, mode: "PATH_MODE_CLOSED" } },
  { setTenant: { name, root: `/${name}`, limits: { znodes: "2" } } },
];

const removal = (name) => [
  { removeTenant: name },
  { removeRole: `${name}.owner` },
  { setMode: { path: `/${name}`, mode: "PATH_MODE_OPEN" } },
];

visit("an owner sees its tenant, and an administrator all", async (tab, context) => {
  await grove.call("TreeService/SetAcl", { path: "/zookeeper", acl: listFor("ann") });
  await change(...tenant("kiosk", listFor("ben")), ...tenant("rival", listFor("cy")));
  context.after(async () => {
    await change(...["kiosk", "rival"].flatMap(removal));
    await grove.call("TreeService/SetAcl", { path: "/zookeeper", acl: listFor() });
  });
  await grove.create("/kiosk/cart");

  await tab.go("tenants", "Permission denied");
  await tab.logIn("ben");
  await tab.see("kiosk", "2 of 2");
  await tab.lacks("rival");
  await tab.role("link", "kiosk").click();
  await tab.see("Busiest paths", "grove top --tenant kiosk");
  await tab.isAccessible();
  await tab.role("link", "Audit log of this tenant").click();
  await tab.see("/kiosk/cart");
  await tab.lacks("rival");
  await tab.go("tree/kiosk/cart?tab=history", "Earlier changes");
  await tab.lacks("requires the observe duty");
  await tab.go("access", "kiosk.owner");
  await tab.lacks("rival");

  await tab.press("ben");
  await tab.press("Log out");
  await tab.logIn("ann");
  await tab.go("tenants", "kiosk", "rival");
});

visit("an owner browses and searches its tenants while / is closed", async (tab, context) => {
  const owners = { north: "ben", south: "ben", west: "cy" };
  const additions = Object.entries(owners).flatMap(([name, owner]) => tenant(name, listFor(owner)));
  await change(...additions, { setMode: { path: "/", mode: "PATH_MODE_CLOSED" } });
  context.after(async () => {
    const removals = Object.keys(owners).flatMap(removal);
    await change(...removals, { setMode: { path: "/", mode: "PATH_MODE_OPEN" } });
  });
  for (const name of Object.keys(owners)) await grove.create(`/${name}/gate`, "needle");

  await tab.go("tree");
  await tab.role("textbox", "User").fill("ben");
  await tab.page.getByLabel("Password").fill(PASSWORD);
  await tab.press("Log in");
  await tab.see("north", "south");
  await tab.lacks("west");

  await tab.go("tree/north?find=needle", /^2 matches in 4 znodes$/, "/south/gate", "grove scan /north --data");
  await tab.lacks("/west");
});
