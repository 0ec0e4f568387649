import type { Calls } from "./calls.js";
import { patiently } from "./waiting.js";

/**
 * Yields a state that depends on the children of a znode: now, and again whenever its key differs. It waits through
 * outages as long as the client lives. @internal
 */
export async function* follow<T>(
  client: Calls,
  path: string,
  signal: AbortSignal | undefined,
  read: (patient: Calls) => Promise<readonly [key: string, state: T]>,
): AsyncGenerator<T, void, undefined> {
  const patient = client.patient();
  await using watch = patient.watch(path || "/", { signal });
  let known: string | undefined;
  do {
    watch.takeUnread(); // The read reflects them.
    const [key, state] = await patiently(() => read(patient), client.ended, signal);
    if (key !== known) {
      known = key;
      yield state;
    }
  } while (!(await watch.next()).done);
}
