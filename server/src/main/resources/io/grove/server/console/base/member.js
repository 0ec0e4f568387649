import { address as addressOf, route } from "./route.js";
import { askSelf, self } from "./self.js";
import { Store } from "./store.js";

/**
 * The member that serves this page: whether it answers, and where to continue when it does not.
 *
 * @typedef {{ since: number, other?: string }} Loss `other`: the console of a member that answers
 */

/** @type {Store<Loss | undefined>} */
export const lost = new Store(/** @type {Loss | undefined} */ (undefined));

/** Grows when the member answers again; what is on the page may be old then. */
export const returns = new Store(0);

/** Whether the user has typed something that is not saved: then he decides when to leave. */
export const unsaved = new Store(false);

/** Whether an open dialog says what a deletion has done: the page does not move before the user has closed it. */
export const unreported = new Store(false);

/** The consoles of the other members, as far as they are known. */
export const consoles = new Store(/** @type {string[]} */ ([]));

/** The zxid up to which the open list of changes is complete: another member continues there. */
export const position = new Store("");

/** How long the member has to be silent before the page moves: a restart of a proxy takes less. */
const PATIENCE_MS = 3000;

let isWaiting = false;

/** To be called when the member has not answered. */
export function reportLost() {
  if (isWaiting) return;
  isWaiting = true;
  lost.set({ since: Date.now() });
  void waitForMember().finally(() => {
    isWaiting = false;
  });
}

async function waitForMember() {
  const since = Date.now();
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, 1000));
    if (await askSelf()) {
      lost.set(undefined);
      returns.set(returns.value + 1);
      return;
    }
    if (Date.now() - since < PATIENCE_MS) continue;
    const other = await firstThatAnswers(consoles.value);
    lost.set({ since, ...(other && { other }) });
    if (other && !unsaved.value && !unreported.value) {
      location.assign(continuedAt(other));
      return;
    }
  }
}

/**
 * This page at another member.
 *
 * @param {string} other
 * @param {boolean} [isLoss] whether the present member does not answer, which the other page then says
 */
export function continuedAt(other, isLoss = true) {
  const address = new URL(other);
  if (isLoss) address.searchParams.set("lost", self.value?.member ?? "");
  const { page, path, query } = route.value;
  address.hash = addressOf(page, path, { ...query, after: position.value });
  return address.href;
}

/** @param {string[]} addresses */
async function firstThatAnswers(addresses) {
  const questions = addresses.map(async (address) => {
    // The answer cannot be read from here, but that there is one is enough.
    await fetch(new URL("icon.svg", address), {
      mode: "no-cors",
      cache: "no-store",
      signal: AbortSignal.timeout(2000),
    });
    return address;
  });
  return Promise.any(questions).catch(() => undefined);
}
