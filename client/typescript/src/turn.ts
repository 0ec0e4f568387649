import { Turn as Told } from "./generated/grove/v1/tree.js";
import { EventType } from "./generated/grove/v1/watch.js";

/**
 * `waiting`: others are before the contender. `come`: it is its turn. `gone`: its znode is deleted. `untold`: the
 * member does not say, so the contender has to read.
 */
type Standing = "waiting" | "come" | "gone" | "untold";

/** What a member says about the place of a new contender, so that nothing has to be read. It lasts for one stream. */
export class Turn {
  #standing: Standing = "waiting";
  #announce: (() => void) | undefined;

  constructor(
    readonly watchId: bigint,
    private readonly forget: () => void,
  ) {}

  get standing(): Standing {
    return this.#standing;
  }

  /** Resolves at the next change of the standing. Only the last caller waits. */
  changed(): Promise<void> {
    return new Promise((resolve) => (this.#announce = resolve));
  }

  /** The znode was created. */
  answered(told: Told): void {
    if (told === Told.TURN_COME) {
      this.#become("come");
    } else if (told !== Told.TURN_OF_OTHERS) {
      this.end();
    }
  }

  take(type: EventType): void {
    const isDeleted = type === EventType.EVENT_TYPE_NODE_DELETED;
    this.#become(type === EventType.EVENT_TYPE_NODE_TURN ? "come" : isDeleted ? "gone" : "untold");
  }

  /** No more events follow, or no contender needs them. */
  end(): void {
    this.#become("untold");
  }

  #become(standing: Standing): void {
    if (this.#standing === "waiting" || this.#standing === "come") {
      this.#standing = standing;
      this.#announce?.();
      if (standing !== "come") {
        this.forget();
      }
    }
  }
}
