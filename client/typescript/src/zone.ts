const DOUBLINGS_MAX = 8;
const LASTING_MS = 60_000;

/**
 * When a client leaves a member outside of its zone for one inside. A new client does so at once. Later it waits, so
 * that not all clients move together, and twice as long after each move that has not lasted. The libraries of all
 * languages have this rule.
 */
export class ZoneReturn {
  #isNew = true;
  #dueMs: number | undefined;
  #movedMs = 0;
  #moves = 0;

  /** Takes whether the member is in the zone, and whether it has named members there that the client may use. */
  isDue(isInside: boolean, hasOthers: boolean, timeoutMs: number, nowMs: number): boolean {
    const longest = this.#isNew ? 0 : timeoutMs * 2 ** this.#moves;
    this.#isNew = false;
    if (isInside && nowMs - this.#movedMs > LASTING_MS) {
      this.#moves = 0;
    }
    if (isInside || !hasOthers) {
      this.#dueMs = undefined;
      return false;
    }
    this.#dueMs ??= nowMs + (longest * (1 + Math.random())) / 2;
    if (nowMs < this.#dueMs) {
      return false;
    }
    this.#dueMs = undefined;
    this.#movedMs = nowMs;
    this.#moves = Math.min(this.#moves + 1, DOUBLINGS_MAX);
    return true;
  }
}
