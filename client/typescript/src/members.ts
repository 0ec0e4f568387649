import { Address, isAddress } from "./address.js";
import { ZoneReturn } from "./zone.js";

const FIRST_DELAY_MS = 50;
const DELAY_MS_MAX = 1_000;
const LIMIT_MS_MIN = 200;
const OPENING_TIMEOUT_MS_MIN = 6_000;

/**
 * Decides which address to try next, and for how long.
 *
 * Configured addresses are always kept. Learned addresses may be unreachable from here, or lead to another ensemble, so
 * the two kinds alternate. If the last member listed members in the client's zone, one of those is tried first.
 */
export class Members {
  /** The configured addresses. This list and `#learned` each begin with the least recently tried address. */
  readonly #configured: Address[];
  #learned: Address[] = [];
  /** How many members the ensemble has reported, including configured ones. */
  #named = 0;
  #current: Address;
  /** Learned addresses that do not know the session. */
  readonly #deniers = new Set<Address>();
  readonly #unusable = new Set<Address>();
  #inZone: Address[] = [];
  readonly #zone = new ZoneReturn();
  #isServing = false;
  #failures = 0;

  constructor(
    addresses: readonly string[],
    private readonly isLearning: boolean,
  ) {
    this.#configured = shuffled(addresses.map((text) => new Address(text, true)));
    this.#current = rotate(this.#configured);
  }

  /** The addresses from the application's configuration. */
  get configured(): string[] {
    return this.#configured.map(({ text }) => text);
  }

  get current(): Address {
    return this.#current;
  }

  /** How often all addresses have failed since a member has served the session. */
  get rounds(): number {
    const all = [...this.#configured, ...this.#learned];
    return Math.floor(this.#failures / all.reduce((sum, { size }) => sum + size, 0));
  }

  /** The current address serves the session. */
  served(): void {
    this.#isServing = true;
    this.#failures = 0;
    this.#deniers.clear();
  }

  /** Learns the current member's member list. It is empty, and ignored, if the client may not read it. */
  learn(texts: readonly string[]): void {
    if (!this.isLearning || texts.length === 0) {
      return;
    }
    const named = [...new Set(texts)]
      .filter(isAddress)
      .map((text) => new Address(text, false))
      .filter(({ isLocal }) => !isLocal || this.#current.isLocal);
    const isIn = (list: readonly Address[]) => (address: Address) => list.some(({ text }) => text === address.text);
    const isKnown = isIn([...this.#configured, ...this.#learned]);
    this.#learned = [...shuffled(named.filter((address) => !isKnown(address))), ...this.#learned.filter(isIn(named))];
    this.#named = named.length;
  }

  /**
   * Records which members the current member reports in the client's zone; call after `learn`. Returns whether to leave
   * that member now.
   */
  advise(inZone: readonly string[], isInside: boolean, timeoutMs: number): boolean {
    this.#inZone = [...this.#configured, ...this.#learned].filter(({ text }) => inZone.includes(text));
    return this.#zone.isDue(isInside, this.#inZone.length > 0, timeoutMs, performance.now());
  }

  /**
   * Records that the current address, which was learned from the ensemble, does not know the session. Returns whether
   * that is conclusive: a majority of the reported members agree, and no configured address has served the session in a
   * whole pass over all addresses.
   */
  denied(): boolean {
    this.#deniers.add(this.#current);
    return this.#deniers.size > this.#named / 2 && this.rounds > 0;
  }

  /** TLS has failed at the current address, or its member is too old. Returns whether no configured address is left. */
  recordUnusable(): boolean {
    this.#unusable.add(this.#current);
    return this.#configured.every((address) => this.#unusable.has(address));
  }

  /**
   * The timeouts for connecting, and then for opening or attaching the session. They shrink with the remaining lease,
   * and grow only after it has run out: a load balancer may route to an unresponsive member repeatedly, and several
   * attempts have to fit into the lease.
   */
  limitsMs(timeoutMs: number, hasSession: boolean, leaseMs: number): { connect: number; open: number } {
    if (leaseMs > 0) {
      return {
        connect: Math.max(LIMIT_MS_MIN, timeoutMs / 12, Math.min(timeoutMs / 6, leaseMs / 3)),
        open: Math.max(LIMIT_MS_MIN, timeoutMs / 6, Math.min(timeoutMs / 3, leaseMs / 2)),
      };
    }
    const baseMs = hasSession ? timeoutMs : Math.max(timeoutMs, OPENING_TIMEOUT_MS_MIN);
    const [grown, longest] = [Math.max(LIMIT_MS_MIN, baseMs / 6) * this.#backoff(), (baseMs * 2) / 3];
    return { connect: Math.min(longest, grown), open: hasSession ? Math.min(longest, 2 * grown) : longest };
  }

  /** Moves to the next address; returns the backoff in milliseconds, which is short while a lease remains. */
  failed(timeoutMs: number, leaseMs: number, stalledStreams = 0): number {
    const grown = FIRST_DELAY_MS * this.#backoff() * 2 ** stalledStreams;
    const most = Math.min(DELAY_MS_MAX, leaseMs > 0 ? timeoutMs / 24 : Infinity, grown);
    this.#failures += this.#isServing ? 0 : 1;
    this.#isServing = false;
    const [inZone] = shuffled(this.#inZone.splice(0));
    const isLearned = inZone ? !inZone.isConfigured : this.#current.isConfigured && this.#learned.length > 0;
    this.#current = rotate(isLearned ? this.#learned : this.#configured, inZone);
    return Math.random() * most;
  }

  #backoff(): number {
    return 2 ** Math.min(this.rounds, 10);
  }
}

/** Returns a random order, so that the clients of a failed member do not all move to the same member. */
function shuffled(addresses: readonly Address[]): Address[] {
  return addresses
    .map((address) => ({ address, key: Math.random() }))
    .sort((a, b) => a.key - b.key)
    .map(({ address }) => address);
}

/** Moves an address, by default the first, to the end, and returns it. */
function rotate(addresses: Address[], chosen?: Address): Address {
  const [first] = addresses.splice(chosen ? addresses.indexOf(chosen) : 0, 1);
  if (!first) {
    throw new Error("there is no address");
  }
  addresses.push(first);
  return first;
}
