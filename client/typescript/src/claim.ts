import { choice, rejected } from "./model.js";

const PREFIXES = {
  grove: { lock: "lock-", reader: "lock-", writer: "lock-", candidate: "candidate-" },
  curator: { lock: "lock-", reader: "__READ__", writer: "__WRIT__", candidate: "latch-" },
  kazoo: { lock: "grove__lock__", reader: "grove__rlock__", writer: "grove__lock__", candidate: "grove__lock__" },
} as const;
const ELECTION = "an election";

/**
 * Which library's naming scheme the contender's znode uses, so that this library's contenders on the same path wait for
 * it.
 */
export type Naming = keyof typeof PREFIXES;

/** What a contender wants. @internal */
export type Role = keyof (typeof PREFIXES)["grove"];

/** The ephemeral of a contender, of whichever library. @internal */
export interface Contender {
  readonly name: string;
  /** The znode's name without its sequence number. */
  readonly prefix: string;
  readonly number: bigint;
  /** The first word of its data; undefined when this client may not read it. */
  readonly note: string | undefined;
}

/** What a contender requests, which determines its znode and the contenders that it waits for. @internal */
export class Claim {
  readonly prefix: string;

  /** `permits` is above 1 only for a semaphore, whose `role` is `lock`. */
  constructor(
    private readonly role: Role,
    private readonly naming: Naming = "grove",
    readonly permits = 1,
  ) {
    this.prefix = choice(PREFIXES, naming, "naming")[role];
  }

  get isReader(): boolean {
    return this.role === "reader";
  }

  /**
   * The data of the contender's znode; null only for an exclusive lock with Grove's naming, because Curator fails on a
   * znode without data when it lists the participants.
   */
  get note(): string | null {
    if (this.permits > 1) {
      return `slots=${this.permits}`;
    }
    return this.isReader ? "shared" : this.naming === "grove" ? null : "exclusive";
  }

  /** How a missing path is created. A kazoo lock creates its path only once, and fails if it is deleted. */
  get parents(): "persistent" | "container" {
    return this.naming === "kazoo" ? "persistent" : "container";
  }

  /** Whether this contender and the given one are both readers, any number of which may hold the lock together. */
  sharesWith({ prefix, note }: Contender): boolean {
    return this.isReader && (/(__READ__|__rlock__)$/.test(prefix) || (prefix === "lock-" && note === "shared"));
  }

  /**
   * Returns the last of the earlier contenders that this contender must wait for; undefined when it has acquired the
   * lock. Fails when an earlier contender belongs to another of Grove's recipes.
   */
  awaitedAmong(earlier: readonly Contender[], path: string): Contender | undefined {
    const own = this.role === "candidate" ? ELECTION : lockKind(this.permits);
    const other = earlier.map(kindOf).find((kind) => kind !== undefined && kind !== own);
    if (other !== undefined) {
      throw rejected(`${path || "/"} is in use as ${other}, and cannot also be ${own}`, { path });
    }
    const hasPermit = earlier.length < this.permits;
    return earlier.findLast((each) => !this.sharesWith(each) && !(hasPermit && each.prefix === this.prefix));
  }
}

function lockKind(permits: number): string {
  return permits > 1 ? `a semaphore with ${permits} permits` : "a lock";
}

/** The Grove recipe that created this znode, if known. */
function kindOf({ prefix, note }: Contender): string | undefined {
  if (prefix === "lock-" && note !== undefined) {
    return lockKind(Number(/^slots=([1-9][0-9]{0,3})$/.exec(note)?.[1] ?? 1));
  }
  return prefix === "candidate-" ? ELECTION : undefined;
}
