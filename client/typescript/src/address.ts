import { lookup } from "node:dns";
import type { LookupFunction } from "node:net";

import { rejected } from "./model.js";
import { quote } from "./secrets.js";

const ADDRESS = /^(\[[0-9a-fA-F:.]+\]|[\p{L}\p{N}._-]+):([0-9]{1,5})$/u;
/** Matches a malformed address that has no room for a password. */
const HARMLESS = /^(\w+:\/\/)?([\w.-]*|[0-9a-fA-F:.[\]]*):[0-9]{1,5}\/?$/;
/** Matches loopback and wildcard hosts, as a URL or the resolver normalizes them. */
const LOCAL = /^(127(\.\d+){3}|0\.0\.0\.0|::1?|::ffff:(7f..:.*|127\..*)|(.*\.)?localhost\.?)$/;

/** Whether a text is `host:port`. */
export function isAddress(text: string): boolean {
  const port = Number(ADDRESS.exec(text)?.[2] ?? 0);
  return port >= 1 && port <= 65_535 && URL.canParse(`http://${text}`);
}

/** Returns the addresses of members, each once. An error shows no address that may contain a password. */
export function addressesOf(addresses: readonly string[]): string[] {
  for (const [index, address] of addresses.entries()) {
    if (!isAddress(address)) {
      const which = HARMLESS.test(address) ? quote(address) : `at position ${String(index + 1)}`;
      throw rejected(`the address ${which} is not host:port`);
    }
  }
  if (addresses.length === 0) {
    throw rejected("no member address is given; expected host:port");
  }
  return [...new Set(addresses)];
}

/** One `host:port`. A name is resolved again for each connection, and its IP addresses are used in rotation. */
export class Address {
  readonly host: string;
  readonly port: number;
  /** How many IP addresses the name had when it was last resolved. */
  size = 1;
  /** The IP addresses that have been tried, the most recent last. */
  #tried: string[] = [];

  /** `isConfigured`: the address is from the application's configuration, not learned from a member. */
  constructor(
    readonly text: string,
    readonly isConfigured: boolean,
  ) {
    this.host = new URL(`http://${text}`).hostname.replace(/^\[|\]$/g, "");
    this.port = Number(text.slice(text.lastIndexOf(":") + 1));
  }

  /** Whether it leads to the client's own machine. */
  get isLocal(): boolean {
    return LOCAL.test(this.#tried.at(-1) ?? this.host);
  }

  /** The resolver for a socket: it returns only the next IP address in the rotation. */
  readonly lookup: LookupFunction = (host, { hints }, done) => {
    lookup(host, { all: true, hints }, (failure, found) => {
      if (failure) {
        done(failure, "");
        return;
      }
      this.size = found.length;
      // The least recently tried address; among untried addresses, the one that the system prefers.
      const [next] = found.toSorted((a, b) => this.#tried.indexOf(a.address) - this.#tried.indexOf(b.address));
      const { address = "", family } = next ?? {};
      this.#tried = [...this.#tried.filter((ip) => ip !== address), address].slice(-found.length);
      done(null, address, family);
    });
  };
}
