import assert from "node:assert/strict";
import { grove, recorded, visit } from "./kit/setup.js";

visit("every page with 100,000 children", async (tab) => {
  await grove.create("/large");
  await grove.createAll(Array.from({ length: 100_000 }, (_, at) => `/large/n${String(at).padStart(5, "0")}`));
  await grove.contend("/large/n50000", "in-the-middle");
  await grove.set("/large/n99999", "the last straw");

  await tab.go("tree/large?tab=children", /^100\s000 children$/, "n00000", "sorted lexicographically");
  await tab.page.waitForFunction(() => {
    document.querySelector(".table").scrollTop = 1e9;
    return [...document.querySelectorAll(".table a")].some((link) => link.textContent > "n01000");
  });
  await tab.go("tree?find=straw", /1 match in 100\s\d{3} znodes/);
  await tab.go("tree?find=large", "There are more than 500");
  await tab.go("tree/large/n99999", "the last straw");
  await tab.role("treeitem", "n99999").waitFor();
  assert.ok((await tab.role("treeitem").count()) < 100, "only visible rows are drawn");
  await tab.go("tree/large?tab=access", "everyone");
  await tab.go("tree/large?tab=history", "version 0");
  await tab.go("tree/large?tab=changes", "Waiting for changes");
  await grove.set("/large/n77777", "");
  await tab.see("/large/n77777");
  await tab.go("locks", "/large/n50000");
  await tab.go("sessions", "grove sessions", "in-the-middle");
  await tab.go("members", /^100\s\d{3}$/);
  await recorded("/large/n77777", "set");
  await tab.go("audit/large", "/large/n77777");
  await tab.role("link", "Older records").click();
  await tab.see("Newest records", /^create$/);
  await tab.lacks("/large/n77777");
});
