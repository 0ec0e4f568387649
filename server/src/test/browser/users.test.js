import assert from "node:assert/strict";
import { listFor } from "./kit/ensemble.js";
import { proxyTo } from "./kit/proxy.js";
import { grove, recorded, visit } from "./kit/setup.js";

visit("what users wrote stays text in pages and addresses", async (tab) => {
  const text = `<img src=x id=planted onerror=alert(1)> "'&amp; ?a=b#c %2F ü`;
  const path = `/odd/${text}`;
  const coded = encodeURIComponent(text);
  await grove.create(path);
  const session = await grove.contend(path, text, { [text]: text });
  await grove.set(path, `data ${text}`, { user: text });
  await recorded(path, "set");
  await tab.go("tree/odd?tab=children");
  await tab.role("link", text).click();
  await tab.see(`grove get '${path.replace("'", "'\\''")}' --stat`);
  for (const [route, shown] of [
    [`tree/odd/${coded}`, `data ${text}`],
    [`tree/odd/${coded}?tab=history`, `added: data ${text}`],
    [`tree?find=${coded}`, `exclusive ${text}`],
    [`locks/odd/${coded}`, `holds${text}`],
    [`sessions?session=${session}`, `${text}=${text}`],
    [`audit/odd/${coded}`, `${text} 127.0.0.1`],
  ]) {
    await tab.go(route, shown);
    assert.equal(await tab.page.locator("#planted").count(), 0, route);
  }
});

visit("a user without permissions sees what is allowed, and a message for the rest", async (tab, context) => {
  await grove.create("/rights/open", "treasure map");
  await grove.create("/rights/closed", "treasure chest", { acl: listFor("ann") });
  await grove.contend("/rights/closed/inner", "hidden-holder");
  await grove.contend("/rights/open", "known-holder");
  await grove.restrictAdministration("ann");
  context.after(() => grove.openAdministration());
  await tab.go("tree/rights?tab=children", "only names are shown", /^closed$/);
  await tab.go("sessions", "grove sessions", "Permission denied");
  await tab.go("tree?find=treasure", "treasure map", "1 match in");
  await tab.go("audit", "grove audit", "Permission denied");
  await tab.go("locks", "known-holder");
  await tab.lacks("hidden-holder");
  await tab.go("tree/rights/closed", "Permission denied", /^closed$/);
  await tab.isAccessible();
  await tab.logIn("ann");
  await tab.see("treasure chest");
  await tab.go("locks", "hidden-holder");
});

visit("a write is not resent anonymously after the login has ended", async (tab) => {
  await grove.create("/ended", "original");
  // The search page makes no background requests, so the write is the first to notice the ended login.
  await tab.go("tree/ended?find=ended");
  await tab.logIn("ann");
  await tab.press("Edit");
  await tab.role("textbox").fill("by nobody");
  await tab.press("Compare and save …");
  await tab.page.context().clearCookies();
  await tab.press("Save");
  await tab.see("login of ann has ended");
  assert.equal(await grove.get("/ended"), "original");
});

visit("a login holds in a new tab and after a reload, but not with the cookie alone", async (tab) => {
  await grove.create("/tabs", "for ann alone", { acl: listFor("ann") });
  await tab.go("tree/tabs");
  await tab.logIn("ann");
  await tab.see("for ann alone");
  await tab.page.reload();
  await tab.see("for ann alone");
  const other = await tab.page.context().newPage();
  try {
    await other.goto(tab.page.url());
    await other.getByText("for ann alone").waitFor();
  } finally {
    await other.close();
  }
  const [{ name, value }] = await tab.page.context().cookies();
  const { user } = await (await fetch(`${tab.base}api/self`, { headers: { Cookie: `${name}=${value}` } })).json();
  assert.equal(user, "");
});

visit("the console works below a proxy's path, and loads nothing from elsewhere", async (tab, context) => {
  const { base, strays } = await proxyTo(tab.base, context);
  tab.page.on("request", (request) => request.url().startsWith(base) || strays.push(request.url()));
  tab.base = base;
  await grove.create("/proxied", "at first", { acl: listFor("ann") });
  await tab.go("tree/proxied");
  await tab.logIn("ann");
  await tab.see("at first");
  await grove.set("/proxied", "arrives live");
  await tab.see("arrives live");
  await tab.go("members", "Requests per second");
  const [{ path, httpOnly, sameSite }] = await tab.page.context().cookies();
  assert.deepEqual([path, httpOnly, sameSite], ["/tools/grove/api", true, "Strict"]);
  assert.deepEqual(strays, []);
});
