import { inspect } from "node:util";

import type { Log } from "./log.js";

/** The application's callbacks. They run asynchronously, in order, and their failures are logged. */
export class Listeners<T> {
  readonly #all = new Set<{ readonly listener: (value: T) => unknown }>();

  constructor(private readonly log: Log) {}

  /** Returns the function that removes the listener. */
  add(listener: (value: T) => unknown): () => void {
    const entry = { listener };
    this.#all.add(entry);
    return () => void this.#all.delete(entry);
  }

  notify(value: T): void {
    for (const entry of this.#all) {
      Promise.resolve()
        .then(() => this.#all.has(entry) && entry.listener(value))
        .catch((failure: unknown) => this.log.write("error", "listener_failed", { reason: inspect(failure) }));
    }
  }
}
