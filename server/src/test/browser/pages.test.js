import assert from "node:assert/strict";
import { grove, recorded, visit } from "./kit/setup.js";

visit("every page is accessible in light, in dark and in a narrow window", async (tab) => {
  const config = (pool) => JSON.stringify({ database: "db-1:5432", pool, retries: 3 }, null, 2);
  await grove.create("/shop/config", config(10));
  await grove.set("/shop/config", config(40), { user: "ann" });
  await grove.call("TreeService/SetQuota", { path: "/shop", quota: { hardCount: "5000" } });
  const session = await grove.contend("/shop/locks/invoices", "billing-1", { zone: "east" });
  await grove.contend("/shop/locks/invoices", "billing-2", { zone: "west" });
  await grove.contend("/shop/locks/stock", "warehouse");
  await recorded("/shop/locks/stock", "create");
  for (const [route, text, picture] of [
    ["tree/shop/config", "db-1:5432", "tree"],
    ["tree/shop/config?tab=history", "version 1,", "history"],
    ["tree/shop?tab=children", /^persistent$/],
    ["tree/shop/config?tab=access&find=db-1", "1 match in"],
    ["tree/shop?tab=changes&after=1", "data set"],
    ["locks/shop/locks/invoices", "billing-2", "locks"],
    [`sessions?session=${session}`, "/invoices/lock-", "sessions"],
    ["members", /^[\d.]+ \w+ of [\d.]+ [MG]iB \(0\s%\)$/, "members"],
    ["audit/shop", "set quota", "audit"],
  ]) {
    await tab.go(route, text, "Command line");
    await tab.isAccessible();
    if (picture && process.env.SCREENSHOTS)
      await tab.page.screenshot({ path: `${process.env.SCREENSHOTS}/${picture}.png` });
  }
});

visit("data has four forms, and long numbers keep their digits", async (tab) => {
  await grove.create("/forms", '{"id":12345678901234567890,"of":"a[0]"}');
  await tab.go("tree/forms");
  assert.equal(await tab.role("region", "Data").textContent(), '{\n  "id": 12345678901234567890,\n  "of": "a[0]"\n}');
  await grove.set("/forms", '{"a":1}');
  for (const [form, text] of Object.entries({ Text: '{"a":1}', YAML: "a: 1", Hexadecimal: "7b 22 61" })) {
    await tab.press(form);
    await tab.see(text);
  }
});

visit("valid YAML beyond the parser's limits is not called invalid", async (tab) => {
  const merges = Array.from({ length: 200 }, (_, at) => `m${at + 1}: &m${at + 1} { <<: *m${at}, k${at}: 1 }`);
  const values = { nested: "[".repeat(200) + "]".repeat(200), merged: ["m0: &m0 {}", ...merges].join("\n") };
  for (const [name, value] of Object.entries(values)) {
    await grove.create(`/forms/${name}`, value);
    await tab.go(`tree/forms/${name}`, `grove get /forms/${name}`);
    await tab.press("YAML");
    await tab.see("too complex to be shown as YAML");
  }
});

visit("the console can be used with the keyboard alone", async (tab) => {
  const { keyboard } = tab.page;
  await grove.create("/keys/inner", "reached by keys");
  await tab.go("tree/keys");
  await tab.role("treeitem", "keys 1 child").waitFor();
  await tab.role("tree").press("ArrowRight");
  await tab.see("inner");
  await keyboard.press("ArrowDown");
  await tab.see("reached by keys");
  await keyboard.press("?");
  await tab.role("button", "Close").press("Enter");
  await tab.page.locator(".tree:focus").waitFor();
  await keyboard.press("2");
  await tab.see("Locks and elections");
  await keyboard.press("/");
  await tab.page.locator("input:focus").waitFor();
  await keyboard.type("by keys\n");
  await tab.see("1 match in");
});

visit("the next waiter gets a lock when the holder's session is ended", async (tab) => {
  await grove.contend("/turn", "early");
  await grove.contend("/turn", "late");
  await tab.go("locks/turn", /holds\s*early/, /waits\s*late/);
  await tab.role("searchbox").fill("/turn");
  await tab.page.reload();
  await tab.see(/^1 of \d/);
  await tab.press("Edit");
  await tab.role("button", "End this session …").first().click();
  await tab.role("checkbox").check();
  await tab.confirm("End the session");
  await tab.see(/holds\s*late/);
});

visit("the console shows who deleted a znode at another member", async (tab) => {
  await grove.create("/gone/child");
  await grove.call("TreeService/DeleteTree", { path: "/gone" }, { user: "ben", member: grove.members[1] });
  await recorded("/gone/child", "delete_tree");
  await tab.go("tree/gone/child");
  await tab.role("link", "Who deleted it?").click();
  await tab.role("row", /ben 127.0.0.1 delete tree \/gone done/).waitFor();
});
