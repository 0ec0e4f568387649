import { listFor, PASSWORD } from "./kit/ensemble.js";
import { grove, visit } from "./kit/setup.js";

const change = (...edits) => grove.call("AccessService/ChangeAccess", { edits });
const permissions = ["READ", "WRITE", "CREATE", "DELETE", "ADMIN"].map((name) => `PERMISSION_${name}`);

/** The edits that add a tenant whose owner is the user in this ACL. */
const tenant = (name, list, root = `/${name}`) => [
  { addRole: `${name}.owner` },
  { setGrant: { role: `${name}.owner`, grant: { path: root, permissions } } },
  { bind: { role: `${name}.owner`, member: list.entries[0].identity } },
  { setMode: { path: root, mode: "PATH_MODE_CLOSED" } },
  { setTenant: { name, root, limits: { znodes: "2" } } },
];

const removal = (name, root = `/${name}`) => [
  { removeTenant: name },
  { removeRole: `${name}.owner` },
  { setMode: { path: root, mode: "PATH_MODE_OPEN" } },
];

async function logInAtClosedRoot(tab, user) {
  await tab.go("tree");
  await tab.role("textbox", "User").fill(user);
  await tab.page.getByLabel("Password").fill(PASSWORD);
  await tab.press("Log in");
}

visit("an owner sees its tenant, and an administrator all", async (tab, context) => {
  await grove.restrictAdministration("ann");
  await change(...tenant("kiosk", listFor("ben")), ...tenant("rival", listFor("cy")));
  context.after(async () => {
    await change(...["kiosk", "rival"].flatMap((name) => removal(name)));
    await grove.openAdministration();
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
    const removals = Object.keys(owners).flatMap((name) => removal(name));
    await change(...removals, { setMode: { path: "/", mode: "PATH_MODE_OPEN" } });
  });
  for (const name of Object.keys(owners)) await grove.create(`/${name}/gate`, "needle");

  await logInAtClosedRoot(tab, "ben");
  await tab.see("north", "south");
  await tab.lacks("west");

  await tab.go("tree/north?find=needle", /^2 matches in 4 znodes$/, "/south/gate", "grove scan /north --data");
  await tab.lacks("/west");
});

visit("a user with a grant browses and searches it while / is closed", async (tab, context) => {
  await grove.create("/depot");
  for (const name of ["tools", "safe"]) await grove.create(`/depot/${name}`, "thimble");
  await change(
    { addRole: "fitters" },
    { setGrant: { role: "fitters", grant: { path: "/depot/tools", permissions: ["PERMISSION_READ"] } } },
    { bind: { role: "fitters", member: listFor("ben").entries[0].identity } },
    { setMode: { path: "/", mode: "PATH_MODE_CLOSED" } },
  );
  context.after(() => change({ removeRole: "fitters" }, { setMode: { path: "/", mode: "PATH_MODE_OPEN" } }));

  await logInAtClosedRoot(tab, "ben");
  await tab.see("/ is a closed path, and no role of the caller grants READ at /.");
  await tab.page.getByRole("treeitem", { name: "depot" }).locator(".twist").click();
  await tab.see("tools");
  await tab.lacks("safe");

  await tab.go("tree?find=thimble", /^1 match in 1 znodes$/, "/depot/tools");
});

visit("the search finds a tenant below a closed parent, and each match once", async (tab, context) => {
  await grove.restrictAdministration("ann");
  await grove.create("/teams");
  await grove.create("/notice", "bobbin");
  await change(...tenant("loom", listFor("ben"), "/teams/loom"), ...tenant("mill", listFor("ben")), {
    setMode: { path: "/teams", mode: "PATH_MODE_CLOSED" },
  });
  context.after(async () => {
    await change(...removal("loom", "/teams/loom"), ...removal("mill"), {
      setMode: { path: "/teams", mode: "PATH_MODE_OPEN" },
    });
    await grove.openAdministration();
  });
  for (const root of ["/teams/loom", "/mill"]) await grove.create(`${root}/stock`, "bobbin");

  await tab.go("tree");
  await tab.logIn("ben");
  await tab.go("tree?find=bobbin", /^3 matches in \d+ znodes$/, "/teams/loom/stock", "/mill/stock", "/notice");
});
